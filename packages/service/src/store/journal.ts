/**
 * The durable records of the service, in LevelDB. Its lock lets one process at a time be the service of a folder.
 * @module
 */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf, recordOf } from '@bcos-ts/common'
import { NewerDataError } from '@bcos-ts/protocol'
import { ClassicLevel } from 'classic-level'
import { ServiceError } from '../errors.ts'
import { makePrivateFolder, stampOf } from './files.ts'

const KEYS_AT_ONCE = 1000
/** A release raises it in the same write as the first record that its predecessors would misread. Without the key `format`, it is 1. */
const FORMAT = 1

/** A value of `undefined` removes its key. */
export type Change = readonly [key: string, value: string | undefined]

export interface KeyRange {
  readonly gt: string
  readonly lt: string
  readonly reverse?: boolean
  readonly limit?: number
}

/** Numbers in keys sort as text. */
export const padded = (number: number): string => String(number).padStart(16, '0')

/** All keys that begin with this text. */
export const below = (prefix: string): KeyRange => ({ gt: prefix, lt: `${prefix}~` })

/** Changes are visible at once, and go to the disk together. After a failed write, no later one succeeds. */
export class Journal {
  readonly #db: ClassicLevel
  readonly #onFailure: (error: Error) => void
  readonly #lockStamp: string
  #waiting = new Map<string, string | undefined>()
  #writing = new Map<string, string | undefined>()
  #copyId: string | undefined
  #last: Promise<void> = Promise.resolve()

  private constructor(db: ClassicLevel, onFailure: (error: Error) => void) {
    this.#db = db
    this.#onFailure = onFailure
    // LevelDB never writes this file, so only a copy or a new journal changes these values.
    const { ino, ctimeNs } = statSync(join(db.location, 'LOCK'), { bigint: true })
    this.#lockStamp = stampOf(join(db.location, 'LOCK'))
    const id = `${ino}-${ctimeNs}`
    this.#copyId = this.get('original') === id ? undefined : id
  }

  /** `undefined` for the first journal of a service. Any other one is new or a copy, and may lack what was signed before. */
  get copyId(): string | undefined {
    return this.#copyId
  }

  /** False after the folder was moved, removed or replaced. Its lock then keeps no other process out. */
  get isInPlace(): boolean {
    return stampOf(join(this.#db.location, 'LOCK')) === this.#lockStamp
  }

  /** For a service that has never signed. */
  markAsOriginal(): Promise<void> {
    const id = this.#copyId
    this.#copyId = undefined
    return this.write(id === undefined ? [] : [['original', id]])
  }

  /** `undefined` while another service has it open. Throws `PROTOCOL_NEWER_DATA`, `SERVICE_DAMAGED` and `SERVICE_UNAVAILABLE`. */
  static async open(
    folder: string,
    onFailure: (error: Error) => void,
  ): Promise<Journal | undefined> {
    try {
      makePrivateFolder(folder)
      const db = new ClassicLevel(folder, { maxOpenFiles: 100, cacheSize: 2 ** 21 })
      await db.open()
      const format = Number(db.getSync('format') ?? 1)
      if (format <= FORMAT) return new Journal(db, onFailure)
      await db.close()
      throw new NewerDataError(`the journal ${folder}`, format, FORMAT)
    } catch (error) {
      if (error instanceof NewerDataError) throw error
      const cause = recordOf(error)['cause'] ?? error
      const { code } = recordOf(cause)
      if (code === 'LEVEL_LOCKED') return undefined
      const isDamaged = /corrupt/i.test(messageOf(cause))
      throw new ServiceError(
        isDamaged ? 'SERVICE_DAMAGED' : 'SERVICE_UNAVAILABLE',
        `the journal ${folder} does not open: ${messageOf(cause)}`,
      )
    }
  }

  get(key: string): string | undefined {
    if (this.#waiting.has(key)) return this.#waiting.get(key)
    return this.#writing.has(key) ? this.#writing.get(key) : this.#db.getSync(key)
  }

  /** Whether a change of this key is not durable yet. */
  isPending(key: string): boolean {
    return this.#waiting.has(key) || this.#writing.has(key)
  }

  /** Resolves when these and all earlier changes are durable. */
  write(changes: readonly Change[]): Promise<void> {
    if (this.#waiting.size === 0 && changes.length > 0) {
      this.#last = this.#last.then(() => this.#flush())
      this.#last.catch(() => {})
    }
    for (const [key, value] of changes) this.#waiting.set(key, value)
    return this.#last
  }

  async *entries(range: KeyRange): AsyncGenerator<readonly [key: string, value: string]> {
    await this.#last
    yield* this.#db.iterator(range)
  }

  /** Many at a time. */
  async *keys(range: KeyRange): AsyncGenerator<readonly string[]> {
    await this.#last
    const iterator = this.#db.keys(range)
    try {
      for (let keys; (keys = await iterator.nextv(KEYS_AT_ONCE)).length > 0;) yield keys
    } finally {
      await iterator.close()
    }
  }

  /** Removes keys that are no longer written, and rewrites the files that had their values. */
  async erase({ gt, lt }: KeyRange): Promise<void> {
    if ((await this.#db.keys({ gt, lt, limit: 1 }).all()).length === 0) return
    await this.#db.clear({ gt, lt })
    await this.#db.compactRange(gt, lt)
  }

  async close(): Promise<void> {
    await this.#last.catch(() => {})
    await this.#db.close()
  }

  async #flush(): Promise<void> {
    await new Promise(setImmediate)
    this.#writing = this.#waiting
    this.#waiting = new Map()
    try {
      const batch = this.#db.batch()
      for (const [key, value] of this.#writing) {
        if (value === undefined) batch.del(key)
        else batch.put(key, value)
      }
      await batch.write({ sync: true })
    } catch (error) {
      const failure = new ServiceError(
        'SERVICE_UNAVAILABLE',
        `the journal takes no writes: ${messageOf(error)}`,
      )
      this.#onFailure(failure)
      throw failure
    }
    this.#writing = new Map()
  }
}
