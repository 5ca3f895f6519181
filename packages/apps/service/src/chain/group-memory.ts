/**
 * The in-memory caches that the service keeps for one group between requests. A restart clears all of them.
 * @module
 */
import { type Backoff, type Clock, LruMap, SerialQueue } from '@bcos-ts/common/internal'
import type { AuditorCheck, OpenedReference } from '@bcos-ts/privacy/internal'
import type { ChainPosition, IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import type { Party, Payment, Terms } from '../api/types.ts'
import { Cache } from '../cache.ts'
import type { FreeText, NumberKeys, NumberStore } from './number-index.ts'
import type { ReaderKeys } from './reader-keys.ts'

const ASSET_CONTRACTS_MAX = 10_000
const REFERENCES_MAX = 2000
const STATEMENTS_MAX = 200
const TERMS_MAX = 20_000
const KEYS_VALID_MS = 1000
const DEBTS_VALID_MS = 1000

/** Identifies an asset. `id` is the exact name of a hidden asset on the chain, or the address of a token. */
export interface AssetRef {
  readonly id: string
  readonly isHidden: boolean
}

/**
 * The origin of a link contract, with which an issuer connects an asset to another group for transfers: the transaction
 * that created the contract, and the contract's immutable settings.
 */
export interface LinkOrigin {
  readonly creation: ChainPosition
  readonly terms: readonly string[]
}

/**
 * The transfers between groups that the issuer had not yet reported as delivered or refunded, as of the block with this
 * number and hash.
 */
interface Unreported {
  readonly block: number
  readonly hash: string
  readonly open: ReadonlyMap<string, IndexedTransfer>
}

export type AssetContract = 'HiddenIssuer' | 'PublicAsset' | 'RedeemableAsset'
/** The contracts of which a group has a single instance, which all members share. */
export type SharedName = 'Receivables' | 'HiddenNftSale' | 'InvoiceBook'

/**
 * The offers (locked hidden payments) of an account at the last listing: their total number, and the ids of the
 * received ones that had not ended.
 */
export interface SeenOffers {
  readonly count: number
  readonly ids: readonly string[]
}

export interface FoundReference {
  readonly opened?: OpenedReference
  /**
   * Whether the data that the payment's reference text was read from has been checked against the transaction's hash.
   * Only then can the result be cached, including the result that there is no reference.
   */
  readonly isProven?: boolean
  /** Whether the transaction is a plain `transfer` call of a hidden asset, as opposed to the settlement of an offer. */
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

/**
 * An open receivable that this member owes or owns. The object is replaced whenever the receivable changes on the
 * chain, so caches can use it as a key.
 */
export interface OpenClaim {
  readonly isConfirmed: boolean
  /**
   * A prefix of the hash of a block that follows the receivable's last event. It changes with each further event, so it
   * serves as a version.
   */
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

/**
 * An invoice that this member owes or has owed, with its decrypted number, amount and due date. `number` is the number
 * of its receivable on the chain.
 */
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
  /** The present owner of the receivable, or its last owner if the invoice has ended. */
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
  /** Returns the open invoices with this amount that are owed to `receiver`. Equal arguments give the same array object. */
  withAmount(receiver: string, amount: string | undefined): readonly Debt[]
  /**
   * Returns the open invoices owed to `receiver` whose number resembles `invoiceNumber`: it ends with the same digits,
   * or has the same digits with other separators.
   */
  withDigits(receiver: string, invoiceNumber: string): readonly Debt[]
  ofReceivable(receivable: number): Debt | undefined
}

/**
 * The cached result of reading one receivable. It is empty unless this member is the debtor and the invoice has terms
 * (number, amount, due date).
 */
export interface DebtReading {
  readonly debt?: Debt
  readonly keys?: NumberKeys
  /**
   * Set while the invoice's terms cannot be decrypted, for example because its document has not arrived: since when,
   * and when to try again.
   */
  readonly missing?: { readonly sinceMs: number; readonly nextMs: number }
}

/** The assets that members have created before `nextBlock`. */
export class NewAssets {
  nextBlock = 0
  /**
   * The name under which the group's first public asset is registered in the contract of hidden assets. An account can
   * be opened there to publish its viewing key.
   */
  publicEntry: string | undefined
  readonly byId: Map<string, AssetRef> = new Map()
  /** How many assets of each creator have been adopted automatically. Each creator has a quota (see `new-assets.ts`). */
  readonly counts: Map<string, number> = new Map()
  /** By the id of a hidden asset: why opening this member's account in it last failed, and when to try again. */
  readonly refusals: Map<
    string,
    { readonly backoff: Backoff; readonly dueMs: number; readonly text: string }
  > = new Map()
}

/** Caches of where the contracts that ship with this package are deployed in a group, by the service of any member. */
export class ShippedContracts {
  /**
   * For each contract of which all members share one instance: its address, or, if it has not been found, the block at
   * which the search resumes.
   */
  readonly shared: Map<SharedName, string | number> = new Map()
  /**
   * Which of the asset contracts that ship with this package is deployed at an address. The name is `undefined` for any
   * other code.
   */
  readonly assets: LruMap<string, { readonly name: AssetContract | undefined }> = new LruMap(
    ASSET_CONTRACTS_MAX,
  )
  /**
   * By address: the creation and settings of a link contract, which connects an asset to another group for transfers.
   * `origin` is `undefined` if the address has any other code.
   */
  readonly links: LruMap<string, { readonly origin: LinkOrigin | undefined }> = new LruMap(
    ASSET_CONTRACTS_MAX,
  )
  /**
   * The transfers between groups that were in flight when an account statement was last made. The key consists of the
   * addresses of the statement's account and of the link contracts that carry its transfers.
   */
  readonly unreported: LruMap<string, Unreported> = new LruMap(STATEMENTS_MAX)
}

export class ReferenceMemory {
  /** The decrypted reference texts of payments. They are cached because web pages ask for the same payments every few seconds. */
  readonly opened: LruMap<string, FoundReference> = new LruMap(REFERENCES_MAX)
  /**
   * For each sequence of hidden payments that are sent together: a cache of the public keys for which their reference
   * texts are encrypted, so that each key is read from the chain only once.
   */
  readonly keysOfChains: WeakMap<object, ReaderKeys> = new WeakMap()
  /**
   * For public payments: a cache of the public keys for which their reference texts are encrypted. It is renewed once a
   * second.
   */
  readonly recentKeys: Cache<ReaderKeys>
  /**
   * For each receiver: the wait for its public key, which is needed to encrypt a payment's reference text. The key
   * appears on the chain when the account first signs. Some accounts never sign, so the service waits only once.
   */
  readonly waits: Cache<void>
  /** The running reads of each hidden asset's auditor, which concurrent payments share. A finished read is not cached. */
  readonly auditors: Cache<AuditorCheck>

  constructor(clock: Clock) {
    this.recentKeys = new Cache(clock, KEYS_VALID_MS)
    this.auditors = new Cache(clock, 0)
    this.waits = new Cache(clock, Infinity)
  }
}

export class InvoiceMemory {
  /**
   * The invoices that this member is about to confirm as debtor, by receivable number. They have passed the check for
   * duplicates but may not be on the chain yet, so later checks must look here too.
   */
  readonly plannedConfirmations: Map<number, InvoiceIdentity> = new Map()
  /**
   * Runs the checks for a duplicate invoice one at a time, so that each check sees the `plannedConfirmations` of the
   * earlier ones.
   */
  readonly confirmationChecks: SerialQueue = new SerialQueue()
  /** Runs the updates of the open receivables one at a time, because each continues from the result of the previous one. */
  readonly openClaimUpdates: SerialQueue = new SerialQueue()
  openClaims: OpenClaims | undefined
  readonly debtReadings: WeakMap<OpenClaim, DebtReading> = new WeakMap()
  /**
   * The index of the invoices that this member still owes. It is cached for a second, so that many payments in a row
   * share it.
   */
  readonly debts: Cache<Debts>
  /**
   * Invoices of this member that were repaid, rejected or cancelled. Different creditors can use the same invoice
   * number, and the cache saves a read of the chain whenever a payment names such a number again.
   */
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
