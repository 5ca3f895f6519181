import type { Owner } from './audit.ts'

/** An organisation with its accounts. An account without `group` belongs to it in all groups. */
export interface Organisation {
  /** Empty for accounts that only have a label. */
  readonly name: string
  readonly displayName: string
  readonly accounts: readonly {
    readonly address: string
    readonly group?: number
    readonly label?: string
  }[]
}

/** The owner of each account in a group, by address. The first organisation that has an account owns it. */
export function ownersIn(
  organisations: readonly Organisation[],
  groupId: number,
): ReadonlyMap<string, Owner & { readonly name: string }> {
  const owners = new Map<string, Owner & { readonly name: string }>()
  for (const { name, displayName, accounts } of organisations) {
    for (const { address, group = groupId, label = '' } of accounts) {
      if (group !== groupId) continue
      const first = owners.get(address) ?? { name, organisation: displayName, label }
      owners.set(address, first.label === '' ? { ...first, label } : first)
    }
  }
  return owners
}

/** The accounts of an organisation in a group, by either of its names. `undefined` for an unknown name. */
export function accountsOf(
  organisations: readonly Organisation[],
  groupId: number,
  name: string,
): readonly string[] | undefined {
  const wanted = foldedName(name)
  const found =
    organisations.find((one) => foldedName(one.name) === wanted) ??
    organisations.find((one) => foldedName(one.displayName) === wanted)
  const owners = [...ownersIn(organisations, groupId)]
  return (
    found && owners.filter(([, owner]) => owner.name === found.name).map(([address]) => address)
  )
}

/** A name without the differences of letter case, width and spacing. */
export const foldedName = (text: string): string =>
  text.normalize('NFKC').trim().toLowerCase().replaceAll(/\s+/g, ' ')
