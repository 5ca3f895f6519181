/**
 * Rows of hidden assets. Applications cannot open these tables, because the names of theirs begin with `u_`.
 * @module
 */
import { type ByteText, fromHex, toHex } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import type { Table, TableDefinition } from '@bcos-ts/protocol/ports'
import { fieldOf, newRow, ownTable, putRow } from '../contracts/rows.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'

const ASSETS: TableDefinition = {
  name: 'h_assets',
  keyField: 'asset',
  valueFields: 'issuer,auditor',
}
/** The table of supplies. It is apart from that of the assets, which transfers read, so that an issue does not disturb them. */
const SUPPLIES: TableDefinition = { name: 'h_supplies', keyField: 'asset', valueFields: 'supply' }
const ACCOUNTS: TableDefinition = {
  name: 'h_accounts',
  keyField: 'account',
  valueFields: 'viewing_key,balance,pending,payments,counter,note',
}

export const ASSET_TABLES: readonly TableDefinition[] = [ASSETS, SUPPLIES, ACCOUNTS]

export const NAME_BYTES_MAX = 64

export type Tables = Pick<NativeFrame, 'tables'>

/** An account in an asset. */
export type AccountId = readonly [asset: ByteText, owner: Address]

export interface Asset {
  readonly issuer: Address
  readonly auditor: Uint8Array
}

export interface HiddenAccount {
  readonly viewingKey: Uint8Array
  readonly balance: Uint8Array
  /** Payments that are not in the balance yet. */
  readonly pending: Uint8Array
  /** The number of pending payments. */
  readonly payments: bigint
  /** Number of changes of the balance. It makes each proof valid once. */
  readonly counter: bigint
  /** A note that the owner has written for itself. */
  readonly note: Uint8Array
}

export function createAsset({ tables }: Tables, name: ByteText, asset: Asset): void {
  for (const definition of [SUPPLIES, ACCOUNTS]) ownTable(tables, definition)
  const row = newRow(tables, { issuer: asset.issuer, auditor: toHex(asset.auditor) })
  putRow(ownTable(tables, ASSETS), name, row, undefined)
}

export function findAsset({ tables }: Tables, name: ByteText): Asset | undefined {
  const [row] = tables.open(ASSETS.name)?.select(name) ?? []
  return row && { issuer: fieldOf(row, 'issuer'), auditor: fromHex(fieldOf(row, 'auditor')) }
}

export function assetNamed(call: Tables, name: ByteText): Asset {
  return findAsset(call, name) ?? refuse('unknown asset')
}

export function supplyOf({ tables }: Tables, name: ByteText): bigint {
  const [row] = tables.open(SUPPLIES.name)?.select(name) ?? []
  return row === undefined ? 0n : BigInt(fieldOf(row, 'supply'))
}

export function setSupply({ tables }: Tables, name: ByteText, supply: bigint): void {
  const row = newRow(tables, { supply: String(supply) })
  putRow(ownTable(tables, SUPPLIES), name, row, undefined)
}

/** Identifies an account, and is its conflict key. */
export function accountKey(asset: ByteText, owner: Address): ByteText {
  return `${owner}${asset}`
}

function accounts({ tables }: Tables): Table {
  return ownTable(tables, ACCOUNTS)
}

export function findAccount(
  { tables }: Tables,
  asset: ByteText,
  owner: Address,
): HiddenAccount | undefined {
  const [row] = tables.open(ACCOUNTS.name)?.select(accountKey(asset, owner)) ?? []
  if (row === undefined) return undefined
  return {
    viewingKey: fromHex(fieldOf(row, 'viewing_key')),
    balance: fromHex(fieldOf(row, 'balance')),
    pending: fromHex(fieldOf(row, 'pending')),
    payments: BigInt(fieldOf(row, 'payments')),
    counter: BigInt(fieldOf(row, 'counter')),
    note: fromHex(fieldOf(row, 'note')),
  }
}

export function accountOf(call: Tables, asset: ByteText, owner: Address): HiddenAccount {
  return findAccount(call, asset, owner) ?? refuse('unknown account')
}

export function putAccount(call: Tables, [asset, owner]: AccountId, account: HiddenAccount): void {
  const row = newRow(call.tables, {
    viewing_key: toHex(account.viewingKey),
    balance: toHex(account.balance),
    pending: toHex(account.pending),
    payments: String(account.payments),
    counter: String(account.counter),
    note: toHex(account.note),
  })
  putRow(accounts(call), accountKey(asset, owner), row, undefined)
}
