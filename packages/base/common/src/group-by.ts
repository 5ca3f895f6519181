/** Groups items by a key. The groups and their items keep the order of `items`. */
export function groupBy<T, TKey>(
  items: Iterable<T>,
  keyOf: (item: T) => TKey,
): Map<TKey, [T, ...T[]]> {
  const groups = new Map<TKey, [T, ...T[]]>()
  for (const item of items) {
    const key = keyOf(item)
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [item])
    else group.push(item)
  }
  return groups
}
