/**
 * Which functions administer a group with the rights of the signer (protocol/ethereum-execution §9).
 * @module
 */
import { type Address, GROUP_MEMBERS_ADDRESS, SystemTableName } from '@bcos-ts/protocol'
import type { NativeContext } from '@bcos-ts/protocol/ports'
import { isAdministrative, OF_OWNERS } from './closed-group/administration.ts'
import { nativeAddress } from './framework/address.ts'
import type { NativeFunction } from './framework/declaration.ts'

const CNS = nativeAddress(0x1004)
const HIDDEN_ASSET = nativeAddress(0x4002)

export function administers(
  address: Address,
  { name, mutability }: NativeFunction,
  context: NativeContext,
): boolean {
  if (mutability === 'view' || mutability === 'pure') return false
  if (address === HIDDEN_ASSET) return name === 'upgradeGroup'
  if (address === CNS) return hasRestrictedNames(context)
  if (address === GROUP_MEMBERS_ADDRESS) return true
  return isAdministrative(address, context) && !OF_OWNERS.has(name)
}

/** Where every account may register a name, a contract needs no rights for it. */
function hasRestrictedNames({ tables }: NativeContext): boolean {
  const grants = tables.committedRows(SystemTableName.tableAccess, SystemTableName.cns)
  return grants.some(({ isRemoved }) => !isRemoved)
}
