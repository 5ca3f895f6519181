/**
 * Delivers proven messages or answers, even if a receiving contract makes the whole transaction fail or be dropped
 * (protocol/light-client §8).
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { hasReason } from '@bcos-ts/common/internal'
import { TransactionStatus } from '@bcos-ts/protocol'
import { encodeContents } from './encode.ts'
import type { ChannelEnd } from './routes.ts'
import type { ChannelState, ContractCall } from './target-port.ts'

/**
 * The failure reason for a transaction that got no receipt. Nodes drop a transaction that takes too much work to
 * execute.
 */
const DROPPED = 'dropped'

/**
 * How many times to try a delivery while the node has paused the relay's account, as it does after dropping a
 * transaction. By default the client waits 30 s in each attempt, and a pause lasts up to 80 s.
 */
const PAUSED_ATTEMPTS_MAX = 20

/** Failure reasons after which a transaction with fewer messages or answers may succeed. */
const TOO_MUCH: ReadonlySet<string> = new Set([
  DROPPED,
  'CALL_UNDONE',
  'MESSENGER_MORE_GAS',
  `status ${TransactionStatus.outOfGas}`,
])

/** Sends calls to the target chain, and returns the failure reasons of those that failed. */
type Run = (calls: readonly ContractCall[]) => Promise<readonly string[]>

/**
 * A batch of consecutive messages or answers that is ready for delivery: the target chain already has a proof of the
 * hash chain that ends with the last one.
 */
export interface Part {
  readonly isAnswers: boolean
  readonly contents: readonly Uint8Array[]
}

/**
 * Delivers a batch. If the transaction is too expensive, retries with half of the batch, and so on. If even the first
 * item alone fails, asks the messenger contract to skip it. Returns the reasons of refused calls.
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
 * Runs `call`, and retries while the node has paused the relay's account. A node pauses an account whenever it drops
 * one of its transactions, and after a few drops the pause outlasts the client's timeout. If the relay gave up then,
 * its next round would start with the full batch again, and it would never get as far as skipping the message that
 * causes the drops.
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
