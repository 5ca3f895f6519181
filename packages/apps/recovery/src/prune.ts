/**
 * Removes old backups, and the parts that no remaining backup needs.
 * @module
 */
import type { BackupIndex, Part } from './backup-index.ts'
import { filesOfCopy } from './folder-copy.ts'
import { indexName, type Repository, timeOfPart } from './repository.ts'

const DAY_MS = 86_400_000
const NEWEST_KEPT = 10
/** Besides the newest backups, the last backup of each day is kept for this many days. Days without one do not count. */
const DAYS_KEPT = 7
/** Pruning gives up after this many write-locked parts. It starts with the oldest, so the rest are locked too. */
const REFUSALS_MAX = 10

/** Lists all parts of a backup, grouped under descriptions for the user. The documents in `erased` are left out. */
export async function contentOf(
  repository: Repository,
  index: BackupIndex,
  erased?: Erasures,
): Promise<readonly (readonly [what: string, parts: readonly Part[]])[]> {
  const all: (readonly [string, readonly Part[]])[] = [
    ...index.files.map(({ path, parts }) => [path, parts] as const),
    ...index.formerKeys.map(({ path, parts }) => [`an earlier ${path}`, parts] as const),
    ['the data key', index.dataKey?.parts ?? []],
  ]
  for (const [groupId, group] of Object.entries(index.groups)) {
    for (const { parts } of group.chain) all.push([`blocks of group ${groupId}`, parts])
    all.push([`the list of documents of group ${groupId}`, Object.values(group.pages)])
    for (const [id, parts] of await repository.documentsOf(group))
      if (parts !== null && erased?.get(groupId)?.has(id) !== true)
        all.push([`document 0x${id}`, parts])
  }
  for (const [name, { pages }] of Object.entries(index.copies ?? {})) {
    all.push([name, Object.values(pages)])
    for (const { parts } of (await filesOfCopy(repository, pages)).values()) all.push([name, parts])
  }
  return all
}

/** The ids of erased documents, by group. */
export type Erasures = ReadonlyMap<string, ReadonlySet<string>>

export async function erasuresOf(repository: Repository, index: BackupIndex): Promise<Erasures> {
  const groups = new Map<string, ReadonlySet<string>>()
  for (const [groupId, group] of Object.entries(index.groups)) {
    const documents = [...(await repository.documentsOf(group))]
    groups.set(groupId, new Set(documents.flatMap(([id, parts]) => (parts === null ? [id] : []))))
  }
  return groups
}

/** What a pruning run has learned about the stored parts by reading the indexes of the backups. */
interface Survey {
  readonly repository: Repository
  readonly erased: Erasures
  readonly needed: Set<string>
  readonly listed: Set<string>
  /** The names of the parts that belong to erased documents. */
  readonly unwanted: Set<string>
  /** Data parts written up to this time must stay, because an unreadable page of a kept backup may refer to them. */
  unknownUntilMs: number
}

/**
 * Deletes old backups and unreferenced parts, and deletes erased documents from all backups. `newest` must be the
 * newest backup, and must have been read back.
 *
 * Resolves with the parts of erased documents that the destination refused to delete. Pass them as `unerased` to the
 * next call, which retries.
 */
export async function prune(
  repository: Repository,
  newest: BackupIndex,
  nowMs: number,
  unerased: readonly string[] = [],
): Promise<readonly string[]> {
  const { destination, unreadable } = repository
  const erased = await erasuresOf(repository, newest)
  const [needed, listed, unwanted] = [new Set<string>(), new Set<string>(), new Set(unerased)]
  const survey = { repository, erased, needed, listed, unwanted, unknownUntilMs: -Infinity }
  const unread = await pruneIndexes(survey, newest)
  const beforeMs = await pruneLocked(survey, newest, unread)
  const names = [...(await destination.names('files')), ...(await destination.names('data'))]
  const knowsAll = !newest.pinned.some((number) => unreadable.has(indexName(number)))
  // A part that no index lists is deleted only after a day, because it may belong to a backup in progress.
  const isSpare = (name: string): boolean =>
    listed.has(name) || (knowsAll && nowMs - timeOfPart(name) > DAY_MS)
  const spare = names
    .filter(
      (name) =>
        !needed.has(name) && !unwanted.has(name) && isSpare(name) && timeOfPart(name) < beforeMs,
    )
    .filter((name) => !name.startsWith('data/') || timeOfPart(name) > survey.unknownUntilMs)
    .toSorted((a, b) => timeOfPart(a) - timeOfPart(b))
  let refusals = 0
  for (const name of spare)
    if ((await destination.remove(name)) === 'locked' && ++refusals === REFUSALS_MAX) break
  return erase(survey, new Set(names), new Set(unerased))
}

/**
 * Deletes the indexes of expired backups, from newest to oldest, and stops at the first write-locked one. Resolves with
 * the numbers that remain to be handled: that of the locked index and all older ones.
 */
async function pruneIndexes(survey: Survey, newest: BackupIndex): Promise<readonly number[]> {
  const { pinned } = newest
  const { repository } = survey
  const [numbers, days] = [await repository.numbers(), new Set<number>()]
  let count = 0
  for (const [at, number] of numbers.entries()) {
    const index = await repository.readIndex(number)
    if (index === undefined) {
      const mayReturn =
        repository.unreadable.has(indexName(number)) &&
        (number > newest.number || pinned.includes(number))
      if (!mayReturn) await repository.destination.remove(indexName(number))
      continue
    }
    const day = Math.floor(index.timeMs / DAY_MS)
    const isKept =
      count++ < NEWEST_KEPT || pinned.includes(number) || (days.size < DAYS_KEPT && !days.has(day))
    await note(survey, index, isKept)
    if (isKept) days.add(day)
    else if ((await repository.destination.remove(indexName(number))) === 'locked')
      return numbers.slice(at)
  }
  return []
}

/**
 * Prunes the indexes of a write-locked destination, from the oldest up to the first that must stay. There can be
 * thousands, and their locks expire oldest first, so the rest are not read.
 *
 * Resolves with a cut-off time. An older part that any remaining backup needs is also listed by the oldest remaining
 * index, which was read. So only parts older than the cut-off may be deleted.
 */
async function pruneLocked(
  survey: Survey,
  { pinned, timeMs }: BackupIndex,
  numbers: readonly number[],
): Promise<number> {
  const { repository } = survey
  for (const number of numbers.filter((one) => pinned.includes(one)))
    await note(survey, await repository.readIndex(number), true)
  for (const number of numbers.filter((one) => !pinned.includes(one)).toReversed()) {
    const index = await repository.readIndex(number)
    const writtenMs = index?.timeMs ?? 0
    const isKept =
      timeMs - writtenMs < DAYS_KEPT * DAY_MS ||
      (await repository.destination.remove(indexName(number))) === 'locked'
    await note(survey, index, isKept)
    if (isKept) return writtenMs - DAY_MS
  }
  return Infinity
}

async function note(
  survey: Survey,
  index: BackupIndex | undefined,
  isKept: boolean,
): Promise<void> {
  if (index === undefined) return
  const [all, wanted] = [new Set<string>(), new Set<string>()]
  await addNames(all, contentOf(survey.repository, index))
  await addNames(wanted, contentOf(survey.repository, index, survey.erased))
  for (const name of all) {
    survey.listed.add(name)
    if (!wanted.has(name)) survey.unwanted.add(name)
    else if (isKept) survey.needed.add(name)
  }
  if (!isKept) return
  const paged = [...Object.values(index.groups), ...Object.values(index.copies ?? {})]
  // A page is written after the parts that it lists, so its time is an upper bound for theirs. The extra day allows for
  // a clock that was set back.
  for (const { name } of paged.flatMap(({ pages }) => Object.values(pages)))
    if (survey.repository.unreadable.has(name))
      survey.unknownUntilMs = Math.max(survey.unknownUntilMs, timeOfPart(name) + DAY_MS)
}

/**
 * Deletes the parts of erased documents, including their old versions in a versioned bucket. Resolves with the parts
 * that remain. All other files keep their versions, which protect them against a wrong deletion.
 */
async function erase(
  { repository: { destination }, unwanted, needed }: Survey,
  present: ReadonlySet<string>,
  unerased: ReadonlySet<string>,
): Promise<readonly string[]> {
  const left: string[] = []
  const isErased = async (name: string): Promise<boolean> => {
    const removal = present.has(name) ? await destination.remove(name) : 'hidden'
    return (removal === 'hidden' ? await destination.removeVersions(name) : removal) === 'removed'
  }
  for (const name of [...unwanted].toSorted()) {
    if (needed.has(name) || !(present.has(name) || unerased.has(name))) continue
    const isPostponed = left.length >= REFUSALS_MAX && unerased.has(name)
    if (isPostponed || !(await isErased(name))) left.push(name)
  }
  return left
}

async function addNames(names: Set<string>, content: ReturnType<typeof contentOf>): Promise<void> {
  for (const [, parts] of await content) for (const { name } of parts) names.add(name)
}
