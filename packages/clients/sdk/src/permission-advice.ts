/**
 * Says who may do what an access list has refused. The chain reports only a code or a status for it.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import { NativeAddress } from '@bcos-ts/protocol/abi'
import { ResultCode, TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { TransactionReceipt } from './receipt.ts'

type Sent = Pick<TransactionReceipt, 'from' | 'to'>

/**
 * The advice that only listed accounts may do an action. `right` is the end of the names of the console's commands, with their first
 * argument if they have one.
 */
function listedFor(action: string, right: string, { from }: Sent): string {
  return `only listed accounts may ${action}. In the console, "list${right}" shows them, and the owner or the committee adds this one with "grant${right} ${from}"`
}

const toDeploy = (sent: Sent): string =>
  listedFor('deploy contracts and create tables', 'DeployAndCreateManager', sent)

/** The advice for a transaction that has failed for lack of a permission; `undefined` for other failures. */
export function adviceOnStatus(receipt: TransactionReceipt): string | undefined {
  const { status, from, to } = receipt
  if (status === TransactionStatus.noDeployPermission) return toDeploy(receipt)
  if (status !== TransactionStatus.permissionDenied) return undefined
  if (bareHex(to) === ZERO_ADDRESS) return toDeploy(receipt)
  return `an access list refuses ${from}. In the console, "listContractWritePermission ${to}" shows who may write to this contract, and "listDeployAndCreateManager" who may create contracts`
}

/** The advice for a refused write to a table, or its refused creation; `undefined` for other codes. */
export function adviceOnTable(table: string, code: number, sent: Sent): string | undefined {
  if (code !== ResultCode.noAuthorized) return undefined
  const factories: readonly string[] = [NativeAddress.tableFactory, NativeAddress.kvTableFactory]
  if (factories.includes(bareHex(sent.to))) return toDeploy(sent)
  return listedFor('write this table', `UserTableManager ${table}`, sent)
}

const LISTS: ReadonlyMap<string, readonly [action: string, right: string]> = new Map([
  [NativeAddress.cns, ['register names', 'CNSManager']],
  [NativeAddress.consensus, ['add and remove nodes', 'NodeManager']],
  [NativeAddress.systemConfig, ['change settings', 'SysConfigManager']],
])

/** The advice for a write that the access list of a system contract has refused; `undefined` for other contracts. */
export function adviceOnList(sent: Sent): string | undefined {
  const list = LISTS.get(bareHex(sent.to))
  return list && listedFor(...list, sent)
}
