/**
 * What groups, nodes and accounts are called.
 * @module
 */
import type { NamedOrganisation } from '@bcos-ts/alliance/internal'
import { ownersIn } from '@bcos-ts/sdk/internal/audit'
import type { Names } from '../../server/names.ts'
import type { Translate } from './language.ts'

export function groupName({ groups }: Names, groupId: number, t: Translate): string {
  const group = groups.find(({ number }) => number === groupId)
  if (group?.isInternal === true) return t('internalGroup')
  return group?.name ?? t('groupNumber', { n: String(groupId) })
}

/** The group that opens first: one with business, if there is one. */
export function firstGroup({ groups }: Names, running: readonly number[]): number | undefined {
  const internal = groups.find(({ isInternal }) => isInternal)?.number
  return running.find((id) => id !== internal) ?? running[0]
}

/** Each organisation once. */
export function organisationsOf({ organisations }: Names): readonly NamedOrganisation[] {
  return organisations.filter(
    ({ name }, at) => name !== '' && organisations.findIndex((one) => one.name === name) === at,
  )
}

type Owners = ReturnType<typeof ownersIn>
const owners = new WeakMap<Names, Map<number, Owners>>()

/** The owners of the accounts of a group, by address. */
export function ownersOf({
  names,
  groupId,
}: {
  readonly names: Names
  readonly groupId: number
}): Owners {
  const byGroup = owners.get(names) ?? new Map<number, Owners>()
  owners.set(names, byGroup)
  if (!byGroup.has(groupId)) byGroup.set(groupId, ownersIn(names.organisations, groupId))
  return byGroup.get(groupId)!
}

/**
 * The name of an account as its organisation and label, such as `Bank of China · treasury`. A key without a label has the start of its
 * address instead. `undefined` for an account without a known owner.
 */
export function accountName(
  chain: Parameters<typeof ownersOf>[0],
  address: string,
): string | undefined {
  const { organisation, label, isUnnamed } = ownersOf(chain).get(address.toLowerCase()) ?? {}
  const key = isUnnamed === true ? `${address.slice(0, 8)}…` : undefined
  return [organisation, label || key].filter(Boolean).join(' · ') || undefined
}

/** The name that people see for a member of the alliance. */
export function displayNameOf({ organisations }: Names, name: string): string {
  return organisations.find((one) => one.name === name)?.displayName ?? name
}
