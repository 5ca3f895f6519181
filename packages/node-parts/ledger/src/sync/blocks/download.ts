/**
 * Selects blocks and peers for requests, and processes the answers (protocol/synchronisation §5, §7, §10).
 * @module
 */
import { type Moment, shuffled } from '../group-view.ts'
import { withClaim } from './claims.ts'
import { blocksFor, paceOf, readySources } from './pace.ts'
import {
  type BlockCandidate,
  type BlockSyncEffect,
  type BlockSyncEvent,
  type BlockSyncState,
  type BlockSyncTransition,
  EXPIRED_MAX,
  QUEUE_BLOCKS_MAX,
  type Shard,
  SHARDS_MAX,
  shardsOf,
} from './state.ts'
import { avoid, credibleBlock, type Source, withPeer } from './trust.ts'

/** Base time limit of a request for blocks. Each requested block adds `ANSWER_BLOCK_MS`. */
const ANSWER_MS = 6400
const ANSWER_BLOCK_MS = 200
/** The time limit doubles after each unanswered request, up to this factor, because a large block takes minutes on a slow link. */
const BACKOFF_MAX = 16
/** After each packet of an answer, the peer has at least this long to begin the next one before its request can expire. */
const NEXT_PACKET_MS = 500
/** Maximum expected size of an answer. */
const SHARD_BYTES = 4_194_304
/** Maximum number of peers that send blocks at the same time. */
const SOURCES_MAX = 4
/** Weight of the latest block in the average size. */
const AVERAGE_WEIGHT = 0.1

/** Queues the requested blocks in a peer's answer, and updates its open requests. Other blocks are ignored. */
export function receive(
  state: BlockSyncState,
  { from, blocks, moment }: Extract<BlockSyncEvent, { type: 'blocks' }>,
): BlockSyncState {
  const asked = shardsOf([...state.shards, ...state.expired], from)
  const queue = new Map(state.queue)
  let { queueBytes, averageBytes, claims } = state
  const answered = new Map<number, number>()
  for (const candidate of blocks) {
    const { number, bytes } = candidate
    if (!isAsked(asked, number)) continue
    averageBytes = averaged(averageBytes, bytes.length)
    answered.set(number, bytes.length)
    claims = withClaim(state.head, claims, candidate)
    if (!hasRoom(state, queue, { number, bytes: queueBytes + bytes.length })) continue
    queue.set(number, candidate)
    queueBytes += bytes.length
  }
  if (answered.size === 0) return state
  // Only a new block extends the deadline. Otherwise a peer could gain time by repeating a block.
  const untilMs = queue.size > state.queue.size ? moment.nowMs + NEXT_PACKET_MS : 0
  const received = { ...state, queue, queueBytes, averageBytes, claims, unanswered: 0 }
  let { peers } = state
  const shards = state.shards.flatMap((before) => {
    if (before.peer !== from) return [before]
    const bytes = before.bytes + bytesFor(before, answered)
    const shard = { ...before, bytes, deadlineMs: Math.max(before.deadlineMs, untilMs) }
    if (bytes === 0 || lacks(received, shard, answered)) return [shard]
    peers = withPeer(state, from, { pace: paceOf(shard, moment) })
    return []
  })
  return { ...received, shards, peers }
}

/** The sizes of the blocks in a packet, by their numbers. */
type Answered = ReadonlyMap<number, number>

function bytesFor({ first, last }: Shard, answered: Answered): number {
  let bytes = 0
  for (let number = first; number <= last; number++) bytes += answered.get(number) ?? 0
  return bytes
}

/**
 * Whether the queue of downloaded blocks accepts another one. The block right after this node's
 * latest one is exempt from the size limits, because no other can be executed before it.
 */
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

/** Whether any block that this request asked for is still missing. */
function lacks(state: BlockSyncState, { first, last }: Shard, answered?: Answered): boolean {
  for (let number = first; number <= last; number++) {
    if (isMissing(state, number) && answered?.has(number) !== true) return true
  }
  return false
}

function isAsked(shards: readonly Shard[], number: number): boolean {
  return shards.some(({ first, last }) => first <= number && number <= last)
}

function isMissing({ head, queue, applying }: BlockSyncState, number: number): boolean {
  return number > head.number && number !== applying?.candidate.number && !queue.has(number)
}

/** Creates a request with its deadline. A peer answers in order, so the deadline is never before that of an earlier request to it. */
export function newShard(
  { unanswered, shards }: BlockSyncState,
  { peer, first, last }: Pick<Shard, 'peer' | 'first' | 'last'>,
  { nowMs }: Moment,
): Shard {
  const backoff = Math.min(2 ** unanswered, BACKOFF_MAX)
  const deadlineMs = Math.max(
    nowMs + backoff * (ANSWER_MS + ANSWER_BLOCK_MS * (last - first + 1)),
    ...shardsOf(shards, peer).map((earlier) => earlier.deadlineMs),
  )
  return { peer, first, last, askedAtMs: nowMs, deadlineMs, bytes: 0 }
}

/**
 * Cancels the requests whose deadline has passed, unless their answer is arriving, and excludes their peers for a
 * while. Later steps request the blocks again in smaller ranges, from other peers first.
 */
export function expireRequests(
  state: BlockSyncState,
  { nowMs, sending = [] }: Moment,
): BlockSyncTransition {
  const over = state.shards.filter((one) => one.deadlineMs <= nowMs && !sending.includes(one.peer))
  if (over.length === 0) return { state, effects: [] }
  const effects: BlockSyncEffect[] = []
  // Lengthens the time limit of later requests only if the unanswered ones were for blocks that
  // certainly exist. Otherwise a peer that announces false heights could lengthen the wait for real
  // blocks.
  const isReal = over.some(({ first }) => first <= credibleBlock(state, nowMs).number)
  let next: BlockSyncState = { ...state, unanswered: state.unanswered + (isReal ? 1 : 0) }
  for (const shard of over) {
    const { peer, first, last } = shard
    // Does not blame a peer that has answered, if no requested block is still missing. A peer that
    // has sent nothing is blamed even when consensus has delivered the blocks in the meantime.
    if (!next.shards.includes(shard) || (shard.bytes > 0 && !lacks(state, shard))) continue
    const reason = `incomplete answer to a request for blocks ${first} to ${last}`
    const avoided = avoid(next, { peer, isLie: false, reason, nowMs })
    next = avoided.state
    effects.push(...avoided.effects)
  }
  const shards = next.shards.filter((shard) => !over.includes(shard))
  const ended = state.shards.filter((shard) => !shards.includes(shard))
  const expired = [...state.expired, ...ended].slice(-EXPIRED_MAX)
  return { state: { ...next, shards, expired }, effects }
}

/**
 * Requests missing blocks up to `target`. A peer gets at most one range per step, because it would answer two requests
 * that arrive together with one packet.
 */
export function request(
  state: BlockSyncState,
  found: readonly Source[],
  { target, moment }: { readonly target: number; readonly moment: Moment },
): BlockSyncTransition {
  const loadOf = ({ peer }: Source): number => shardsOf(state.shards, peer).length
  const ready = shuffled(readySources(found, state.shards), moment.seed).toSorted(
    (a, b) => a.offences - b.offences || loadOf(a) - loadOf(b),
  )
  const last = Math.min(target, state.head.number + QUEUE_BLOCKS_MAX)
  const shards = [...state.shards]
  const busy = new Set(shards.map(({ peer }) => peer))
  const effects: BlockSyncEffect[] = []
  let from = nextMissing(state, shards, { from: state.head.number + 1, last })
  while (from !== undefined && shards.length < SHARDS_MAX) {
    const start = from
    const place = ready.findIndex(
      ({ peer, latest }) => latest.number >= start && (busy.has(peer) || busy.size < SOURCES_MAX),
    )
    const [source] = place < 0 ? [] : ready.splice(place, 1)
    if (source === undefined) break
    const size = Math.min(blocksFor(source), fittingBlocks(state, shards, start))
    if (size === 0) break
    const end = runEnd(state, shards, {
      from: start,
      last: Math.min(start + size - 1, last, source.latest.number),
    })
    const { peer } = source
    busy.add(peer)
    shards.push(newShard(state, { peer, first: start, last: end }, moment))
    effects.push({ type: 'requestBlocks', to: peer, from: start, count: end - start + 1 })
    from = nextMissing(state, shards, { from: end + 1, last })
  }
  return { state: effects.length === 0 ? state : { ...state, shards }, effects }
}

interface BlockSpan {
  readonly from: number
  readonly last: number
}

function nextMissing(
  state: BlockSyncState,
  shards: readonly Shard[],
  { from, last }: BlockSpan,
): number | undefined {
  for (let number = from; number <= last; number++) {
    if (isMissing(state, number) && !isAsked(shards, number)) return number
  }
  return undefined
}

/**
 * The last block of the run that starts at `from` and whose blocks are all missing and not yet
 * requested.
 */
function runEnd(
  state: BlockSyncState,
  shards: readonly Shard[],
  { from, last }: BlockSpan,
): number {
  let end = from
  while (end < last && isMissing(state, end + 1) && !isAsked(shards, end + 1)) end++
  return end
}

/**
 * How many blocks a request that starts at block `start` may ask for without exceeding the memory
 * limit of the download queue.
 */
function fittingBlocks(state: BlockSyncState, shards: readonly Shard[], start: number): number {
  const { averageBytes, options, queueBytes, head } = state
  if (averageBytes === 0) return Number.POSITIVE_INFINITY
  let inFlightBytes = 0
  for (const { first, last } of shards) inFlightBytes += (last - first + 1) * averageBytes
  const free = Math.floor((options.queueBytesMax - queueBytes - inFlightBytes) / averageBytes)
  const least = start === head.number + 1 || free > 0 ? 1 : 0
  return Math.max(least, Math.min(Math.floor(SHARD_BYTES / averageBytes), free))
}
