import { editDistance } from '@bcos-ts/shell/internal'

const SUGGESTIONS_MAX = 3

/** Names that start with a mistyped one, otherwise similar names, most similar first. */
export function nearestNames(name: string, known: readonly string[]): readonly string[] {
  const wanted = name.toLowerCase()
  const limit = Math.max(1, Math.floor(wanted.length / 3))
  const begun = known.filter((one) => wanted !== '' && one.toLowerCase().startsWith(wanted))
  if (begun.length > 0) return begun.slice(0, SUGGESTIONS_MAX)
  return known
    .map((one) => ({ one, distance: editDistance(wanted, one.toLowerCase()) }))
    .filter(({ distance }) => distance <= limit)
    .toSorted((a, b) => a.distance - b.distance)
    .slice(0, SUGGESTIONS_MAX)
    .map(({ one }) => one)
}
