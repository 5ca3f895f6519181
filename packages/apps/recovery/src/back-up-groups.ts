/**
 * Backs up the data of all groups, and the journal of the member's service.
 *
 * The order matters while the node keeps running. The journal and a group's index are copied before its blocks, so that
 * they refer to no block that the backup lacks. The state history is copied after the blocks, so that it reaches the
 * last of them.
 * @module
 */
import { historyOf, indexOf } from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common'
import { documentPlaceOf, type NodeFolder } from '@bcos-ts/node/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { backUpChain } from './back-up-chain.ts'
import { backUpDocuments } from './back-up-documents.ts'
import { type BackupIndex, type FolderCopy, NO_GROUP } from './backup-index.ts'
import type { ChainSource } from './chain-source.ts'
import { copyFolder, type CopyTarget, filesOfCopy } from './folder-copy.ts'

interface Task extends CopyTarget {
  readonly folder: string
  readonly before: BackupIndex
  readonly node: NodeFolder
  readonly source: ChainSource
}

type Copies = NonNullable<BackupIndex['copies']>

interface BackedUpGroups extends Pick<BackupIndex, 'groups' | 'pinned' | 'copies'> {
  readonly failures: readonly unknown[]
}

export async function backUpGroups(task: Task): Promise<BackedUpGroups> {
  const { repository, before, node, source } = task
  const [groups, copies] = [{ ...before.groups }, { ...before.copies }]
  const pinned = new Set(before.pinned)
  const failures: unknown[] = []
  const attempt = <T>(work: () => Promise<T>): Promise<T | undefined> =>
    work().catch((error: unknown) => {
      // An error of the backup destination aborts the whole backup. After any other error, the remaining groups are
      // still backed up.
      if (isBcosError(error) && error.code.startsWith('RECOVERY_')) throw error
      failures.push(error)
      return undefined
    })
  const has: CopyTarget['has'] = (parts) =>
    task.has(parts.filter(({ name }) => !repository.uncommitted.has(name)))
  const copy = (name: string, path: string) =>
    attempt(() => copyFolder({ repository, has }, path, copies[name]?.pages))
  const backUpLedger = async (groupId: number): Promise<FolderCopy['heads']> => {
    const [earlier, { dataFolder }] = [groups[groupId] ?? NO_GROUP, node.registry.read(groupId)]
    const head = await source.head(groupId, earlier.chain.at(-1)?.header.height ?? 0)
    // Skip a node that has lost blocks or is still syncing: the existing backup has more than it does.
    if (head?.hash === undefined) return {}
    const index = await copy(`${groupId}/index`, indexOf(dataFolder))
    const cipher = node.encryption?.entries
    const series = await backUpChain({ ...task, before: earlier, groupId, cipher })
    if (series === undefined) return {}
    const { isOtherHistory, ...entry } = series
    if (isOtherHistory) pinned.add(before.number)
    groups[groupId] = { ...earlier, ...entry }
    const history = await copy(`${groupId}/history`, historyOf(dataFolder))
    const { height, hash } = entry.chain.at(-1)!.header
    const heads = { [groupId]: { height, hash } }
    if (index !== undefined) copies[`${groupId}/index`] = { pages: index, heads }
    if (history !== undefined) copies[`${groupId}/history`] = { pages: history, heads }
    return heads
  }
  const journal = await copy('journal', memberPath(task.folder, 'journal'))
  const heads: FolderCopy['heads'] = {}
  for (const groupId of node.registry.ids()) {
    Object.assign(heads, await attempt(() => backUpLedger(groupId)))
    await attempt(async () => {
      const earlier = groups[groupId] ?? NO_GROUP
      const place = documentPlaceOf(node.registry.read(groupId), node)
      const pages = await backUpDocuments({ ...task, before: earlier, place })
      groups[groupId] = { ...earlier, pages }
    })
  }
  const all =
    journal === undefined ? copies : await withJournal(task, copies, { pages: journal, heads })
  return { groups, pinned: [...pinned], copies: all, failures }
}

/**
 * Returns `copies` with the new copy of the journal. A group that this backup skipped, such as a stopped one, also
 * keeps its last intact journal copy as `GROUP/journal`, because only that copy matches its backed-up blocks.
 */
async function withJournal(
  { repository, has, node }: Task,
  copies: Copies,
  journal: FolderCopy,
): Promise<Copies> {
  const next = Object.fromEntries(
    Object.entries(copies).filter(([name]) => !name.endsWith('journal')),
  )
  for (const groupId of node.registry.ids()) {
    const name = `${groupId}/journal`
    const { pages = {}, heads } = copies[name] ?? copies['journal'] ?? {}
    const head = heads?.[groupId]
    if (head === undefined || groupId in journal.heads) continue
    const files = [...(await filesOfCopy(repository, pages)).values()]
    if (has([...Object.values(pages), ...files.flatMap(({ parts }) => parts)]))
      next[name] = { pages, heads: { [groupId]: head } }
  }
  return { ...next, journal }
}
