/**
 * Whether a new version of a contract reads the storage of the old one correctly.
 * @module
 */
import {
  ENCLOSING_STRUCT,
  INTERNAL_FUNCTION,
  type StoredType,
  type StoredVariable,
} from './storage-layout.ts'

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
        return typeConflicts(name, [type, there.type], true, [])
      const moved = next.find((one) => one.name === name)
      if (moved !== undefined) return `${name} has moved from ${place} to ${moved.place}`
      return there === undefined
        ? `${name} is missing in ${place}`
        : `${there.name} has taken the place of ${name} in ${place}`
    })
}

/** The structs around a type, the outermost first: whether each has become larger. */
type Grown = readonly boolean[]

/** `mayGrow`: nothing is stored directly behind the value. */
function typeConflicts(
  path: string,
  [old, next]: readonly [StoredType, StoredType],
  mayGrow: boolean,
  around: Grown,
): readonly string[] {
  if (old.kind !== next.kind) return [`${path} has changed from ${old.kind} to ${next.kind}`]
  if (old.kind === INTERNAL_FUNCTION)
    return [`${path} is an internal function, which points into the old code`]
  if (old.kind.startsWith(ENCLOSING_STRUCT))
    return !mayGrow && around[Number(old.kind.slice(ENCLOSING_STRUCT.length)) - 1]
      ? [tooLarge(path)]
      : []
  const ofUsed = (old.uses ?? []).flatMap(({ name, type }, index) =>
    typeConflicts(`${path}(${name})`, [type, next.uses?.[index]?.type ?? type], false, around),
  )
  if (old.item !== undefined && next.item !== undefined) {
    const isMapping = old.kind.startsWith('mapping')
    return [...ofUsed, ...typeConflicts(`${path}[]`, [old.item, next.item], isMapping, around)]
  }
  const changed = old.values?.find((value, index) => next.values?.[index] !== value)
  if (changed !== undefined) return [`the value ${changed} of ${path} has lost its number`]
  return old.members === undefined ? ofUsed : structConflicts(path, [old, next], mayGrow, around)
}

const tooLarge = (path: string): string =>
  `${path} has new members, which move what is stored behind it`

function structConflicts(
  path: string,
  [old, next]: readonly [StoredType, StoredType],
  mayGrow: boolean,
  around: Grown,
): readonly string[] {
  const [members, nextMembers] = [old.members ?? [], next.members ?? []]
  // A struct that must not grow has that conflict already.
  const inner = [...around, mayGrow && hasGrown(old, next)]
  const conflicts = members.flatMap(({ name, type }, index) => {
    const there = nextMembers[index]
    if (there === undefined) return `${path}.${name} is missing`
    if (there.name !== name) return `${path}.${there.name} has taken the place of ${name}`
    const isLast = index === members.length - 1
    return typeConflicts(`${path}.${name}`, [type, there.type], mayGrow && isLast, inner)
  })
  return mayGrow || nextMembers.length <= members.length
    ? conflicts
    : [...conflicts, tooLarge(path)]
}

/** Whether a struct, or the struct at its end, has new members. */
function hasGrown({ members = [] }: StoredType, { members: next = [] }: StoredType): boolean {
  const [last, nextLast] = [members.at(-1), next.at(-1)]
  if (last === undefined || nextLast === undefined) return false
  return next.length > members.length || hasGrown(last.type, nextLast.type)
}
