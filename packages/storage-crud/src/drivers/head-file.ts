import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs'
import { crc32 } from 'node:zlib'
import { NewerDataError } from '@bcos-ts/protocol/internal'

/** Format of the file beside a database server, and of every database that was opened (docs/reference/formats.md). */
const BASE_FORMAT = 4

const DIGITS = 16

/**
 * A text line next to a database with its format version and its number of blocks. The number is written after each
 * commit without a sync. After a power failure it may be too low, but never too high, so it detects blocks that the
 * database has lost. A store of records counts its entries in the place of blocks.
 */
export class HeadFile {
  readonly #path: string
  readonly #format: number
  /** The format version that the file states. It stays lower than the current one until {@link upgrade}. */
  #storedFormat: number
  #file: number | undefined
  #block = -1

  constructor(path: string, format: number = BASE_FORMAT) {
    this.#path = path
    this.#format = format
    this.#storedFormat = format
  }

  /** The highest block that was ever committed, as far as known; -1 before the first. */
  get block(): number {
    return this.#block
  }

  /** Reads the file, and returns `false` when it is damaged. Throws `PROTOCOL_NEWER_DATA` for a newer format. */
  read(): boolean {
    if (!existsSync(this.#path)) return true
    if (statSync(this.#path).isDirectory()) return false
    const line = readFileSync(this.#path, 'latin1')
    const [, content = '', format, blocks, check] =
      /^(format (\d+) blocks (\d+)) check ([0-9a-f]{8})\n$/.exec(line) ?? []
    if (check !== checkOf(content)) return false
    if (Number(format) > this.#format) {
      throw new NewerDataError(`the database with ${this.#path}`, Number(format), this.#format)
    }
    this.#storedFormat = Math.max(Number(format), BASE_FORMAT)
    this.#block = Number(blocks) - 1
    return true
  }

  /** Opens or creates the file, and writes it durably. Called after the database has been opened. */
  start(block: number): void {
    const isNew = statSync(this.#path, { throwIfNoEntry: false })?.isDirectory() ?? true
    if (isNew) rmSync(this.#path, { recursive: true, force: true })
    this.#file = openSync(this.#path, isNew ? 'w+' : 'r+')
    this.#block = Math.max(this.#block, block)
    this.#write()
    // A program of a lower format must see the new one before it can meet data that it cannot read.
    fsyncSync(this.#file)
  }

  /** Raises the format in the file to the current one, before rows are written. A database that was only read keeps its format. */
  upgrade(): void {
    if (this.#storedFormat === this.#format || this.#file === undefined) return
    this.#write(this.#format)
    fsyncSync(this.#file)
    this.#storedFormat = this.#format
  }

  stop(): void {
    const file = this.#file
    this.#file = undefined
    if (file !== undefined) closeSync(file)
  }

  committed(block: number): void {
    if (block <= this.#block) return
    this.#block = block
    this.#write()
  }

  /** Sets the height durably, also to a lower one. */
  replace(block: number): void {
    this.#block = block
    this.#write()
    if (this.#file !== undefined) fsyncSync(this.#file)
  }

  /**
   * Overwrites the line, which has a constant length. The data reach the system's cache and not the disk, so nothing
   * waits for them.
   */
  #write(format = this.#storedFormat): void {
    if (this.#file === undefined) return
    const blocks = String(this.#block + 1).padStart(DIGITS, '0')
    const content = `format ${format} blocks ${blocks}`
    writeSync(this.#file, `${content} check ${checkOf(content)}\n`, 0, 'latin1')
  }
}

function checkOf(content: string): string {
  return crc32(content).toString(16).padStart(8, '0')
}
