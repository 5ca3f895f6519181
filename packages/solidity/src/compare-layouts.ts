/**
 * Whether a new version of a contract reads the storage of the old one correctly.
 * @module
 */
import type { StoredType, StoredVariable } from './storage-layout.ts'

/** Reserves slots for later variables, by OpenZeppelin's convention. */
const isGap = ({ name, type }: StoredVariable): boolean =>
  name.startsWith('__gap') && type.kind.startsWith('array[')

/** One sentence for each stored value that the new layout would misread or lose. */
export function layoutConflicts(
  old: readonly StoredVariable[],
  next: readonly StoredVariable[],
): readonly string[] {
  return old
    .filter((one) => !isGap(one))
    .flatMap(({ name, place, type }) => {
      const there = next.find((one) => one.place === place)
      // The name of a namespace is its place. A variable that has grown too far moves the next one.
      if (there !== undefined && (there.name === name || !place.startsWith('slot ')))
        return typeConflicts(name, type, there.type, true)
      const moved = next.find((one) => one.name === name)
      if (moved !== undefined) return `${name} has moved from ${place} to ${moved.place}`
      return there === undefined
        ? `${name} is missing in ${place}`
        : `${there.name} has taken the place of ${name} in ${place}`
    })
}

/** `mayGrow`: nothing is stored directly behind the value. */
function typeConflicts(
  path: string,
  old: StoredType,
  next: StoredType,
  mayGrow: boolean,
): readonly string[] {
  if (old.kind !== next.kind) return [`${path} has changed from ${old.kind} to ${next.kind}`]
  if (old.item !== undefined && next.item !== undefined)
    return typeConflicts(`${path}[]`, old.item, next.item, old.kind.startsWith('mapping'))
  const changed = old.values?.find((value, index) => next.values?.[index] !== value)
  if (changed !== undefined) return [`the value ${changed} of ${path} has lost its number`]
  const [members, nextMembers] = [old.members ?? [], next.members ?? []]
  const conflicts = members.flatMap(({ name, type }, index) => {
    const there = nextMembers[index]
    if (there === undefined) return `${path}.${name} is missing`
    if (there.name !== name) return `${path}.${there.name} has taken the place of ${name}`
    const isLast = index === members.length - 1
    return typeConflicts(`${path}.${name}`, type, there.type, mayGrow && isLast)
  })
  if (mayGrow || nextMembers.length <= members.length) return conflicts
  return [...conflicts, `${path} has new members, which move what is stored behind it`]
}
