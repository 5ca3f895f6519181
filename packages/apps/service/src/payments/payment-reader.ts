/**
 * Turns the token transfers that the node's index lists into payments, and decrypts the amounts and reference texts for
 * which this member has a key.
 * @module
 */
import { Buffer } from 'node:buffer'
import { fromHex } from '@bcos-ts/common'
import {
  isLogOf,
  type LoggedPayment,
  nameOfListed,
  paymentsIn,
  readAmount,
  type StoredRecord,
} from '@bcos-ts/privacy/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { pointsOf } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer, IndexPage } from '@bcos-ts/protocol/internal/ports'
import type { TransactionReceipt } from '@bcos-ts/sdk'
import { memberPath } from '@bcos-ts/shell/internal'
import { Readings } from '@bcos-ts/shell/internal/sealed'
import type { Payment } from '../api/types.ts'
import type { Scope, StoredOperation } from '../chain/action.ts'
import { amountText } from '../chain/amounts.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import type { Group } from '../chain/group.ts'
import type { KnownAsset } from '../chain/names.ts'
import { type Position, positionOf } from '../chain/position.ts'
import { type KeyPlace, ReaderKeys } from '../chain/reader-keys.ts'
import { isRedemption, NO_PARTY, ReferenceReader } from '../chain/references.ts'
import { successionOf } from '../chain/successors.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { Settlements } from '../invoices/settlements.ts'
import { partOf } from './transfer-notes.ts'

/** The roles that can decrypt a hidden payment, in the order in which the payment's event lists their keys. */
const READERS = ['sender', 'receiver', 'auditor'] as const
/**
 * The node's index reports what its answers may lack (gaps). These kinds do not affect a listing of payments, and so
 * are not passed on.
 */
const OTHER_GAPS: ReadonlySet<string> = new Set(['hidden-amounts', 'fees'])
const AT_ONCE = 16

interface Reader {
  readonly reader: (typeof READERS)[number]
  /** The secret viewing key that the sender, receiver or auditor had at the time of the payment. */
  readonly secret: Uint8Array
}

type Encrypted = Pick<LoggedPayment, 'keys' | 'amounts'> & {
  readonly payment: Readonly<Record<'asset' | 'from' | 'to', string>>
}

/** What this member can read of one payment with its keys. */
interface Content {
  readonly units?: string | undefined
  readonly offer?: string | undefined
  readonly reference?: string | undefined
  readonly problem?: Payment['referenceProblem']
  /**
   * Whether the content can be cached as final: the transaction's data was checked against its hash, and the payment
   * settles no offer. Otherwise each listing asks the node again for the reference text and the offer.
   */
  readonly isComplete?: boolean
}

/** The number of decimal digits of the largest possible hidden amount, 2^64 - 1. */
const UNITS_DIGITS = 20

export const gapsOf = ({ gaps = [] }: IndexPage<unknown>): readonly string[] =>
  gaps.filter(({ kind }) => !OTHER_GAPS.has(kind)).map(({ reason }) => reason)

export async function receiptOf({ client }: Group, hash: string): Promise<TransactionReceipt> {
  return (await client.getTransactionReceipt(hash)) ?? refuse('noSuchTransaction', { hash })
}

/** Returns the asset id of an indexed transfer, or `undefined` if it moves no money, as with an NFT. */
export function assetIdIn({ standard, token, asset = '' }: IndexedTransfer): string | undefined {
  if (standard !== 'hidden') return standard === 'erc20' ? token : undefined
  // The node's index returns a hidden asset's name as hexadecimal bytes if it has unusual characters. Decode it in that
  // case.
  const id = asset.startsWith('0x') ? Buffer.from(asset.slice(2), 'hex').toString() : asset
  return assetIdOf({ id, isHidden: true })
}

export interface ScopeWithOperations extends Scope {
  readonly store: { committedAt(position: Position): StoredOperation | undefined }
}

/** Decrypts the amounts and references of payments. It caches each key for ever, so create one instance for each request. */
export class PaymentReader {
  readonly keys: ReaderKeys
  readonly references: ReferenceReader
  readonly #scope: Scope
  readonly #settlements: Settlements
  readonly #store: ScopeWithOperations['store'] | undefined
  #readings: Readings | undefined

  /**
   * With `store`, the reader also finds the reference texts of this member's payments that are only in its journal, and
   * not on the chain.
   */
  constructor(scope: Scope, store?: ScopeWithOperations['store']) {
    this.#store = store
    this.#scope = scope
    this.#settlements = new Settlements(scope.group)
    this.keys = new ReaderKeys(scope.group)
    this.references = new ReferenceReader(scope.group, this.keys)
  }

  get readings(): Readings {
    const { folder, suite, number } = this.#scope.group
    const keys = this.keys.owned.values()
    return (this.#readings ??= new Readings(
      memberPath(folder, 'readings'),
      suite.name,
      number,
      keys,
    ))
  }

  async showAll(transfers: readonly IndexedTransfer[]): Promise<readonly (Payment | undefined)[]> {
    const shown: (Payment | undefined)[] = []
    for (let at = 0; at < transfers.length; at += AT_ONCE)
      shown.push(
        ...(await Promise.all(transfers.slice(at, at + AT_ONCE).map((one) => this.show(one)))),
      )
    return shown
  }

  /** Turns an indexed transfer into a payment, or returns `undefined` if it moves no money. */
  async show(transfer: IndexedTransfer): Promise<Payment | undefined> {
    const { group, names } = this.#scope
    const assetId = assetIdIn(transfer)
    if (assetId === undefined) return undefined
    const asset = await names.asset(assetId).catch(unlessOutage)
    const [from, to] = await Promise.all(
      [transfer.from, transfer.to].map(async (one) =>
        one === NO_PARTY ? undefined : group.parties.ofAddress(one, () => transfer.time),
      ),
    )
    if (asset !== undefined && to?.isOwn === true) names.pinReceived(asset)
    const { name = assetId, decimals = 0, issuer } = asset ?? {}
    const content = await this.#contentOf(transfer, asset)
    const { units, offer } = content
    // A payment of zero never counts as part of a transfer between groups, because the issuer could not refund it: a payment
    // must be above zero.
    const mayBePart = asset !== undefined && BigInt(units ?? 1) > 0n
    const part =
      mayBePart && (await partOf(this.#scope, this.references, transfer, { from, to, asset }))
    return {
      ...(part && { transfer: part }),
      ...(await this.#purposeOf(transfer, offer)),
      from,
      to,
      asset: name,
      assetId,
      issuer,
      ...(units !== undefined && {
        amount: amountText(BigInt(units), { decimals }),
        smallestUnits: String(BigInt(units)),
      }),
      ...(asset && this.#shownReference(transfer, content)),
      offer,
      transaction: transfer.transactionHash,
      block: transfer.blockNumber,
      time: new Date(transfer.time).toISOString(),
    }
  }

  /**
   * Finds out whether this member can decrypt a hidden payment as its sender, receiver or auditor, and with which
   * viewing key.
   */
  async readerOf({ payment: { asset, from, to }, keys }: Encrypted): Promise<Reader | undefined> {
    const { accounts } = await this.#scope.group.parties.self()
    for (const [at, reader] of READERS.entries()) {
      const owner = [from, to][at] ?? ZERO_ADDRESS
      if (reader !== 'auditor' && !accounts.some(({ address }) => address === owner)) continue
      const secret = await this.#secretOf({ asset, owner }, keys && pointsOf(keys, at))
      if (secret !== undefined) return { reader, secret }
    }
    return undefined
  }

  async unitsOf(encrypted: Encrypted): Promise<bigint | undefined> {
    const found = await this.readerOf(encrypted).catch(unlessOutage)
    return found && readAmount(encrypted.amounts, found.secret, found.reader)
  }

  /** Decrypts the amount of one payment record of an account, as its owner or as the auditor. */
  async unitsOfRecord(
    { record, amounts, ownerKey, auditorKey }: StoredRecord,
    owner: string,
  ): Promise<bigint | undefined> {
    const { asset, amount, from } = record
    if (amount !== undefined) return amount
    const own = await this.#secretOf({ asset, owner }, ownerKey)
    if (own !== undefined) return readAmount(amounts, own, from === owner ? 'sender' : 'receiver')
    const secret = await this.#secretOf({ asset, owner: ZERO_ADDRESS }, auditorKey)
    return secret && readAmount(amounts, secret, 'auditor')
  }

  async #contentOf(transfer: IndexedTransfer, asset: KnownAsset | undefined): Promise<Content> {
    if (transfer.isAmountHidden !== true)
      return { units: transfer.amount, ...(await this.#referenceOf(transfer, asset)) }
    const name = `payment ${nameOfListed(transfer)}`
    const kept: Content = JSON.parse(this.readings.find(transfer.blockNumber, name) ?? '{}')
    if (kept.isComplete === true) return kept
    const logged = await this.#logOf(transfer)
    // Pad the amount with zeros, so that the length of its encrypted cache entry does not reveal it.
    const units =
      kept.units ?? (logged && (await this.unitsOf(logged)))?.toString().padStart(UNITS_DIGITS, '0')
    const content = { units, ...(await this.#referenceOf(transfer, asset)) }
    if (units !== undefined && (kept.units === undefined || content.isComplete === true))
      this.readings.keep(transfer.blockNumber, name, JSON.stringify(content))
    return content.isComplete === true ? content : { ...content, offer: logged?.payment.offer }
  }

  async #referenceOf(transfer: IndexedTransfer, asset: KnownAsset | undefined): Promise<Content> {
    const { opened, problem, isProven, isTransfer } =
      (asset && (await this.references.read(transfer, asset).catch(unlessOutage))) ?? {}
    return {
      reference: opened?.text,
      problem,
      isComplete: isProven === true && isTransfer === true,
    }
  }

  #shownReference(transfer: IndexedTransfer, { reference, problem }: Content) {
    if ((reference ?? problem) !== undefined) return { reference, referenceProblem: problem }
    const own = this.#store?.committedAt(positionOf(transfer))
    return { reference: own?.terms.reference }
  }

  /**
   * Returns the secret of the public viewing key for which a payment was encrypted (`named`). Older payments do not
   * record that key, so the account's present key is tried for them.
   */
  async #secretOf(place: KeyPlace, named: Uint8Array | undefined): Promise<Uint8Array | undefined> {
    return this.keys.secretOf(
      place,
      named ?? fromHex((await this.keys.present(place))?.slice(2) ?? ''),
    )
  }

  async #logOf({
    transactionHash,
    from,
    to,
    encryptedAmount = '',
  }: IndexedTransfer): Promise<LoggedPayment | undefined> {
    return paymentsIn(await receiptOf(this.#scope.group, transactionHash)).find((one) =>
      isLogOf(one, { from, to, encryptedAmount }),
    )
  }

  async #purposeOf(
    transfer: IndexedTransfer,
    offer: string | undefined,
  ): Promise<Pick<Payment, 'kind' | 'invoice'>> {
    const { from, to, token, sender } = transfer
    if (from === NO_PARTY) return { kind: 'issue' }
    if (isRedemption(to, token)) return { kind: 'redemption' }
    const settlement = await this.#settlements.of(transfer, offer)
    if (settlement !== undefined) return settlement
    if (sender !== to || from === to) return { kind: 'payment' }
    // The receiver has signed this payment itself, so it may be a successor that collects a retired account's money. Test
    // that by comparing the final successors of both accounts. After a change of the root key, all old accounts point
    // directly to the newest successor, so the receiver need not be in the payer's chain of successors.
    const succession = await successionOf(this.#scope.group, from)
    const isInherited =
      succession.length > 1 &&
      succession.at(-1) === (await successionOf(this.#scope.group, to)).at(-1)
    return { kind: isInherited ? 'succession' : 'payment' }
  }
}
