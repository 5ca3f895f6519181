/**
 * The journal: the durable records of the service, in LevelDB. LevelDB's lock ensures that only one process at a time
 * runs the service of a folder.
 * @module
 */
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isBcosError, messageOf, monotonicClock, recordOf } from '@bcos-ts/common/internal'
import { moveFile } from '@bcos-ts/common/internal/files'
import { NewerDataError } from '@bcos-ts/protocol/internal'
import { type MemberCipher, unlockFor } from '@bcos-ts/shell/internal/secrets'
import { StrictFolder } from '@bcos-ts/storage-crud/internal/strict-folder'
import { ClassicLevel } from 'classic-level'
import { fail, ServiceError } from '../errors.ts'
import { makePrivateFolder, stampOf } from './files.ts'
import { encryptedForm, type JournalForm, PLAIN } from './journal-form.ts'
import { readStamp, renewStamp } from './journal-stamp.ts'

const KEYS_AT_ONCE = 1000
/**
 * The journal key that stores the identity of the file `STAMP` (see `journal-stamp.ts`), by which a copied journal is
 * recognised, and the id of this copy.
 */
export const STAMP = 'stamp'
/** A write to the journal also recreates the file `STAMP`, by which copies are recognised, if that is older than this. */
const STAMP_MS = 1000
// oxlint-disable-next-line no-restricted-properties -- it only limits how often a file is created
const nowMs = (): number => monotonicClock.nowMs()
/** The format of the journal, in its key `format`. A journal without that key has format 1. */
const FORMAT = 3
/**
 * A journal key that exists until the records of format 1 or 2 are migrated (`migrate-journal.ts`). Its value is the key
 * of the last migrated operation, or empty.
 */
export const MIGRATION = 'migration'
/** A journal key that exists only in an encrypted journal. Its value is the id of the member's encryption key. */
const ENCRYPTED = 'encrypted'

/** One change of the journal. A value of `undefined` removes the key. */
export type Change = readonly [key: string, value: string | undefined]

export interface KeyRange {
  readonly gt: string
  readonly lt: string
  readonly reverse?: boolean
  readonly limit?: number
}

/** Pads a number with zeros, so that keys sort in numeric order. */
export const padded = (number: number): string => String(number).padStart(16, '0')

/** Returns the range of all keys that begin with this prefix. */
export const below = (prefix: string): KeyRange => ({ gt: prefix, lt: `${prefix}~` })

/**
 * A key-value store with group commit: changes are visible at once, and go to the disk together. After a failed write, no later one
 * succeeds.
 */
export class Journal {
  readonly #db: ClassicLevel
  readonly #files: StrictFolder
  readonly #form: JournalForm
  readonly #onFailure: (error: Error) => void
  readonly #lockStamp: string
  #waiting = new Map<string, string | undefined>()
  #writing = new Map<string, string | undefined>()
  #copyId: string | undefined
  readonly #lockId: string
  #stampedAtMs = -Infinity
  #last: Promise<void> = Promise.resolve()

  private constructor(
    db: ClassicLevel,
    files: StrictFolder,
    form: JournalForm,
    onFailure: (error: Error) => void,
  ) {
    this.#db = db
    this.#files = files
    this.#form = form
    this.#onFailure = onFailure
    // Identify this copy of the journal by its file `LOCK`. LevelDB never writes that file, so its inode and `ctime` change
    // only with a copy, a new journal or a change of owner or mode.
    const { ino, ctimeNs } = statSync(join(db.location, 'LOCK'), { bigint: true })
    this.#lockStamp = stampOf(join(db.location, 'LOCK'))
    this.#lockId = `${ino}-${ctimeNs}`
    const { stamp = '', copyId } = JSON.parse(this.get(STAMP) ?? '{}')
    const isSame = stamp === readStamp(db.location)
    if (this.get('original') !== this.#lockId) this.#copyId = isSame ? copyId : this.#lockId
  }

  /**
   * The id of this copy of the journal, or `undefined` for the first journal of a service. Any other journal is a copy or a
   * replacement, and may lack transactions that were signed before.
   */
  get copyId(): string | undefined {
    return this.#copyId
  }

  get isEncrypted(): boolean {
    return this.#form !== PLAIN
  }

  /** False after the journal's folder was moved, removed or replaced. Its lock then no longer keeps other processes out. */
  get isInPlace(): boolean {
    return stampOf(join(this.#db.location, 'LOCK')) === this.#lockStamp
  }

  /**
   * Marks this journal as the original, which has every signed transaction. Use it only if that is certain, as for a service that
   * has never signed.
   */
  markAsOriginal(): Promise<void> {
    const isCopy = this.#copyId !== undefined
    this.#copyId = undefined
    return this.write(isCopy ? this.#identity() : [])
  }

  /**
   * Opens a journal, or resolves with `undefined` while another process has it open. A new journal is encrypted if the
   * member's folder is. Throws if the member's keys are locked, or if the journal has a newer format, is damaged or
   * cannot be opened. Use `openMigratedJournal` to work with its operations.
   */
  static async open(
    folder: string,
    onFailure: (error: Error) => void,
  ): Promise<Journal | undefined> {
    const cipher = await unlockFor(folder)
    const files = new StrictFolder(folder)
    let db: ClassicLevel | undefined
    try {
      finishExchange(folder)
      makePrivateFolder(folder)
      // Check the files for damage first. Otherwise a journal that has silently lost records would still be trusted to know
      // every transaction that the service has signed.
      if (!(await files.check())) return undefined
      db = new ClassicLevel(folder, { maxOpenFiles: 100, cacheSize: 2 ** 21 })
      await db.open()
      const format = Number(db.getSync('format') ?? 1)
      if (format > FORMAT) throw new NewerDataError(`the journal ${folder}`, format, FORMAT)
      files.start()
      const isEmpty = (await db.keys({ limit: 1 }).all()).length === 0
      const form = formOf(db, isEmpty, cipher)
      if (format < FORMAT) {
        // The format rises before any record changes, so a program of a lower format never meets a changed record.
        const batch = db.batch().put('format', String(FORMAT))
        if (!isEmpty) batch.put(MIGRATION, form.seal(MIGRATION, ''))
        else if (cipher !== undefined) batch.put(ENCRYPTED, cipher.id)
        files.beforeWrite(batch.length)
        await batch.write({ sync: true })
      }
      return new Journal(db, files, form, onFailure)
    } catch (error) {
      files.stop()
      await db?.close()
      if (isBcosError(error, 'STORAGE_DAMAGED')) throw damaged(folder, error.details['reason'])
      if (isBcosError(error) && error.code !== 'STORAGE_OPEN_FAILED') throw error
      const cause = recordOf(error)['cause'] ?? error
      const { code } = recordOf(cause)
      if (code === 'LEVEL_LOCKED') return undefined
      if (/corrupt/i.test(messageOf(cause))) throw damaged(folder, messageOf(cause))
      throw new ServiceError(
        'SERVICE_UNAVAILABLE',
        `the journal ${folder} does not open: ${messageOf(cause)}`,
      )
    }
  }

  get(key: string): string | undefined {
    if (this.#waiting.has(key)) return this.#waiting.get(key)
    if (this.#writing.has(key)) return this.#writing.get(key)
    const stored = this.#db.getSync(this.#form.keyOf(key))
    return stored === undefined ? undefined : this.#form.open(key, stored)[1]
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
    const stored = this.#db.iterator(this.#stored(range))
    if (this.#form === PLAIN) yield* stored
    else for await (const [key, value] of stored) yield this.#form.open(key, value)
  }

  /** Yields the keys of a range in chunks. */
  async *keys(range: KeyRange): AsyncGenerator<readonly string[]> {
    await this.#last
    const iterator = this.#db.keys(this.#stored(range))
    try {
      for (let keys; (keys = await iterator.nextv(KEYS_AT_ONCE)).length > 0;)
        yield this.#shown(keys)
    } finally {
      await iterator.close()
    }
  }

  /**
   * Removes a range of obsolete keys, and compacts the files so that their values leave the disk too. The range names the keys
   * as they are stored, also in an encrypted journal.
   */
  async erase({ gt, lt }: KeyRange): Promise<void> {
    const nextKeys = () => this.#db.keys({ gt, lt, limit: KEYS_AT_ONCE }).all()
    await this.#last
    let keys = await nextKeys()
    if (keys.length === 0) return
    // LevelDB's `clear` does not sync, and `StrictFolder` takes a lost write for damage.
    for (; keys.length > 0; keys = await nextKeys()) {
      this.#files.beforeWrite(keys.length)
      await this.#db.batch(
        keys.map((key) => ({ type: 'del', key })),
        { sync: true },
      )
    }
    await this.#db.compactRange(gt, lt)
  }

  async close(): Promise<void> {
    // Recreate the file `STAMP` on closing, so that a copy that was made within the last second is recognised as a copy too.
    // A journal that was only read is left unchanged.
    const isWritten = this.#stampedAtMs > -Infinity && this.#db.status === 'open'
    if (isWritten && this.isInPlace) void this.write(this.#identity())
    await this.#last.catch(() => {})
    this.#files.stop()
    await this.#db.close()
  }

  #stored(range: KeyRange): KeyRange {
    return { ...range, gt: this.#form.keyOf(range.gt), lt: this.#form.keyOf(range.lt) }
  }

  #shown(keys: readonly string[]): readonly string[] {
    return keys.flatMap((key) => {
      if (!this.#form.isHidden(key)) return key
      const stored = this.#db.getSync(key)
      return stored === undefined ? [] : this.#form.open(key, stored)[0]
    })
  }

  /**
   * Recreates the file `STAMP`, and returns the records by which the next start can tell this journal from a copy of
   * it. The record `original` serves on a file system without birth times.
   */
  #identity(): readonly Change[] {
    const copyId = this.#copyId
    this.#stampedAtMs = nowMs()
    const stamp: Change = [STAMP, JSON.stringify({ stamp: renewStamp(this.#db.location), copyId })]
    return copyId === undefined ? [stamp, ['original', this.#lockId]] : [stamp]
  }

  async #flush(): Promise<void> {
    await new Promise(setImmediate)
    if (nowMs() - this.#stampedAtMs >= STAMP_MS && this.isInPlace)
      for (const [key, value] of this.#identity()) this.#waiting.set(key, value)
    this.#writing = this.#waiting
    this.#waiting = new Map()
    try {
      const batch = this.#db.batch()
      for (const [key, value] of this.#writing) {
        if (value === undefined) batch.del(this.#form.keyOf(key))
        else batch.put(this.#form.keyOf(key), this.#form.seal(key, value))
      }
      this.#files.beforeWrite(batch.length)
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

const damaged = (folder: string, reason: unknown): ServiceError =>
  new ServiceError(
    'SERVICE_DAMAGED',
    `the journal ${folder} is damaged: ${String(reason)}. Stop the member, move that whole folder away, and start the member: ` +
      'the service reads its operations from the chain again. Repeat unfinished requests with their keys',
  )

/**
 * Works out whether a journal is encrypted. If the member's folder is encrypted, an empty journal becomes encrypted
 * too, but one with records stays unencrypted until `bcos-ts encrypt` copies it.
 */
function formOf(db: ClassicLevel, isEmpty: boolean, cipher: MemberCipher | undefined): JournalForm {
  const id = db.getSync(ENCRYPTED)
  if (id !== undefined)
    return id === cipher?.id
      ? encryptedForm(cipher, db.location)
      : fail(
          'SERVICE_UNAVAILABLE',
          `the journal ${db.location} is encrypted, and member_key_id in config.ini does not name its data key`,
        )
  return cipher !== undefined && isEmpty ? encryptedForm(cipher, db.location) : PLAIN
}

/** The two temporary folders of `bcos-ts encrypt`: the encrypted copy of the journal, and the plain journal until it is deleted. */
export const exchangeFoldersOf = (folder: string): readonly [draft: string, plain: string] => [
  `${folder}.encrypting`,
  `${folder}.plain`,
]

/**
 * Completes `bcos-ts encrypt` if it was interrupted after moving the unencrypted journal away, but before moving the
 * encrypted copy into its place. That is safe, because the copy had been verified by then.
 */
function finishExchange(folder: string): void {
  const [draft, plain] = exchangeFoldersOf(folder)
  if (existsSync(plain) && existsSync(draft) && !existsSync(join(folder, 'CURRENT')))
    moveFile(draft, folder)
}
