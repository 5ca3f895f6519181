/**
 * Compares what each end of a channel has taken from the other chain with what that chain has now (protocol/light-client §10).
 * The taker is always read first. Both only grow, so relays that work meanwhile cannot make them seem to differ.
 * @module
 */
import { fromHex, to0x } from '@bcos-ts/common'
import { extendHead } from './backlog.ts'
import { ChainPort } from './chain-port.ts'
import { ContradictionError } from './errors.ts'
import { hasBlock, readTogether, tipOf, unlessRefused } from './light-client-tip.ts'
import { endAt, isPair, type ChannelEnd, type Link, nameOf, type Route, routeOf } from './routes.ts'
import type { Progress } from './target-port.ts'

/** Returns the reason, if the end of a link contradicts its peer. */
type Comparison = (link: Link) => Promise<string | undefined>

/**
 * Throws `RELAY_CONTRADICTION` unless both light clients follow their chains, and no end has taken more than the other has
 * given. This finds each restore that matters, as long as the light clients stay the same.
 */
export function requireSameBlocks(link: Link): Promise<void> {
  return compare(link, [compareBlocks, compareCounts])
}

/** Throws `RELAY_CONTRADICTION` unless each end has taken the very messages and answers of the other. It reads all that wait. */
export function requireSameContents(link: Link): Promise<void> {
  return compare(link, [compareCounts, compareHeads])
}

async function compare(link: Link, comparisons: readonly Comparison[]): Promise<void> {
  const { end, other } = link
  const back = other === undefined ? [] : [{ end: other, peer: end.port, other: end }]
  for (const comparison of comparisons) {
    const reasons = await Promise.all([link, ...back].map(comparison))
    const reason = reasons.find((one) => one !== undefined)
    if (reason !== undefined) throw new ContradictionError(nameOf(end), reason)
  }
}

async function compareBlocks({ end, peer }: Link): Promise<string | undefined> {
  if (!(peer instanceof ChainPort)) return undefined
  const tip = await tipOf(end)
  if (tip === undefined || (await hasBlock(peer, tip))) return undefined
  return `${nameOf(end)} has verified a block ${tip.height} that the node of ${peer.name} does not have`
}

async function compareCounts({ end, peer, other }: Link): Promise<string | undefined> {
  const taken = await end.port.progress(end.channel)
  const given = await givenBy({ end, peer, other })
  if (taken.received > given.sent) {
    return `${nameOf(end)} has received ${taken.received} messages, and ${peer.name} has sent ${given.sent}`
  }
  if (taken.answered <= given.received) return undefined
  return `${nameOf(end)} has ${taken.answered} answers, and ${peer.name} has given ${given.received}`
}

/** The other end may have been connected since the channels were read. One that is still missing has given nothing. */
async function givenBy({ end, peer, other }: Link): Promise<Pick<Progress, 'sent' | 'received'>> {
  const found = other ?? (await unlessRefused(endAt({ port: peer, channel: end.remoteChannel })))
  const isOther = found !== undefined && isPair(found, end)
  return isOther ? peer.progress(found.channel) : { sent: 0, received: 0 }
}

async function compareHeads(link: Link): Promise<string | undefined> {
  const route = routeOf(link)
  for (const isAnswers of [false, true]) {
    if (route === undefined || (await isPrefix(route, isAnswers))) continue
    const what = isAnswers ? 'answers' : 'messages'
    return `${nameOf(link.end)} has taken other ${what} than ${link.peer.name} has given`
  }
  return undefined
}

/** Whether the contents that wait lead from the head of the target to the latest head that the source has published. */
async function isPrefix({ source, target }: Route, isAnswers: boolean): Promise<boolean> {
  const [first = 0, head = ''] = (await inboxOf(target, isAnswers)) ?? []
  if (first === 0) return true
  const { changedAt } = await source.port.progress(source.channel)
  if (changedAt === 0) return false
  const heads = await source.port.headsIn(changedAt, source.channel)
  const count = (isAnswers ? heads.answered : heads.sent) - first
  if (count < 0) return false
  const waiting = await source.port.contents(source.channel, { isAnswers, first, count })
  return (
    to0x(extendHead(fromHex(head), waiting)) === (isAnswers ? heads.answeredHead : heads.sentHead)
  )
}

/** Count and head. The first messengers of version 1 do not show their heads. */
function inboxOf({ port, channel }: ChannelEnd, isAnswers: boolean) {
  return unlessRefused(
    readTogether(
      async () => (await port.progress(channel))[isAnswers ? 'answered' : 'received'],
      async () => (await port.messenger.call('inboxHead', channel, isAnswers))[0],
    ),
  )
}
