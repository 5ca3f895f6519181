/**
 * Rows of account tables `c_<address>` for native contracts (protocol/state §11). These writes ignore access lists, because
 * the caller's permission has already been checked.
 * @module
 */
import {
  bytesToText,
  type ByteText,
  EMPTY_BYTES,
  textToBytes,
  toHex,
} from '@bcos-ts/common/internal'
import { accountTable, type Address } from '@bcos-ts/protocol/internal'
import { delegateIn } from '@bcos-ts/protocol/internal/ethereum'
import { DEPLOYER_KEY } from '@bcos-ts/protocol/internal/groups'
import type { StateTables, Table } from '@bcos-ts/protocol/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { fieldOf, firstRow, newRow, ownTable, putRow, where } from './rows.ts'

const CODE_HASH = 'codeHash'
const FROZEN = 'frozen'
const AUTHORITY = 'authority'
const REMAIN_GAS = 'remain_gas'
const VALUE = 'value'
/** How much of an account's code is read to recognise a delegation, which is shorter. */
const WORD_BYTES = 32

/** An account in the state. Only contracts have code. */
export type AccountView =
  | { readonly exists: false }
  | {
      readonly exists: true
      readonly table: Table
      readonly hasCode: boolean
      readonly isFrozen: boolean
    }

export function viewAccount(
  {
    tables,
    suite,
    rules,
    hasEthereum,
  }: Pick<NativeFrame, 'tables' | 'suite' | 'rules' | 'hasEthereum'>,
  address: Address,
): AccountView {
  const table = tables.open(accountTable(address))
  if (table === undefined) return { exists: false }
  const codeHash = fieldOf(firstRow(table.select(CODE_HASH)), VALUE)
  const emptyHash = suite.hash(EMPTY_BYTES)
  const isEmpty = codeHash === (rules.storesCodeAsHex ? toHex(emptyHash) : bytesToText(emptyHash))
  const hasCode = !isEmpty && !(hasEthereum === true && isDelegating(table))
  const [frozen] = table.select(FROZEN)
  const isFrozen = frozen !== undefined && fieldOf(frozen, VALUE) === 'true'
  return { exists: true, table, hasCode, isFrozen }
}

/** Whether the code of an account is only a delegation. Such an account still has a key, so it is frozen like other accounts. */
function isDelegating(table: Table): boolean {
  const code = fieldOf(firstRow(table.select('code')), VALUE)
  return delegateIn(textToBytes(code.slice(0, WORD_BYTES))) !== undefined
}

/** The table of an account, which is created if necessary, as its first deployment would. */
export function tableOfAccount(
  { tables, suite }: Pick<NativeFrame, 'tables' | 'suite'>,
  address: Address,
): Table {
  return (
    tables.open(accountTable(address)) ??
    createAccount(tables, address, bytesToText(suite.hash(EMPTY_BYTES)))
  )
}

type Writing = Pick<NativeFrame, 'tables'>

export function setFrozen({ tables }: Writing, table: Table, isFrozen: boolean): number {
  return putRow(table, FROZEN, newRow(tables, { [VALUE]: String(isFrozen) }), undefined)
}

/** Remaining gas of the account. Its table is `undefined` when there is no account. */
export function remainGas({ tables }: Writing, address: Address, table: Table | undefined): bigint {
  const [row] = table?.select(REMAIN_GAS) ?? []
  return tables.accountGas?.get(address) ?? (row === undefined ? 0n : BigInt(fieldOf(row, VALUE)))
}

export function setRemainGas(
  { tables, suite }: Pick<NativeFrame, 'tables' | 'suite'>,
  address: Address,
  gas: bigint,
): void {
  const table = tableOfAccount({ tables, suite }, address)
  putRow(table, REMAIN_GAS, newRow(tables, { [VALUE]: String(gas) }), undefined)
  tables.accountGas?.set(address, gas)
}

/** Creates the table of an account with its five rows. Their order determines their ids. */
function createAccount(tables: StateTables, address: Address, emptyHash: ByteText): Table {
  const definition = { name: accountTable(address), keyField: 'key', valueFields: VALUE }
  const table = ownTable(tables, definition)
  const rows = { balance: '0', [CODE_HASH]: emptyHash, code: '', nonce: '0', alive: 'true' }
  for (const [key, value] of Object.entries(rows)) {
    table.insert(key, newRow(tables, { [VALUE]: value }), undefined)
  }
  return table
}

/** The managers of a contract, in the order of their rows. They may freeze it and change its write permissions. */
export function managersOf(table: Table): readonly Address[] {
  return table.select(AUTHORITY).map((row) => fieldOf(row, VALUE))
}

/** The account that has deployed a contract without the code of others, in a group with `safe_rules_2`. */
export function deployerOf(tables: StateTables, contract: Address): Address | undefined {
  return tables.open(accountTable(contract))?.select(DEPLOYER_KEY)[0]?.get(VALUE)
}

export function isManager(table: Table, address: Address): boolean {
  return managersOf(table).includes(address)
}

export function addManager({ tables }: Writing, table: Table, address: Address): number {
  return table.insert(AUTHORITY, newRow(tables, { [VALUE]: address }), undefined)
}

export function removeManager({ tables }: Writing, table: Table, address: Address): number {
  const condition = where(tables, VALUE, address)
  return table.remove(AUTHORITY, { condition, writer: undefined })
}

/** Removes all managers of a contract. Only the committee, or a vote of a closed group, can then freeze it. */
export function removeAllManagers(call: Writing, contract: Address): void {
  const table = call.tables.open(accountTable(contract))
  if (table === undefined) return
  for (const manager of managersOf(table)) removeManager(call, table, manager)
}
