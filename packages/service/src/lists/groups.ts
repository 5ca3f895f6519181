/** Groups the items by their names, in their order. */
export function groupsBy<T>(
  items: readonly T[],
  nameOf: (item: T) => string,
): Map<string, [T, ...T[]]> {
  const groups = new Map<string, [T, ...T[]]>()
  for (const item of items) {
    const name = nameOf(item)
    const group = groups.get(name)
    if (group === undefined) groups.set(name, [item])
    else group.push(item)
  }
  return groups
}

export const groupsOf = <T>(
  items: readonly T[],
  nameOf: (item: T) => string,
): readonly (readonly [T, ...T[]])[] => [...groupsBy(items, nameOf).values()]
