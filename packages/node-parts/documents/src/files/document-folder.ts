/**
 * The documents of a group in a folder: `ID`, `ID.upload`, drafts that end with `.partial`, and the empty `ID.erased` and `MEMBER.member`.
 * @module
 */
import { existsSync } from 'node:fs'
import { readdir, rm, stat, statfs, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { assert } from '@bcos-ts/common'
import {
  diskSpaceOf,
  makeFolderAsync,
  moveFileAsync,
  replaceFileAsync,
  syncFileAsync,
  syncFolderAsync,
} from '@bcos-ts/common/internal/files'
import type { Address, HashText } from '@bcos-ts/protocol'
import {
  decodeManifest,
  type DocumentDraft,
  DocumentError,
  type DocumentStore,
} from '@bcos-ts/protocol/internal/documents'
import { type DocumentCrypto, DocumentFiles } from './document-file.ts'
import { type KeyPlace, openDocumentKey, writeDocumentKey } from './document-key.ts'

/** The name of an empty file in a folder that was restored from a backup. Such a folder may contain documents that were erased since. */
export const RESTORED = 'restored'
/** Documents leave this much of the disk to the chain, or a tenth of a small one. */
const RESERVE_BYTES = 268_435_456

/** Where a node keeps the documents of a group, and how it encrypts them. */
export interface DocumentPlace extends KeyPlace, DocumentCrypto {
  readonly folder: string
}

/** The ids of the files in a folder whose names have this ending. */
export async function idsIn(folder: string, ending = ''): Promise<Set<HashText>> {
  const names = existsSync(folder) ? await readdir(folder) : []
  const fitting = names.filter((name) => /^[0-9a-f]{64}/.test(name) && name.slice(64) === ending)
  return new Set(fitting.map((name) => name.slice(0, 64)))
}

/** Creates the folder, and removes what an interrupted run has left. */
export async function prepareFolder(folder: string): Promise<void> {
  await makeFolderAsync(folder, 0o700)
  for (const name of await readdir(folder))
    if (name.endsWith('.partial')) await rm(join(folder, name))
}

/** Deletes the content before it writes the marker, so that an erasure also works on a full disk. */
export async function eraseIn(folder: string, id: HashText): Promise<void> {
  for (const ending of ['.upload', '']) await rm(join(folder, id + ending), { force: true })
  await makeFolderAsync(folder, 0o700)
  await writeFile(join(folder, `${id}.erased`), '')
  await syncFolderAsync(folder)
}

/** The constructor does not touch the disk, so a group without documents has no folder. Call `open` before any other method. */
export class DocumentFolder implements DocumentStore {
  held: Set<HashText> = new Set()
  erased: Set<HashText> = new Set()
  members: Set<Address> = new Set()
  readonly uploads: Map<HashText, { bytes: number; sinceMs: number }> = new Map()
  isRestored = false
  readonly #place: DocumentPlace
  #opened: DocumentFiles | undefined
  #drafts = 0

  constructor(place: DocumentPlace) {
    this.#place = place
  }

  async open(): Promise<void> {
    const place = this.#place
    await prepareFolder(place.folder)
    this.held = await idsIn(place.folder)
    this.erased = await idsIn(place.folder, '.erased')
    const names = await readdir(place.folder)
    this.members = new Set(names.flatMap((name) => /^\w{40}(?=\.member$)/.exec(name) ?? []))
    this.isRestored = existsSync(this.#path(RESTORED))
    for (const id of await idsIn(place.folder, '.upload')) await this.#noteUpload(id)
    for (const id of this.held) if (this.erased.has(id)) await this.erase(id)
    this.#opened = new DocumentFiles(
      (await openDocumentKey(place)) ?? (await writeDocumentKey(place)),
      place,
    )
  }

  async addMember(member: Address): Promise<void> {
    if (this.members.has(member)) return
    await replaceFileAsync(this.#path(`${member}.member`), '')
    this.members.add(member)
  }

  async endRestore(): Promise<void> {
    await rm(this.#path(RESTORED), { force: true })
    this.isRestored = false
  }

  async draft(id: HashText, manifest: Uint8Array): Promise<DocumentDraft> {
    const { folder } = this.#place
    await makeFolderAsync(folder, 0o700)
    await this.#requireRoom(decodeManifest(manifest)?.size ?? 0)
    const path = this.#path(`${id}.${this.#drafts++}.partial`)
    const discard = (): Promise<void> => rm(path, { force: true })
    const write = await this.#files.create(path, id, manifest).catch(async (error: unknown) => {
      await discard()
      throw error
    })
    return {
      discard,
      write: async (index, piece) => {
        await this.#requireRoom(piece.length)
        await write(index, piece)
      },
      finish: async (as) => {
        await syncFileAsync(path)
        if (!(await this.#files.isIntact(path, id)))
          throw new DocumentError(`the disk of ${folder} returns other bytes than it was given`)
        await moveFileAsync(path, this.#path(as === 'held' ? id : `${id}.upload`))
        if (this.erased.has(id)) await this.erase(id)
        else if (as === 'held') this.held.add(id)
        else await this.#noteUpload(id)
      },
    }
  }

  async read(id: HashText, index: number): Promise<Uint8Array | undefined> {
    const read = (name: string) => this.#files.read(this.#path(name), id, index)
    return (this.uploads.has(id) ? await read(`${id}.upload`) : undefined) ?? read(id)
  }

  isIntact(id: HashText): Promise<boolean> {
    return this.#files.isIntact(this.#path(id), id)
  }

  async keepUpload(id: HashText): Promise<void> {
    const path = this.#path(`${id}.upload`)
    if (existsSync(path)) {
      await moveFileAsync(path, this.#path(id))
      this.held.add(id)
    }
    this.uploads.delete(id)
  }

  async dropUpload(id: HashText): Promise<void> {
    await rm(this.#path(`${id}.upload`), { force: true })
    this.uploads.delete(id)
  }

  async erase(id: HashText): Promise<void> {
    this.erased.add(id)
    await eraseIn(this.#place.folder, id)
    this.held.delete(id)
    this.uploads.delete(id)
  }

  get #files(): DocumentFiles {
    assert(this.#opened !== undefined, 'the folder of documents is open')
    return this.#opened
  }

  #path(name: string): string {
    return join(this.#place.folder, name)
  }

  async #noteUpload(id: HashText): Promise<void> {
    const { size, mtimeMs } = await stat(this.#path(`${id}.upload`))
    this.uploads.set(id, { bytes: size, sinceMs: mtimeMs })
  }

  async #requireRoom(bytes: number): Promise<void> {
    const { folder } = this.#place
    const { free, size } = diskSpaceOf(await statfs(folder))
    if (free - bytes >= Math.min(RESERVE_BYTES, size / 10)) return
    throw new DocumentError(`the disk of ${folder} has no room for ${bytes} more bytes`)
  }
}
