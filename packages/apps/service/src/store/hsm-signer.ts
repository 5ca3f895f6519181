/**
 * The signer of an account in an HSM. While the HSM is down, only the signatures of this account fail.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Clock, equalBytes, isBcosError, monotonicClock } from '@bcos-ts/common/internal'
import type { CryptoSuite, Signer } from '@bcos-ts/crypto'
import { curveOf } from '@bcos-ts/crypto/internal/key-file'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { fail } from '../errors.ts'
import { writeDurably } from './files.ts'

/** The timeout for one signature. It is short, because a call of the HSM blocks the thread of the service. */
const SIGNATURE_DEADLINE_MS = 5000
/** After a key has failed to open, the next attempt waits this many times as long as the failed attempt took. */
const PAUSE_FACTOR = 10

/**
 * Whether the error means that the HSM has answered and lacks the key. An HSM that cannot be found gives the same error
 * code, but does not count, because another process may be able to reach it.
 */
export const isMissingKey = (error: unknown): boolean =>
  isBcosError(error, 'CRYPTO_KEY_NOT_FOUND') &&
  String(error.details['reason']).startsWith('no key has')

/**
 * Returns a signer for a key in an HSM, and caches its public key in `folder`. Throws if the HSM has never answered, because the
 * service cannot find the payments of an account whose address it does not know.
 */
export function hsmSigner(
  uri: string,
  { folder, suite }: { readonly folder: string; readonly suite: CryptoSuite },
  clock: Clock = monotonicClock,
): Signer {
  const file = join(folder, createHash('sha256').update(uri).digest('hex'))
  let failure: { readonly error: unknown; readonly untilMs: number } | undefined
  const open = (): ReturnType<typeof openPrivateKey> => {
    const startMs = clock.nowMs()
    if (failure !== undefined && startMs < failure.untilMs) throw failure.error
    try {
      const keys = openPrivateKey(uri)
      keys.token?.setDeadline?.(SIGNATURE_DEADLINE_MS)
      return keys.curve === curveOf(suite.name)
        ? keys
        : fail('SERVICE_DAMAGED', `the chain needs a key of the curve ${curveOf(suite.name)}`)
    } catch (error) {
      const nowMs = clock.nowMs()
      failure = { error, untilMs: nowMs + PAUSE_FACTOR * (nowMs - startMs) }
      throw error
    }
  }
  if (!existsSync(file)) writeDurably(file, open().publicKey)
  const publicKey = readFileSync(file)
  return {
    publicKey,
    sign: (digest) => {
      const keys = open()
      return equalBytes(keys.publicKey, publicKey)
        ? suite.sign(digest, keys)
        : fail(
            'SERVICE_DAMAGED',
            `the HSM has another key at this address now; to use it, remove ${file} and restart the member`,
          )
    },
  }
}
