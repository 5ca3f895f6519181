/**
 * Rows of the extension `hidden_settlement` (protocol/hidden-settlement §7). Without it, nothing here opens a table.
 * @module
 */
import { type ByteText, EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import {
  type Address,
  EXTENSION_KEYS,
  SystemTableName,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import type { StateTables, TableDefinition } from '@bcos-ts/protocol/ports'
import { fieldOf, newRow, ownTable, putRow } from '../contracts/rows.ts'
import { committedConfig } from '../contracts/system-config.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership } from '../ownership.ts'
import { keyOf } from './asset-records.ts'
import type { AccountId, Tables } from './asset-rows.ts'

export function hasSettlement(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.hidden_settlement) !== undefined
}

/** Gives the text of a field. */
export type Row<TField extends string> = (field: TField) => ByteText

/** A table with one row for each key. */
class Rows<TField extends string> {
  readonly #definition: TableDefinition
  readonly #existsIn: (tables: StateTables) => boolean

  constructor(
    name: string,
    fields: readonly TField[],
    existsIn: (tables: StateTables) => boolean = hasSettlement,
  ) {
    this.#existsIn = existsIn
    this.#definition = { name, keyField: 'item', valueFields: fields.join() }
  }

  find({ tables }: Tables, key: ByteText): Row<TField> | undefined {
    if (!this.#existsIn(tables)) return undefined
    const [row] = tables.open(this.#definition.name)?.select(key) ?? []
    return row && ((field) => fieldOf(row, field))
  }

  /** Writes the given fields of a row. Other fields keep their values. */
  put(
    { tables, gas }: NativeFrame,
    key: ByteText,
    fields: { readonly [F in TField]?: ByteText },
  ): void {
    const table = this.#definition
    gas.charge('Insert')
    // A table whose creation was undone is still open, and would lose its rows.
    if (tables.committedRows(SystemTableName.tables, table.name).length === 0)
      tables.create(table, undefined)
    const values = Object.entries(fields).map(([name, value]) => [name, String(value)] as const)
    putRow(ownTable(tables, table), key, newRow(tables, Object.fromEntries(values)), undefined)
  }
}

const OFFER_FIELDS = [
  'asset',
  'sender',
  'receiver',
  'memo',
  'points',
  'terms',
  'state',
  'block',
  'end_block',
] as const
export type OfferField = (typeof OFFER_FIELDS)[number]

/** The offers, by id. The field `points` is the statement of the payment. */
export const OFFERS: Rows<OfferField> = new Rows('h_offers', OFFER_FIELDS)
export const VAULT_TABLE = 'h_vaults'
/** The vault of each backed asset, by asset. */
export const VAULTS: Rows<'token' | 'unit' | 'manager'> = new Rows(VAULT_TABLE, [
  'token',
  'unit',
  'manager',
])
/** The key changes, by account and number. The zero address stands for the auditor. `records` is the number of records that the account had at the change. */
export const KEY_CHANGES: Rows<'block' | 'records' | 'old_key' | 'new_key' | 'link'> = new Rows(
  'h_key_changes',
  ['block', 'records', 'old_key', 'new_key', 'link'],
)
/** Further fields of a record. Only a record that settles an offer, or that follows a change of the auditor's key, has this row. */
export const DETAILS: Rows<'offer' | 'auditor'> = new Rows('h_record_details', ['offer', 'auditor'])
/** The offers that an account has made or received, by account and number. */
export const OFFER_LISTS: Rows<'offer'> = new Rows('h_offer_lists', ['offer'])
/** Who has agreed to the auditor's next key for the group, by asset: an account, the word `vote`, or what `presentGiver` returns. */
export const CONSENTS: Rows<'giver'> = new Rows('h_consents', ['giver'])

/** The offers that were made with the extension `ownership`, by id: the asset of the price of a swap, and the value of {@link LOST_KEYS} then. */
export const BINDINGS: Rows<'price' | 'lost_keys'> = new Rows(
  'h_bindings',
  ['price', 'lost_keys'],
  hasOwnership,
)
/** The number of swaps that have not ended and whose price an account receives, by account. */
export const AWAITED_PRICES: Rows<'count'> = new Rows('h_awaited_prices', ['count'], hasOwnership)
/** How often the auditor has been replaced without its old key, by asset. */
export const LOST_KEYS: Rows<'count'> = new Rows('h_lost_keys', ['count'], hasOwnership)
/** The number of assets in which an owner has an account, by owner. Their names, by owner and number. */
export const ACCOUNT_ASSETS: Rows<'value'> = new Rows('h_account_assets', ['value'], hasOwnership)

export function countIn(call: Tables, rows: Rows<'count'>, key: ByteText): bigint {
  return BigInt(rows.find(call, key)?.('count') ?? 0)
}

export function addToCount(
  call: NativeFrame,
  rows: Rows<'count'>,
  key: ByteText,
  step: bigint,
): void {
  rows.put(call, key, { count: String(countIn(call, rows, key) + step) })
}

const NEW_ACCOUNT = {
  offers: '0',
  open_offers: '',
  key_changes: '0',
  next_key: '',
  tallied: '0',
  tally: '',
}
type AccountField = 'offers' | 'open_offers' | 'key_changes' | 'next_key' | 'tallied' | 'tally'
const SETTLEMENT_ACCOUNTS = new Rows('h_standings', Object.keys(NEW_ACCOUNT))

/** The offers and key changes of an account. The zero address stands for the auditor. An account without a row has the values of a new one. */
export function settlementAccountOf(call: Tables, account: AccountId): Row<AccountField> {
  return SETTLEMENT_ACCOUNTS.find(call, keyOf(...account)) ?? ((field) => NEW_ACCOUNT[field])
}

export function putSettlementAccount(
  call: NativeFrame,
  account: AccountId,
  fields: { readonly [F in AccountField]?: ByteText },
): void {
  const key = keyOf(...account)
  SETTLEMENT_ACCOUNTS.put(
    call,
    key,
    SETTLEMENT_ACCOUNTS.find(call, key) ? fields : { ...NEW_ACCOUNT, ...fields },
  )
}

/** Fails the call for an account that has announced a new key. The proof of that change is for a fixed sum, so no money may enter or leave. */
export function assertNotPaused(call: Tables, account: AccountId): void {
  if (settlementAccountOf(call, account)('next_key') !== '')
    refuse(`the account 0x${account[1]} is replacing its viewing key`)
}

/** The first key of the auditor of an asset. It is empty if that key has never been replaced. */
export function firstAuditor(call: Tables, asset: ByteText): Uint8Array {
  const first = KEY_CHANGES.find(call, keyOf(asset, ZERO_ADDRESS, 0n))
  return first === undefined ? EMPTY_BYTES : fromHex(first('old_key'))
}

/** The account that has created the vault of a backed asset, or `undefined` for another asset. */
export function vaultManager(call: Tables, asset: ByteText): Address | undefined {
  return VAULTS.find(call, keyOf(asset))?.('manager')
}
