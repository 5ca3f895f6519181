/**
 * Who has deployed a contract, and who may deploy, in a group with the extension `safe_rules_2` (protocol/safe-rules).
 * @module
 */
import {
  accountTable,
  type Address,
  CLOSED_GROUP_KEY,
  EXTENSION_KEYS,
  SystemTableName,
} from '@bcos-ts/protocol/internal'
import { DEPLOYER_KEY, OWNER_KEY } from '@bcos-ts/protocol/internal/groups'
import type { CallPath, StateTables, VmMessage } from '@bcos-ts/protocol/internal/ports'
import { committedConfig } from './committed-config.ts'

/** A running frame. */
export interface Caller {
  readonly message: VmMessage
  /** Caches whether the signer has deployed the code of this frame and of all frames around it. */
  isOwn?: boolean
}

type DeployerOf = (contract: Address) => Address | undefined

export const hasSafeRules2 = (tables: StateTables): boolean =>
  committedConfig(tables, EXTENSION_KEYS.safe_rules_2) !== undefined

/** Whether the list of those who deploy accepts this account. It never excludes the owner of a group with `safe_rules_2`. */
export function mayDeploy(tables: StateTables, account: Address): boolean {
  if (tables.open(SystemTableName.tables)?.isAuthorized(account) !== false) return true
  const isOpen = committedConfig(tables, CLOSED_GROUP_KEY) === undefined
  return isOpen && hasSafeRules2(tables) && committedConfig(tables, OWNER_KEY) === account
}

export function storedDeployer(tables: StateTables, contract: Address): Address | undefined {
  return tables.open(accountTable(contract))?.select(DEPLOYER_KEY)[0]?.get('value')
}

/** Stores the deployer of a new contract. Without one, it removes that of an earlier contract at this address. */
export function storeDeployer(
  tables: StateTables,
  contract: Address,
  deployer: Address | undefined,
): void {
  const table = tables.open(accountTable(contract))
  if (table === undefined) return
  table.remove(DEPLOYER_KEY, { writer: undefined })
  if (deployer === undefined) return
  const row = tables.newEntry()
  row.set('value', deployer)
  table.insert(DEPLOYER_KEY, row, undefined)
}

/** The signer if it has deployed all running code. Otherwise the code of another party has a say in what happens. */
function soleActor(open: readonly Caller[], signer: Address, deployerOf: DeployerOf) {
  const known = open.findLastIndex(({ isOwn }) => isOwn !== undefined)
  let isOwn = open[known]?.isOwn ?? true
  for (const frame of open.slice(known + 1))
    frame.isOwn = isOwn &&= deployerOf(frame.message.codeAddress) === signer
  return isOwn ? signer : undefined
}

/** The path of a call or a creation that the innermost of these frames makes. */
export function pathOf(open: readonly Caller[], signer: Address, deployerOf: DeployerOf): CallPath {
  const caller = open.findLast(
    ({ message: { kind } }) => kind !== 'delegatecall' && kind !== 'callcode',
  )
  const isNew = caller !== undefined && caller.message.kind !== 'call'
  return {
    soleActor: soleActor(open, signer, deployerOf),
    creator: isNew ? caller.message.sender : undefined,
  }
}
