/**
 * Which functions administer a group with the rights of the signer (protocol/ethereum-execution §9).
 * @module
 */
import { type Address, GROUP_MEMBERS_ADDRESS, SystemTableName } from '@bcos-ts/protocol'
import type { NativeContext } from '@bcos-ts/protocol/ports'
import { isAdministrative, OF_OWNERS } from './closed-group/administration.ts'
import { nativeAddress } from './framework/address.ts'
import type { NativeFunction } from './framework/declaration.ts'
import { readArgument } from './framework/decode-arguments.ts'
import { argumentBytes } from './framework/dispatch.ts'

const CNS = nativeAddress(0x1004)
const OF_CONTRACTS: ReadonlySet<Address> = new Set([0x1005, 0x1007].map(nativeAddress))
const HIDDEN_ASSET = nativeAddress(0x4002)

export function administers(
  address: Address,
  { name, mutability }: NativeFunction,
  context: NativeContext,
): boolean {
  if (mutability === 'view' || mutability === 'pure') return false
  if (address === HIDDEN_ASSET) return name === 'upgradeGroup' || name === 'allowAuditor'
  if (address === CNS) return hasRestrictedNames(context)
  if (address === GROUP_MEMBERS_ADDRESS) return true
  return isAdministrative(address, context) && !OF_OWNERS.has(name)
}

/** The contract whose managers, writers or frozen state the call changes. */
export function managedContract(
  address: Address,
  { inputs }: NativeFunction,
  input: Uint8Array,
): Address | undefined {
  if (!OF_CONTRACTS.has(address) || inputs[0]?.type !== 'address') return undefined
  const contract = readArgument('address', argumentBytes(input), 0)
  return typeof contract === 'string' ? contract : undefined
}

/** Where every account may register a name, a contract needs no rights for it. */
function hasRestrictedNames({ tables }: NativeContext): boolean {
  const grants = tables.committedRows(SystemTableName.tableAccess, SystemTableName.cns)
  return grants.some(({ isRemoved }) => !isRemoved)
}
