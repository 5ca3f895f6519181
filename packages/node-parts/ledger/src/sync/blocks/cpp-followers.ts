/**
 * Keeps the C++ sealers of a Raft group from waiting for a block of a crashed node (protocol/synchronisation §12). A C++
 * node takes no part in Raft while it lacks a block that any peer has ever announced, and it also requests that block
 * from peers that are gone.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import type { Moment } from '../group-view.ts'
import {
  type BlockSyncEffect,
  type BlockSyncState,
  type BlockSyncTransition,
  type CppFollowers,
  type Lag,
  startCppFollowers,
} from './state.ts'

/** How long the announcement of a block waits for a second bcos-ts sealer that has the block. */
const SECOND_COPY_MS = 1000
/** A C++ sealer that adds no block for this time gets the next ones without a request. It would ask again after 6.4 s. */
const STUCK_MS = 600
/** A C++ node requests at most this many blocks from one peer. */
const PUSHED_BLOCKS_MAX = 32

/** Adapts the status messages of a step to the C++ sealers, and sends them the blocks that they wait for. */
export function guideCppFollowers(
  { state, effects }: BlockSyncTransition,
  { nowMs, cppSealers = [] }: Moment,
): BlockSyncTransition {
  if (cppSealers.length === 0) {
    const isCurrent = state.cppFollowers.announced === state.head
    const next = isCurrent ? state : { ...state, cppFollowers: startCppFollowers(state.head) }
    return { state: next, effects }
  }
  const released = release(state, cppSealers, nowMs)
  const { announced } = released
  const isNews = announced !== state.cppFollowers.announced
  const { lags, pushes } = rescue({ ...state, cppFollowers: released }, cppSealers, nowMs)
  const told = new Set(isNews ? cppSealers.filter((id) => state.peers.has(id)) : [])
  const others = effects.flatMap((effect): BlockSyncEffect[] => {
    if (effect.type !== 'sendStatus' || effect.of !== undefined) return [effect]
    for (const id of effect.to) if (cppSealers.includes(id)) told.add(id)
    return [{ ...effect, to: effect.to.filter((id) => !cppSealers.includes(id)) }]
  })
  if (told.size > 0) others.push({ type: 'sendStatus', to: [...told], of: announced })
  return {
    state: { ...state, cppFollowers: { ...released, lags } },
    effects: [...others, ...pushes],
  }
}

/** Raises the announced block to the highest one that a second bcos-ts sealer has, or to the head if none is to be expected. */
function release(state: BlockSyncState, cpp: readonly NodeId[], nowMs: number): CppFollowers {
  const { cppFollowers: known, head, peers, view } = state
  if (known.announced.number >= head.number) return known
  const holders = [...peers].filter(([id]) => view.sealers.includes(id) && !cpp.includes(id))
  const isHeld = holders.some(([, { latest }]) => latest.number >= head.number)
  const isAwaited = holders.some(([id, { latest }]) => known.late.get(id) !== latest.number)
  if (isHeld || !isAwaited) return { ...known, announced: head, waitsSinceMs: undefined }
  const { waitsSinceMs = nowMs } = known
  if (nowMs - waitsSinceMs >= SECOND_COPY_MS) {
    const late = new Map(holders.map(([id, { latest }]) => [id, latest.number]))
    return { ...known, announced: head, waitsSinceMs: undefined, late }
  }
  const copied = holders.find(([, { latest }]) => latest.number > known.announced.number)
  if (copied === undefined) return { ...known, waitsSinceMs }
  return { ...known, announced: copied[1].latest, waitsSinceMs: nowMs }
}

/** Sends each block once to a C++ sealer that is stuck before it. That sealer may have asked a crashed node. */
function rescue(
  { cppFollowers: { announced, lags: before }, peers }: BlockSyncState,
  cpp: readonly NodeId[],
  nowMs: number,
): { readonly lags: CppFollowers['lags']; readonly pushes: readonly BlockSyncEffect[] } {
  const lags = new Map<NodeId, Lag>()
  const pushes: BlockSyncEffect[] = []
  for (const id of cpp) {
    const { latest, arrivedWith } = peers.get(id) ?? {}
    if (latest === undefined || arrivedWith === undefined) continue
    const height = latest.number
    if (height >= announced.number) continue
    const last = before.get(id)
    const lag = last?.height === height ? last : { sentUpTo: 0, ...last, height, sinceMs: nowMs }
    const isStuck = nowMs - lag.sinceMs >= STUCK_MS && lag.sentUpTo <= height
    const count = Math.min(announced.number - height, PUSHED_BLOCKS_MAX)
    if (isStuck) pushes.push({ type: 'pushBlocks', to: id, from: height + 1, count })
    lags.set(id, isStuck ? { ...lag, sentUpTo: height + count } : lag)
  }
  return { lags, pushes }
}

/** Records a peer's request. A C++ sealer that has asked this node for its next block needs no further copy. */
export function noteRequest(
  state: BlockSyncState,
  peer: NodeId,
  { from, count }: { readonly from: number; readonly count: number },
): BlockSyncState {
  const { cppFollowers, head } = state
  const lag = cppFollowers.lags.get(peer)
  if (lag === undefined || from > lag.height + 1) return state
  const sentUpTo = Math.max(lag.sentUpTo, Math.min(from + count - 1, head.number))
  const lags = new Map(cppFollowers.lags).set(peer, { ...lag, sentUpTo })
  return { ...state, cppFollowers: { ...cppFollowers, lags } }
}
