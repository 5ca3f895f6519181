/**
 * Splits a backlog of messages or answers that is too long to prove in one transaction (protocol/light-client §7).
 * @module
 */
import { concatBytes, fromHex } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { ContentRange } from './chain-port.ts'
import type { ChannelEnd } from './routes.ts'
import type { ContractCall } from './target-port.ts'

export function hashesOf(contents: readonly Uint8Array[]): Uint8Array {
  return concatBytes(...contents.map(sha256))
}

/** Appends `contents` (messages or answers) to the hash chain that ends in `head`, and returns the new head. */
export function extendHead(head: Uint8Array, contents: readonly Uint8Array[]): Uint8Array {
  return contents.reduce((last, one) => sha256(concatBytes(last, sha256(one))), head)
}

/**
 * Builds the calls that split a long backlog of undelivered messages or answers into sections of `limits.backlog`
 * items. The items form a hash chain, of which only the last head is proven. Each call proves the head at one section
 * boundary from the following one, so the calls are ordered from last to first. Each needs its own transaction. Returns
 * no calls for a short backlog, or for a messenger contract without `proveEarlier`.
 */
export async function divideCalls(
  { port, channel }: ChannelEnd,
  { isAnswers, first }: ContentRange,
  contents: readonly Uint8Array[],
): Promise<readonly ContractCall[]> {
  const { backlog } = port.limits
  if (contents.length <= backlog) return []
  const answer = await port.messenger.call('inboxHead', channel, isAnswers).catch(() => undefined)
  if (answer === undefined) return []
  let head = fromHex(answer[0])
  const calls: ContractCall[] = []
  for (let at = backlog; at < contents.length; at += backlog) {
    head = extendHead(head, contents.slice(at - backlog, at))
    const hashes = hashesOf(contents.slice(at, at + backlog))
    calls.push(port.messengerCall('proveEarlier', channel, isAnswers, first + at, head, hashes))
  }
  return calls.toReversed()
}
