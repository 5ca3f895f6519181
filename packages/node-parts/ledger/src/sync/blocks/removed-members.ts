/**
 * Notifies nodes that a block has removed from the group.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import { type GroupView, isMember } from '../group-view.ts'
import {
  type BlockSyncEffect,
  type BlockSyncState,
  type ChainPoint,
  OUTSIDERS_MAX,
} from './state.ts'

/** The removed members that must be notified after the membership changes to `view`, each with the block of its removal. */
export function removedMembers(
  { view: before, removed, head }: BlockSyncState,
  view: GroupView,
): ReadonlyMap<NodeId, ChainPoint> {
  const members = new Set(view.members)
  const next = new Map([...removed].filter(([id]) => !members.has(id)))
  if (!isMember(view)) return next
  for (const id of before.members) {
    if (id === view.self || members.has(id) || next.size >= OUTSIDERS_MAX) continue
    next.set(id, head)
  }
  return next
}

/** Sends each connected removed member a status that names the block of its removal. */
export function notifyRemoved(
  { removed, view }: BlockSyncState,
  isWanted: (id: NodeId) => boolean = () => true,
): readonly BlockSyncEffect[] {
  return [...removed]
    .filter(([id]) => view.connected.has(id) && isWanted(id))
    .map(([id, of]) => ({ type: 'sendStatus', to: [id], of }))
}

/** Takes a removed member off the list once its height shows that it has the block of its removal. */
export function withoutNotified(
  removed: ReadonlyMap<NodeId, ChainPoint>,
  id: NodeId,
  number: number,
): ReadonlyMap<NodeId, ChainPoint> {
  const point = removed.get(id)
  if (point === undefined || number < point.number) return removed
  return new Map([...removed].filter(([other]) => other !== id))
}
