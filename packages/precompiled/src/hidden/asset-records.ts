/**
 * The records of payments, issues and withdrawals (protocol/hidden-transfers §11). Each account has a list of its own, so
 * that payments between different accounts do not conflict.
 * @module
 */
import { type ByteText, fromHex, textToBytes, toHex, utf8 } from '@bcos-ts/common'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HIDDEN_ASSET_ADDRESS, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { Entry, TableDefinition } from '@bcos-ts/protocol/ports'
import { fieldOf, newRow, ownTable, putRow } from '../contracts/rows.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { type AccountId, type HiddenAccount, NAME_BYTES_MAX, type Tables } from './asset-rows.ts'

/** The table with the number of holders of each asset, and of records of each account. */
const COUNTS: TableDefinition = { name: 'h_counts', keyField: 'list', valueFields: 'count' }
const HOLDERS: TableDefinition = { name: 'h_holders', keyField: 'holder', valueFields: 'owner' }
const RECORDS: TableDefinition = {
  name: 'h_records',
  keyField: 'record',
  valueFields: 'block,sender,receiver,memo,amount,amounts,state_before,pending_before',
}
const INVOICES: TableDefinition = {
  name: 'h_invoices',
  keyField: 'invoice',
  valueFields: 'block,payer',
}

export const RECORD_TABLES: readonly TableDefinition[] = [COUNTS, HOLDERS, RECORDS, INVOICES]

/** A payment, an issue or a withdrawal. An issue comes from the zero address, and a withdrawal goes to it. */
export interface Movement {
  readonly from: Address
  readonly to: Address
  readonly memo: Uint8Array
  /** The public amount of an issue or withdrawal. 0 for a payment. */
  readonly amount: bigint
  /** The encrypted amount of a payment: both halves, and their handles for sender, receiver and auditor. Otherwise empty. */
  readonly amounts: Uint8Array
}

/** The number of changes of a balance, and the number of pending payments. */
type AccountState = Pick<HiddenAccount, 'counter' | 'payments'>

/** The key of an asset, or of something in it. A longer name than that of any asset is cut, and finds nothing. */
export function keyOf(asset: ByteText, ...parts: readonly (string | bigint)[]): ByteText {
  return [toHex(textToBytes(asset.slice(0, NAME_BYTES_MAX + 1))), ...parts].join('/')
}

/** Adds the account to the holders of its asset, unless it is one. Returns the number of its records. */
export function addHolder(call: NativeFrame, [asset, owner]: AccountId): bigint {
  const count = findCount(call, keyOf(asset, owner))
  if (count !== undefined) return count
  const holders = holderCount(call, asset)
  put(call, HOLDERS, keyOf(asset, holders), { owner })
  put(call, COUNTS, keyOf(asset), { count: String(holders + 1n) })
  put(call, COUNTS, keyOf(asset, owner), { count: '0' })
  return 0n
}

export function holderCount(call: Tables, asset: ByteText): bigint {
  return findCount(call, keyOf(asset)) ?? 0n
}

export function holderAt(call: Tables, asset: ByteText, index: bigint): Address {
  return fieldOf(find(call, HOLDERS, keyOf(asset, index)) ?? refuse('unknown holder'), 'owner')
}

/** Adds a record for each party, and a log. `receiver` is the account of the receiver without this credit. */
export function addRecords(
  call: NativeFrame,
  asset: ByteText,
  movement: Movement,
  receiver?: HiddenAccount,
): void {
  const { from, to, memo, amount, amounts } = movement
  for (const owner of new Set([from, to])) {
    if (owner === ZERO_ADDRESS) continue
    const index = addHolder(call, [asset, owner])
    const before = owner === to ? receiver : undefined
    put(call, RECORDS, keyOf(asset, owner, index), {
      block: String(call.blockNumber),
      sender: from,
      receiver: to,
      memo: toHex(memo),
      amount: String(amount),
      amounts: toHex(amounts),
      state_before: before === undefined ? '' : stateText(before),
      pending_before: before === undefined ? '' : toHex(before.pending),
    })
    put(call, COUNTS, keyOf(asset, owner), { count: String(index + 1n) })
  }
  call.emitLog?.({
    address: HIDDEN_ASSET_ADDRESS,
    topics: [
      call.suite.hash(utf8(HiddenSignature.transferEvent)),
      ...[from, to].map((one) => encodeAbi(['address'], [one])),
    ],
    data: encodeAbi(['string', 'bytes32', 'uint256'], [textToBytes(asset), memo, amount]),
  })
}

export function recordCount(call: Tables, account: AccountId): bigint {
  return findCount(call, keyOf(...account)) ?? 0n
}

/** A record of an account from an earlier block. Fails for a record of the current block. */
export function finalRecord(
  call: NativeFrame,
  account: AccountId,
  index: bigint,
): Movement & { readonly blockNumber: number } {
  const row = find(call, RECORDS, keyOf(...account, index))
  if (!isFinal(call, row)) refuse('no earlier block has this record')
  return { blockNumber: Number(fieldOf(row, 'block')), ...movementOf(row) }
}

/** A record of an account, also if it is from the current block. */
export function storedRecord(call: Tables, account: AccountId, index: bigint): Movement {
  return movementOf(find(call, RECORDS, keyOf(...account, index)) ?? refuse())
}

function movementOf(row: Entry): Movement {
  return {
    from: fieldOf(row, 'sender'),
    to: fieldOf(row, 'receiver'),
    memo: fromHex(fieldOf(row, 'memo')),
    amount: BigInt(fieldOf(row, 'amount')),
    amounts: fromHex(fieldOf(row, 'amounts')),
  }
}

/** The pending credit that the account had in this state, if `later` payments and nothing else have arrived since. */
export function pendingAt(
  call: Tables,
  account: AccountId,
  state: AccountState,
  later: bigint,
): Uint8Array | undefined {
  const row = find(call, RECORDS, keyOf(...account, recordCount(call, account) - later))
  if (row === undefined || fieldOf(row, 'state_before') !== stateText(state)) return undefined
  return fromHex(fieldOf(row, 'pending_before'))
}

export function isPaid(call: Tables, receiver: AccountId, invoice: Uint8Array): boolean {
  return find(call, INVOICES, keyOf(...receiver, toHex(invoice))) !== undefined
}

export function markPaid(call: NativeFrame, asset: ByteText, { from, to, memo }: Movement): void {
  put(call, INVOICES, keyOf(asset, to, toHex(memo)), {
    block: String(call.blockNumber),
    payer: from,
  })
}

/** Logs all that a disclosure needs, so that the receipt proves the payment. `offer` is the id of an offer, or empty. */
export function logPayment(
  call: NativeFrame,
  asset: ByteText,
  { from, to, memo, amounts }: Movement,
  { keys, offer }: { readonly keys: Uint8Array; readonly offer: string },
): void {
  const values = [
    textToBytes(asset),
    from,
    to,
    memo,
    fromHex(offer.padStart(64, '0')),
    keys,
    amounts,
  ]
  call.emitLog?.({
    address: HIDDEN_ASSET_ADDRESS,
    topics: [call.suite.hash(utf8(HiddenSignature.paymentEvent))],
    data: encodeAbi(
      ['string', 'address', 'address', 'bytes32', 'bytes32', 'bytes', 'bytes'],
      values,
    ),
  })
}

/** The account that has paid an invoice, or the zero address unless an earlier block has the payment. */
export function payerOf(call: NativeFrame, receiver: AccountId, invoice: Uint8Array): Address {
  const row = find(call, INVOICES, keyOf(...receiver, toHex(invoice)))
  return isFinal(call, row) ? fieldOf(row, 'payer') : ZERO_ADDRESS
}

/**
 * Whether a row is from an earlier block, and so can no longer be undone. A newer payment can be: a refused creation undoes a payment of
 * the same transaction, even after a contract has seen it.
 */
function isFinal({ blockNumber }: NativeFrame, row: Entry | undefined): row is Entry {
  return row !== undefined && Number(fieldOf(row, 'block')) < blockNumber
}

function stateText({ counter, payments }: AccountState): ByteText {
  return `${counter}/${payments}`
}

function findCount(call: Tables, key: ByteText): bigint | undefined {
  const row = find(call, COUNTS, key)
  return row && BigInt(fieldOf(row, 'count'))
}

function find({ tables }: Tables, table: TableDefinition, key: ByteText): Entry | undefined {
  return tables.open(table.name)?.select(key)[0]
}

function put(
  { tables, gas }: NativeFrame,
  table: TableDefinition,
  key: ByteText,
  fields: Readonly<Record<string, ByteText>>,
): void {
  gas.charge('Insert')
  putRow(ownTable(tables, table), key, newRow(tables, fields), undefined)
}
