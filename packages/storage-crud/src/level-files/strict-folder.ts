/**
 * Guards a LevelDB whose records nobody can send again, such as votes. It accepts only what a crash can leave: a torn last write.
 * @module
 */
import { readFileSync, truncateSync } from 'node:fs'
import { basename, join } from 'node:path'
import { silentLogger } from '@bcos-ts/common'
import { uint32At } from '../bytes/byte-cursor.ts'
import { HeadFile } from '../drivers/head-file.ts'
import { DamagedDatabaseError } from '../errors.ts'
import {
  type CurrentVersion,
  damageOfOpenTable,
  examineLevelFolder,
  type FolderFindings,
  type LogCut,
} from './check-folder.ts'
import { isInUse } from './lock.ts'
import { isTornAtMost, type LogScan, scanLog } from './log-file.ts'
import { readingFiles } from './system-failure.ts'

/** The advice of every error about a damaged store of records. */
export const LOST_RECORDS_REMEDY =
  'Do not start the member of an orderer with an empty store or an older copy, because it could contradict its votes: remove it from its group, and add it with a new key'

/**
 * The checks before LevelDB opens such a folder. LevelDB numbers its entries, and the file `HEAD` keeps the number that was
 * durable before the latest write. So a log that has lost more than that write does not pass for a torn one.
 */
export class StrictFolder {
  readonly #path: string
  readonly #head: HeadFile
  /** The number of LevelDB's latest entry, or a lower one. */
  #sequence = 0

  constructor(path: string) {
    this.#path = path
    this.#head = new HeadFile(join(path, 'HEAD'))
  }

  /**
   * Reads all files. Resolves with `false` if it has found the database in use. Throws `STORAGE_DAMAGED` and
   * `STORAGE_OPEN_FAILED`.
   */
  async check(): Promise<boolean> {
    let found = this.#examine()
    // The files of a running process look damaged during a write, and that process may have ended since.
    const isSuspect = found.damage !== undefined || found.cuts.length > 0
    if ((isSuspect || found.unread.length > 0) && (await isInUse(this.#path))) return false
    if (isSuspect) found = this.#examine()
    let { damage } = found
    for (const file of found.unread)
      damage ??= await damageOfOpenTable(this.#path, file, silentLogger)
    if (damage !== undefined)
      throw new DamagedDatabaseError(
        this.#path,
        damage.details.reason,
        damage.cause,
        LOST_RECORDS_REMEDY,
      )
    for (const { file, keptBytes } of found.cuts) truncateSync(file, keptBytes)
    return true
  }

  /** Called when LevelDB has opened the folder, and has its lock. */
  start(): void {
    this.#head.start(this.#sequence)
  }

  /** Called before each write with the number of its entries. All earlier writes must be durable. */
  beforeWrite(entries: number): void {
    this.#head.committed(this.#sequence)
    this.#sequence += entries
  }

  stop(): void {
    this.#head.stop()
  }

  #examine(): FolderFindings {
    readingFiles(this.#path, () => this.#head.read())
    this.#sequence = 0
    const found = examineLevelFolder(this.#path, (logs, version) => this.#readLogs(logs, version))
    if (found.damage !== undefined || this.#sequence >= this.#head.block) return found
    const reason = `its files end at entry ${this.#sequence}, and it had at least ${this.#head.block}`
    return { ...found, damage: new DamagedDatabaseError(this.#path, reason) }
  }

  /**
   * Reads the logs and the manifest, and returns what must be cut. LevelDB ignores a torn record in a log, but may refuse one in its
   * manifest. So only the manifest is cut.
   */
  #readLogs(logs: readonly string[], version: CurrentVersion): readonly LogCut[] {
    this.#sequence = version.lastSequence
    const written = logs
      .map((file) => ({ file, bytes: readFileSync(file) }))
      .filter(({ bytes }) => bytes.length > 0)
    for (const log of written) {
      const batch = this.#scan(log.file, log.bytes, log === written.at(-1)).records.at(-1)
      if (batch !== undefined) this.#sequence = lastSequenceOf(batch)
    }
    const file = join(this.#path, version.manifest)
    const bytes = readFileSync(file)
    const { wholeBytes } = this.#scan(file, bytes, true)
    return wholeBytes < bytes.length ? [{ file, keptBytes: wholeBytes }] : []
  }

  #scan(file: string, bytes: Uint8Array, mayBeTorn: boolean): LogScan {
    const scan = scanLog(bytes)
    if (scan.wholeBytes === bytes.length || (mayBeTorn && isTornAtMost(bytes, scan))) return scan
    const reason = `the file ${basename(file)} is damaged after byte ${scan.wholeBytes}`
    throw new DamagedDatabaseError(this.#path, reason)
  }
}

/** The number of the last entry of a batch. A batch begins with the number of its first entry in 64 bits, and the count of its entries. */
function lastSequenceOf(batch: Uint8Array): number {
  return uint32At(batch, 0) + uint32At(batch, 4) * 2 ** 32 + uint32At(batch, 8) - 1
}
