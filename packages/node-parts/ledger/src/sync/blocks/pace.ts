/**
 * Chooses how many blocks to request from each peer, by its speed (protocol/synchronisation §5).
 * Short requests let blocks arrive nearly in order, so that the node can execute while it
 * downloads. A peer may have two requests open, so that it is not idle during the round trip.
 * @module
 */
import type { Moment } from '../group-view.ts'
import { type Pace, PEER_SHARDS_MAX, type Shard, shardsOf } from './state.ts'
import type { Source } from './trust.ts'

/** Planned time from a request to its last block. A peer that needs twice as long is slow. */
const PLANNED_MS = 1500
/**
 * Number of blocks in the first request to a peer. Small, because the size of the blocks is still
 * unknown.
 */
const BLOCKS_FIRST = 2
const BLOCKS_MAX = 32
const GROWTH_MAX = 4
/**
 * A slow answer shrinks the next request to that peer, but not below this many bytes. The delay may
 * come from a long round trip, which smaller requests would not shorten.
 */
const BYTES_MIN = 262_144
/** A slow peer gets no request for blocks while another peer is this many times faster. */
const OUTPACED = 8

/** Computes a peer's speed and the size of its next request, from a request that it has just completed. */
export function paceOf({ first, last, askedAtMs, bytes }: Shard, { nowMs }: Moment): Pace {
  const tookMs = Math.max(1, nowMs - askedAtMs)
  const growth = Math.min(Math.max(PLANNED_MS / tookMs, BYTES_MIN / bytes), GROWTH_MAX)
  const blocks = Math.min(Math.max(1, Math.floor((last - first + 1) * growth)), BLOCKS_MAX)
  return { bytesPerMs: bytes / tookMs, isSlow: tookMs > 2 * PLANNED_MS, blocks }
}

/** Number of blocks for the next request to a peer. */
export function blocksFor({ pace, offences }: Source): number {
  return pace?.blocks ?? (offences > 0 ? 1 : BLOCKS_FIRST)
}

/** The peers that may get another request now. Only a peer that has answered in time gets two at once. */
export function readySources(found: readonly Source[], shards: readonly Shard[]): Source[] {
  const fastest = Math.max(...found.map(({ pace }) => pace?.bytesPerMs ?? 0))
  return found.filter(({ peer, pace }) => {
    const pending = shardsOf(shards, peer).length
    if (pace === undefined) return pending === 0
    if (!pace.isSlow) return pending < PEER_SHARDS_MAX
    return pending === 0 && OUTPACED * pace.bytesPerMs >= fastest
  })
}
