/**
 * Backs up the documents of one group. Each chunk is decrypted and then encrypted for the recovery file, so a restore
 * does not need the node's document key.
 * @module
 */
import { join } from 'node:path'
import {
  DocumentFiles,
  type DocumentPlace,
  idsIn,
  openDocumentKey,
} from '@bcos-ts/documents/internal'
import type { HasParts } from './back-up-files.ts'
import type { GroupEntry, Part } from './backup-index.ts'
import type { Repository } from './repository.ts'

interface Task {
  readonly repository: Repository
  readonly place: DocumentPlace
  readonly before: GroupEntry
  readonly has: HasParts
}

const pageOf = (id: string): string => id.slice(0, 2)

/**
 * Uploads new documents and records erased ones. Resolves with the updated pages that list the group's documents. A
 * document that is only missing or damaged on the node keeps its copy in the backups.
 */
export async function backUpDocuments({
  repository,
  place,
  before,
  has,
}: Task): Promise<GroupEntry['pages']> {
  const documents = await repository.documentsOf(before)
  const changed = new Set<string>()
  const note = (id: string, parts: readonly Part[] | null): void => {
    documents.set(id, parts)
    changed.add(pageOf(id))
  }
  for (const [name, part] of Object.entries(before.pages))
    if ((await repository.readPage(part)) === undefined) changed.add(name)
  for (const id of await idsIn(place.folder, '.erased'))
    if (documents.get(id) !== null) note(id, null)
  const wanted = [...(await idsIn(place.folder))].filter((id) => {
    const parts = documents.get(id)
    return parts === undefined || (parts !== null && !has(parts))
  })
  const key = wanted.length === 0 ? undefined : await openDocumentKey(place)
  const files = key && new DocumentFiles(key, place)
  for (const id of wanted) {
    const parts = files && (await upload(repository, files, join(place.folder, id), id))
    if (parts !== undefined) note(id, parts)
  }
  const pages = { ...before.pages }
  for (const name of changed)
    pages[name] = await repository.writePage(
      Object.fromEntries([...documents].filter(([id]) => pageOf(id) === name)),
    )
  return pages
}

/**
 * Uploads one document, as one part for each chunk. Resolves with `undefined` if the document is damaged, or if the
 * node erases it during the upload.
 */
async function upload(
  repository: Repository,
  files: DocumentFiles,
  path: string,
  id: string,
): Promise<readonly Part[] | undefined> {
  if (!(await files.isIntact(path, id))) return undefined
  const parts: Part[] = []
  for (;;) {
    const piece = await files.read(path, id, parts.length)
    if (piece?.length === 0) return parts
    if (piece === undefined) break
    parts.push(await repository.writePart('data', piece))
  }
  for (const { name } of parts) await repository.destination.remove(name)
  return undefined
}
