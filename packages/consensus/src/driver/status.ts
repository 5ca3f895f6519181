import type { NodeId } from '@bcos-ts/protocol'
import type { ConsensusStatus } from '@bcos-ts/protocol/ports'
import type { Attendance } from '../attendance.ts'
import { isSealer, NOT_A_SEALER } from '../committee.ts'
import { isPassedOver } from '../pbft/slow-leaders.ts'
import { consensusHeight, type PbftState } from '../pbft/state.ts'
import type { PbftHost } from './host.ts'
import type { Reading } from './incoming.ts'

/** The answer of `getConsensusStatus` for a state (protocol/json-rpc §9). */
export function statusOf(
  state: PbftState,
  nodeId: NodeId,
  attendance: Attendance,
): ConsensusStatus {
  const { committee, view, toView, isLeaderFailed, viewTimeouts, peerViews } = state
  const { sealers, self, maxFaulty } = committee
  // A sealer that is not working at present is still a sealer.
  const index = sealers.indexOf(nodeId)
  const known = new Map(peerViews)
  if (self !== NOT_A_SEALER) known.set(self, view)
  const expected = isSealer(committee) ? committee.working : []
  const slow = sealers.filter((_, place) => isPassedOver(state, place))
  return {
    nodeCount: sealers.length,
    index: index < 0 ? NOT_A_SEALER : index,
    maxFaulty,
    consensusNumber: consensusHeight(state),
    isSealer: index >= 0,
    view,
    toView,
    isLeaderFailed,
    viewTimeouts,
    sealers,
    silentSeconds: attendance.silenceOf(expected.map((place) => sealers[place]!)),
    ...(slow.length > 0 && { slowSealers: Object.fromEntries(slow.map((id) => [id, 'late'])) }),
    views: [...known]
      .toSorted(([a], [b]) => a - b)
      .map(([place, seen]) => ({ nodeId: sealers[place] ?? '', view: seen })),
  }
}

/** The part of an engine's status that names defective transactions. */
export function defectsOf({
  suspects,
}: PbftHost['pool']): Pick<ConsensusStatus, 'defectiveTransactions'> {
  const defectiveTransactions = suspects?.defective() ?? []
  return defectiveTransactions.length > 0 ? { defectiveTransactions } : {}
}

/** Notes a vote or a change of the view for its author, also when it has come too late. */
export function noteActivity(
  attendance: Attendance,
  reading: Reading,
  sealers: readonly NodeId[],
  from: NodeId,
): void {
  if ('reason' in reading && reading.own !== undefined) attendance.note(from, reading.own)
  if (!('event' in reading)) return
  const { event } = reading
  if (event.type === 'vote') attendance.note(sealers[event.vote.index], 'vote')
  if (event.type === 'viewChange') attendance.note(sealers[event.index], 'viewChange')
}
