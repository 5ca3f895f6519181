/**
 * What each kind of operation provides. The folder `operations` makes sure that its one transaction is executed at most once.
 * @module
 */
import type { SigningAccount, TransactionReceipt } from '@bcos-ts/sdk'
import type { Kind, Requests, Result, State, Terms } from '../api/types.ts'
import type { NumberStore } from '../invoices/number-index.ts'
import type { Group, Unsigned } from './group.ts'
import type { Names } from './names.ts'

/** A group, with the meaning of names in it. */
export interface Scope {
  readonly group: Group
  readonly names: Names
}

/** A scope with the texts that the journal keeps to save work. */
export interface ScopeWithNotes extends Scope {
  readonly store: {
    note(name: string): string | undefined
    setNote(name: string, text: string): void
  }
}

/** What an operation needs besides its terms. It is too long for the chain. */
export interface Payload {
  readonly arguments?: readonly unknown[] | undefined
  readonly artifact?: unknown
  /** The file with the content of a document. */
  readonly upload?: string | undefined
}

/** An earlier or a running operation. */
export interface StoredOperation {
  readonly kind: string
  readonly state: State
  readonly terms: Terms
  readonly result?: Result | undefined
}

/** A payment in the record of an invoice: an operation, or a row that has not begun. */
export interface InvoicePayment extends StoredOperation {
  readonly key: string
  readonly timeMs: number
  /** Only a row of the file that is being checked has it. */
  readonly line?: number
}

export interface StoredPayment extends InvoicePayment {
  readonly id: string
}

/** The part of `OperationStore` that an action uses. */
interface ActionStore {
  readonly invoices: NumberStore & {
    complete(): Promise<void>
    index(payment: StoredPayment): void
    paymentsNaming(creditor: string, folded: string): readonly StoredPayment[]
    paymentsFor(receivable: number): AsyncIterable<StoredPayment>
    paymentsMentioning(
      receivers: readonly string[],
      number: string,
      hasArrived: boolean,
    ): AsyncIterable<StoredPayment>
    comparedUntilMs(): number
    saveFormerPayments(payments: ReadonlyMap<number, StoredPayment>, untilMs: number): Promise<void>
    formerPaymentOf(receivable: number): StoredPayment | undefined
  }
  readonly lists: {
    unbatchedSince(timeMs: number): AsyncIterable<StoredPayment>
  }
  note(name: string): string | undefined
  setNote(name: string, text: string): void
  unfinished(): readonly StoredOperation[]
  list(
    name: 'committed',
    range: { gt: string; lt: string },
  ): AsyncIterable<readonly [string, StoredOperation]>
  counter(name: string): bigint
  setCounter(name: string, value: bigint | number): void
}

export interface ScopeWithStore extends Scope {
  readonly store: ActionStore
}

export interface ActionScope extends ScopeWithStore {
  /** `undefined` unless this member is in the group of this name or number. */
  otherScope(group: string): Promise<ActionScope | undefined>
  /** Resolves when the journal has the recent transactions of the service in this group. */
  followChain(): Promise<unknown>
  /** Whether the issuer has returned a transfer that this member has ordered in this group. */
  isReturned(transfer: string): Promise<boolean>
  /** The rows that wait in batches, and have this folded number in their column of invoices. */
  waitingRows(folded: string): readonly InvoicePayment[]
  /** The operation that is checked, once it needs no further approval. A row that begins is later than all others. */
  readonly operation?: Pick<InvoicePayment, 'key' | 'timeMs'>
}

/** An operation that is about to be signed. */
export interface Step extends ActionScope {
  readonly terms: Terms
  readonly payload: Payload
  readonly account: SigningAccount
  /** How often its transaction has failed in a block before. */
  readonly round: number
}

/** The one transaction that has the effect of an operation. */
export interface Plan extends Unsigned {
  /** JSON for the `extraData`: the published name and ABI of a new contract, or an encrypted reference. */
  readonly description?: Uint8Array | undefined
  /** The key that reads the amount, if that is hidden. */
  readonly viewingKey?: Uint8Array | undefined
  readonly result?: Result | undefined
  /** How long its preparing steps stay in effect. After that time the transaction is prepared again, and not resent. */
  readonly validMs?: number | undefined
  /** Signs in place of the account of the step. */
  readonly signer?: SigningAccount | undefined
}

export interface Action<TKind extends Kind = Kind> {
  /** When an approval rule asks for a second person: above the limit of its asset, always, or never. */
  readonly approval: 'byAmount' | 'always' | 'never'
  /** Whether it only spends the balance of its account. Only such an operation is free in an exempt account. */
  readonly spendsOwnBalance?: true
  /** Resolves names and amounts before the operation is stored. It changes nothing on the chain. */
  check(request: Requests[TKind], scope: ActionScope): Promise<Terms> | Terms
  /** Does the preparing steps. It can run any number of times, so each step reads from the chain whether it is needed. */
  plan(step: Step): Promise<Plan | undefined>
  /** What the receipt of a success shows. Throws `SERVICE_FAILED` if it shows that nothing has happened. */
  resultOf?(
    receipt: TransactionReceipt,
    terms: Terms,
    scope: Scope,
  ): Promise<Result | undefined> | Result | undefined
  /** One sentence. */
  text(terms: Terms): string
}

export type Actions<TKinds extends Kind> = { readonly [TKind in TKinds]: Action<TKind> }
