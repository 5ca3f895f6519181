/**
 * What the service remembers of a group between two requests. A restart forgets all of it.
 * @module
 */
import { type Clock, LruMap } from '@bcos-ts/common'
import { type Backoff, SerialQueue } from '@bcos-ts/common/internal'
import type { AuditorCheck, OpenedReference } from '@bcos-ts/privacy/internal'
import type { ChainPosition, IndexedTransfer } from '@bcos-ts/protocol/ports'
import type { Party, Payment, Terms } from '../api/types.ts'
import { Cache } from '../cache.ts'
import type { FreeText, NumberKeys, NumberStore } from '../invoices/number-index.ts'
import type { ReaderKeys } from './reader-keys.ts'

const ASSET_CONTRACTS_MAX = 10_000
const REFERENCES_MAX = 2000
const STATEMENTS_MAX = 200
const TERMS_MAX = 20_000
const KEYS_VALID_MS = 1000
const DEBTS_VALID_MS = 1000

/** `id` is the exact name of a hidden asset on the chain, or the address of a token. */
export interface AssetRef {
  readonly id: string
  readonly isHidden: boolean
}

/** The transaction that has created a link, and those of its terms that never change. */
export interface LinkOrigin {
  readonly creation: ChainPosition
  readonly terms: readonly string[]
}

/** The payments to links that had no report by the block with this number and hash. */
interface Unreported {
  readonly block: number
  readonly hash: string
  readonly open: ReadonlyMap<string, IndexedTransfer>
}

export type AssetContract = 'HiddenIssuer' | 'PublicAsset' | 'RedeemableAsset'
/** One contract of each name serves a whole group. */
export type SharedName = 'Receivables' | 'HiddenNftSale' | 'InvoiceBook'

/** How many offers an account had at its last list, and which received ones had not ended or expired. */
export interface SeenOffers {
  readonly count: number
  readonly ids: readonly string[]
}

export interface FoundReference {
  readonly opened?: OpenedReference
  /** The hash of the transaction proves the opened reference, or that it has none. So the result can be kept. */
  readonly isProven?: boolean
  /** The transaction calls `transfer` of a hidden asset, and so settles no offer. */
  readonly isTransfer?: boolean
  readonly problem?: Payment['referenceProblem']
}

/** What makes two invoices the same. `to` is the creditor. */
export type InvoiceIdentity = Pick<Terms, 'document' | 'to' | 'invoiceNumber'> & {
  readonly digest?: string | undefined
}

/** Terms of an invoice that match the commitment on the chain. */
export interface OpenedTerms {
  readonly invoiceNumber: string
  readonly units: bigint
  readonly assetId: string
  readonly dueDate: string
  readonly key: Uint8Array
}

/** An open claim that this member owes or owns. Each event of the claim gives it a new object. */
export interface OpenClaim {
  readonly isConfirmed: boolean
  /** The start of the hash of a block after its last event. It changes with each further event. */
  readonly version: string
}

/** `open` is complete for these accounts, up to the number `count` and up to the block with this hash. */
export interface OpenClaims {
  readonly accounts: readonly string[]
  readonly block: number
  readonly hash: string
  readonly count: number
  readonly open: ReadonlyMap<number, OpenClaim>
}

/** An invoice with terms whose debtor is this member. `number` is that of its receivable. */
export interface Debt {
  readonly number: number
  readonly invoiceNumber: string
  readonly amount: string
  readonly units: bigint
  readonly decimals: number
  readonly asset: string
  readonly assetId: string
  readonly dueDate: string
  readonly creditor: Party
  /** The last owner, once the invoice has ended. */
  readonly owner: Party
  readonly isConfirmed: boolean
  readonly ending: 'repaid' | 'rejected' | 'cancelled' | undefined
}

/** The open debts. A receiver is a member, `MEMBER/ACCOUNT` or an address, and stands for the creditor or the present owner. */
export interface Debts {
  readonly numbers: NumberStore
  namedIn(text: FreeText, payment: Pick<Terms, 'to' | 'amount'>): readonly Debt[]
  /** The same member and amount give the same array. */
  withAmount(receiver: string, amount: string | undefined): readonly Debt[]
  /** Those whose number ends with the same digits, or has the same digits with other separators. */
  withDigits(receiver: string, invoiceNumber: string): readonly Debt[]
  ofReceivable(receivable: number): Debt | undefined
}

/** It is empty for a claim that is no debt with terms. */
export interface DebtReading {
  readonly debt?: Debt
  readonly keys?: NumberKeys
  /** The terms are unreadable, for example because the document is on its way. */
  readonly missing?: { readonly sinceMs: number; readonly nextMs: number }
}

/** The assets that members have created before `nextBlock`. */
export class NewAssets {
  nextBlock = 0
  /** The entry that the first public asset has among the hidden ones. */
  publicEntry: string | undefined
  readonly byId: Map<string, AssetRef> = new Map()
  /** How many assets count against each share. */
  readonly counts: Map<string, number> = new Map()
  /** The last refused opening of an account, by the id of the asset. */
  readonly refusals: Map<
    string,
    { readonly backoff: Backoff; readonly dueMs: number; readonly text: string }
  > = new Map()
}

/** The contracts that the service of any member has deployed. */
export class ShippedContracts {
  /** The address of a shared contract, or the block from which the search for it goes on. */
  readonly shared: Map<SharedName, string | number> = new Map()
  /** The code that has created a contract, by its address. Foreign code has no name. */
  readonly assets: LruMap<string, { readonly name: AssetContract | undefined }> = new LruMap(
    ASSET_CONTRACTS_MAX,
  )
  /** By the address of a contract. Other code has no origin. */
  readonly links: LruMap<string, { readonly origin: LinkOrigin | undefined }> = new LruMap(
    ASSET_CONTRACTS_MAX,
  )
  /** By the links and the addresses of a statement. */
  readonly unreported: LruMap<string, Unreported> = new LruMap(STATEMENTS_MAX)
}

export class ReferenceMemory {
  /** Pages ask for the same payments every few seconds, so opened references stay in memory. */
  readonly opened: LruMap<string, FoundReference> = new LruMap(REFERENCES_MAX)
  /** The links of a chain of hidden payments read each key once. */
  readonly keysOfChains: WeakMap<object, ReaderKeys> = new WeakMap()
  /** A stream of public payments reads the keys once a second. */
  readonly recentKeys: Cache<ReaderKeys>
  /** A service waits only once for the key of a receiver, because some accounts never sign. */
  readonly waits: Cache<void>
  /** Payments that are checked together share a running read of their auditor. No answer is kept. */
  readonly auditors: Cache<AuditorCheck>

  constructor(clock: Clock) {
    this.recentKeys = new Cache(clock, KEYS_VALID_MS)
    this.auditors = new Cache(clock, 0)
    this.waits = new Cache(clock, Infinity)
  }
}

export class InvoiceMemory {
  /** The confirmations that have passed the check for a copy and may not be signed yet, by their receivables. */
  readonly plannedConfirmations: Map<number, InvoiceIdentity> = new Map()
  /** Checks for a copy take turns, so that each sees the confirmations that the earlier ones have planned. */
  readonly confirmationChecks: SerialQueue = new SerialQueue()
  /** Each update of the open claims goes on from the result of the one before it. */
  readonly openClaimUpdates: SerialQueue = new SerialQueue()
  /** Repayments that begin together wait for one comparison with the payments of earlier releases. */
  readonly formerComparisons: SerialQueue = new SerialQueue()
  hasComparedFormerPayments = false
  openClaims: OpenClaims | undefined
  readonly debtReadings: WeakMap<OpenClaim, DebtReading> = new WeakMap()
  /** A stream of payments reads the debts about once a second. */
  readonly debts: Cache<Debts>
  /** They spare a read of the chain when a payment to another member has their number. */
  readonly endedDebts: LruMap<number, Debt> = new LruMap(TERMS_MAX)
  /** By member: the receivables that it has passed on up to a block. */
  readonly sales: LruMap<string, { readonly block: number; readonly receivables: Set<number> }> =
    new LruMap(TERMS_MAX)
  readonly salesUpdates: Cache<ReadonlySet<number>>
  /** Terms never change, and opening them takes milliseconds. */
  readonly terms: LruMap<string, OpenedTerms> = new LruMap(TERMS_MAX)

  constructor(clock: Clock) {
    this.debts = new Cache(clock, DEBTS_VALID_MS)
    this.salesUpdates = new Cache(clock, DEBTS_VALID_MS)
  }
}
