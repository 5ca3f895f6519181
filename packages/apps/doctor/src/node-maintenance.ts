/**
 * Says whether a release of Node.js still gets security fixes.
 * @module
 */
const SCHEDULE = 'https://github.com/nodejs/Release'

/** The last day of maintenance, by major version. */
const LAST_DAYS: ReadonlyMap<number, string> = new Map([
  [26, '2029-04-30'],
  [27, '2030-04-30'],
])

/** A note on a release such as `26.1.0`, unless it is known to be maintained. */
export function maintenanceNote(version: string, nowMs: number): string | undefined {
  const major = Number.parseInt(version, 10)
  const lastDay = LAST_DAYS.get(major)
  if (lastDay === undefined)
    return `Note: this release of bcos-ts does not know how long Node.js ${major} is maintained. See ${SCHEDULE}`
  if (new Date(nowMs).toISOString().slice(0, lastDay.length) <= lastDay) return undefined
  return `Note: the maintenance of Node.js ${major} ended on ${lastDay}, so it gets no security fixes. Install a maintained release: ${SCHEDULE}`
}
