/**
 * Which version of the rules an asset has (protocol/hidden-transfers §10). Version 1 must stay as it is, because stored
 * chains contain its results.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { TableDefinition } from '@bcos-ts/protocol/ports'
import { fieldOf, newRow, ownTable, putRow, systemTable } from '../contracts/rows.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { keyOf, RECORD_TABLES } from './asset-records.ts'
import { ASSET_TABLES, assetNamed } from './asset-rows.ts'

const UPGRADES: TableDefinition = { name: 'h_upgrades', keyField: 'asset', valueFields: 'block' }
/** The key of the group's own row in the table of upgrades. No asset has it, because their keys are hexadecimal. */
const GROUP = 'group'
const GAS = 20_000

/** The block in which the group adopted version 2; 0 when its genesis selects it; `undefined` for version 1. */
export function groupUpgrade(call: NativeFrame): number | undefined {
  return call.rules.hasHiddenAssetsV2 === true ? 0 : findUpgrade(call, GROUP)
}

/** The block in which an asset adopted version 2; 0 when it never had another; `undefined` for version 1. */
export function upgradeOf(call: NativeFrame, asset: ByteText): number | undefined {
  return findUpgrade(call, keyOf(asset)) ?? groupUpgrade(call)
}

/**
 * Fails a delegated or a static call. Version 2 takes changes only from the contract or account that asks for them, and only where a
 * failure undoes them.
 */
export function assertPlainCall({ isDelegated, isStatic }: NativeFrame): void {
  if (isDelegated === true) refuse('a delegated call cannot change a hidden asset')
  if (isStatic === true) {
    refuse('a static call, or a call after a refused creation, cannot change a hidden asset')
  }
}

/**
 * Creates the missing tables. A table whose creation was undone stays open until the end of the block, and would lose its
 * rows then. So the catalogue decides which tables are missing.
 */
export function createTables({ tables }: NativeFrame): void {
  for (const table of [...ASSET_TABLES, ...RECORD_TABLES, UPGRADES]) tables.create(table, undefined)
}

/** Records that a new asset has version 2 from its start. */
export function startWithVersion2(call: NativeFrame, asset: ByteText): void {
  putUpgrade(call, keyOf(asset), 0)
}

export function upgradeAsset(call: NativeFrame, asset: ByteText): void {
  call.gas.add(GAS)
  assertPlainCall(call)
  if (assetNamed(call, asset).issuer !== call.sender) refuse('only the issuer can do this')
  if (upgradeOf(call, asset) !== undefined) return
  createTables(call)
  putUpgrade(call, keyOf(asset), call.blockNumber)
}

export function upgradeGroup(call: NativeFrame): void {
  const { tables, origin, sender } = call
  call.gas.add(GAS)
  assertPlainCall(call)
  // Only a direct call counts. Permissions belong to the origin, so any contract that the origin calls could otherwise use them.
  if (sender !== origin || !systemTable(tables, SystemTableName.config).isAuthorized(origin)) {
    refuse('only an account that may change the system configuration can do this')
  }
  if (groupUpgrade(call) !== undefined) return
  createTables(call)
  putUpgrade(call, GROUP, call.blockNumber)
}

function findUpgrade({ tables }: NativeFrame, key: ByteText): number | undefined {
  const [row] = tables.open(UPGRADES.name)?.select(key) ?? []
  return row && Number(fieldOf(row, 'block'))
}

function putUpgrade({ tables }: NativeFrame, key: ByteText, block: number): void {
  putRow(ownTable(tables, UPGRADES), key, newRow(tables, { block: String(block) }), undefined)
}
