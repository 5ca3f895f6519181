/**
 * Halts block synchronisation when this node's execution result differs from the group's. The node requests the block
 * of that height from every peer once, because a peer may have another block. Unlike C++ nodes, it never executes the
 * same block again (protocol/synchronisation §7).
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { Moment } from '../group-view.ts'
import { newShard } from './download.ts'
import {
  type BlockSyncEffect,
  type BlockSyncState,
  type BlockSyncTransition,
  type ChainPoint,
  DIFFERING_MAX,
  type Halt,
  OUTSIDERS_MAX,
} from './state.ts'
import { sources } from './trust.ts'

const REMIND_MS = 1_800_000

export function onDiffers(
  state: BlockSyncState,
  found: {
    readonly number: number
    readonly from: NodeId
    readonly hash: HashText
    readonly reason: string
    readonly moment: Moment
  },
): BlockSyncTransition {
  const { number, from, hash, reason, moment } = found
  // The differing result no longer matters: consensus, or another peer's block, has filled this
  // height in the meantime.
  if (number !== state.head.number + 1) return { state, effects: [] }
  if (state.halt === undefined) {
    const remindAtMs = moment.nowMs + REMIND_MS
    const halt = { number, hashes: [hash], heard: new Set([from]), remindAtMs }
    return { state: halted(state, halt), effects: [haltReport(number, hash, reason)] }
  }
  const { hashes } = state.halt
  const heard = withHeard(state.halt, from)
  if (hashes.includes(hash)) {
    return { state: { ...state, halt: { ...state.halt, heard } }, effects: [] }
  }
  const halt = { ...state.halt, heard, hashes: [...hashes, hash].slice(0, DIFFERING_MAX) }
  return { state: { ...state, halt }, effects: [haltReport(number, hash, reason)] }
}

/** Enters the halted state, and discards all queued blocks and open requests. */
function halted(state: BlockSyncState, halt: Halt): BlockSyncState {
  return {
    ...state,
    halt,
    queue: new Map(),
    queueBytes: 0,
    shards: [],
    expired: [],
    isDownloading: true,
  }
}

function withHeard(halt: Halt, from: NodeId): ReadonlySet<NodeId> {
  const heard = new Set(halt.heard).add(from)
  for (const oldest of heard) {
    if (heard.size <= OUTSIDERS_MAX) break
    heard.delete(oldest)
  }
  return heard
}

/**
 * Repeats, at intervals, the log message that synchronisation has halted because a block has a
 * different result on this node.
 */
export function remind(state: BlockSyncState, { nowMs }: Moment): BlockSyncTransition {
  const { halt } = state
  if (halt === undefined || nowMs < halt.remindAtMs) return { state, effects: [] }
  const [hash = ''] = halt.hashes
  return {
    state: { ...state, halt: { ...halt, remindAtMs: nowMs + REMIND_MS } },
    effects: [haltReport(halt.number, hash)],
  }
}

/**
 * While synchronisation is halted at a block whose result differs on this node, requests that
 * height from a peer that has not sent it yet. That peer may have a different block.
 */
export function requestOther(state: BlockSyncState, moment: Moment): BlockSyncTransition {
  const { halt, shards, applying, queue } = state
  const isBusy = shards.length > 0 || applying !== undefined
  if (halt === undefined || isBusy || queue.has(halt.number)) return { state, effects: [] }
  const { number } = halt
  const source = sources(state, moment.nowMs).find(({ peer }) => !halt.heard.has(peer))
  if (source === undefined) return { state, effects: [] }
  const { peer } = source
  const shard = newShard(state, { peer, first: number, last: number }, moment)
  return {
    state: { ...state, shards: [shard] },
    effects: [{ type: 'requestBlocks', to: peer, from: number, count: 1 }],
  }
}

/**
 * Reports that synchronisation continues, once the chain has reached the height at which it had
 * halted for a differing execution result.
 */
export function resumed({ halt }: BlockSyncState, head: ChainPoint): readonly BlockSyncEffect[] {
  if (halt === undefined || head.number < halt.number) return []
  return [{ type: 'report', report: { type: 'resumed', number: halt.number } }]
}

function haltReport(number: number, hash: HashText, reason?: string): BlockSyncEffect {
  return { type: 'report', report: { type: 'halted', number, hash, reason } }
}
