/**
 * The rules of hidden assets (protocol/hidden-transfers §6). A broken rule fails the call. For version 1, the order and the
 * texts of the refusals are part of stored chains.
 * @module
 */
import {
  bigIntToBytes,
  type ByteText,
  concatBytes,
  EMPTY_BYTES,
  equalBytes,
  fromHex,
  textToBytes,
  toHex,
} from '@bcos-ts/common/internal'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  AMOUNTS_BYTES,
  AT,
  HIDDEN_ASSET_ADDRESS,
  POINT_BYTES,
  pointsOf,
  recordedAmountsOf,
} from '@bcos-ts/protocol/internal/hidden'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { hasOwnership, retirementIn } from '../ownership.ts'
import { listAsset } from './account-assets.ts'
import {
  addHolder,
  addRecords,
  isPaid,
  keyOf,
  logPayment,
  markPaid,
  pendingAt,
  recordCount,
} from './asset-records.ts'
import {
  type AccountId,
  accountOf,
  assetNamed,
  createAsset,
  findAccount,
  findAsset,
  type HiddenAccount,
  NAME_BYTES_MAX,
  putAccount,
  setSupply,
  supplyOf,
  type Tables,
} from './asset-rows.ts'
import {
  assertPlainCall,
  createTables,
  groupUpgrade,
  startWithVersion2,
  upgradeOf,
} from './asset-versions.ts'
import { assertRequiredAuditor, assertSupervised } from './consent.ts'
import { assertNotPaused, DETAILS, firstAuditor, vaultManager } from './settlement-rows.ts'
import { chargeTransfer, chargeWork } from './transfers.ts'

const NOTE_BYTES_MAX = 64
const SUPPLY_MAX = 2n ** 64n - 1n
const NO_BALANCE = new Uint8Array(2 * POINT_BYTES)
export const NO_CREDIT: Uint8Array = new Uint8Array(4 * POINT_BYTES)
const NO_MEMO = new Uint8Array(32)
const GAS = 20_000
/** The work of reading and adding the points of a call, in milliseconds on a slow processor. */
const WORK = 4

/** The arguments of a transfer. */
export interface Order {
  readonly asset: ByteText
  readonly from: Address
  readonly to: Address
  readonly memo?: Uint8Array
  readonly amounts: Uint8Array
  readonly proof: Uint8Array
  readonly note: Uint8Array
}

/** The arguments of the verification of a payment. */
export type PaymentClaim = Parameters<NativeHiddenTransfers['verifyTransfer']>[0]

interface Taking {
  /** The caller that may take the amount from the sender. */
  readonly caller?: Address
  /** What the proof is bound to besides its usual context. */
  readonly prefix?: Uint8Array
}

interface Collection {
  readonly asset: ByteText
  readonly owner: Address
  /** The number of pending payments that the note includes. */
  readonly payments: bigint
  readonly note: Uint8Array
}

export class AssetBook {
  readonly #proofs: NativeHiddenTransfers

  constructor(proofs: NativeHiddenTransfers) {
    this.#proofs = proofs
  }

  /** Creates an asset, which gets the group's version of the rules. */
  create(call: NativeFrame, asset: ByteText, auditor: Uint8Array): void {
    if (groupUpgrade(call) !== undefined) return this.createV2(call, asset, auditor)
    call.noteWork?.(WORK)
    this.#create(call, asset, auditor)
  }

  createV2(call: NativeFrame, asset: ByteText, auditor: Uint8Array): void {
    assertPlainCall(call)
    chargeWork(call, WORK)
    createTables(call)
    this.#create(call, asset, auditor)
    startWithVersion2(call, asset)
  }

  open(call: NativeFrame, asset: ByteText, owner: Address, viewingKey: Uint8Array): void {
    const isV2 = beginChange(call, asset)
    call.gas.add(GAS)
    assertOwner(call, owner)
    assetNamed(call, asset)
    this.#assertKey(viewingKey)
    if (findAccount(call, asset, owner) !== undefined) refuse('the account exists')
    putAccount(call, [asset, owner], {
      viewingKey,
      balance: NO_BALANCE,
      pending: NO_CREDIT,
      payments: 0n,
      counter: 0n,
      note: EMPTY_BYTES,
    })
    if (isV2) addHolder(call, [asset, owner])
    listAsset(call, [asset, owner])
  }

  issue(call: NativeFrame, asset: ByteText, to: Address, amount: bigint): void {
    const isV2 = beginChange(call, asset)
    call.gas.add(GAS)
    if (assetNamed(call, asset).issuer !== call.sender) refuse('only the issuer can do this')
    assertPayable(call, [asset, to])
    if (isV2 && findAccount(call, asset, to) === undefined) {
      refuse('unknown account: its owner must open it first')
    }
    // With this limit for the supply, no sum of balances can overflow.
    const supply = supplyOf(call, asset) + amount
    if (supply > SUPPLY_MAX) refuse('the supply is below 2^64')
    setSupply(call, asset, supply)
    const receiver = this.addPending(call, [asset, to], this.#proofs.publicCredit(amount))
    const movement = { from: ZERO_ADDRESS, to, memo: NO_MEMO, amount, amounts: EMPTY_BYTES }
    if (isV2) addRecords(call, asset, movement, receiver)
  }

  transfer(call: NativeFrame, order: Order): void {
    const isV2 = beginChange(call, order.asset)
    assertPayable(call, [order.asset, order.to])
    const statement = this.take(call, order)
    if (isV2) this.creditAndRecord(call, order, statement)
    else this.addPending(call, [order.asset, order.to], this.#proofs.creditOf(statement))
  }

  /** Gives the receiver what `take` has taken, and records the payment. */
  creditAndRecord(
    call: NativeFrame,
    { asset, from, to, memo = NO_MEMO }: Pick<Order, 'asset' | 'from' | 'to' | 'memo'>,
    statement: Uint8Array,
    offer = '',
  ): void {
    const hasOwners = hasOwnership(call.tables)
    // The sender of an offer must not be able to block its settlement by pausing its own account, or by paying the invoice in another way.
    const isBound = hasOwners && offer !== ''
    const isPrice = isBound && offer.startsWith(to)
    const receiver = this.addPending(call, [asset, to], this.#proofs.creditOf(statement), isPrice)
    const amounts = recordedAmountsOf(statement)
    const movement = { from, to, memo, amount: 0n, amounts }
    if (this.isInvoice(memo, statement)) {
      if (!isPaid(call, [asset, to], memo)) markPaid(call, asset, movement)
      else if (!isBound) refuse('the invoice is paid already')
    }
    if (hasOwners)
      logPayment(call, asset, movement, { keys: pointsOf(statement, 0, AT.balance), offer })
    addRecords(call, asset, movement, receiver)
    if (offer === '' && firstAuditor(call, asset).length === 0) return
    // With `ownership`, the auditor's key is taken from the statement, because an offer can be older than the auditor's present key.
    const auditor = hasOwners ? pointsOf(statement, AT.auditor) : assetNamed(call, asset).auditor
    const details = { offer, auditor: toHex(auditor) }
    for (const owner of new Set([from, to]))
      DETAILS.put(call, keyOf(asset, owner, recordCount(call, [asset, owner]) - 1n), details)
  }

  withdraw(call: NativeFrame, amount: bigint, order: Order): void {
    const { asset, from } = order
    const isV2 = beginChange(call, asset)
    const supply = supplyOf(call, asset)
    if (amount > supply) refuse('the balance does not cover this')
    // A backed asset is withdrawn only through its vault. Otherwise the units would be destroyed, and their reserve would stay there.
    const caller = vaultManager(call, asset) === undefined ? from : assetNamed(call, asset).issuer
    if (caller !== from && caller !== call.sender)
      refuse('a backed asset is withdrawn through its vault')
    const statement = this.take(call, order, { caller })
    // The hidden amount must equal the public one, with no blinding factor.
    if (!equalBytes(this.#proofs.creditOf(statement), this.#proofs.publicCredit(amount))) {
      refuse('the proof is for another amount')
    }
    setSupply(call, asset, supply - amount)
    const movement = { from, to: ZERO_ADDRESS, memo: NO_MEMO, amount, amounts: EMPTY_BYTES }
    if (isV2) addRecords(call, asset, movement)
  }

  /** Moves all received payments into the balance. Only then do they change the proofs of the owner. */
  collect(call: NativeFrame, collection: Collection): void {
    beginChange(call, collection.asset)
    const account = collectingAccount(call, collection)
    // After a further payment, the owner's note would be for another balance.
    if (collection.payments !== account.payments) refuse('the number of payments has changed')
    this.#collect(call, collection, account, account.pending)
  }

  /** Moves the payments that the owner has read into the balance that the owner has read. Later ones stay pending. */
  collectPayments(call: NativeFrame, counter: bigint, collection: Collection): void {
    const { asset, owner, payments } = collection
    beginV2Change(call, asset)
    const account = collectingAccount(call, collection)
    if (counter !== account.counter) refuse('the balance has changed')
    const later = account.payments - payments
    const credit =
      later === 0n ? account.pending : pendingAt(call, [asset, owner], { counter, payments }, later)
    this.#collect(call, collection, account, credit ?? refuse('the number of payments is wrong'))
  }

  #create(call: NativeFrame, asset: ByteText, auditor: Uint8Array): void {
    call.gas.add(GAS)
    if (asset === '' || asset.length > NAME_BYTES_MAX) refuse('a name has 1 to 64 bytes')
    if (findAsset(call, asset) !== undefined) refuse('the asset exists')
    if (auditor.length > 0) this.#assertKey(auditor)
    assertRequiredAuditor(call, auditor)
    const key = auditor.length > 0 ? auditor : this.#proofs.noAuditor
    createAsset(call, asset, { issuer: call.sender, auditor: key })
  }

  #collect(
    call: NativeFrame,
    { asset, owner, payments, note }: Collection,
    account: HiddenAccount,
    credit: Uint8Array,
  ): void {
    const balance = this.#proofs.addCredit(account.balance, credit)
    const pending =
      payments === account.payments
        ? NO_CREDIT
        : this.#proofs.addEncrypted(account.pending, negated(credit))
    if (balance === undefined || pending === undefined) refuse()
    putAccount(call, [asset, owner], {
      ...account,
      balance,
      pending,
      payments: account.payments - payments,
      counter: account.counter + 1n,
      note,
    })
  }

  /** Takes a proven amount from the sender. Keys and balance come from the state, never from the caller. */
  take(
    call: NativeFrame,
    order: Order,
    { caller = order.from, prefix = EMPTY_BYTES }: Taking = {},
  ): Uint8Array {
    chargeTransfer(call)
    const { asset, from, amounts, note } = order
    assertOwner(call, caller)
    assertNotPaused(call, [asset, from])
    assertNote(note)
    if (amounts.length !== AMOUNTS_BYTES) refuse('the proof is invalid')
    const { claim, sender } = claimOf(call, order, prefix)
    const { statement } = claim
    if (!this.#proofs.verifyTransfer(claim)) refuse('the proof is invalid')
    putAccount(call, [asset, from], {
      ...sender,
      balance: this.#proofs.balanceAfter(statement),
      counter: sender.counter + 1n,
      note,
    })
    return statement
  }

  /** Adds a credit to the pending payments of an account. Returns the account as it was before. */
  addPending(
    call: NativeFrame,
    [asset, to]: AccountId,
    credit: Uint8Array,
    ignoresPause = false,
  ): HiddenAccount {
    const receiver = accountOf(call, asset, to)
    if (!ignoresPause) assertNotPaused(call, [asset, to])
    const pending = this.#proofs.addEncrypted(receiver.pending, credit)
    if (pending === undefined) refuse()
    putAccount(call, [asset, to], { ...receiver, pending, payments: receiver.payments + 1n })
    return receiver
  }

  /** The x coordinate of the commitment to a payment's amount, which is the id of an invoice for it. No other amount has that commitment. */
  commitmentOf(statement: Uint8Array): Uint8Array {
    const whole = this.#proofs.addCredit(NO_BALANCE, this.#proofs.creditOf(statement)) ?? refuse()
    return whole.subarray(1, POINT_BYTES)
  }

  isInvoice(memo: Uint8Array, statement: Uint8Array): boolean {
    return !equalBytes(memo, NO_MEMO) && equalBytes(this.commitmentOf(statement), memo)
  }

  #assertKey(bytes: Uint8Array): void {
    if (!this.#proofs.isKey(bytes)) refuse('a viewing key is a compressed point of 33 bytes')
  }
}

/** Returns whether the asset has version 2, and applies its checks for all changes if so. */
function beginChange(call: NativeFrame, asset: ByteText): boolean {
  if (upgradeOf(call, asset) === undefined) {
    call.noteWork?.(WORK)
    return false
  }
  assertPlainCall(call)
  chargeWork(call, WORK)
  return true
}

export function beginV2Change(call: NativeFrame, asset: ByteText): void {
  if (!beginChange(call, asset)) refuse('this needs an asset of version 2')
}

/** Fails the call for a new payment, issue or offer that its receiver could not use, or that the group's regulator could not read. */
export function assertPayable(call: NativeFrame, [asset, to]: AccountId): void {
  const retirement = retirementIn(call.tables, to)
  if (retirement !== undefined) refuse(retirement)
  assertSupervised(call, asset)
}

function collectingAccount(call: NativeFrame, { asset, owner, note }: Collection): HiddenAccount {
  call.gas.add(GAS)
  assertOwner(call, owner)
  assertNote(note)
  return accountOf(call, asset, owner)
}

/** Negates compressed points. The first byte of each is 2 or 3, for the two signs of y, and 0 for infinity. */
function negated(points: Uint8Array): Uint8Array {
  return points.map((byte, at) => (at % POINT_BYTES === 0 && byte !== 0 ? byte ^ 1 : byte))
}

/** What the proof of an order must show in this state, and the account that pays. Fails for an unknown asset or account. */
export function claimOf(
  state: Tables,
  order: Omit<Order, 'note'>,
  prefix: Uint8Array,
  predicted?: HiddenAccount,
): { readonly claim: PaymentClaim; readonly sender: HiddenAccount } {
  const { asset, from, to, amounts, proof } = order
  const { auditor } = assetNamed(state, asset)
  const sender = predicted ?? accountOf(state, asset, from)
  const receiver = accountOf(state, asset, to)
  const keys = [sender.viewingKey, receiver.viewingKey, auditor]
  const statement = concatBytes(...keys, sender.balance, amounts)
  const context = concatBytes(prefix, contextOf(order, sender))
  return { claim: { context, statement, proof }, sender }
}

/** What a proof is bound to: contract, accounts, the number of changes of the balance, memo and asset. */
function contextOf(
  { asset, from, to, memo }: Omit<Order, 'note'>,
  { counter }: HiddenAccount,
): Uint8Array {
  return concatBytes(
    ...[HIDDEN_ASSET_ADDRESS, from, to].map(fromHex),
    bigIntToBytes(counter, 8),
    memo ?? NO_MEMO,
    textToBytes(asset),
  )
}

/** Fails the call unless it comes from the named owner. Arguments name the accounts, because lanes plan with arguments only. */
export function assertOwner({ sender }: NativeFrame, owner: Address): void {
  if (sender !== owner) refuse('only the owner of the account can do this')
}

export function assertNote(note: Uint8Array): void {
  if (note.length > NOTE_BYTES_MAX) refuse('a note has at most 64 bytes')
}
