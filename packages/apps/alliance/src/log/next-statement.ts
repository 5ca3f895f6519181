import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { Content } from './content.ts'
import { notesOf } from './notes.ts'
import type { AllianceState } from './state.ts'
import { idOf, signStatement } from './statement.ts'

interface Author {
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  readonly nowMs: number
  /** The `at` of an earlier statement that the log has not accepted. */
  readonly afterAt?: number
}

/**
 * Signs an organisation's next statement. Its `at` is higher than in all earlier ones, so the log does not reject it as
 * a replay.
 */
export function nextStatement(
  state: AllianceState,
  content: Content,
  { keys, suite, nowMs, afterAt = 0 }: Author,
): Uint8Array {
  const self = idOf(keys.publicKey, suite)
  const last = Math.max(...[state, notesOf(state)].map(({ lastAt }) => lastAt.get(self) ?? 0))
  const alliance = content.kind === 'found' ? '' : state.id
  return signStatement(
    { alliance, at: Math.max(nowMs, last + 1, afterAt + 1), content },
    keys,
    suite,
  )
}
