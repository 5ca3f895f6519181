/**
 * An operation as the journal stores it, and as callers see it.
 * @module
 */
import { hash } from 'node:crypto'
import type { Kind, Operation, Problem, Result, State, Terms } from '../api/types.ts'
import type { Action, Payload } from '../business/action.ts'
import { moneyText } from '../business/amounts.ts'
import { CONTRACTS } from '../business/contracts.ts'
import { DOCUMENTS } from '../business/documents.ts'
import { MONEY } from '../business/money.ts'
import { OFFERS } from '../business/offers.ts'
import { PAY } from '../business/pay.ts'
import { RECEIVABLES } from '../business/receivables.ts'
import { REDEMPTIONS } from '../business/redemptions.ts'
import type { Actor } from '../host.ts'
import { ENDINGS } from '../invoices/endings.ts'
import type { StoredRule } from '../store/settings.ts'
import { TRANSFERS } from '../transfers/actions.ts'

const ARGUMENTS_SHOWN = 2000

/** What the transaction of an operation also carries, so that the chain can replace a lost journal. */
export interface OnChainRequest {
  readonly key: string
  /** Of the request. It is empty if no key of the member can decrypt it from a transaction. */
  readonly digest: string
  readonly kind: Exclude<Operation['kind'], 'payList'>
  readonly terms: Terms
  readonly requestedBy: string
  readonly approvedBy: readonly string[]
  readonly timeMs: number
  readonly result?: Result | undefined
}

/** What an operation has in every state. */
export interface RecordBase extends OnChainRequest {
  readonly id: string
  readonly group: number
  /** How many of its transactions are in a block without an effect. */
  readonly round: number
  /** How many nonces of this round other transactions have taken, and the last block for the following ones. */
  readonly taken?: { readonly count: number; readonly lastBlock: number } | undefined
  /** The round up to which a failure starts the next one by itself. */
  readonly lastRound?: number | undefined
  /** The last block that can have bytes of this round which are no longer sent. */
  readonly signedUntil?: number | undefined
  /** The journal that has signed or ended it last. It is empty if only the chain has shown the ending. */
  readonly journal?: string | undefined
  /** The version of the first request with this id. An approval that names no version means this one. */
  readonly firstVersion?: string | undefined
  /** What it adds to the sum of a day, until it has ended without effect. */
  readonly counted?: { readonly counter: string; readonly units: string } | undefined
  readonly payload?: Payload | undefined
  readonly problem?: Problem | undefined
}

/** How an operation ends without an effect. */
export interface Ending {
  readonly as: 'declined' | 'refused'
  readonly problem: Problem
}

/** The members that only some states have. */
interface StateMembers {
  /** The caller who has requested it, and then the people who have approved it. */
  readonly signers: readonly Actor[]
  /** The new approval rule. */
  readonly rule?: StoredRule | undefined
  /** Set when the transaction is a cancellation: it only uses up the nonce, and then the operation ends in this way. */
  readonly ending?: Ending | undefined
  /** The signed bytes in Base64. */
  readonly raw: string
  /** The time after which those bytes are not sent again. */
  readonly validUntilMs?: number | undefined
  readonly transaction?: string | undefined
  readonly block?: number | undefined
}

type InState<TState extends State, TNames extends keyof StateMembers = never> = RecordBase & {
  readonly state: TState
} & Pick<StateMembers, TNames> & {
    readonly [TName in Exclude<keyof StateMembers, TNames>]?: undefined
  }

export type AwaitingRecord = InState<'awaitingApproval', 'signers' | 'rule'>
export type PreparingRecord = InState<'preparing', 'ending'>
export type SentRecord = InState<'sent', 'ending' | 'raw' | 'validUntilMs' | 'transaction'>

export type OperationRecord =
  | AwaitingRecord
  | PreparingRecord
  | SentRecord
  | InState<'succeeded', 'transaction' | 'block' | 'rule'>
  | InState<'failed', 'transaction' | 'block'>
  | InState<'declined' | 'refused'>

/** The rule is stored by `operations.ts`, and needs no transaction. */
const SET_RULE: Action<'setApprovalRule'> = {
  approval: 'always',
  check: ({ people, limits, exemptAccounts }) => ({ rule: { people, limits, exemptAccounts } }),
  plan: async () => undefined,
  text: ({ rule, renewed = [] }) => {
    if (rule === undefined || rule.people.length === 0) return 'Require no second person'
    const limits = rule.limits.map(
      ({ amount, asset, perDay }) =>
        moneyText(amount, asset) +
        (perDay === undefined ? '' : ` (${moneyText(perDay, asset)} a day)`),
    )
    const exempt = rule.exemptAccounts?.length
      ? `, except for spending the balances of ${rule.exemptAccounts.join(', ')}`
      : ''
    const warning =
      renewed.length === 0 ? '' : `; the password or token of ${renewed.join(', ')} is new`
    return `Require two of ${rule.people.join(', ')}${limits.length === 0 ? '' : ` above ${limits.join(', ')}`}${exempt}${warning}`
  },
}

export const ACTIONS: Readonly<Record<Kind, Action>> = {
  ...MONEY,
  ...PAY,
  ...REDEMPTIONS,
  ...TRANSFERS,
  ...DOCUMENTS,
  ...RECEIVABLES,
  ...ENDINGS,
  ...OFFERS,
  ...CONTRACTS,
  setApprovalRule: SET_RULE,
}

export const isKind = (name: string): name is Kind => Object.hasOwn(ACTIONS, name)

const OUTCOMES: Readonly<Record<State, Operation['outcome']>> = {
  awaitingApproval: 'unknown',
  preparing: 'unknown',
  sent: 'unknown',
  succeeded: 'committed',
  failed: 'committed',
  refused: 'never',
  declined: 'never',
}

export const isFinished = ({ state }: OperationRecord): boolean => OUTCOMES[state] !== 'unknown'

/** Its money is returned in another group when it has ended without effect. So only a block ends it, and every journal reads that. */
export const endsOnlyInBlock = ({ terms }: RecordBase): boolean =>
  terms.transfer?.role === 'delivery'

/** It has had its effect, or can still have it. */
export const mayTakeEffect = (record: OperationRecord | undefined): boolean =>
  record !== undefined && (record.state === 'succeeded' || !isFinished(record))

/** It changes with everything that an approval agrees to. */
export function versionOf({ id, digest, terms, rule }: OperationRecord): string {
  return hash('sha256', JSON.stringify([id, digest, terms, rule])).slice(0, 32)
}

function textOf(kind: OnChainRequest['kind'], terms: Terms): string {
  if (kind === 'unreadable') return 'An operation whose viewing key is missing'
  if (terms.batch !== undefined) return terms.vote ?? ''
  if (kind === 'vote') return `Allow this vote of the member: ${terms.vote}`
  return ACTIONS[kind].text(terms) + (terms.isReset ? ' (reset by the owner of the folder)' : '')
}

/** The name of a function does not tell a second person who gets how much. */
function codeText(
  kind: Operation['kind'],
  { address, contract, arguments: values = [] }: Terms,
): string {
  if (kind !== 'call' && kind !== 'deploy') return ''
  const code = kind === 'call' ? ` at ${address}` : `, whose code has the hash ${contract}`
  const all = JSON.stringify(values)
  const shown =
    all.length > ARGUMENTS_SHOWN ? `of ${all.length} characters in terms.arguments` : all
  return values.length === 0 ? code : `${code}, with the arguments ${shown}`
}

export function shownOperation(record: OperationRecord): Operation {
  const {
    id,
    key,
    kind,
    state,
    requestedBy,
    approvedBy,
    transaction,
    block,
    problem,
    payload,
    ending,
  } = record
  const terms =
    payload?.arguments === undefined
      ? record.terms
      : { ...record.terms, arguments: payload.arguments }
  return {
    id,
    key: key || undefined,
    // Earlier releases fail on an unknown kind, so the journal has the consent to a batch as that to a vote.
    kind: terms.batch === undefined ? kind : 'payList',
    outcome: OUTCOMES[state],
    state,
    approvalId: state === 'awaitingApproval' ? `${id}.${versionOf(record)}` : undefined,
    text: textOf(kind, terms) + (state === 'awaitingApproval' ? codeText(kind, terms) : ''),
    terms,
    requestedBy,
    approvedBy,
    time: new Date(record.timeMs).toISOString(),
    transaction: ending === undefined ? transaction : undefined,
    block,
    result: state === 'succeeded' ? record.result : undefined,
    problem: problem ?? ending?.problem,
  }
}
