/**
 * Divides a backlog that one transaction cannot prove (protocol/light-client §7).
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

/** The head of a stream after further contents. */
export function extendHead(head: Uint8Array, contents: readonly Uint8Array[]): Uint8Array {
  return contents.reduce((last, one) => sha256(concatBytes(last, sha256(one))), head)
}

/**
 * Calls that prove a head after every `limits.backlog` contents, backwards from the head of the last content. Each needs a
 * transaction. There are none for a short backlog, or for a messenger that was deployed without `proveEarlier`.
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
