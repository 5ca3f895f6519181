/**
 * The command `account replace`, for an account whose key is lost or stolen.
 * @module
 */
import { bareHex, isHex } from '@bcos-ts/common/internal'
import { presentLabel } from '@bcos-ts/sdk/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Group } from '../chain/group.ts'
import { successionOf } from '../chain/successors.ts'
import { refuse } from '../errors.ts'
import { Emergency, type EmergencyParts } from './emergency.ts'
import { moveAssets } from './move-assets.ts'

/** The group of the alliance's log, which every member runs. */
const FIRST_GROUP = 1

/**
 * Retires an account, given by address or name, and moves its assets to the successor `by`. Without `by`, it creates a
 * successor, unless an earlier run has already named one. Resolves with the steps that remain for a person.
 */
export function replaceAccount(
  parts: EmergencyParts,
  old: string,
  by: string | undefined,
): Promise<readonly string[]> {
  return Emergency.run(parts, async (emergency) => {
    const isAddress = isHex(bareHex(old), 20)
    const all = isAddress ? [`0x${bareHex(old)}`] : await addressesNamed(emergency, old)
    for (const address of isAddress ? all : await activeAmong(emergency, all))
      await parts.replace(address, by ?? (await successorFor(emergency, address)))
    await moveAssets(emergency, new Set(all))
  })
}

/**
 * Returns all addresses that have had this account name. Earlier ones are included, because an interrupted run may have left assets
 * there.
 */
async function addressesNamed(emergency: Emergency, name: string): Promise<readonly string[]> {
  const { accounts } = await emergency.self()
  const found = accounts.filter((one) => presentLabel(one) === foldedName(name))
  if (found.length > 0) return [...new Set(found.map(({ address }) => address))]
  const names = [...new Set(accounts.flatMap((one) => presentLabel(one) ?? []))].join(', ')
  return refuse('notFoundForOperator', {
    message: `"${name}" is neither an address of 40 hexadecimal digits nor an account of this member; it has ${names || 'none with a name'}`,
  })
}

/** Returns the groups in which the member has this address, each with the address followed by its successors. */
async function successionsOf(
  emergency: Emergency,
  address: string,
): Promise<readonly (readonly [Group, readonly string[]])[]> {
  const successions: (readonly [Group, readonly string[]])[] = []
  for (const group of await emergency.groups())
    if ((await group.parties.ownAddresses()).includes(address))
      successions.push([group, await successionOf(group, address)])
  return successions
}

async function activeAmong(
  emergency: Emergency,
  addresses: readonly string[],
): Promise<readonly string[]> {
  const active: string[] = []
  for (const address of addresses)
    if ((await successionsOf(emergency, address)).some(([, succession]) => succession.length === 1))
      active.push(address)
  return active
}

/**
 * Returns the address of the account that replaces this one: the successor that an earlier run has named, or else a
 * newly created key.
 */
export async function successorFor(emergency: Emergency, address: string): Promise<string> {
  const { keys, suite } = await emergency.connection.group(FIRST_GROUP)
  for (const [, succession] of await successionsOf(emergency, address)) {
    const last = succession.slice(1).at(-1)
    if (last !== undefined && (await keys.accountAt(last, suite)) !== undefined) return last
  }
  const refusal = (await keys.isInHardware(address, suite))
    ? `the key of ${address} is in an HSM; create its successor there, and name that address too`
    : undefined
  return keys.createConsoleAccount(suite, { refusal })
}
