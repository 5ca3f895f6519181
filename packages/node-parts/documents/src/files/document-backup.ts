/**
 * Copies encrypted documents between a node and its backup. Erasures are copied too, so that a backup deletes what the chain has erased.
 * @module
 */
import { existsSync } from 'node:fs'
import { copyFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { moveFileAsync, syncFileAsync, syncFolderAsync } from '@bcos-ts/common/internal/files'
import type { HashText } from '@bcos-ts/protocol'
import { DocumentFiles } from './document-file.ts'
import { type DocumentPlace, eraseIn, idsIn, prepareFolder, RESTORED } from './document-folder.ts'
import { openDocumentKey } from './document-key.ts'

export interface CopiedDocuments {
  /** The intact documents of the source that the target has now. */
  readonly intact: number
  /** The documents that are damaged in both source and target, or encrypted with another key. */
  readonly unreadable: readonly HashText[]
}

type Progress = (done: number, all: number) => void

/** Copies the documents of a node, which may be running. Resolves with `undefined` for a group without documents. */
export async function backUpDocuments(
  place: DocumentPlace,
  to: string,
  progress?: Progress,
): Promise<CopiedDocuments | undefined> {
  if (!existsSync(place.folder)) return undefined
  await prepareFolder(to)
  return copyAll(place, place.folder, to, progress)
}

/** Copies a backup into a stopped node. The node then shows no content until it has caught up with its group. */
export async function restoreDocuments(
  place: DocumentPlace,
  from: string,
  progress?: Progress,
): Promise<CopiedDocuments | undefined> {
  if (!existsSync(from)) return undefined
  await prepareFolder(place.folder)
  await writeFile(join(place.folder, RESTORED), '')
  await syncFolderAsync(place.folder)
  return copyAll(place, from, place.folder, progress)
}

async function copyAll(
  place: DocumentPlace,
  from: string,
  to: string,
  progress?: Progress,
): Promise<CopiedDocuments> {
  const [erased, present] = [await idsIn(to, '.erased'), await idsIn(to)]
  for (const id of await idsIn(from, '.erased')) {
    if (!erased.has(id) || present.has(id)) await eraseIn(to, id)
    erased.add(id)
  }
  const key = await openDocumentKey(place)
  const files = key && new DocumentFiles(key, place)
  const ids = [...(await idsIn(from))].filter((id) => !erased.has(id))
  const unreadable: HashText[] = []
  let intact = 0
  for (const [done, id] of ids.entries()) {
    if (done % 100 === 0) progress?.(done, ids.length)
    const source = join(from, id)
    if (files && (await copy(files, id, source, join(to, id)))) intact += 1
    else if (existsSync(source)) unreadable.push(id)
  }
  return { intact, unreadable }
}

/** Resolves with whether the target is intact. It replaces only a missing or damaged target, and only by a copy that it has read back. */
async function copy(
  files: DocumentFiles,
  id: HashText,
  source: string,
  target: string,
): Promise<boolean> {
  if (await files.isIntact(target, id)) return true
  const draft = `${target}.partial`
  try {
    await copyFile(source, draft)
    await syncFileAsync(draft)
    if (!(await files.isIntact(draft, id))) return false
    await moveFileAsync(draft, target)
    return true
  } catch (error) {
    // The running node may have erased the source during the copy.
    if (existsSync(source)) throw error
    return false
  } finally {
    await rm(draft, { force: true })
  }
}
