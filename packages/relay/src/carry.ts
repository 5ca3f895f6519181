/**
 * Carries messages and answers on one way. Everything that it needs is in the two chains, so it can end at any moment
 * and start elsewhere.
 * @module
 */
import { bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { divideCalls, hashesOf } from './backlog.ts'
import type { ContentRange, HeadsPlace, ProvenReceipt } from './chain-port.ts'
import { integerBytes } from './encode.ts'
import { followCalls, limitsOf, verifiedHeight } from './follow.ts'
import type { ContractCall, Limits } from './target-port.ts'
import type { Way } from './ways.ts'

export interface Carried {
  readonly messages: number
  readonly answers: number
  /** Reasons for which the target has refused calls. After another relay was faster, there are some. */
  readonly refusals: readonly string[]
}

const GAS_PER_BYTE = 150
const GAS_PER_MESSAGE = 150_000
const GAS_PER_ANSWER = 650_000
const GAS_LIMIT_AT = 96
const WORD = 32

/** Carries as much as one transaction allows. */
export async function carry(way: Way): Promise<Carried> {
  const { source, target } = way
  const [there, here] = await Promise.all([
    source.port.progress(source.channel),
    target.port.progress(target.channel),
  ])
  const waiting = [
    { isAnswers: false, first: here.received, count: there.sent - here.received },
    { isAnswers: true, first: here.answered, count: there.received - here.answered },
  ].filter(({ count }) => count > 0)
  if (waiting.length === 0) return { messages: 0, answers: 0, refusals: [] }
  const ranges = await Promise.all(waiting.map((range) => provenPart(way, range)))
  const unproven = waiting.filter((_, index) => ranges[index]?.count === 0)
  const heads = unproven.length > 0 ? await headsFor(way, unproven, there.changedAt) : undefined
  const proof = heads === undefined ? [] : await proofCalls(way, heads)
  if (proof === undefined) return { messages: 0, answers: 0, refusals: [] }
  const plans = await Promise.all(ranges.map((range) => planPart(way, upTo(heads, range))))
  const refusals = await runPlans(way, proof, plans)
  const carried = (isAnswers: boolean): number =>
    plans.reduce((sum, plan) => sum + (plan.isAnswers === isAnswers ? plan.count : 0), 0)
  return { messages: carried(false), answers: carried(true), refusals }
}

/** The start of a range that needs no new proof. */
async function provenPart({ target }: Way, range: ContentRange): Promise<ContentRange> {
  const { messenger, limits } = target.port
  const within = async (limit: number): Promise<number> => {
    const most = Math.min(limit, range.count)
    return Number((await messenger.call('provenNext', target.channel, range.isAnswers, most))[0])
  }
  const near = await within(limits.part)
  const isAll = near > 0 || range.count <= limits.part
  return { ...range, count: isAll ? near : await within(limits.backlog) }
}

/** Extends an empty range to the heads. */
function upTo(heads: HeadsPlace | undefined, range: ContentRange): ContentRange {
  if (heads === undefined || range.count > 0) return range
  return { ...range, count: (range.isAnswers ? heads.answered : heads.sent) - range.first }
}

interface ProvableHeads extends HeadsPlace {
  readonly receipt: ProvenReceipt
}

/** The latest heads, or earlier ones when they cover too much. Heads in a long receipt are published again in a short one. */
async function headsFor(
  way: Way,
  waiting: readonly ContentRange[],
  latest: number,
): Promise<ProvableHeads> {
  const { source } = way
  const { backlog, receiptBytes } = await limitsOf(way)
  const long = waiting.filter(({ count }) => count > backlog)
  const blocks = await Promise.all(
    long.map(({ isAnswers, first }) =>
      source.port.blocksOf(source.channel, { isAnswers, first: first + backlog - 1, count: 1 }),
    ),
  )
  const headsIn = async (block: number, hash?: string): Promise<ProvableHeads> => {
    const heads = await source.port.headsIn(block, source.channel, hash)
    return { ...heads, receipt: await source.port.provenReceipt(heads.transactionHash) }
  }
  for (const block of new Set([Math.min(latest, ...blocks.flat()), latest])) {
    const heads = await headsIn(block)
    if (heads.receipt[2].length <= receiptBytes) return heads
  }
  const { receipt } = await source.port.messenger.send('publish', source.channel)
  return headsIn(receipt.blockNumber, receipt.transactionHash)
}

interface Plan {
  readonly isAnswers: boolean
  readonly count: number
  /** These calls divide a long backlog before the others can run. */
  readonly dividers: readonly ContractCall[]
  readonly calls: readonly ContractCall[]
}

/** Plans the delivery of the start of a range, whose end has a proven head. */
async function planPart({ source, target }: Way, range: ContentRange): Promise<Plan> {
  const { isAnswers } = range
  if (range.count <= 0) return { isAnswers, count: 0, dividers: [], calls: [] }
  const { port, channel } = target
  const all = await source.port.contents(source.channel, range)
  const dividers = await divideCalls(target, range, all)
  const contents = dividers.length > 0 ? all.slice(0, port.limits.backlog) : all
  const part = contents.slice(0, partOf(contents, isAnswers, port.limits))
  const isSplit = part.length < contents.length
  const own = isAnswers ? 'acknowledge' : 'deliver'
  return {
    isAnswers,
    count: part.length,
    calls: [
      ...(isSplit
        ? [port.messengerCall('split', channel, isAnswers, hashesOf(contents), part.length)]
        : []),
      port.messengerCall(
        own,
        channel,
        concatBytes(...part.flatMap((one) => [integerBytes(one.length, 4), one])),
      ),
    ],
    dividers,
  }
}

/** Returns the refusals of the first transaction that has some. */
async function runPlans(
  { target }: Way,
  proof: readonly ContractCall[],
  plans: readonly Plan[],
): Promise<readonly string[]> {
  const dividers = plans.flatMap((plan) => plan.dividers.map((call) => [call]))
  const deliveries = plans.flatMap(({ calls }) => calls)
  if (dividers.length === 0) return target.port.run([...proof, ...deliveries])
  for (const calls of [proof, ...dividers]) {
    const refusals = await target.port.run(calls)
    if (refusals.length > 0) return refusals
  }
  return target.port.run(deliveries)
}

/** How many fit into one transaction. At least one always does. */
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

/** Proves the heads; `undefined` when this needs another round. */
async function proofCalls(
  way: Way,
  heads: ProvableHeads,
): Promise<readonly ContractCall[] | undefined> {
  const { source, target } = way
  let height = await verifiedHeight(way)
  if (height < heads.block && (await source.port.client.getBlockNumber()) <= heads.block) {
    await source.port.makeBlock()
  }
  // After a long pause, the headers need several transactions.
  const { headers } = await limitsOf(way)
  while (heads.block - height >= headers) {
    await target.port.run(await followCalls(way, height, heads.block))
    const reached = await verifiedHeight(way)
    if (reached === height) return undefined
    height = reached
  }
  const updates = height < heads.block ? await followCalls(way, height, heads.block) : []
  return [...updates, target.port.messengerCall('prove', target.channel, ...heads.receipt)]
}
