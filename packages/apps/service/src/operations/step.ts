/**
 * The life of an operation as a pure state machine. No other module sets a state.
 *
 * ```text
 * awaitingApproval ──▶ preparing ◀──▶ sent ──▶ succeeded, failed
 *        └─────────────────┴───────────┴─────▶ declined, refused
 * ```
 * @module
 */
import { assert, unreachable } from '@bcos-ts/common/internal'
import type { Problem, Result } from '../api/types.ts'
import type { Actor } from '../host.ts'
import {
  type AwaitingRecord,
  type Ending,
  endsOnlyInBlock,
  isFinished,
  type OperationRecord,
  type RecordBase,
  type SentRecord,
  versionOf,
} from './record.ts'

/**
 * How many times a failed transaction is retried automatically. A hidden payment can fail just because the account's
 * balance has changed since its proof was made. If the cause is permanent, preparing the retry finds it and ends the
 * operation.
 */
const REPEATS = 3
const REPEATED: ReadonlySet<string> = new Set([
  'pay',
  'redeem',
  'transfer',
  'makeOffer',
  'acceptOffer',
  'repayReceivable',
])
/** The kinds of operation that have no transaction of their own. */
const OFF_CHAIN: ReadonlySet<string> = new Set([
  'setApprovalRule',
  'vote',
  'payList',
  'openAccount',
])

/** A request that has passed validation, and is about to be stored as an operation. */
export type NewOperation = Pick<
  AwaitingRecord,
  'id' | 'group' | 'key' | 'digest' | 'kind' | 'terms' | 'payload' | 'rule' | 'timeMs' | 'counted'
>

/** What a transaction of an operation has done in its block. */
export type Outcome =
  | { readonly is: 'success'; readonly result: Result | undefined }
  | { readonly is: 'failure'; readonly problem: Problem }
  | { readonly is: 'cancellation'; readonly ending: Ending }

export type SignedBytes = Pick<
  SentRecord,
  'raw' | 'transaction' | 'validUntilMs' | 'taken' | 'result' | 'journal' | 'lastRound'
>

export interface Requested {
  readonly type: 'requested'
  readonly operation: NewOperation
  readonly actor: Actor
  readonly needsApproval: boolean
  /** If the operation pays a row of a payment list: the people who have approved the whole list. */
  readonly approvedBy?: readonly string[]
}

interface Committed {
  readonly type: 'committed'
  /** The operation as it was when the transaction was signed. The journal may have a newer record, or none. */
  readonly signed: RecordBase
  readonly outcome: Outcome
  readonly transaction: string
  readonly block: number
}

/**
 * What the journal knows, at the moment when an operation ends, about transactions of that operation that could still
 * enter a block.
 */
interface Knowledge {
  readonly journal: string
  /**
   * The last block in which a signed transaction of the operation could still appear, although it is no longer being
   * sent. `undefined` if there is no such transaction.
   */
  readonly signedUntil: number | undefined
}

/**
 * The event that a caller is about to be told that the operation had no effect. It reopens the operation for a
 * cancellation if another copy of the journal may have retried it.
 */
interface Reported extends Knowledge {
  readonly type: 'reported'
}

/**
 * An event that results from work on an operation, such as signing it. `basis` is the operation's record when that work
 * began. The event is ignored if the operation has changed since.
 */
type Progress = { readonly basis: OperationRecord } & (
  | {
      readonly type: 'approved'
      readonly signers: readonly Actor[]
      readonly hasTwoPeople: boolean
    }
  | { readonly type: 'signed'; readonly bytes: SignedBytes }
  | { readonly type: 'doneWithoutTransaction'; readonly result: Result }
  /**
   * The signed transaction is given up, and a new one is prepared. That keeps the same nonce, unless `taken` records
   * that an unrelated transaction has used it.
   */
  | {
      readonly type: 'expired'
      readonly taken: RecordBase['taken']
      readonly signedUntil?: number | undefined
    }
  | ({ readonly type: 'ended'; readonly ending: Ending } & Knowledge)
)

export type OperationEvent = Requested | Committed | Reported | Progress

/** What the caller must do after a transition, in the given order. `send` must wait until `save` is durable. */
type Effect = 'setRule' | 'save' | 'prepare' | 'send'

export interface Transition {
  readonly record: OperationRecord
  readonly effects: readonly Effect[]
}

/**
 * Applies an event to an operation. Returns its next record and what the caller must do, or `undefined` if the event
 * changes nothing.
 */
export function step(
  before: OperationRecord | undefined,
  event: OperationEvent,
): Transition | undefined {
  const record = nextRecord(before, event)
  if (record === undefined) return undefined
  assert(
    record.state === 'succeeded' || record.round >= (before?.round ?? 0),
    'the nonce of an ended round is not used again',
  )
  assert(
    before?.ending === undefined || record.ending !== undefined || isFinished(record),
    'an operation that is being cancelled is not signed again',
  )
  return { record, effects: effectsOf(record) }
}

function effectsOf({ state, rule }: OperationRecord): readonly Effect[] {
  if (state === 'preparing') return ['save', 'prepare']
  if (state === 'sent') return ['save', 'send']
  return state === 'succeeded' && rule !== undefined ? ['setRule', 'save'] : ['save']
}

function nextRecord(
  before: OperationRecord | undefined,
  event: OperationEvent,
): OperationRecord | undefined {
  if (before?.state === 'succeeded') return undefined
  if (event.type === 'requested') return afterRequest(before, event)
  if (event.type === 'committed') return afterCommit(before, event)
  if (event.type === 'reported') return before && afterReport(before, event)
  return before !== undefined && isStill(before, event.basis)
    ? afterProgress(before, event)
    : undefined
}

const isStill = (present: OperationRecord, basis: OperationRecord): boolean =>
  !isFinished(present) &&
  present.state === basis.state &&
  present.round === basis.round &&
  present.digest === basis.digest &&
  present.raw === basis.raw &&
  present.signers === basis.signers &&
  present.ending === basis.ending

/** Spread this into an operation's record to clear the fields that only some states have. */
const CLEARED = {
  signers: undefined,
  rule: undefined,
  ending: undefined,
  raw: undefined,
  validUntilMs: undefined,
  transaction: undefined,
  block: undefined,
  problem: undefined,
} as const

function afterRequest(
  before: OperationRecord | undefined,
  { operation, actor, needsApproval, approvedBy = [] }: Requested,
): OperationRecord | undefined {
  if (before !== undefined && !isFinished(before)) return undefined
  const { id, group, key, digest, kind, terms, payload, rule, timeMs, counted } = operation
  const { round, taken } = before?.state === 'failed' ? nextRound(before) : (before ?? { round: 0 })
  // List every field, so that all copies of the record share one hidden class in V8. On Node.js 20, a copy that adds a field gets
  // its own.
  const record: Required<AwaitingRecord> = {
    id,
    group,
    key,
    digest,
    kind,
    terms,
    payload,
    rule,
    timeMs,
    counted,
    round,
    taken,
    state: 'awaitingApproval',
    lastRound: round + (REPEATED.has(kind) ? REPEATS : 0),
    requestedBy: actor.name,
    approvedBy,
    signers: [actor],
    firstVersion: before && (before.firstVersion ?? versionOf(before)),
    signedUntil: undefined,
    journal: undefined,
    result: undefined,
    ending: undefined,
    raw: undefined,
    validUntilMs: undefined,
    transaction: undefined,
    block: undefined,
    problem: undefined,
  }
  return needsApproval
    ? { ...record, firstVersion: record.firstVersion ?? versionOf(record) }
    : allowed(record)
}

const nextRound = ({ round }: RecordBase) => ({
  round: round + 1,
  taken: undefined,
  signedUntil: undefined,
})

function allowed(record: AwaitingRecord): OperationRecord {
  return record.rule !== undefined || record.kind === 'vote' || record.kind === 'payList'
    ? { ...record, state: 'succeeded', signers: undefined }
    : { ...record, state: 'preparing', signers: undefined, rule: undefined }
}

function afterProgress(before: OperationRecord, event: Progress): OperationRecord {
  if (event.type === 'ended') return ended(before, event.ending, event)
  if (event.type === 'approved') {
    assert(before.state === 'awaitingApproval', 'only a waiting operation is approved')
    const { signers, hasTwoPeople } = event
    const next = { ...before, signers, approvedBy: signers.slice(1).map(({ name }) => name) }
    return hasTwoPeople ? allowed(next) : next
  }
  assert(
    before.state === 'preparing' || before.state === 'sent',
    'nothing is signed before its approval',
  )
  switch (event.type) {
    case 'signed':
      return {
        ...before,
        ...event.bytes,
        state: 'sent',
        problem: before.state === 'sent' ? before.problem : undefined,
      }
    case 'doneWithoutTransaction':
      return { ...before, ...CLEARED, state: 'succeeded', result: event.result }
    case 'expired':
      return {
        ...before,
        ...CLEARED,
        state: 'preparing',
        taken: event.taken,
        signedUntil: event.signedUntil ?? before.signedUntil,
        ending: before.ending,
      }
    default:
      return unreachable(event)
  }
}

/**
 * Ends an operation without effect. That may be reported only if none of its signed transactions can still enter a
 * block. If one can, the operation first sends a cancelling transaction, which uses up the nonce.
 */
function ended(
  before: OperationRecord,
  ending: Ending,
  { journal, signedUntil: known }: Knowledge,
): OperationRecord {
  const first = before.ending ?? ending
  const signedUntil = endsOnlyInBlock(before) ? Number.MAX_SAFE_INTEGER : known
  return signedUntil === undefined || OFF_CHAIN.has(before.kind)
    ? { ...before, ...CLEARED, state: first.as, problem: first.problem, journal }
    : { ...before, ...CLEARED, state: 'preparing', ending: first, signedUntil }
}

/**
 * Whether the operation ended without effect in another copy of the journal than the one with the id `journal`. That
 * copy may have signed a retry since.
 */
export function hasForeignEnding(record: OperationRecord, journal: string): boolean {
  const hasEnded = isFinished(record) && record.state !== 'succeeded'
  return hasEnded && (record.journal ?? journal) !== journal && !OFF_CHAIN.has(record.kind)
}

function afterReport(before: OperationRecord, event: Reported): OperationRecord | undefined {
  const { state, problem } = before
  if (event.signedUntil === undefined || !hasForeignEnding(before, event.journal)) return undefined
  assert(problem !== undefined, 'an ending has a cause')
  const next = state === 'failed' ? { ...before, ...nextRound(before) } : before
  return ended(next, { as: state === 'declined' ? state : 'refused', problem }, event)
}

function afterCommit(
  before: OperationRecord | undefined,
  { signed, outcome, transaction, block }: Committed,
): OperationRecord | undefined {
  const journal = before?.transaction === transaction ? before.journal : ''
  const base = { ...signed, ...CLEARED, journal }
  if (outcome.is === 'success')
    return { ...base, state: 'succeeded', result: outcome.result, transaction, block }
  if (before !== undefined && before.round > signed.round) return undefined
  if (outcome.is === 'cancellation') {
    const { as: state, problem } = before?.ending ?? outcome.ending
    return { ...base, ...nextRound(signed), state, problem }
  }
  const isRepeated =
    before?.state === 'sent' &&
    before.ending === undefined &&
    signed.round < (signed.lastRound ?? 0)
  return isRepeated
    ? { ...base, ...nextRound(signed), state: 'preparing' }
    : { ...base, state: 'failed', problem: outcome.problem, transaction, block }
}
