/**
 * Reads who governs an open group.
 * @module
 */
import { bareHex, concatBytes, isBcosError } from '@bcos-ts/common/internal'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import { type Governors, ownerAsGovernors, REPLACED_KEY } from '@bcos-ts/protocol/internal/groups'
import {
  type Client,
  generateAccount,
  Governance,
  NativeAddress,
  Permission,
  type PermissionKind,
} from '@bcos-ts/sdk'

/** The committee of the client's group, or else its owner; `undefined` without both. */
export async function readGovernors(client: Client): Promise<Governors | undefined> {
  const governance = new Governance({ client, account: generateAccount(await client.suite()) })
  const weights = new Map<Address, number>()
  for (const { address } of await governance.listCommitteeMembers())
    weights.set(bareHex(address), (await governance.queryCommitteeMemberWeight(address)) ?? 0)
  const [member] = weights.keys()
  if (member !== undefined) {
    const shown = await governance.queryThreshold()
    return {
      weights,
      threshold: (await isThreshold(client, member, shown + 1)) ? shown + 1 : shown,
    }
  }
  const owner = await client.getOwner()
  return owner === undefined ? undefined : ownerAsGovernors(bareHex(owner))
}

/** `queryThreshold` returns one less for some percentages. A read-only call that sets the present one answers that nothing changes. */
async function isThreshold(client: Client, member: Address, percent: number): Promise<boolean> {
  const selector = selectorOf('updateThreshold(int256)', await client.suite())
  const data = concatBytes(selector, encodeAbi(['int256'], [percent]))
  const { status, output } = await client.call(member, NativeAddress.chainGovernance, data)
  return status === 0 && Number(decodeAbi(['int256'], output)[0]) === ResultCode.unchangedValue
}

/** The accounts that have governed the client's group, and were replaced. */
export async function readReplaced(client: Client): Promise<readonly Address[]> {
  try {
    return (await client.getSystemConfigByKey(REPLACED_KEY)).split(',').filter(Boolean)
  } catch (error) {
    // A node that does not know `safe_rules_2` refuses the key.
    if (isBcosError(error, 'SDK_RPC_ERROR')) return []
    throw error
  }
}

/** The accounts that may change nodes or settings by a grant, and not as members of the committee. */
export async function readManagers(client: Client): Promise<ReadonlySet<Address>> {
  const permission = new Permission({ client, account: generateAccount(await client.suite()) })
  const listed = async (kind: PermissionKind) =>
    new Set((await permission.list(kind)).map(({ address }) => bareHex(address)))
  const managers = (await listed('node')).union(await listed('systemConfig'))
  return managers.difference(await listed('permission'))
}

export const listOf = (accounts: Iterable<Address>): string =>
  Array.from(accounts, (account) => `0x${account}`).join(', ')

/** Such as `the owner 0x…`. */
export function describeGovernors({ weights, threshold }: Governors): string {
  return `the ${threshold === undefined ? 'owner' : 'committee'} ${listOf(weights.keys())}`
}

/** Whether the accounts, their weights and the threshold are the same, in any order. */
export function areSameGovernors(one: Governors, other: Governors): boolean {
  if (one.threshold !== other.threshold || one.weights.size !== other.weights.size) return false
  return one.weights.entries().every(([account, weight]) => other.weights.get(account) === weight)
}
