import type { Owner } from './audit.ts'

/** An organisation with its accounts. An account without `group` belongs to it in all groups. */
export interface Organisation {
  /** The name of the organisation; empty for accounts that only have a label. */
  readonly name: string
  readonly displayName: string
  readonly accounts: readonly {
    readonly address: string
    readonly group?: number
    readonly label?: string
    /**
     * Set if only a former root key has labelled the account. The label still names the account in past records, but no payment can be
     * addressed to it.
     */
    readonly isFormer?: boolean
    /** The label that the account has had until `timeMs`, in milliseconds since 1970. */
    readonly removedLabel?: { readonly label: string; readonly timeMs: number }
    /** Names of other organisations that have registered the account too. */
    readonly sharedWith?: readonly string[]
  }[]
}

/** An owner, with the names of all organisations that have the account. */
export type NamedOwner = Owner & { readonly names: readonly string[] }

/**
 * The owner of each account in a group, by address: the first organisation that has it. It also counts for those that share
 * it, so that nobody hides an account by letting another member register it first.
 */
export function ownersIn(
  organisations: readonly Organisation[],
  groupId: number,
): ReadonlyMap<string, NamedOwner> {
  const owners = new Map<string, NamedOwner>()
  for (const { name, displayName, accounts } of organisations) {
    for (const { address, group, label = '', sharedWith = [] } of accounts) {
      // The zero address and native contracts get no owner, because nobody has their keys.
      if ((group ?? groupId) !== groupId || /^0x0{32}/.test(address)) continue
      const names = [name, ...sharedWith]
      const first = owners.get(address) ?? {
        names,
        organisation: displayName,
        label,
        ...(group !== undefined && label === '' && { isUnnamed: true }),
      }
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
    found &&
    owners.filter(([, owner]) => owner.names.includes(found.name)).map(([address]) => address)
  )
}

/**
 * The label to which payments for an account can be addressed, in the form of `foldedName`; `undefined` without a label, or if only a
 * former root key has set it.
 */
export function presentLabel({
  label,
  isFormer,
}: Organisation['accounts'][number]): string | undefined {
  return label === undefined || isFormer === true ? undefined : foldedName(label)
}

/** A name without the differences of letter case, width and spacing. */
export const foldedName = (text: string): string =>
  text.normalize('NFKC').trim().toLowerCase().replaceAll(/\s+/g, ' ')
