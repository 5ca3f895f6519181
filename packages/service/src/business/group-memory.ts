/**
 * The in-memory caches that the service keeps for one group between requests. A restart clears all of them.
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

/** The transaction that has created a link contract between groups, and those of its terms that never change. */
export interface LinkOrigin {
  readonly creation: ChainPosition
  readonly terms: readonly string[]
}

/** The transfer orders whose end the issuer had not reported by the block with this number and hash. */
interface Unreported {
  readonly block: number
  readonly hash: string
  readonly open: ReadonlyMap<string, IndexedTransfer>
}

export type AssetContract = 'HiddenIssuer' | 'PublicAsset' | 'RedeemableAsset'
/** The contracts of which a group has a single instance, which all members share. */
export type SharedName = 'Receivables' | 'HiddenNftSale' | 'InvoiceBook'

/** The state of an account's offers at the last listing: how many it had, and which received ones had not ended. */
export interface SeenOffers {
  readonly count: number
  readonly ids: readonly string[]
}

export interface FoundReference {
  readonly opened?: OpenedReference
  /** Whether the transaction's hash proves the decrypted reference, or proves that there is none. Only then can the result be cached. */
  readonly isProven?: boolean
  /** Whether the transaction calls `transfer` of a hidden asset, and so settles no offer. */
  readonly isTransfer?: boolean
  readonly problem?: Payment['referenceProblem']
}

/** The fields by which two invoices count as the same. `to` is the creditor. */
export type InvoiceIdentity = Pick<Terms, 'document' | 'to' | 'invoiceNumber'> & {
  readonly digest?: string | undefined
}

/** The decrypted terms of an invoice, which have been checked against the commitment on the chain. */
export interface OpenedTerms {
  readonly invoiceNumber: string
  readonly units: bigint
  readonly assetId: string
  readonly dueDate: string
  readonly key: Uint8Array
}

/** An open receivable that this member owes or owns. Each event of the receivable replaces the object, so it can serve as a cache key. */
export interface OpenClaim {
  readonly isConfirmed: boolean
  /** The start of the hash of a block after the receivable's last event. It changes with each further event. */
  readonly version: string
}

/** The open receivables of some accounts. `open` is complete up to the receivable number `count`, and up to the block with this hash. */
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

/**
 * An index of the invoices that this member still owes. A `receiver` is a member, `MEMBER/ACCOUNT` or an address, and matches the
 * creditor or the present owner.
 */
export interface Debts {
  readonly numbers: NumberStore
  namedIn(text: FreeText, payment: Pick<Terms, 'to' | 'amount'>): readonly Debt[]
  /** Returns the receiver's invoices with this amount. The same member and amount give the same array object. */
  withAmount(receiver: string, amount: string | undefined): readonly Debt[]
  /** Returns the receiver's invoices whose number ends with the same digits, or has the same digits with other separators. */
  withDigits(receiver: string, invoiceNumber: string): readonly Debt[]
  ofReceivable(receivable: number): Debt | undefined
}

/** The cached result of reading one receivable. It is empty unless this member owes the receivable and it has terms. */
export interface DebtReading {
  readonly debt?: Debt
  readonly keys?: NumberKeys
  /** Set while the terms are unreadable, for example because the document has not arrived: since when, and when to try again. */
  readonly missing?: { readonly sinceMs: number; readonly nextMs: number }
}

/** The assets that members have created before `nextBlock`. */
export class NewAssets {
  nextBlock = 0
  /** The name under which the first public asset is registered among the hidden ones. */
  publicEntry: string | undefined
  readonly byId: Map<string, AssetRef> = new Map()
  /** How many assets count against the quota of each creator. */
  readonly counts: Map<string, number> = new Map()
  /** The last refusal to open an account in an asset, and when to try again, by the id of the asset. */
  readonly refusals: Map<
    string,
    { readonly backoff: Backoff; readonly dueMs: number; readonly text: string }
  > = new Map()
}

/** What is known about the contracts that the service of any member has deployed. */
export class ShippedContracts {
  /** For each shared contract, its address, or else the block from which the search for it continues. */
  readonly shared: Map<SharedName, string | number> = new Map()
  /** Which of our asset contracts is at an address. The name is `undefined` for any other code. */
  readonly assets: LruMap<string, { readonly name: AssetContract | undefined }> = new LruMap(
    ASSET_CONTRACTS_MAX,
  )
  /** The creation and the terms of the link contract at an address. The origin is `undefined` for any other code. */
  readonly links: LruMap<string, { readonly origin: LinkOrigin | undefined }> = new LruMap(
    ASSET_CONTRACTS_MAX,
  )
  /** The transfers that were in flight at the last statement, by the links and the addresses of that statement. */
  readonly unreported: LruMap<string, Unreported> = new LruMap(STATEMENTS_MAX)
}

export class ReferenceMemory {
  /** Decrypted references. Web pages ask for the same payments every few seconds. */
  readonly opened: LruMap<string, FoundReference> = new LruMap(REFERENCES_MAX)
  /** One key reader for each chain of hidden payments, so that its payments read each key only once. */
  readonly keysOfChains: WeakMap<object, ReaderKeys> = new WeakMap()
  /** The key reader for public payments, which is renewed once a second. */
  readonly recentKeys: Cache<ReaderKeys>
  /** The wait for each receiver's key to appear on the chain. It happens only once, because some accounts never sign. */
  readonly waits: Cache<void>
  /** The running reads of each asset's auditor, which concurrent payments share. No finished answer is kept. */
  readonly auditors: Cache<AuditorCheck>

  constructor(clock: Clock) {
    this.recentKeys = new Cache(clock, KEYS_VALID_MS)
    this.auditors = new Cache(clock, 0)
    this.waits = new Cache(clock, Infinity)
  }
}

export class InvoiceMemory {
  /** The confirmations that have passed the check for a duplicate invoice and may not be signed yet, by receivable number. */
  readonly plannedConfirmations: Map<number, InvoiceIdentity> = new Map()
  /** Runs the checks for a duplicate invoice one at a time, so that each sees the confirmations that earlier ones have planned. */
  readonly confirmationChecks: SerialQueue = new SerialQueue()
  /** Runs the updates of the open receivables one at a time, because each continues from the result of the previous one. */
  readonly openClaimUpdates: SerialQueue = new SerialQueue()
  /** Lets concurrent repayments wait for a single comparison of open invoices with the payments of older releases. */
  readonly legacyComparisons: SerialQueue = new SerialQueue()
  hasComparedLegacyPayments = false
  openClaims: OpenClaims | undefined
  readonly debtReadings: WeakMap<OpenClaim, DebtReading> = new WeakMap()
  /** The index of open invoices. A stream of payments rebuilds it about once a second. */
  readonly debts: Cache<Debts>
  /** Invoices that have ended. Caching them saves a read of the chain when a payment to another member has the same number. */
  readonly endedDebts: LruMap<number, Debt> = new LruMap(TERMS_MAX)
  /** For each member, the receivables that it has sold or given away up to a block. */
  readonly sales: LruMap<string, { readonly block: number; readonly receivables: Set<number> }> =
    new LruMap(TERMS_MAX)
  readonly salesUpdates: Cache<ReadonlySet<number>>
  /** The decrypted terms of invoices. They never change, and decrypting them takes milliseconds. */
  readonly terms: LruMap<string, OpenedTerms> = new LruMap(TERMS_MAX)

  constructor(clock: Clock) {
    this.debts = new Cache(clock, DEBTS_VALID_MS)
    this.salesUpdates = new Cache(clock, DEBTS_VALID_MS)
  }
}
