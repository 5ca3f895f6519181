/**
 * Carries messages and answers on one way. Everything that it needs is in the two chains, so it can end at any moment
 * and start elsewhere.
 * @module
 */
import { bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { ContentRange, HeadsPlace } from './chain-port.ts'
import { integerBytes } from './encode.ts'
import { followCalls, verifiedHeight } from './follow.ts'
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
  const heads = await headsFor(way, waiting, there.changedAt)
  const plans = await Promise.all(waiting.map((range) => planPart(way, range, heads)))
  const proof = plans.some(({ needsProof }) => needsProof) ? await proofCalls(way, heads) : []
  if (proof === undefined) return { messages: 0, answers: 0, refusals: [] }
  const refusals = await target.port.run([...proof, ...plans.flatMap(({ calls }) => calls)])
  const carried = (isAnswers: boolean): number =>
    plans.reduce((sum, plan) => sum + (plan.isAnswers === isAnswers ? plan.count : 0), 0)
  return { messages: carried(false), answers: carried(true), refusals }
}

/** The latest heads, or earlier ones when they cover too much. */
async function headsFor(
  { source, target }: Way,
  waiting: readonly ContentRange[],
  latest: number,
): Promise<HeadsPlace> {
  const { backlog, receiptBytes } = target.port.limits
  const long = waiting.filter(({ count }) => count > backlog)
  const blocks = await Promise.all(
    long.map(({ isAnswers, first }) =>
      source.port.blocksOf(source.channel, { isAnswers, first: first + backlog - 1, count: 1 }),
    ),
  )
  const heads = await source.port.headsIn(Math.min(latest, ...blocks.flat()), source.channel)
  if (heads.block === latest) return heads
  // Only the latest heads can be published again in a short receipt.
  const [, , receipt] = await source.port.provenReceipt(heads.transactionHash)
  return receipt.length > receiptBytes ? source.port.headsIn(latest, source.channel) : heads
}

interface Plan {
  readonly isAnswers: boolean
  readonly count: number
  readonly calls: readonly ContractCall[]
  readonly needsProof: boolean
}

async function planPart(
  { source, target }: Way,
  { isAnswers, first }: ContentRange,
  heads: HeadsPlace,
): Promise<Plan> {
  const total = (isAnswers ? heads.answered : heads.sent) - first
  if (total <= 0) return { isAnswers, count: 0, calls: [], needsProof: false }
  const { port, channel } = target
  const [proven] = await port.messenger.call('provenNext', channel, isAnswers, port.limits.part)
  const count = proven > 0n ? Number(proven) : total
  const contents = await source.port.contents(source.channel, { isAnswers, first, count })
  const part = contents.slice(0, partOf(contents, isAnswers, port.limits))
  const isSplit = part.length < count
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
    needsProof: proven === 0n,
  }
}

function hashesOf(contents: readonly Uint8Array[]): Uint8Array {
  return concatBytes(...contents.map(sha256))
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
  heads: HeadsPlace,
): Promise<readonly ContractCall[] | undefined> {
  const { source, target } = way
  let height = await verifiedHeight(way)
  if (height < heads.block && (await source.port.client.getBlockNumber()) <= heads.block) {
    await source.port.makeBlock()
  }
  // After a long pause, the headers need several transactions.
  while (heads.block - height >= target.port.limits.headers) {
    await target.port.run(await followCalls(way, height, heads.block))
    const reached = await verifiedHeight(way)
    if (reached === height) return undefined
    height = reached
  }
  const updates = height < heads.block ? await followCalls(way, height, heads.block) : []
  const receipt = await source.port.provenReceipt(heads.transactionHash)
  if (receipt[2].length > target.port.limits.receiptBytes) {
    await source.port.messenger.send('publish', source.channel)
    return undefined
  }
  return [...updates, target.port.messengerCall('prove', target.channel, ...receipt)]
}
