/**
 * Which files of the history stay. By default the history follows time, because a day has 24 blocks in one group and 600,000 in another.
 * @module
 */
import { fileOf } from './history-files.ts'

const PERIOD_MS = 86_400_000
const BYTES_MAX = 2 ** 30
/** These blocks stay, however old and large they are. */
const BLOCKS_MIN = 1024
/** More than a day at ten blocks a second. It bounds the number of files. */
const BLOCKS_MAX = 2 ** 20

/** How much history is kept. */
export interface HistoryLength {
  /**
   * How many blocks before the latest have a known state. `Infinity`: all.
   * @default those of the last day as far as they fit into 1 GiB, and at least 1,024
   */
  readonly blocks?: number | undefined
  /** A limit for `blocks` and its default. @default none */
  readonly blocksMax?: number | undefined
}

/** A file that has its last record. */
export interface ClosedFile {
  readonly file: number
  readonly size: number
  /** When its last record was written. */
  readonly mtimeMs: number
}

/** The closed files of a history, in order and without gaps. */
export class HistoryWindow {
  /** No older state than that of this many blocks before the latest is known. */
  readonly blocksMax: number
  readonly #isByTime: boolean
  #files: ClosedFile[] = []
  #bytes = 0

  constructor({ blocks, blocksMax = Infinity }: HistoryLength) {
    this.#isByTime = blocks === undefined
    this.blocksMax = Math.min(blocks ?? BLOCKS_MAX, blocksMax)
  }

  add(closed: ClosedFile): void {
    // A history of all blocks drops no file, and so needs no memory for them.
    if (this.blocksMax === Infinity) return
    this.#files.push(closed)
    this.#bytes += closed.size
  }

  clear(): void {
    this.#files = []
    this.#bytes = 0
  }

  /** Forgets the files that are not needed from this block on, and returns the first file that stays; 0 if it forgets none. */
  firstKept(block: number): number {
    const latestMs = this.#files.at(-1)?.mtimeMs ?? 0
    const isOver = ({ file, mtimeMs }: ClosedFile): boolean =>
      file < fileOf(block - this.blocksMax) ||
      (this.#isByTime &&
        file < fileOf(block - BLOCKS_MIN) &&
        (latestMs - mtimeMs > PERIOD_MS || this.#bytes > BYTES_MAX))
    let first = 0
    while (this.#files[0] !== undefined && isOver(this.#files[0])) first = this.#shift() + 1
    return first
  }

  /** Forgets the files before this one. */
  dropBefore(file: number): void {
    while ((this.#files[0]?.file ?? file) < file) this.#shift()
  }

  #shift(): number {
    const { file, size } = this.#files.shift()!
    this.#bytes -= size
    return file
  }
}
