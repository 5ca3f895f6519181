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

/** Call it only with the newest backup, after it was read back. Erased documents leave the older backups too. */
export async function prune(
  repository: Repository,
  newest: BackupIndex,
  nowMs: number,
): Promise<void> {
  const { destination } = repository
  const erased = await erasuresOf(repository, newest)
  const [needed, listed, days] = [new Set<string>(), new Set<string>(), new Set<number>()]
  let count = 0
  for (const number of await repository.numbers()) {
    const index = await repository.readIndex(number)
    const day = Math.floor((index?.timeMs ?? 0) / DAY_MS)
    const isKept =
      index !== undefined &&
      (count++ < NEWEST_KEPT ||
        newest.pinned.includes(number) ||
        (days.size < DAYS_KEPT && !days.has(day)))
    if (index !== undefined) await addNames(listed, contentOf(repository, index))
    if (isKept) {
      days.add(day)
      await addNames(needed, contentOf(repository, index, erased))
    } else await destination.remove(indexName(number))
  }
  for (const name of [
    ...(await destination.names('files')),
    ...(await destination.names('data')),
  ]) {
    // A young part that no index lists may belong to a backup that is being written.
    if (!needed.has(name) && (listed.has(name) || nowMs - timeOfPart(name) > DAY_MS))
      await destination.remove(name)
  }
}

async function addNames(names: Set<string>, content: ReturnType<typeof contentOf>): Promise<void> {
  for (const [, parts] of await content) for (const { name } of parts) names.add(name)
}
