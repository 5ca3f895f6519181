/**
 * An operation as the journal stores it, and as callers see it.
 * @module
 */
import type { Kind, Operation, Problem, Result, State, Terms } from '../api/types.ts'
import type { Action, Payload } from '../business/action.ts'
import { moneyText } from '../business/amounts.ts'
import { CONTRACTS } from '../business/contracts.ts'
import { DOCUMENTS } from '../business/documents.ts'
import { MONEY } from '../business/money.ts'
import { OFFERS } from '../business/offers.ts'
import { RECEIVABLES } from '../business/receivables.ts'
import type { Actor } from '../host.ts'
import type { StoredRule } from '../store/settings.ts'

/** What the transaction of an operation also carries, so that the chain can replace a lost journal. */
export interface OnChainRequest {
  readonly key: string
  /** Of the request. It is empty if no key of the member can decrypt it from a transaction. */
  readonly digest: string
  readonly kind: Kind | 'unreadable'
  readonly terms: Terms
  readonly requestedBy: string
  readonly approvedBy: readonly string[]
  readonly timeMs: number
  readonly result?: Result | undefined
}

export interface OperationRecord extends OnChainRequest {
  readonly id: string
  readonly group: number
  readonly state: State
  /** How many of its transactions have failed in a block. */
  readonly round: number
  /** How many nonces of this round other transactions have taken, and the last block for the following ones. */
  readonly taken?: { readonly count: number; readonly lastBlock: number } | undefined
  /** The round up to which a failure starts the next one by itself. */
  readonly lastRound?: number | undefined
  /** The people who have requested and approved it, while it waits for more. */
  readonly signers?: readonly Actor[] | undefined
  /** What it adds to the sum of a day, until it has ended without effect. */
  readonly counted?: { readonly counter: string; readonly units: string } | undefined
  readonly payload?: Payload | undefined
  /** The new approval rule. */
  readonly rule?: StoredRule | undefined
  /** The signed bytes in Base64, while their outcome is unknown. */
  readonly raw?: string | undefined
  /** The time after which those bytes are not sent again. */
  readonly validUntilMs?: number | undefined
  readonly transaction?: string | undefined
  readonly block?: number | undefined
  readonly problem?: Problem | undefined
}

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
      ? `, except for the accounts ${rule.exemptAccounts.join(', ')}`
      : ''
    const warning =
      renewed.length === 0 ? '' : `; the password or token of ${renewed.join(', ')} is new`
    return `Require two of ${rule.people.join(', ')}${limits.length === 0 ? '' : ` above ${limits.join(', ')}`}${exempt}${warning}`
  },
}

export const ACTIONS: Readonly<Record<Kind, Action>> = {
  ...MONEY,
  ...DOCUMENTS,
  ...RECEIVABLES,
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

export function shownOperation(record: OperationRecord): Operation {
  const { id, key, kind, state, requestedBy, approvedBy, transaction, block, problem, payload } =
    record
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
    text:
      kind === 'unreadable'
        ? 'An operation whose viewing key is missing'
        : ACTIONS[kind].text(terms),
    terms,
    requestedBy,
    approvedBy,
    time: new Date(record.timeMs).toISOString(),
    transaction,
    block,
    result: state === 'succeeded' ? record.result : undefined,
    problem,
  }
}
