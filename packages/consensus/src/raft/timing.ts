/**
 * Timeouts of Raft (protocol/raft §1). Deadlines are part of the state.
 *
 * Leaders and candidates repeat their messages four times a second, so the time for which a follower bears silence need
 * not depend on the round trip. It stays short. The time for which a leader or candidate waits for answers follows
 * the delays that it has seen (`patience.ts`).
 * @module
 */
import type { Chance, RaftState } from './state.ts'

const ELECTION_MIN_MS = 1000
const ELECTION_MAX_MS = 2000
const STEPS = 100
/** Each term without a block makes the election timeout longer by this factor. */
const TIMEOUT_FACTOR = 1.5
/** The largest factor by which the election timeout grows. A longer timeout would delay the recovery from the next failure of a leader. */
const ELECTION_STRETCH_MAX = 2
export const FAILED_TERMS_MAX = 4
const MAJORITY_MS = 3000
export const DISK_WAIT_MS = 5000
/** After a handover, a C++ sealer has this time to win its election. It may need two attempts of up to 2.5 s each. */
export const HANDOVER_MS = 6000
/** A slow follower stands for election this much later than others. It does stand, because it may be the only one with the last block. */
const SLOW_FOLLOWER_MS = 3000
/** A node that has heard its leader within this time votes for no candidate. */
export const LOYALTY_MS: number = ELECTION_MIN_MS
export const HEARTBEAT_MS: number = ELECTION_MIN_MS / 4

type Failures = Pick<RaftState, 'failedTerms'>
type Patience = Pick<RaftState, 'patienceMs'>

/** The factor by which failed terms lengthen a timeout. The first new term is the usual answer to the loss of a leader, and changes nothing. */
function stretchOf({ failedTerms = 0 }: Failures): number {
  return TIMEOUT_FACTOR ** Math.max(0, failedTerms - 1)
}

/** When this node starts an election. The time is randomised, so that one node starts before the others. */
export function electionDeadlineMs(state: Failures, { nowMs, chance }: Chance): number {
  const step = (ELECTION_MAX_MS - ELECTION_MIN_MS) / STEPS
  const timeoutMs = ELECTION_MIN_MS + Math.floor(chance * STEPS) * step
  return nowMs + timeoutMs * Math.min(stretchOf(state), ELECTION_STRETCH_MAX)
}

/** When the follower with this turn tries to replace a leader that is gone. The first waits until the others know that too. */
export function vacancyDelayMs(turn: number): number {
  return 30 + 200 * turn
}

/** A leader or candidate without answers of a majority for this time gives up. */
export function majorityTimeoutMs({ patienceMs = 0 }: Patience): number {
  return Math.max(MAJORITY_MS, patienceMs)
}

/** How long a node that waits for its disk shows that it is alive. After that time the others replace it as the leader. */
export function diskWaitMs({ patienceMs = 0 }: Patience): number {
  return Math.max(DISK_WAIT_MS, patienceMs)
}

/** Whether this node repeats a heartbeat or a request for votes. */
export function isRepeating({ role }: RaftState): boolean {
  return role === 'leader' || role === 'candidate'
}

/** Time of the next `timer` event. `isSlow` says whether this node counts as slow. */
export function raftDeadlineMs(state: RaftState, isSlow = false): number {
  if (!state.committee.sealers[state.committee.self]) return Infinity
  if (isRepeating(state)) return Math.min(state.deadlineMs, state.heartbeatAtMs)
  return state.deadlineMs + (isSlow ? SLOW_FOLLOWER_MS : 0)
}
