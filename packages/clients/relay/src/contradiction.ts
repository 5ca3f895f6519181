/**
 * Detects that a chain has lost history, for example in a restore. It compares what each end of a channel has received
 * with what the sending chain has now (protocol/light-client §10).
 * The receiving end is always read first. Both sides only grow, so a relay that delivers between the two reads cannot
 * cause a false alarm.
 * @module
 */
import { fromHex, to0x } from '@bcos-ts/common'
import { extendHead } from './backlog.ts'
import { ChainPort } from './chain-port.ts'
import { ContradictionError } from './errors.ts'
import { hasBlock, readTogether, tipOf, unlessRefused } from './light-client-tip.ts'
import { endAt, isPair, type ChannelEnd, type Link, nameOf, type Route, routeOf } from './routes.ts'
import type { Progress } from './target-port.ts'

/** Checks one direction of a channel. Returns a description of the contradiction, or `undefined` if there is none. */
type Comparison = (link: Link) => Promise<string | undefined>

/**
 * Throws `RELAY_CONTRADICTION` if a channel's light client has verified a block that the other chain lacks, or if one
 * end has received more than the other end has sent. This check is cheap, and detects every restore from a backup that
 * affects the channel, as long as no light client has been replaced.
 */
export function requireSameBlocks(link: Link): Promise<void> {
  return compare(link, [compareBlocks, compareCounts])
}

/**
 * Throws `RELAY_CONTRADICTION` unless each end has received exactly the messages and answers that the other end sent.
 * This check is expensive, because it reads all undelivered messages and answers.
 */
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

/**
 * Counts the messages that the other end has sent and received, or returns zeros if that end does not exist. A missing
 * end is looked up again, because it may have been connected since the channels were read.
 */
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

/**
 * Whether what the target has received is a prefix of what the source has sent. If so, appending the undelivered
 * messages (or answers) to the target's hash chain gives the head that the source last published.
 */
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

/**
 * Reads how many messages (or answers) an end of a channel has received, and the head of their hash chain. Returns
 * `undefined` for the earliest messenger contracts, which do not expose the head.
 */
function inboxOf({ port, channel }: ChannelEnd, isAnswers: boolean) {
  return unlessRefused(
    readTogether(
      async () => (await port.progress(channel))[isAnswers ? 'answered' : 'received'],
      async () => (await port.messenger.call('inboxHead', channel, isAnswers))[0],
    ),
  )
}
