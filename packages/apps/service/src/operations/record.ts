/**
 * An operation as the journal stores it, and as callers see it.
 * @module
 */
import { hash } from 'node:crypto'
import type { Kind, Operation, Problem, Result, State, Terms } from '../api/types.ts'
import type { Action, Payload } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { CONTRACTS } from '../chain/contracts.ts'
import { DOCUMENTS } from '../chain/documents.ts'
import type { Actor } from '../host.ts'
import { ENDINGS } from '../invoices/endings.ts'
import { RECEIVABLES } from '../invoices/receivables.ts'
import { OFFERS } from '../offers/offers.ts'
import { ASSETS } from '../payments/assets.ts'
import { PAY } from '../payments/pay.ts'
import { REDEMPTIONS } from '../payments/redemptions.ts'
import type { StoredRule } from '../store/settings.ts'
import { TRANSFERS } from '../transfers/actions.ts'

const ARGUMENTS_SHOWN = 2000

/** The part of an operation that its transaction carries in encrypted form, so that a lost journal can be rebuilt from the chain. */
export interface OnChainRequest {
  readonly key: string
  /** The digest of the request. Empty if the operation was read from a transaction that no key of the member can decrypt. */
  readonly digest: string
  readonly kind: Operation['kind']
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
  /**
   * The number of the operation's current attempt, from 0. It rises when one of its transactions enters a block but has
   * no effect.
   */
  readonly round: number
  /**
   * Set if unrelated transactions have used this attempt's nonce first: how many nonces were lost that way, and the
   * highest block limit that a transaction with a replacement nonce may have.
   */
  readonly taken?: { readonly count: number; readonly lastBlock: number } | undefined
  /** The number of the last attempt (`round`) that the service makes automatically after a failed transaction. */
  readonly lastRound?: number | undefined
  /**
   * Set if a transaction of the current attempt was signed but is no longer being sent: the last block in which it
   * could still appear.
   */
  readonly signedUntil?: number | undefined
  /**
   * The id of the journal copy in which the operation was last signed or ended. Empty if its outcome was only read back
   * from the chain.
   */
  readonly journal?: string | undefined
  /**
   * The digest ({@link versionOf}) of the first request that had this id. An approval that names no version applies
   * only to that content.
   */
  readonly firstVersion?: string | undefined
  /**
   * The daily total that the operation adds to for a limit, and its amount. The amount is subtracted again if the
   * operation ends without effect.
   */
  readonly counted?: { readonly counter: string; readonly units: string } | undefined
  readonly payload?: Payload | undefined
  readonly problem?: Problem | undefined
}

/** The final state and the reason of an operation that ends without effect. */
export interface Ending {
  readonly as: 'declined' | 'refused'
  readonly problem: Problem
}

/** The fields of an operation that only some states have. */
interface StateMembers {
  /** The caller who requested the operation, followed by the people who have approved it. */
  readonly signers: readonly Actor[]
  /** The new approval rule, for an operation that sets one. */
  readonly rule?: StoredRule | undefined
  /**
   * Set while the operation is being cancelled by an empty transaction that only uses up its nonce: the state and
   * reason with which it then ends.
   */
  readonly ending?: Ending | undefined
  /** The signed transaction in Base64. */
  readonly raw: string
  /** The time after which the signed transaction is not sent again. */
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

/** The action that sets the approval rule. It needs no transaction, because `operations.ts` stores the rule in the settings. */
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
  ...ASSETS,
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

/**
 * Whether the operation is an issuer's payout (delivery) of a transfer between groups. If it fails, the payer is
 * refunded in the other group. So it may end only through a transaction in a block, which every copy of the journal
 * sees. Otherwise one copy could refund while another pays.
 */
export const endsOnlyInBlock = ({ terms }: RecordBase): boolean =>
  terms.transfer?.role === 'delivery'

/** Whether the operation has succeeded, or may still succeed. */
export const mayTakeEffect = (record: OperationRecord | undefined): boolean =>
  record !== undefined && (record.state === 'succeeded' || !isFinished(record))

/** Returns a digest of everything that an approval agrees to, so that an approver can name the content that they have read. */
export function versionOf({ id, digest, terms, rule }: OperationRecord): string {
  return hash('sha256', JSON.stringify([id, digest, terms, rule])).slice(0, 32)
}

function textOf(kind: OnChainRequest['kind'], terms: Terms): string {
  if (kind === 'unreadable') return 'An operation whose viewing key is missing'
  if (kind === 'payList') return terms.vote ?? ''
  if (kind === 'vote') return `Allow this vote of the member: ${terms.vote}`
  return ACTIONS[kind].text(terms) + (terms.isReset ? ' (reset by the owner of the folder)' : '')
}

/**
 * Describes the address or code, and the arguments, of a contract call or deployment for an approver. The function's
 * name alone would not tell the approver who gets how much.
 */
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
    kind,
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
