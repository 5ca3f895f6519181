/**
 * Finds all addresses that a named account has had. An account statement covers them all, so that it continues when a
 * key is replaced.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { StatementRequest } from '../api/types.ts'
import type { Group } from '../chain/group.ts'
import { isAddress } from '../chain/parties.ts'
import { successionOf } from '../chain/successors.ts'
import { refuse } from '../errors.ts'
import { MAIN } from '../host.ts'

export interface StatedAccount {
  readonly name: string
  readonly addresses: readonly string[]
}

/**
 * Resolves the account of a statement into its present and earlier addresses. An account that is given as an address
 * stands only for itself. Throws `SERVICE_NOT_FOUND` for an unknown member or account.
 */
export async function findAccount(
  group: Group,
  { member: named, account = MAIN }: StatementRequest,
): Promise<StatedAccount> {
  const { parties } = group
  const label = foldedName(account)
  if (isAddress(label)) return { name: await parties.checked(label), addresses: [label] }
  const member = await (named === undefined ? parties.self() : parties.presentOrFormer(named))
  const name = label === MAIN ? member.name : `${member.name}/${label}`
  const all = member.accounts.filter((one) => one.group === group.number)
  const labelled = all
    .filter((one) => foldedName(one.label ?? '') === label)
    .map((one) => one.address)
  const isOfOther = (address: string): boolean =>
    !labelled.includes(address) &&
    all.some((one) => one.address === address && one.label !== undefined)
  const addresses = new Set<string>()
  for (const one of all.filter(
    (it) => foldedName(it.label ?? it.removedLabel?.label ?? '') === label,
  )) {
    const succession = await successionOf(group, one.address)
    // Skip a key that once had this account name, but is not a predecessor of the key that has it now. Its money has not
    // passed to this account.
    if (labelled.length > 0 && !succession.some((address) => labelled.includes(address))) continue
    const end = succession.findIndex(isOfOther)
    for (const address of end < 0 ? succession : succession.slice(0, end)) addresses.add(address)
  }
  if (addresses.size > 0) return { name, addresses: [...addresses] }
  const names = [...new Set(all.flatMap((one) => one.label ?? []))].join(', ')
  return refuse('noSuchAccount', {
    name: member.name,
    account: label,
    hint: `; it has ${names || 'none with a name. Name an address, or another member'}`,
  })
}
