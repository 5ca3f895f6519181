/**
 * Finds out which permissions a relay's account has. In 2.x, permissions belong to the account that signs a
 * transaction, so every contract that receives a message could use those of the relay.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import {
  ContractLifeCycle,
  GasCharge,
  type NativeUser,
  Permission,
  type PermissionKind,
} from '@bcos-ts/sdk'

const RIGHTS: readonly (readonly [PermissionKind, string])[] = [
  ['deployAndCreate', 'deploy contracts'],
  ['cns', 'register names'],
  ['permission', 'grant permissions'],
  ['node', 'change the nodes'],
  ['systemConfig', 'change the settings'],
]

/** Lists the system permissions that were granted to the account, as phrases such as `deploy contracts`. */
export async function systemRightsOf(user: NativeUser): Promise<readonly string[]> {
  const permission = new Permission(user)
  const rights = await Promise.all([
    ...RIGHTS.map(async ([kind, right]) => {
      const holders = (await permission.list(kind)).map(({ address }) => address)
      return isAmong(user, holders) ? [right] : []
    }),
    isAmongIfKnown(user, new GasCharge(user).listChargers()).then((is) =>
      is ? ['assign gas'] : [],
    ),
  ])
  return rights.flat()
}

/** Whether the account may freeze a contract and restrict who writes to it. */
export function isManagerOf(user: NativeUser, contract: Address): Promise<boolean> {
  return isAmongIfKnown(user, new ContractLifeCycle(user).listManager(contract))
}

function isAmong({ account }: NativeUser, addresses: readonly string[]): boolean {
  return addresses.some((one) => bareHex(one) === account.address)
}

/**
 * Whether the account is among `addresses`. Returns false if the list cannot be read, since older chains lack some
 * native contracts.
 */
async function isAmongIfKnown(
  user: NativeUser,
  addresses: Promise<readonly string[]>,
): Promise<boolean> {
  try {
    return isAmong(user, await addresses)
  } catch (error) {
    if (isBcosError(error, 'SDK_CALL_FAILED')) return false
    throw error
  }
}
