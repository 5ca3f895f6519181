import type { ConsensusStatus } from '@bcos-ts/protocol/ports'
import type { Attendance } from '../attendance.ts'
import { NOT_A_SEALER } from '../committee.ts'
import type { Standing } from '../driver/standing.ts'
import type { RaftState } from './state.ts'

/** The answer of `getConsensusStatus`. An engine that does not run knows no leader. */
export function raftStatusOf(
  { head, committee, leader }: Pick<RaftState, 'head' | 'committee'> & Partial<RaftState>,
  attendance: Attendance,
): ConsensusStatus {
  const { sealers, self } = committee
  // Only the leader gets answers.
  const expected = leader === self ? sealers.filter((_, index) => index !== self) : []
  return {
    nodeCount: sealers.length,
    index: self,
    maxFaulty: Math.floor(Math.max(sealers.length - 1, 0) / 2),
    consensusNumber: head.number + 1,
    isSealer: self !== NOT_A_SEALER,
    view: 0,
    toView: 0,
    isLeaderFailed: leader === undefined,
    sealers,
    leader: leader === undefined ? undefined : sealers[leader],
    views: [],
    silentSeconds: attendance.silenceOf(expected),
  }
}

/**
 * The leader, term and promised block of a state. A node without a leader promises nothing, because only the messages of a leader tell it
 * whether it has lost votes.
 */
export function standingOf({ committee, leader, term, head, entry }: RaftState): Standing {
  if (leader === undefined) return { leader, view: term, promised: undefined }
  const promised = head.number + (entry === undefined ? 0 : 1)
  return { leader: committee.sealers[leader], view: term, promised }
}
