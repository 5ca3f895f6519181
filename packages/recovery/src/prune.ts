/**
 * Removes old backups, and the parts that no remaining backup needs.
 * @module
 */
import type { BackupIndex, Part } from './backup-index.ts'
import { filesOfCopy } from './folder-copy.ts'
import { indexName, type Repository, timeOfPart } from './repository.ts'

const DAY_MS = 86_400_000
const NEWEST_KEPT = 10
/** Of the older backups, the last one of this many days is kept. Days without a backup do not count. */
const DAYS_KEPT = 7
/** Pruning stops after this many locked parts. It begins with the oldest, so the newer ones are locked too. */
const REFUSALS_MAX = 10

/** The parts of a backup, each with a name for people. The `erased` documents are left out. */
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

/** What the indexes say about the parts. */
interface Survey {
  readonly repository: Repository
  readonly erased: Erasures
  readonly needed: Set<string>
  readonly listed: Set<string>
  /** The parts of erased documents. */
  readonly unwanted: Set<string>
  /** An unreadable page of a kept index may list any data up to this time. */
  unknownUntilMs: number
}

/**
 * Call it only with the newest backup, after it was read back. Erased documents leave the older backups too. Resolves with
 * those of their parts that the destination keeps nevertheless. The next call gets them as `unerased`, and tries again.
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
  // A young part that no index lists may belong to a backup that is being written.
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

/** Ends at the first index that is locked against change. Resolves with its number and those of the older ones. */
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
 * A locked place can have thousands of indexes, and releases the oldest first. So only those are read. Resolves with a time:
 * a part from before it is in the oldest index that stays, or in no later one.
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
  // A page is written after its parts. The extra day allows for a clock that was set back.
  for (const { name } of paged.flatMap(({ pages }) => Object.values(pages)))
    if (survey.repository.unreadable.has(name))
      survey.unknownUntilMs = Math.max(survey.unknownUntilMs, timeOfPart(name) + DAY_MS)
}

/** Only erased documents lose their versions, because those protect all else against a wrong removal. */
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
