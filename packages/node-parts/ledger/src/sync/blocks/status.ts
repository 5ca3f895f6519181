/**
 * Sends status messages about the latest block (protocol/synchronisation §4).
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import { isMember, type Moment, shuffled } from '../group-view.ts'
import { statusTargets } from '../tree.ts'
import { notifyRemoved } from './removed-members.ts'
import type { BlockSyncEffect, BlockSyncState, BlockSyncTransition } from './state.ts'

const STATUS_INTERVAL_MS = 5000
/** Minimum interval between status messages during a download. */
const STATUS_WHILE_DOWNLOADING_MS = 200

/** Announces a new block, or repeats the status. Nodes outside of the group send nothing. */
export function announce(state: BlockSyncState, moment: Moment): BlockSyncTransition {
  if (!isMember(state.view)) return { state, effects: [] }
  const effects: BlockSyncEffect[] = []
  let next = state
  if (isTimeForStatus(state, moment)) {
    effects.push(...statusTo(regularTargets(state)))
    if (moment.nowMs - state.lastStatusMs >= STATUS_INTERVAL_MS)
      effects.push(...notifyRemoved(state))
    next = { ...next, lastStatusMs: moment.nowMs, isStatusDue: false }
  }
  const { isStatusByTree, gossipIntervalMs, gossipPeers } = state.options
  if (isStatusByTree && moment.nowMs - state.lastGossipMs >= gossipIntervalMs) {
    const peers = shuffled([...state.peers.keys()], moment.seed)
    effects.push(...statusTo(peers.slice(0, gossipPeers)))
    next = { ...next, lastGossipMs: moment.nowMs }
  }
  return { state: next, effects }
}

function isTimeForStatus(state: BlockSyncState, { nowMs }: Moment): boolean {
  const passedMs = nowMs - state.lastStatusMs
  if (passedMs >= STATUS_INTERVAL_MS) return true
  if (!state.isStatusDue) return false
  return !state.isDownloading || passedMs >= STATUS_WHILE_DOWNLOADING_MS
}

function regularTargets({ options, peers, view }: BlockSyncState): readonly NodeId[] {
  const reachable = new Set(peers.keys())
  return options.isStatusByTree ? statusTargets({ ...view, reachable }) : [...reachable]
}

export function statusTo(to: readonly NodeId[]): readonly BlockSyncEffect[] {
  return to.length === 0 ? [] : [{ type: 'sendStatus', to }]
}
