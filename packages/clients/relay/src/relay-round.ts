/**
 * One round of a relay, which delivers waiting messages and answers in one direction. All state is on the two chains,
 * so a round can be interrupted at any moment, and any other relay can continue.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { divideCalls, hashesOf } from './backlog.ts'
import type { ContentRange, HeadsPlace, ProvenReceipt } from './chain-port.ts'
import { requireSameBlocks } from './contradiction.ts'
import { deliverPart, type Part } from './deliver.ts'
import { encodeContents } from './encode.ts'
import { DeliveryUndoneError } from './errors.ts'
import { followUpTo, limitsOf, type HeaderUpdate, verifiedHeight } from './follow.ts'
import type { Route } from './routes.ts'
import type { ChannelState, ContractCall, Limits, Progress } from './target-port.ts'

/** How many messages and answers one round has delivered. */
export interface RelayResult {
  readonly messages: number
  readonly answers: number
  /** The reasons why the target refused calls. Refusals are normal when another relay was faster. */
  readonly refusals: readonly string[]
}

const GAS_PER_BYTE = 150
const GAS_PER_MESSAGE = 150_000
const GAS_PER_ANSWER = 1_200_000
const GAS_LIMIT_AT = 96
const WORD = 32

/**
 * Delivers as many waiting messages and answers as fit into one batch each. Throws `RELAY_CONTRADICTION` if the chains
 * disagree, `RELAY_ACCOUNT_HAS_RIGHTS` if the relay's account has permissions on the target, and
 * `RELAY_DELIVERY_UNDONE` if a messenger contract of version 1 has not recorded a delivery.
 */
export async function relay(route: Route): Promise<RelayResult> {
  const { source, target } = route
  const [there, here] = await Promise.all([
    source.port.progress(source.channel),
    target.port.progress(target.channel),
  ])
  const waiting = [
    { isAnswers: false, first: here.received, count: there.sent - here.received },
    { isAnswers: true, first: here.answered, count: there.received - here.answered },
  ].filter(({ count }) => count > 0)
  if (waiting.length === 0) return nothing([])
  const state = await target.port.stateOf(target.channel)
  if (state !== undefined) {
    if (state.phase !== 'open') return nothing([`MESSENGER_${state.phase.toUpperCase()}`])
    await target.port.checkAccount()
  }
  await requireNoRestore(route)
  const ranges = await Promise.all(waiting.map((range) => provenPart(route, range)))
  const unproven = waiting.filter((_, index) => ranges[index]?.count === 0)
  const heads = unproven.length > 0 ? await headsFor(route, unproven, there.changedAt) : undefined
  const proof = await proofCalls(route, heads)
  if ('refusals' in proof) return nothing(proof.refusals)
  const planned = ranges.map((range) => upTo(heads, range)).filter(({ count }) => count > 0)
  const plans = await Promise.all(planned.map((range) => planPart(route, range)))
  const refusals = await runPlans(route, proof.calls, plans, state)
  return outcomeOf(route, { plans, refusals, before: here })
}

function requireNoRestore({ source, target, client }: Route): Promise<void> {
  const remote = { remote: source.port.messenger.address, remoteChannel: source.channel }
  const end = { ...target, ...remote, client }
  return requireSameBlocks({ end, peer: source.port, other: source })
}

function nothing(refusals: readonly string[]): RelayResult {
  return { messages: 0, answers: 0, refusals }
}

interface Attempt {
  readonly plans: readonly Plan[]
  readonly refusals: readonly string[]
  readonly before: Progress
}

/**
 * Counts what has arrived by reading the target's progress again, because a delivery transaction can succeed without
 * advancing the channel.
 */
async function outcomeOf(
  { target }: Route,
  { plans, refusals, before }: Attempt,
): Promise<RelayResult> {
  const after = await target.port.progress(target.channel)
  const moved = (isAnswers: boolean): number => {
    const planned = plans.find((plan) => plan.isAnswers === isAnswers)?.contents.length ?? 0
    const key = isAnswers ? 'answered' : 'received'
    return Math.min(planned, after[key] - before[key])
  }
  const result = { messages: moved(false), answers: moved(true), refusals }
  if (refusals.length > 0 || plans.every(({ isAnswers }) => moved(isAnswers) > 0)) return result
  if (await target.port.isOld()) throw new DeliveryUndoneError(target.port.name, target.channel)
  return { ...result, refusals: ['MESSENGER_WAITS'] }
}

/**
 * Shortens `range` to the leading messages or answers that an earlier proof on the target already covers. It may become
 * empty.
 */
async function provenPart({ target }: Route, range: ContentRange): Promise<ContentRange> {
  const { messenger, limits } = target.port
  const within = async (limit: number): Promise<number> => {
    const most = Math.min(limit, range.count)
    return Number((await messenger.call('provenNext', target.channel, range.isAnswers, most))[0])
  }
  const near = await within(limits.part)
  const isAll = near > 0 || range.count <= limits.part
  return { ...range, count: isAll ? near : await within(limits.backlog) }
}

/**
 * If `range` is empty, because no earlier proof covers the waiting messages or answers, extends it to all that the
 * newly proven event `heads` covers. Returns any other range unchanged.
 */
function upTo(heads: HeadsPlace | undefined, range: ContentRange): ContentRange {
  if (heads === undefined || range.count > 0) return range
  return { ...range, count: (range.isAnswers ? heads.answered : heads.sent) - range.first }
}

interface ProvableHeads extends HeadsPlace {
  readonly receipt: ProvenReceipt
}

/**
 * Chooses the source's `heads` event, which commits to its messages and answers so far, whose receipt will prove the
 * waiting ones. That is the latest event, or an earlier one if the latest covers too long a backlog. Makes the source
 * emit a new event if the receipt is too long, too old for the light client, or does not cover what is waiting.
 */
async function headsFor(
  route: Route,
  waiting: readonly ContentRange[],
  latest: number,
): Promise<ProvableHeads> {
  const { source } = route
  const { backlog, receiptBytes } = await limitsOf(route)
  // A long backlog can be shortened by proving the `heads` event of an earlier block. Every block with an answer has such an
  // event, but blocks with a sent message have one only if the messenger contract has version 1.
  const isOld = await source.port.isOld()
  const long = waiting.filter(({ isAnswers, count }) => count > backlog && (isAnswers || isOld))
  const blocks = await Promise.all(
    long.map(({ isAnswers, first }) =>
      source.port.blocksOf(source.channel, { isAnswers, first: first + backlog - 1, count: 1 }),
    ),
  )
  const withReceipt = async (heads: HeadsPlace): Promise<ProvableHeads> => ({
    ...heads,
    receipt: await source.port.provenReceipt(heads.transactionHash),
  })
  for (const block of latest === 0 ? [] : new Set([Math.min(latest, ...blocks.flat()), latest])) {
    const heads = await source.port.headsIn(block, source.channel)
    if (waiting.some((range) => upTo(heads, { ...range, count: 0 }).count <= 0)) continue
    const provable = await withReceipt(heads)
    if (provable.receipt[2].length <= receiptBytes && (await canVerify(route, provable)))
      return provable
  }
  const { receipt } = await source.port.messenger.send('publish', source.channel)
  const { blockNumber, transactionHash } = receipt
  return withReceipt(await source.port.headsIn(blockNumber, source.channel, transactionHash))
}

/**
 * Whether the target's light client can verify this receipt. A light client that has replaced an earlier one cannot
 * verify blocks from before the one that it started with.
 */
async function canVerify(route: Route, { block, receipt }: ProvableHeads): Promise<boolean> {
  if (block > (await verifiedHeight(route))) return true
  return (await route.target.port.lightClient(route.client).call('isReceipt', ...receipt))[0]
}

interface Plan extends Part {
  /**
   * Calls that split a long backlog into sections. They must run before the other calls, each in its own transaction.
   */
  readonly dividers: readonly ContractCall[]
  /**
   * Calls that are needed if `contents` are only the first part of the proven messages or answers: they prove the head
   * of the hash chain at that point.
   */
  readonly splits: readonly ContractCall[]
}

/**
 * Plans the delivery of as many leading items of `range` as fit into one transaction. The hash-chain head at the end of
 * `range` must be proven before the plan runs.
 */
async function planPart({ source, target }: Route, range: ContentRange): Promise<Plan> {
  const { isAnswers } = range
  const { port, channel } = target
  const all = await source.port.contents(source.channel, range)
  const dividers = await divideCalls(target, range, all)
  const proven = dividers.length > 0 ? all.slice(0, port.limits.backlog) : all
  const contents = proven.slice(0, partOf(proven, isAnswers, port.limits))
  const splits =
    contents.length < proven.length
      ? [port.messengerCall('split', channel, isAnswers, hashesOf(proven), contents.length)]
      : []
  return { isAnswers, contents, dividers, splits }
}

/**
 * Sends the calls that prove the waiting messages and answers, and then delivers them. Stops at the first proof
 * transaction with a refused call. Returns the reasons of the refusals.
 */
async function runPlans(
  route: Route,
  proof: readonly ContractCall[],
  plans: readonly Plan[],
  state: ChannelState | undefined,
): Promise<readonly string[]> {
  const { target } = route
  const { port, channel } = target
  // Before each resend of a transaction, check again that the two chains agree. The client waits out an outage, during which
  // the target may have been restored from a backup.
  const run = (calls: readonly ContractCall[]) =>
    port.run(calls, { beforeResend: () => requireNoRestore(route) })
  const dividers = plans.flatMap((plan) => plan.dividers.map((call) => [call]))
  const last = plans.flatMap(({ isAnswers, contents, splits }) => {
    if (state !== undefined) return splits
    // Version 1 of the messenger contract takes the proofs and the messages or answers in the same transaction.
    const name = isAnswers ? 'acknowledge' : 'deliver'
    return splits.concat(port.messengerCall(name, channel, encodeContents(contents)))
  })
  for (const calls of dividers.length > 0 ? [proof, ...dividers, last] : [[...proof, ...last]]) {
    const refusals = await run(calls)
    if (refusals.length > 0) return refusals
  }
  if (state === undefined) return []
  const refusals: string[] = []
  for (const plan of plans) refusals.push(...(await deliverPart(target, plan, state, run)))
  return refusals
}

/**
 * Counts the leading messages or answers that fit into one transaction, by estimated gas. The first one always counts.
 */
function partOf(contents: readonly Uint8Array[], isAnswers: boolean, limits: Limits): number {
  let gas = 0
  const end = contents.slice(0, limits.part).findIndex((content) => {
    const limit = bytesToBigInt(content.subarray(GAS_LIMIT_AT, GAS_LIMIT_AT + WORD))
    gas += GAS_PER_BYTE * content.length
    gas += isAnswers ? GAS_PER_ANSWER : GAS_PER_MESSAGE + Number(limit)
    return gas > limits.gas
  })
  return end < 0 ? Math.min(contents.length, limits.part) : Math.max(1, end)
}

/**
 * Builds the calls that prove the source's `heads` event, which commits to its messages and answers, to the target: the
 * missing headers, then the receipt. No calls if `heads` is `undefined`.
 */
async function proofCalls(route: Route, heads: ProvableHeads | undefined): Promise<HeaderUpdate> {
  if (heads === undefined) return { calls: [] }
  const { port, channel } = route.target
  const update = await followUpTo(route, heads.block)
  if ('refusals' in update) return update
  return { calls: [...update.calls, port.messengerCall('prove', channel, ...heads.receipt)] }
}
