/**
 * Finds the leaders for which this node waits much longer than the turns of the others take, and decides how long it still waits for them.
 * Their turns end by ordinary view changes, so that needs f + 1 requests, and safety does not depend on it.
 * @module
 */
import { leaderOf } from '../committee.ts'
import { needsCppSealers } from './cpp-sealers.ts'
import { type Draft, update } from './draft.ts'
import type { PbftState, Round } from './state.ts'
import type { EndedTurn, LeaderRecord } from './turn-state.ts'
import { turnUntil, waitedUpMs } from './turn.ts'

/** A leader may add this share to the time of a round of all leaders. */
const ALLOWED_SHARE = 1 / 3
/** Shorter waits are the noise of a machine. */
const ALLOWED_MS_MIN = 20
/** No wait is late at this allowed time. A higher one would only hide a slow leader for longer after one very long turn. */
const ALLOWED_MS_MAX = 4000
/** A leader is slow when its excess adds up to more than this. One turn adds at most as much, so a single mishap is not enough. */
const EXCESS_MS_MAX = 3000
/** A leader is also slow after this many late turns in a row. */
const LATE_TURNS_MAX = 8
/** A turn that has timed out without a proposal counts as this many, because all clients have waited for it. */
const TIMEOUT_TURNS = 3
/** A leader that lags shows that the cause is its own by taking this share of the allowed time for a step that depends on nobody else. */
const OWN_SHARE = 1 / 4
/** A silent leader for which this node has waited less than this was skipped, and had no turn. */
const SKIPPED_MS = 2000
/** One in so many turns of a slow leader is a trial. The number of the turn decides, so all sealers choose the same ones. */
const TRIAL_EVERY = 8
/** For this time after a leader was found slow, it gets only the allowed time in a turn. */
const PROBATION_MS = 600_000
/** A block may travel to each sealer at 4 Mbit/s. */
const BYTES_PER_MS = 500
const HASH_BYTES = 32
/** A smaller transaction has reached the sealers by the time of its proposal. */
const LARGE_TRANSACTION_BYTES = 4096

const NO_RECORD: LeaderRecord = {
  turnMs: undefined,
  echoMs: 0,
  excessMs: 0,
  lateTurns: 0,
  probationUntilMs: undefined,
  isPassedOver: false,
}

type Records = PbftState['leaders']

export const isPassedOver = ({ leaders }: Pick<PbftState, 'leaders'>, index: number): boolean =>
  leaders.get(index)?.isPassedOver === true

/**
 * The time for which a leader may let this node wait, or `Infinity` while too little is known. The measure is the f-th slowest of the other
 * leaders. So at most f stand out, and no f can lower the measure below the turns of an honest one.
 */
function allowedMs({ committee }: PbftState, leaders: Records, leader: number): number {
  const { working, maxFaulty, quorum } = committee
  const turnsMs = working
    .flatMap((index) => (index === leader ? [] : (leaders.get(index)?.turnMs ?? [])))
    .toSorted((a, b) => b - a)
  const usualMs = turnsMs[Math.max(0, maxFaulty - 1)]
  if (usualMs === undefined || turnsMs.length < quorum - 1) return Infinity
  return Math.max(ALLOWED_MS_MIN, ALLOWED_SHARE * working.length * usualMs)
}

/** The time that the transfer and the execution of a block explain. */
function blockMs({ committee }: PbftState, round: Round | undefined): number {
  if (round === undefined) return 0
  let bytes = HASH_BYTES * round.proposal.transactionHashes.length
  for (const { raw } of round.proposal.block?.transactions ?? [])
    if (raw.length > LARGE_TRANSACTION_BYTES) bytes += raw.length
  const executionMs = Math.max(0, round.executedAtMs - round.arrivedAtMs)
  return (bytes * (committee.working.length - 1)) / BYTES_PER_MS + executionMs
}

/**
 * When this node asks for the next view because the leader is known to be slow; `Infinity` for any other. It does so for less than a round
 * of leaders in a row, so that work still gets a whole timeout if the verdicts are wrong.
 */
export function passOverDeadlineMs(state: PbftState): number {
  const { committee, view, head, leaders, round, turn } = state
  const leader = leaderOf(committee, view, head.number)
  const record = leaders.get(leader)
  if (record?.probationUntilMs === undefined || state.isLeaderFailed) return Infinity
  const size = committee.working.length
  if (state.changeCycle > 0 || state.passOvers >= size - 1) return Infinity
  if (state.cppSealers.size > 0 && needsCppSealers(state)) return Infinity
  const isTrial = Math.floor((head.number + view) / size) % TRIAL_EVERY === 0
  if (record.isPassedOver && !isTrial && round === undefined) return turn.startMs
  return waitedUpMs(state, allowedMs(state, leaders, leader) + blockMs(state, round))
}

/**
 * Sends waiting transactions to a leader that owes its proposal and was late before, so that a verdict never rests on a turn without work.
 * While any sealer is on probation, every leader gets some, because that sealer may also be slow as a relay of gossip.
 */
export function handOver(draft: Draft): void {
  const { state, nowMs } = draft
  const { committee, view, head, leaders, turn, cppSealers } = state
  if (turn.owed?.what !== 'proposal' || turn.handOver !== 'none') return
  const to = leaderOf(committee, view, head.number)
  const { excessMs, lateTurns } = leaders.get(to) ?? NO_RECORD
  const wasLate = excessMs > 0 || lateTurns > 0
  if (!wasLate && !leaders.values().some((one) => one.probationUntilMs !== undefined)) return
  const isDeciding = excessMs >= EXCESS_MS_MAX || lateTurns >= LATE_TURNS_MAX - 1
  if (cppSealers.has(to) || nowMs >= passOverDeadlineMs(state)) return
  update(draft, { turn: { ...turn, handOver: 'sent' } })
  draft.effects.push({ type: 'handOver', to, isDeciding })
}

/** The turns of this height with the present one. Absent leaders have their own rules, and C++ nodes their own pace. */
export function withEndedTurn(state: PbftState, nowMs: number): PbftState['endedTurns'] {
  const { committee, view, head, endedTurns, round, links, hanging } = state
  const leader = leaderOf(committee, view, head.number)
  const { busySinceMs, waitedMs, ownMs, isPassed } = turnUntil(state, nowMs)
  const isSkipped = hanging.has(leader) && waitedMs < SKIPPED_MS
  const isAbsent = round === undefined && (links.get(leader)?.isUp === false || isSkipped)
  if (busySinceMs === undefined || isAbsent) return endedTurns
  const isMissed = round === undefined && !isPassed
  const mayLackWork = state.turn.handOver === 'failed'
  const turn = { tookMs: nowMs - busySinceMs, waitedMs, ownMs, isMissed, mayLackWork }
  return new Map(endedTurns).set(leader, turn)
}

/** The records after the block of this state's round. A block that synchronisation has brought shows nothing about its leaders. */
export function recordsAfterBlock(state: PbftState, nowMs: number): Records {
  const { round, committee, parent, cppSealers } = state
  // The first block of a committee has no parent here. Its new members learn of their turn late, so it shows nothing either.
  if (round?.stage !== 'committing' || parent === undefined) return state.leaders
  const leaders = new Map(state.leaders)
  const change = (index: number, part: Partial<LeaderRecord>): void =>
    void leaders.set(index, { ...(leaders.get(index) ?? NO_RECORD), ...part })
  const turns = withEndedTurn(state, nowMs)
  const turnMsMax = ALLOWED_MS_MAX / (ALLOWED_SHARE * committee.working.length)
  for (const [index, turn] of turns)
    change(index, averaged(leaders.get(index) ?? NO_RECORD, turn, turnMsMax))
  const votedAtMs = parent.votedAtMs.get(parent.proposer) ?? Infinity
  change(parent.proposer, { echoMs: votedAtMs - parent.committedAtMs })
  for (const [index, turn] of turns) {
    const allowed = allowedMs(state, leaders, index)
    if (index === committee.self || cppSealers.has(index) || allowed === Infinity) continue
    const terms = { allowed, explainedMs: blockMs(state, round), nowMs }
    change(index, judged(leaders.get(index) ?? NO_RECORD, turn, terms))
  }
  return leaders
}

function averaged(record: LeaderRecord, turn: EndedTurn, msMax: number): Partial<LeaderRecord> {
  if (turn.isMissed && record.probationUntilMs !== undefined) return {}
  // A slow leader must not raise the measure by keeping its block from another one, which is then late too.
  const tookMs = turn.tookMs - Math.max(0, turn.waitedMs - Math.max(turn.ownMs, record.echoMs))
  const { turnMs = tookMs } = record
  // The average rises faster than it falls, so a group that slows down as a whole blames nobody.
  return { turnMs: Math.min(msMax, turnMs + (tookMs - turnMs) / (tookMs > turnMs ? 2 : 4)) }
}

const weightOf = ({ isMissed, waitedMs }: EndedTurn): number =>
  isMissed && waitedMs >= SKIPPED_MS ? TIMEOUT_TURNS : 1

function judged(
  record: LeaderRecord,
  turn: EndedTurn,
  terms: { readonly allowed: number; readonly explainedMs: number; readonly nowMs: number },
): Partial<LeaderRecord> {
  const { waitedMs, ownMs, isMissed, mayLackWork } = turn
  const { allowed, explainedMs, nowMs } = terms
  const isOwn = Math.max(ownMs, record.echoMs) > OWN_SHARE * allowed
  const overMs = Math.min((isOwn ? waitedMs : 0) - explainedMs, EXCESS_MS_MAX) - allowed
  // An honest sealer has given up a missed turn. Counting it lets this node follow a verdict whose reasons it no longer sees.
  const isLate = overMs > 0 || isMissed
  if (record.probationUntilMs !== undefined) {
    if (nowMs < record.probationUntilMs)
      return { isPassedOver: isLate && (record.isPassedOver || isMissed || !mayLackWork) }
    return { probationUntilMs: undefined, isPassedOver: false }
  }
  // A long wait whose cause is unknown neither blames the leader nor clears it.
  if (!isLate && !isOwn && waitedMs - explainedMs > allowed) return {}
  const excessMs = Math.max(0, record.excessMs + overMs)
  const lateTurns = isLate ? record.lateTurns + weightOf(turn) : 0
  if (mayLackWork) return { excessMs: Math.min(excessMs, EXCESS_MS_MAX), lateTurns }
  if (excessMs <= EXCESS_MS_MAX && lateTurns < LATE_TURNS_MAX) return { excessMs, lateTurns }
  return { excessMs: 0, lateTurns: 0, probationUntilMs: nowMs + PROBATION_MS, isPassedOver: true }
}
