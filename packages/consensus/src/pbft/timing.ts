/**
 * Timeouts (protocol/pbft §7). Deadlines are a function of the state, so no timer has to be set or cancelled.
 * @module
 */
import { isSealer, leaderOf } from '../committee.ts'
import { passOverDeadlineMs } from './slow-leaders.ts'
import { isSplit } from './split-votes.ts'
import type { PbftState } from './state.ts'
import { waitedUpMs } from './turn.ts'

/** Time limit for a view without a proposal, and for an executed proposal without a commit. */
export const VIEW_TIMEOUT_MS = 3000
/** Each consecutive timeout is longer by this factor. */
const TIMEOUT_FACTOR = 1.5
/** Longest timeout until each leader has failed to propose within it. In C++ nodes it grows to hours. */
export const TIMEOUT_MAX_MS = 10_000
/** Longest timeout with a proposal. Large blocks on slow machines and links need more time than an absent leader. */
const ROUND_TIMEOUT_MAX_MS = 120_000
export const CHANGE_CYCLE_MAX = 20
/** Wait before missing transactions are requested from another sealer. Doubles with every request. */
export const FETCH_RETRY_MS = 500
/** The longest wait before missing transactions are requested again. Megabytes take seconds to arrive, and every request transfers them again. */
const FETCH_RETRY_MAX_MS = 30_000
/** A sealer that still asks for this node's view after this time has missed the view change. */
export const CATCH_UP_AFTER_MS = 500
/** Shortest interval between two state messages to one sealer. */
export const TELL_EVERY_MS = 1000
/** Interval at which this node repeats its state to all sealers while there is no progress. */
const REPEAT_MS = 1000
/** Precision of the time of a sealer's last message. */
export const HEARD_EVERY_MS = 500
/** Time in which a leader that was never heard, and has no connection to this node, can show that it runs. */
const ABSENT_TIMEOUT_MS = 500
/** Time limit for a view whose proposal this node has refused. */
const REFUSED_TIMEOUT_MS = 500
/**
 * A leader counts as absent when no message of it, forwarded or not, has arrived for this time. Every sealer sends a
 * message each second, even in an idle group.
 */
const SILENT_AFTER_MS = 2500

/** The counters of a height at its start, and of an idle group. */
export const FIRST_TIMEOUTS: Pick<
  PbftState,
  'changeCycle' | 'emptyViews' | 'reunions' | 'passOvers'
> = { changeCycle: 0, emptyViews: 0, reunions: 0, passOvers: 0 }

function stretched(delayMs: number, cycle: number, maxMs: number = ROUND_TIMEOUT_MAX_MS): number {
  return Math.min(delayMs * TIMEOUT_FACTOR ** cycle, Math.max(delayMs, maxMs))
}

/** When the view times out. */
export function viewDeadlineMs(state: PbftState): number {
  if (!state.isLeaderFailed && isSplit(state)) return state.lastConsensusMs
  return Math.min(presentDeadlineMs(state), absentDeadlineMs(state))
}

/** Whether the view has had all its time. Only that shows that the timeouts may be too short. */
export function isTimeUsedUp(state: PbftState, nowMs: number): boolean {
  return state.round?.stage !== 'failed' && nowMs >= presentDeadlineMs(state)
}

/** The leader whose proposal this node waits for, if any. */
function awaitedLeader({
  committee,
  view,
  head,
  round,
  isLeaderFailed,
}: PbftState): number | undefined {
  const leader = leaderOf(committee, view, head.number)
  return round !== undefined || isLeaderFailed || leader === committee.self ? undefined : leader
}

/** Whether the awaited leader is connected, and has sent nothing for longer than a running sealer does. */
export function isLeaderSilent(state: PbftState, nowMs: number): boolean {
  const leader = awaitedLeader(state)
  if (leader === undefined || state.links.get(leader)?.isUp !== true) return false
  return nowMs - (state.heardAtMs.get(leader) ?? -Infinity) >= SILENT_AFTER_MS
}

/**
 * When a leader counts as absent. One that hangs, or that is disconnected and has been silent for long, loses each turn at
 * once. Applies only while a quorum is connected, because no view can be entered without one.
 */
function absentDeadlineMs(state: PbftState): number {
  const { links, heardAtMs, hanging } = state
  const leader = awaitedLeader(state)
  if (leader === undefined) return Infinity
  const link = links.get(leader)
  if (link === undefined || (link.isUp && !hanging.has(leader))) return Infinity
  if (!isQuorumReachable(state)) return Infinity
  if (link.isUp) return state.lastConsensusMs
  const heardMs = heardAtMs.get(leader)
  const absentMs =
    heardMs === undefined ? link.sinceMs + ABSENT_TIMEOUT_MS : heardMs + SILENT_AFTER_MS
  return Math.max(state.lastConsensusMs, absentMs)
}

/** Whether this node and its connected sealers form a quorum. */
export function isQuorumReachable({
  committee,
  links,
}: Pick<PbftState, 'committee' | 'links'>): boolean {
  const up = committee.working.filter((index) => links.get(index)?.isUp === true)
  return up.length + 1 >= committee.quorum
}

/** Each stage of a round has its timeout, and all waits for the leader together have one. */
function presentDeadlineMs(state: PbftState): number {
  const { isLeaderFailed, round, changeCycle } = state
  const stageMs = stageDeadlineMs(state)
  if (isLeaderFailed || round?.stage !== 'executed') return stageMs
  return Math.min(stageMs, waitedUpMs(state, stretched(VIEW_TIMEOUT_MS, changeCycle)))
}

function stageDeadlineMs(state: PbftState): number {
  const { round, changeCycle, emptyViews, committee, isLeaderFailed } = state
  const baseMs = Math.max(state.lastConsensusMs, state.lastQuorumMs)
  if (round !== undefined && round.arrivedAtMs >= baseMs) {
    switch (round.stage) {
      case 'fetching':
        return baseMs + stretched(VIEW_TIMEOUT_MS, changeCycle)
      case 'executing':
        return round.arrivedAtMs + stretched(state.consensusTimeoutMs, changeCycle)
      case 'executed':
        return round.executedAtMs + stretched(VIEW_TIMEOUT_MS, changeCycle)
      case 'failed':
        return round.arrivedAtMs + REFUSED_TIMEOUT_MS
      case 'committing':
    }
  }
  if (round?.isCommitSent === true && !isLeaderFailed)
    return baseMs + stretched(VIEW_TIMEOUT_MS, changeCycle)
  const maxMs = stretched(TIMEOUT_MAX_MS, Math.max(0, emptyViews - committee.working.length))
  return baseMs + stretched(VIEW_TIMEOUT_MS, changeCycle, maxMs)
}

/** Time of the next request for missing transactions. */
export function fetchDeadlineMs(state: PbftState): number {
  const { round } = state
  if (round?.stage !== 'fetching') return Infinity
  const waitMs = FETCH_RETRY_MS * 2 ** Math.max(0, round.requests - 1)
  return round.requestedAtMs + Math.min(waitMs, FETCH_RETRY_MAX_MS)
}

/**
 * Time of the next repetition of messages that may have been lost; `Infinity` while there is progress or no connection.
 */
export function repeatDeadlineMs(state: PbftState): number {
  const { round, links, isLeaderFailed, lastConsensusMs, repeatedAtMs } = state
  const isWaiting = round?.stage === 'executed'
  const isHeard = [...links.values()].some(({ isUp }) => isUp)
  if (!isHeard || (!isLeaderFailed && !isWaiting)) return Infinity
  const sinceMs = isWaiting ? round.executedAtMs : lastConsensusMs
  return Math.max(sinceMs, repeatedAtMs) + REPEAT_MS
}

/** Time of the next `timer` event; `Infinity` for none. */
export function deadlineMs(state: PbftState): number {
  if (!isSealer(state.committee)) return Infinity
  return Math.min(
    viewDeadlineMs(state),
    passOverDeadlineMs(state),
    fetchDeadlineMs(state),
    repeatDeadlineMs(state),
  )
}
