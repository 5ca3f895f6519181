/**
 * Adapts the timeouts of Raft to the delays that a node has seen. Only a delay that has ended counts: a write of the
 * node itself, or answers that came after it had given up. Lost messages and elections lengthen no wait for a majority.
 * @module
 */
import { isMajority, type RaftDraft, update } from './draft.ts'
import { isRepeating, majorityTimeoutMs } from './timing.ts'

/** The factor by which a timeout is longer than the delay that it has to cover. */
const MARGIN = 1.5
/** One delay lengthens a timeout by at most this factor, because a node that was suspended sees any delay. */
const GROWTH_MAX = 2
const PATIENCE_MAX_MS = 180_000
/** The share of the patience (the lengthened timeout) that remains after each calm heartbeat. It so halves in less than two seconds. */
const CALM_SHARE = 0.9
/** What a calm heartbeat takes off the number of failed terms. Four of them, or one second, make up for one term. */
const CALM_TERMS = 0.25

/** Lengthens the timeouts, so that they cover a delay of this length. */
export function noteDelay(draft: RaftDraft, delayMs: number): void {
  const { state } = draft
  const neededMs = Math.min(
    MARGIN * delayMs,
    GROWTH_MAX * majorityTimeoutMs(state),
    PATIENCE_MAX_MS,
  )
  if (neededMs > (state.patienceMs ?? 0)) setPatience(draft, neededMs)
}

/** Remembers whom a leader or candidate had heard when its wait for a majority ended. */
export function noteGivingUp(draft: RaftDraft): void {
  const { state, nowMs } = draft
  const sinceMs = nowMs - majorityTimeoutMs(state)
  const recent = [...state.members].filter(([, { heardAtMs }]) => heardAtMs > sinceMs)
  const heard = new Set([state.committee.self, ...state.supporters, ...recent.map(([i]) => i)])
  update(draft, { abandoned: { term: state.term, sinceMs, heard } })
}

/** Notes a vote or an answer to a heartbeat. If such answers complete a majority too late, the timeout was too short. */
export function noteAnswer(draft: RaftDraft, from: number, term: number): void {
  const { abandoned } = draft.state
  if (abandoned === undefined || term > abandoned.term) return
  const heard = new Set(abandoned.heard).add(from)
  const isComplete = isMajority(draft.state, heard)
  update(draft, { abandoned: isComplete ? undefined : { ...abandoned, heard } })
  if (isComplete) noteDelay(draft, draft.nowMs - abandoned.sinceMs)
}

/** Shortens the timeouts after a calm heartbeat: one of a leader that waits for nothing. */
export function noteCalm(draft: RaftDraft): void {
  const { patienceMs = 0, failedTerms = 0 } = draft.state
  update(draft, { failedTerms: Math.max(0, failedTerms - CALM_TERMS), abandoned: undefined })
  setPatience(draft, CALM_SHARE * patienceMs)
}

/** Halves what the timeouts have gained, after a block. */
export function noteBlock(draft: RaftDraft): void {
  const { patienceMs = 0, failedTerms = 0 } = draft.state
  update(draft, { failedTerms: failedTerms >> 1, abandoned: undefined })
  setPatience(draft, patienceMs / 2)
}

/** Sets the patience, and moves the end of the current wait for a majority with the new timeout. */
function setPatience(draft: RaftDraft, patienceMs: number): void {
  const beforeMs = majorityTimeoutMs(draft.state)
  update(draft, { patienceMs: Math.floor(patienceMs) })
  const { state } = draft
  if (isRepeating(state))
    update(draft, { deadlineMs: state.deadlineMs + majorityTimeoutMs(state) - beforeMs })
}
