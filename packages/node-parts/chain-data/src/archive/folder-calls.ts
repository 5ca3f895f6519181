/**
 * What the process of a folder does with its files. It imports little, so that it starts quickly.
 * @module
 */
import { type FileHandle, mkdir, open, readdir, readFile, rm, stat, unlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import {
  makeFolderAsync,
  moveFileAsync,
  removeDrafts,
  replaceFileAsync,
  syncFolderAsync,
} from '@bcos-ts/common/internal/files'
import { missingMountOf } from './mount-table.ts'

/** A call of a method of `FolderCalls`, as the process of the folder receives it. */
export interface FolderRequest {
  readonly method: Exclude<keyof FolderCalls, 'answer'>
  readonly args: readonly unknown[]
}

export interface FolderAnswer {
  readonly result?: unknown
  readonly failure?: { readonly code: string; readonly message: string }
}

/** The code of a failure for a root that does not exist. */
export const NO_ROOT = 'NO_ROOT'

const codeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : ''

const ignore =
  (code: string) =>
  (error: unknown): undefined => {
    if (codeOf(error) !== code) throw error
    return undefined
  }

const statOf = (path: string) => stat(path).catch(ignore('ENOENT'))

/** The operations on the files of one folder. */
export class FolderCalls {
  readonly #root: string
  readonly #drafts = new Map<string, FileHandle>()

  constructor(root: string) {
    this.#root = root
  }

  /** Never rejects. */
  async answer({ method, args }: FolderRequest): Promise<FolderAnswer> {
    try {
      const result: unknown = await Reflect.apply(this[method], this, args)
      // Without the root, a missing file or an empty list says nothing about the place.
      await stat(this.#root)
      return { result }
    } catch (error) {
      const isAbsent = codeOf(error) === 'ENOENT' && !(await statOf(this.#root).catch(() => true))
      return {
        failure: {
          code: isAbsent ? NO_ROOT : codeOf(error),
          message: error instanceof Error ? error.message : String(error),
        },
      }
    }
  }

  /** Creates no root below an empty folder that is not the top of a disk, because a mount point without its disk looks so. */
  async setUp(mayCreate: boolean): Promise<void> {
    const point = await missingMountOf(this.#root)
    if (point !== undefined) throw new Error(`${point} is in /etc/fstab, but is not mounted`)
    if (!mayCreate) return
    let above = this.#root
    while ((await statOf(above)) === undefined && above !== dirname(above)) above = dirname(above)
    if (above === this.#root) return
    const isDisk = (await stat(above)).dev !== (await stat(dirname(above))).dev
    if (isDisk || (await readdir(above)).length > 0) await makeFolderAsync(this.#root)
  }

  async names(start: string): Promise<readonly string[]> {
    const folder = start.slice(0, start.lastIndexOf('/') + 1)
    const names = (await readdir(join(this.#root, folder)).catch(ignore('ENOENT'))) ?? []
    return names.map((name) => folder + name).filter((name) => name.startsWith(start))
  }

  async read(
    name: string,
    start: number,
    length: number,
  ): Promise<{ readonly bytes: Uint8Array; readonly size: number }> {
    const file = await open(join(this.#root, name), 'r')
    try {
      const { size } = await file.stat()
      const bytes = new Uint8Array(Math.max(0, Math.min(length, size - start)))
      let done = 0
      while (done < bytes.length) {
        const { bytesRead } = await file.read(bytes, done, bytes.length - done, start + done)
        if (bytesRead === 0) break
        done += bytesRead
      }
      return { bytes: bytes.subarray(0, done), size }
    } finally {
      await file.close()
    }
  }

  async get(name: string, bytesMax: number): Promise<Uint8Array | undefined> {
    const path = join(this.#root, name)
    const stats = await statOf(path)
    if (stats === undefined) return undefined
    return stats.isFile() && stats.size <= bytesMax ? readFile(path) : new Uint8Array()
  }

  async put(name: string, bytes: Uint8Array, mode: number): Promise<void> {
    const path = join(this.#root, name)
    await this.#makeFolder(dirname(name))
    await replaceFileAsync(path, bytes, mode)
    // Only backups have inner folders. Those are long, and pruning removes their drafts.
    if (dirname(name) === '.') removeDrafts(path)
  }

  /** `rm` would report a locked file as `ENOTDIR`. */
  async remove(name: string): Promise<void> {
    const path = join(this.#root, name)
    await unlink(path).then(() => syncFolderAsync(dirname(path)), ignore('ENOENT'))
  }

  async begin(draft: string, mode: number): Promise<void> {
    await this.discard(draft)
    this.#drafts.set(draft, await open(join(this.#root, draft), 'wx', mode))
  }

  append(draft: string, bytes: Uint8Array): Promise<void> {
    return this.#opened(draft).writeFile(bytes)
  }

  async publish(draft: string, name: string): Promise<void> {
    await this.#opened(draft).sync()
    await this.#close(draft)
    await moveFileAsync(join(this.#root, draft), join(this.#root, name))
  }

  async discard(draft: string): Promise<void> {
    // A full mount reports its failure once more when the file is closed.
    await this.#close(draft).catch(() => {})
    await rm(join(this.#root, draft), { force: true })
  }

  async #close(draft: string): Promise<void> {
    const file = this.#drafts.get(draft)
    this.#drafts.delete(draft)
    await file?.close()
  }

  #opened(draft: string): FileHandle {
    const file = this.#drafts.get(draft)
    if (file === undefined) throw new Error(`the writing of ${draft} was interrupted`)
    return file
  }

  /** It takes single steps, because `recursive` would create a missing root too. */
  async #makeFolder(folder: string): Promise<void> {
    const path = join(this.#root, folder)
    if (folder === '.' || (await statOf(path)) !== undefined) return
    await this.#makeFolder(dirname(folder))
    await mkdir(path).catch(ignore('EEXIST'))
    await syncFolderAsync(dirname(path))
  }
}
