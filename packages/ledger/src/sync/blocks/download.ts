/**
 * Selects blocks and peers for requests, and processes the answers (protocol/synchronisation §5, §7, §10).
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import { type Moment, shuffled } from '../group-view.ts'
import { withClaim } from './claims.ts'
import {
  type BlockCandidate,
  type BlockSyncEffect,
  type BlockSyncState,
  type BlockSyncTransition,
  LAPSED_MAX,
  QUEUE_BLOCKS_MAX,
  type Shard,
  SHARD_BLOCKS_MAX,
  SHARDS_MAX,
} from './state.ts'
import { avoid, credibleBlock, type Source } from './trust.ts'

/** Time limit of a request. */
const ANSWER_MS = 6400
const ANSWER_BLOCK_MS = 200
/** The limit doubles after each unanswered request, up to this: a large block takes minutes on a slow link. */
const BACKOFF_MAX = 16
/** Target size of an answer. */
const SHARD_BYTES = 8_388_608
/** Weight of the latest block in the average size. */
const AVERAGE_WEIGHT = 0.1

/** Blocks received from a peer. Requested ones are queued, others ignored. */
export function receive(
  state: BlockSyncState,
  from: NodeId,
  blocks: readonly BlockCandidate[],
): BlockSyncState {
  const asked = [...state.shards, ...state.lapsed].filter(({ peer }) => peer === from)
  const queue = new Map(state.queue)
  let { queueBytes, averageBytes, claims } = state
  const answered = new Set<number>()
  for (const candidate of blocks) {
    const { number, bytes } = candidate
    if (!isAsked(asked, number)) continue
    averageBytes = averaged(averageBytes, bytes.length)
    answered.add(number)
    claims = withClaim(state.head, claims, candidate)
    if (!hasRoom(state, queue, { number, bytes: queueBytes + bytes.length })) continue
    queue.set(number, candidate)
    queueBytes += bytes.length
  }
  if (answered.size === 0) return state
  const shards = state.shards.map((shard) =>
    shard.peer === from ? { ...shard, isAnswered: true } : shard,
  )
  const received = { queue, queueBytes, averageBytes, claims, shards, unanswered: 0 }
  return completeShards({ ...state, ...received }, answered)
}

/** The next block is always accepted, because progress depends on it. */
function hasRoom(
  { head, options, applying, halt }: BlockSyncState,
  queue: ReadonlyMap<number, BlockCandidate>,
  { number, bytes }: { readonly number: number; readonly bytes: number },
): boolean {
  if (number <= head.number || number === applying?.candidate.number) return false
  if (queue.has(number)) return false
  if (number === head.number + 1) return true
  if (halt !== undefined) return false
  return number <= head.number + QUEUE_BLOCKS_MAX && bytes <= options.queueBytesMax
}

function averaged(average: number, bytes: number): number {
  return average === 0 ? bytes : average + (bytes - average) * AVERAGE_WEIGHT
}

/** A request is complete when all its blocks have arrived. The next one may be larger. */
function completeShards(state: BlockSyncState, answered: ReadonlySet<number>): BlockSyncState {
  const shards = state.shards.filter((shard) => !shard.isAnswered || lacks(state, shard, answered))
  if (shards.length === state.shards.length) return state
  const shardBlocks = Math.min(SHARD_BLOCKS_MAX, state.shardBlocks * 2)
  return { ...state, shards, shardBlocks }
}

const NOTHING: ReadonlySet<number> = new Set()

/** Whether a block of the request is missing. */
function lacks(
  state: BlockSyncState,
  { first, last }: Shard,
  answered: ReadonlySet<number> = NOTHING,
): boolean {
  for (let number = first; number <= last; number++) {
    if (isMissing(state, number) && !answered.has(number)) return true
  }
  return false
}

function isAsked(shards: readonly Shard[], number: number): boolean {
  return shards.some(({ first, last }) => first <= number && number <= last)
}

function isMissing({ head, queue, applying }: BlockSyncState, number: number): boolean {
  return number > head.number && number !== applying?.candidate.number && !queue.has(number)
}

export function deadline(
  { unanswered }: BlockSyncState,
  { first, last }: Pick<Shard, 'first' | 'last'>,
  { nowMs }: Moment,
): number {
  const backoff = Math.min(2 ** unanswered, BACKOFF_MAX)
  return nowMs + backoff * (ANSWER_MS + ANSWER_BLOCK_MS * (last - first + 1))
}

/** Cancels requests after their time limit, unless their answer is arriving. Smaller ones follow, to other peers first. */
export function lapse(state: BlockSyncState, { nowMs, sending = [] }: Moment): BlockSyncTransition {
  const over = state.shards.filter((one) => one.deadlineMs <= nowMs && !sending.includes(one.peer))
  if (over.length === 0) return { state, effects: [] }
  const effects: BlockSyncEffect[] = []
  // A peer that claims blocks which do not exist must not lengthen the wait for real ones.
  const isReal = over.some(({ first }) => first <= credibleBlock(state, nowMs).number)
  let next: BlockSyncState = {
    ...state,
    shards: state.shards.filter((shard) => !over.includes(shard)),
    lapsed: [...state.lapsed, ...over].slice(-LAPSED_MAX),
    unanswered: state.unanswered + (isReal ? 1 : 0),
    shardBlocks: Math.max(1, Math.floor(state.shardBlocks / 2)),
  }
  for (const shard of over) {
    const { peer, first, last } = shard
    // Consensus may have delivered the blocks, but a peer that claims them must send them too.
    if (shard.isAnswered && !lacks(state, shard)) continue
    const reason = `incomplete answer to a request for blocks ${first} to ${last}`
    const avoided = avoid(next, { peer, isLie: false, reason, nowMs })
    next = avoided.state
    effects.push(...avoided.effects)
  }
  return { state: next, effects }
}

/** Requests missing blocks up to `target`, one range per idle peer. */
export function request(
  state: BlockSyncState,
  found: readonly Source[],
  { target, moment }: { readonly target: number; readonly moment: Moment },
): BlockSyncTransition {
  const busy = new Set(state.shards.map(({ peer }) => peer))
  const idle = shuffled(found, moment.dice)
    .filter(({ peer }) => !busy.has(peer))
    .toSorted((a, b) => a.offences - b.offences)
  const last = Math.min(target, state.head.number + QUEUE_BLOCKS_MAX)
  const shards = [...state.shards]
  const effects: BlockSyncEffect[] = []
  let from = nextMissing(state, shards, { from: state.head.number + 1, last })
  while (from !== undefined && shards.length < SHARDS_MAX && idle.length > 0) {
    const start = from
    const place = idle.findIndex(({ latest }) => latest.number >= start)
    const [source] = place < 0 ? [] : idle.splice(place, 1)
    const size = shardSize(state, shards, start)
    if (source === undefined || size === 0) break
    const end = runEnd(state, shards, {
      from: start,
      last: Math.min(start + size - 1, last, source.latest.number),
    })
    const range = { first: start, last: end }
    const { peer } = source
    shards.push({ peer, ...range, deadlineMs: deadline(state, range, moment), isAnswered: false })
    effects.push({ type: 'requestBlocks', to: peer, from: start, count: end - start + 1 })
    from = nextMissing(state, shards, { from: end + 1, last })
  }
  return { state: effects.length === 0 ? state : { ...state, shards }, effects }
}

interface Stretch {
  readonly from: number
  readonly last: number
}

function nextMissing(
  state: BlockSyncState,
  shards: readonly Shard[],
  { from, last }: Stretch,
): number | undefined {
  for (let number = from; number <= last; number++) {
    if (isMissing(state, number) && !isAsked(shards, number)) return number
  }
  return undefined
}

/** End of the range of missing blocks that starts at `from`. */
function runEnd(state: BlockSyncState, shards: readonly Shard[], { from, last }: Stretch): number {
  let end = from
  while (end < last && isMissing(state, end + 1) && !isAsked(shards, end + 1)) end++
  return end
}

/** Number of blocks for a request that starts at `start`; zero without free memory. */
function shardSize(state: BlockSyncState, shards: readonly Shard[], start: number): number {
  const { averageBytes, shardBlocks, options, queueBytes, head } = state
  if (averageBytes === 0) return shardBlocks
  let underWay = 0
  for (const { first, last } of shards) underWay += (last - first + 1) * averageBytes
  const free = Math.floor((options.queueBytesMax - queueBytes - underWay) / averageBytes)
  const fitting = Math.min(shardBlocks, Math.floor(SHARD_BYTES / averageBytes), free)
  const least = start === head.number + 1 || free > 0 ? 1 : 0
  return Math.max(least, fitting)
}
