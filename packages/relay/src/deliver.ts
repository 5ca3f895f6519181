/**
 * Delivers proven messages or answers, also when a receiver spoils the transaction (protocol/light-client §8).
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { hasReason } from '@bcos-ts/common/internal'
import { TransactionStatus } from '@bcos-ts/protocol'
import { encodeContents } from './encode.ts'
import type { ChannelEnd } from './routes.ts'
import type { ChannelState, ContractCall } from './target-port.ts'

/** The transaction has no receipt. Nodes drop one that needs too much work. */
const DROPPED = 'dropped'

/** By default the client waits 30 s in each, and a pause lasts up to 80 s. */
const PAUSED_ATTEMPTS_MAX = 20

/** Reasons for which a transaction with fewer contents may succeed. */
const TOO_MUCH: ReadonlySet<string> = new Set([
  DROPPED,
  'CALL_UNDONE',
  'MESSENGER_MORE_GAS',
  `status ${TransactionStatus.outOfGas}`,
])

/** Makes calls on the target, and returns the reasons of those that failed. */
type Run = (calls: readonly ContractCall[]) => Promise<readonly string[]>

/** Contents that lead to a proven head. */
export interface Part {
  readonly isAnswers: boolean
  readonly contents: readonly Uint8Array[]
}

/**
 * Tries all contents, then half of them, and so on. If even the first one alone is too much, it asks the messenger to skip
 * it. Returns the reasons of refusals.
 */
export async function deliverPart(
  { port, channel }: ChannelEnd,
  { isAnswers, contents }: Part,
  state: ChannelState,
  run: Run,
): Promise<readonly string[]> {
  const name = isAnswers ? 'acknowledgeSome' : 'deliverSome'
  const isStuck = (isAnswers ? state.answerStuckSince : state.messageStuckSince) > 0
  const encoded = encodeContents(contents)
  for (let most = isStuck ? 1 : contents.length; most > 0; most = Math.floor(most / 2)) {
    const call = port.messengerCall(name, channel, encoded, most)
    const refusals = await runAfterPause(run, call).catch(asDropped)
    if (!refusals.some((reason) => TOO_MUCH.has(reason))) return refusals
  }
  return runAfterPause(run, port.messengerCall('skip', channel, isAnswers, encoded))
}

/**
 * Each drop pauses the account, soon for longer than the client waits. A new round would begin with all contents again, and
 * never get as far as skipping one.
 */
async function runAfterPause(run: Run, call: ContractCall): Promise<readonly string[]> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await run([call])
    } catch (error) {
      if (!hasReason(error, 'senderPaused') || attempt === PAUSED_ATTEMPTS_MAX) throw error
    }
  }
}

function asDropped(error: unknown): readonly string[] {
  if (isBcosError(error, 'SDK_RECEIPT_TIMEOUT')) return [DROPPED]
  if (!isBcosError(error, 'SDK_TRANSACTION_REFUSED')) throw error
  if (error.details['status'] === TransactionStatus.txPoolIsFull) throw error
  return [DROPPED]
}
