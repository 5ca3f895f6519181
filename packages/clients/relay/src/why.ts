import { bytesToBigInt, systemClock } from '@bcos-ts/common'
import { CONTROL_ABI } from './abi.ts'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { asProblem, isNoPause, lineOf, verdictOf } from './channel-problems.ts'
import { type EthereumChain, EthereumPort } from './ethereum/ethereum-port.ts'
import { followCalls, verifiedHeight } from './follow.ts'
import { type ChainChannels, readChannels, type Route, routesAmong } from './routes.ts'

/** Identifies a message by its sending chain, its channel there, and its sequence number, which starts at 0. */
export interface MessageName {
  readonly chain: string
  readonly channel: number
  readonly sequence: number
}

const STATUSES = [
  'its receiver has handled it',
  'its receiver has failed',
  'its deadline had passed',
]
const DEADLINE_AT = 64
const DATE_MAX = 8.64e15
const WORD = 32

/** Explains where a message is, and what prevents its arrival. One sentence per line. */
export async function explainMessage(
  chains: readonly RelayChain[],
  name: MessageName,
  ethereumChains: readonly EthereumChain[] = [],
): Promise<readonly string[]> {
  const all = await Promise.all([
    ...chains.map((one) => readChannels(new ChainPort(one))),
    ...ethereumChains.map((one) => readChannels(new EthereumPort(one))),
  ])
  const end = all
    .flatMap(({ port, ends = [] }) => (port.name === name.chain ? ends : []))
    .find(({ channel }) => channel === name.channel)
  const { problems = [] } = (end && (await verdictOf(end, all, systemClock.nowMs()))) ?? {}
  const lines = problems.filter(isNoPause).map(lineOf)
  // If the two chains contradict each other, as after a restore, do not trace the message: the other chain may have a
  // different one under this number.
  if (problems.some(({ code }) => code === 'RELAY_CONTRADICTION')) return lines
  return [...(await whereIs(all, name)), ...lines]
}

async function whereIs(
  chains: readonly ChainChannels[],
  { chain, channel, sequence }: MessageName,
): Promise<readonly string[]> {
  const routes = await routesAmong(chains)
  const route = routes.find(
    ({ source }) => source.port.name === chain && source.channel === channel,
  )
  const back = routes.find(({ target }) => target.port.name === chain && target.channel === channel)
  if (route === undefined) {
    return [
      `Chain ${chain} has no channel ${channel} that another chain in the settings follows. See: bcos-ts relay status`,
      ...chains.flatMap(({ port, error }) =>
        error === undefined ? [] : lineOf(asProblem(port, error)),
      ),
    ]
  }
  const { source, target } = route
  const [there, here] = await Promise.all([
    source.port.progress(channel),
    target.port.progress(target.channel),
  ])
  if (sequence >= there.sent) {
    return [`It was not sent. The next message on this channel has the number ${there.sent}.`]
  }
  const range = { isAnswers: false, first: sequence, count: 1 }
  const [sentAt = 0] = await source.port.blocksOf(channel, range)
  const sent = `It was sent in block ${sentAt} of ${chain}.`
  if (sequence >= here.received) {
    const before = sequence - here.received
    return [
      sent,
      ...(before > 0 ? [`${before} messages before it have not arrived either.`] : []),
      ...(await deadlineOf(route, sequence)),
      ...(await obstaclesOf(route, false, sentAt)),
    ]
  }
  const [handledAt, content] = await target.port.answerTo(target.channel, sequence)
  const status = STATUSES[Number(bytesToBigInt(content.subarray(0, WORD)))] ?? 'unknown status'
  const arrived = `It arrived in block ${handledAt} of ${target.port.name}: ${status}.`
  if (back === undefined)
    return [
      sent,
      arrived,
      `No answer returns, because ${chain} does not verify ${target.port.name}.`,
    ]
  if (sequence >= there.answered) {
    const obstacles = await obstaclesOf(back, true, handledAt)
    return [sent, arrived, 'The answer has not returned yet.', ...obstacles]
  }
  const [isUnsettled] = await source.port.messenger.call('isUnsettled', channel, sequence)
  return [
    sent,
    arrived,
    isUnsettled
      ? `The answer has returned, but the sender has not accepted it. Try again with: bcos-ts relay settle ${chain}/${channel}/${sequence}`
      : 'The answer has returned.',
  ]
}

async function deadlineOf({ source }: Route, first: number): Promise<readonly string[]> {
  const [content = new Uint8Array()] = await source.port.contents(source.channel, {
    isAnswers: false,
    first,
    count: 1,
  })
  const deadline = Number(bytesToBigInt(content.subarray(DEADLINE_AT, DEADLINE_AT + WORD)))
  if (deadline === 0 || deadline > DATE_MAX) return []
  const until = new Date(deadline).toISOString()
  return [`After ${until}, the other chain refuses it and says so in its answer.`]
}

/**
 * Explains why the target accepts no more messages (or answers): it is paused, closed, stuck or at its limit. Returns
 * `undefined` if none of these applies.
 */
async function suspensionOf({ target }: Route, isAnswers: boolean): Promise<string | undefined> {
  const { port, channel } = target
  const state = await port.stateOf(channel)
  if (state === undefined) return undefined
  const name = `${port.name}/${channel}`
  if (state.phase === 'paused') return `${name} is paused. Its guardians can resume it.`
  if (state.phase === 'closed') {
    return `${name} is closed. The guardians of the sending chain can decide the answer.`
  }
  const since = isAnswers ? state.answerStuckSince : state.messageStuckSince
  if (since > 0) {
    const next = `The next ${isAnswers ? 'answer' : 'message'} for ${name}`
    return `${next} could not be delivered at ${new Date(since).toISOString()}. A named relay gives up after a minute, any other one after a day at most.`
  }
  const control = port.reader(port.messenger.address, CONTROL_ABI)
  const [, , isReached] = await control.call('limitOf', channel)
  return isReached === true && !isAnswers
    ? `${name} has reached its limit for this period.`
    : undefined
}

/**
 * Explains, in sentences for the user, why a message or answer from source block `block` has not reached the target
 * yet.
 */
async function obstaclesOf(
  route: Route,
  isAnswers: boolean,
  block: number,
): Promise<readonly string[]> {
  const { source, target } = route
  const suspension = await suspensionOf(route, isAnswers)
  if (suspension !== undefined) return [suspension]
  const advice = 'A running relay carries it: bcos-ts relay start'
  const [{ changedAt }, height, newest] = await Promise.all([
    source.port.progress(source.channel),
    verifiedHeight(route),
    source.port.client.getBlockNumber(),
  ])
  const needed = Math.max(changedAt, block)
  if (height >= needed) return [advice]
  const known = `${target.port.name} has verified the blocks of ${source.port.name} up to ${height}, and needs ${needed}.`
  if (newest <= needed) {
    return [known, `Block ${needed} is the newest one. The next block proves it.`, advice]
  }
  const [update] = await followCalls(route, height, needed)
  const refusal = update && (await target.port.refusalOf(update))
  if (refusal === undefined) return [known, advice]
  return [known, `It refuses the next blocks: ${refusal}. See: bcos-ts explain ${refusal}`]
}
