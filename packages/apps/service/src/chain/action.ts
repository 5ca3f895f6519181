/**
 * The interface that each kind of operation implements. The code in the folder `operations` calls it, and makes sure that the
 * operation's one transaction is executed at most once.
 * @module
 */
import type { SigningAccount, TransactionReceipt } from '@bcos-ts/sdk'
import type { TermsOf } from '../api/terms.ts'
import type { Kind, Requests, Result, State, Terms } from '../api/types.ts'
import type { Group, Unsigned } from './group.ts'
import type { Names } from './names.ts'
import type { NumberStore } from './number-index.ts'

/** What most functions of the service work with: a group, and the resolver for the names of its assets and contracts. */
export interface Scope {
  readonly group: Group
  readonly names: Names
}

/** A group and its name resolver, plus named texts (notes) in the journal, which serve as a persistent cache. */
export interface ScopeWithNotes extends Scope {
  readonly store: {
    note(name: string): string | undefined
    setNote(name: string, text: string): void
  }
}

/**
 * The large inputs of an operation. The operation's other fields (its terms) are copied into its transaction's
 * `extraData`, but these are too long for that.
 */
export interface Payload {
  readonly arguments?: readonly unknown[] | undefined
  readonly artifact?: unknown
  /** The file with the content of a document. */
  readonly upload?: string | undefined
}

/** The fields of a stored operation that the implementations of operations (`Action`) read. */
export interface StoredOperation {
  readonly kind: string
  readonly state: State
  readonly terms: Terms
  readonly result?: Result | undefined
}

/** A payment that may concern an invoice: an operation, or a row of a payment list that is still waiting to be paid. */
export interface InvoicePayment extends StoredOperation {
  readonly key: string
  readonly timeMs: number
  /** The line number, if the payment is a row of the payment list that is being checked. */
  readonly line?: number
}

export interface StoredPayment extends InvoicePayment {
  readonly id: string
}

/** The part of `OperationStore` that an action uses. */
interface ActionStore {
  readonly invoices: NumberStore & {
    paymentsNaming(creditor: string, folded: string): readonly StoredPayment[]
    paymentsFor(receivable: number): AsyncIterable<StoredPayment>
    paymentsMentioning(
      receivers: readonly string[],
      number: string,
      hasArrived: boolean,
    ): AsyncIterable<StoredPayment>
    paymentsWithDigits(creditor: string, payment: Terms): readonly StoredPayment[]
    paymentsWithAmount(creditor: string, amount: string): AsyncIterable<StoredPayment>
    numberedPayments(after: string): AsyncIterable<StoredPayment>
    forgetNumbered(id: string): void
    isCleared(id: string): boolean
    confirmationOf(receivable: number): StoredPayment | undefined
    paidInParts(creditor: string): readonly number[]
    setPaidInParts(creditor: string, receivable: number, isListed: boolean): void
    compareQueued(
      compare: (rows: AsyncIterable<StoredPayment>) => Promise<ReadonlyMap<number, StoredPayment>>,
    ): Promise<void>
    unbatchedRowFor(receivable: number): StoredPayment | undefined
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
  /** Returns the scope of the group with this name or number, or `undefined` if this member is not in it. */
  otherScope(group: string): Promise<ActionScope | undefined>
  /** Resolves when the journal of operations has caught up with the transactions that this service has in the group's blocks. */
  followChain(): Promise<unknown>
  /** Whether a transfer to another group, which this member ordered in this group, was refunded by the asset's issuer. */
  isReturned(transfer: string): Promise<boolean>
  /**
   * Returns the rows of stored payment lists that wait to be paid and name this invoice. `folded` is the normalised
   * invoice number.
   */
  waitingRows(folded: string): readonly InvoicePayment[]
  /**
   * The operation that is being checked against other payments for the same invoice. Set once it needs no further
   * approval. For a row of a payment list that is just starting, `timeMs` is `Infinity`, so that all other payments
   * count as earlier.
   */
  readonly operation?: Pick<InvoicePayment, 'key' | 'timeMs'>
}

/** An operation of one of these kinds that is about to be signed. */
export interface Step<TKind extends Kind = Kind> extends ActionScope {
  readonly terms: TermsOf<TKind>
  readonly payload: Payload
  readonly account: SigningAccount
  /** The number of the current attempt, from 0: how many of the operation's transactions have already failed in a block. */
  readonly round: number
}

/** The unsigned transaction that carries out an operation, with what is needed to sign it. */
export interface Plan extends Unsigned {
  /**
   * JSON for the transaction's `extraData`: the published name and ABI of a new contract, or a payment's encrypted
   * reference text.
   */
  readonly description?: Uint8Array | undefined
  /** The viewing key under which the operation's details in `extraData` are encrypted. Set if the amount is hidden. */
  readonly viewingKey?: Uint8Array | undefined
  readonly result?: Result | undefined
  /** How long the preparing steps, such as an upload, stay valid. After that time the transaction is prepared again, and not resent. */
  readonly validMs?: number | undefined
  /** The account that signs, if it is not the operation's own account. */
  readonly signer?: SigningAccount | undefined
}

export interface Action<TKind extends Kind = Kind> {
  /**
   * When this kind of operation needs a second person under an approval rule: above the rule's limit for the asset,
   * always, or never.
   */
  readonly approval: 'byAmount' | 'always' | 'never'
  /**
   * Set if the operation does nothing but spend its own account's balance. An approval rule can exempt accounts from
   * approval, and that exemption applies only to such operations.
   */
  readonly spendsOwnBalance?: true
  /** Validates a request, and resolves its names and amounts, before the operation is stored. Changes nothing on the chain. */
  check(request: Requests[TKind], scope: ActionScope): Promise<TermsOf<TKind>> | TermsOf<TKind>
  /**
   * Sends any preparing transactions, such as opening an account, and returns the operation's own transaction unsigned.
   * It can run any number of times, so each preparing step must first read from the chain whether it is still needed.
   */
  plan(step: Step<TKind>): Promise<Plan | undefined>
  /**
   * Extracts the result from the receipt of a successful transaction. Throws `SERVICE_FAILED` if the receipt shows that nothing has
   * happened.
   */
  resultOf?(
    receipt: TransactionReceipt,
    terms: Terms,
    scope: Scope,
  ): Promise<Result | undefined> | Result | undefined
  /** Describes the operation in one sentence. An operation that was read back from the chain can lack any of its terms. */
  text(terms: Terms): string
}

export type Actions<TKinds extends Kind> = { readonly [TKind in TKinds]: Action<TKind> }
