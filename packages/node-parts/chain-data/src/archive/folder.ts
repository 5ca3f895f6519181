/**
 * A folder as a place. It may lie on a mount that hangs or is missing.
 * @module
 */
import { resolve } from 'node:path'
import { systemTimers, type Timers } from '@bcos-ts/common'
import { WRITE_REASONS } from '../target-folder.ts'
import { type FolderCalls, type FolderRequest, NO_ROOT } from './folder-calls.ts'
import { askFolder } from './folder-link.ts'
import {
  onRefusal,
  type Place,
  PlaceError,
  type Refusal,
  type Removal,
  unlessStored,
} from './place.ts'

const DEADLINE_MS = 120_000
/** A mount can hold a large file back, and send all of it at the end. */
const BYTES_PER_MS_MIN = 200

const REFUSALS: ReadonlyMap<string, readonly [Refusal, reason: string]> = new Map([
  [NO_ROOT, ['absent', 'the folder does not exist, or its disk is not mounted']],
  ['EACCES', ['denied', 'permission denied']],
  ['EPERM', ['denied', 'permission denied']],
  ['EIO', ['broken', 'the disk reports an input/output error']],
])

export interface FolderOptions {
  /** The permissions of new files. @default 0o600 */
  readonly mode?: number
  /** For tests. */
  readonly deadlines?: Timers
}

export class Folder implements Place {
  readonly place: string
  readonly #mode: number
  readonly #deadlines: Timers

  constructor(path: string, { mode = 0o600, deadlines = systemTimers }: FolderOptions = {}) {
    this.place = resolve(path)
    this.#mode = mode
    this.#deadlines = deadlines
  }

  /** Precedes the first use of a folder. It throws where a disk seems to be missing. */
  setUp(mayCreate: boolean): Promise<void> {
    return this.#ask('setUp', [mayCreate])
  }

  names(start = ''): Promise<readonly string[]> {
    return this.#ask('names', [start])
  }

  read(name: string, start: number, length: number): ReturnType<Place['read']> {
    return this.#ask('read', [name, start, length])
  }

  get(name: string, bytesMax: number): Promise<Uint8Array | undefined> {
    return this.#ask('get', [name, bytesMax])
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    return this.#ask('put', [name, bytes, this.#mode]).catch(unlessStored(this, name, bytes))
  }

  async add(name: string, pieces: Iterable<Uint8Array>): Promise<void> {
    const draft = `${name}.partial`
    let size = 0
    await this.#ask('begin', [draft, this.#mode])
    try {
      for (const piece of pieces) {
        await this.#ask('append', [draft, piece])
        size += piece.length
      }
      await this.#ask('publish', [draft, name], size / BYTES_PER_MS_MIN)
    } catch (error) {
      // The next attempt removes a draft that stays.
      await this.#ask('discard', [draft]).catch(() => {})
      throw error
    }
  }

  remove(name: string): Promise<Removal> {
    return this.#ask('remove', [name]).then(() => 'removed', onRefusal('denied', 'locked'))
  }

  removeVersions(): Promise<Removal> {
    return Promise.resolve('removed')
  }

  async #ask<TMethod extends FolderRequest['method']>(
    method: TMethod,
    args: Parameters<FolderCalls[TMethod]>,
    extraMs = 0,
  ): Promise<Awaited<ReturnType<FolderCalls[TMethod]>>> {
    const { result, failure } = await askFolder(this.place, {
      request: { method, args },
      limitMs: DEADLINE_MS + extraMs,
      deadlines: this.#deadlines,
    })
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the process has called this method
    if (failure === undefined) return result as Awaited<ReturnType<FolderCalls[TMethod]>>
    const { code, message } = failure
    const [refusal, reason = WRITE_REASONS.get(code) ?? message] = REFUSALS.get(code) ?? []
    throw new PlaceError(this.place, reason, refusal, Object.assign(new Error(message), { code }))
  }
}
