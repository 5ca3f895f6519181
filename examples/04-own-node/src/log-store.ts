import { createHash } from 'node:crypto'
import { fstatSync, mkdirSync, readSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { join } from 'node:path'
import { bytesToText, textToBytes } from '@bcos-ts/common'
import type { ByteRange, ByteStore, ByteView, ByteWrite } from '@bcos-ts/protocol/ports'
import { CorruptStorageError } from '@bcos-ts/storage-crud'

/** Keys and values as text with one character for each byte. `null` removes the key. */
type Batch = readonly (readonly [key: string, value: string | null])[]

const checksumOf = (text: string): string => createHash('sha256').update(text).digest('hex')

/**
 * A key-value store in one file, with a line for each batch. It keeps every version of every value in memory, so it
 * suits only small chains. A reader on another thread follows the end of the file.
 */
export class LogStore implements ByteStore {
  readonly #folder: string
  readonly #isReader: boolean
  readonly #versions = new Map<
    string,
    { readonly batch: number; readonly value: string | null }[]
  >()
  #file: FileHandle | undefined
  #batches = 0
  /** End of the last complete line. */
  #offset = 0

  constructor(folder: string, { isReader = false } = {}) {
    this.#folder = folder
    this.#isReader = isReader
  }

  async start(): Promise<void> {
    mkdirSync(this.#folder, { recursive: true })
    this.#file = await open(join(this.#folder, 'batches.log'), this.#isReader ? 'r' : 'a+')
    this.#readNewLines()
    // A crash can leave the beginning of a line.
    if (!this.#isReader) await this.#file.truncate(this.#offset)
  }

  async stop(): Promise<void> {
    await this.#file?.close()
  }

  async write(writes: Iterable<ByteWrite>): Promise<void> {
    const batch: Batch = Array.from(writes, ({ key, value }) => [
      bytesToText(key),
      value === undefined ? null : bytesToText(value),
    ])
    const text = JSON.stringify(batch)
    await this.#file!.appendFile(`${checksumOf(text)} ${text}\n`, 'latin1')
    await this.#file!.datasync()
    this.#readNewLines()
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#valueOf(bytesToText(key), this.#batches)
  }

  range(range?: ByteRange): ReturnType<ByteStore['range']> {
    return this.view().range(range)
  }

  view(): ByteView {
    if (this.#isReader) this.#readNewLines()
    const batches = this.#batches
    return {
      get: (key) => this.#valueOf(bytesToText(key), batches),
      range: (range = {}) => this.#entries(range, batches),
      close: async () => {},
    }
  }

  #valueOf(key: string, batches: number): Uint8Array | undefined {
    const value = this.#versions.get(key)?.findLast(({ batch }) => batch < batches)?.value
    return typeof value === 'string' ? textToBytes(value) : undefined
  }

  async *#entries({ from, to }: ByteRange, batches: number): ReturnType<ByteStore['range']> {
    const [first = '', end] = [from && bytesToText(from), to && bytesToText(to)]
    const keys = [...this.#versions.keys()].filter(
      (key) => key >= first && (end === undefined || key < end),
    )
    for (const key of keys.toSorted()) {
      const value = this.#valueOf(key, batches)
      if (value !== undefined) yield [textToBytes(key), value]
    }
  }

  #readNewLines(): void {
    const { fd } = this.#file!
    const bytes = new Uint8Array(fstatSync(fd).size - this.#offset)
    const length = readSync(fd, bytes, 0, bytes.length, this.#offset)
    for (const line of bytesToText(bytes.subarray(0, length)).split('\n').slice(0, -1)) {
      const text = line.slice(line.indexOf(' ') + 1)
      if (!line.startsWith(checksumOf(text)))
        throw new CorruptStorageError(this.#folder, `batch ${this.#batches} is damaged`)
      const batch: Batch = JSON.parse(text)
      for (const [key, value] of batch) {
        if (!this.#versions.has(key)) this.#versions.set(key, [])
        this.#versions.get(key)?.push({ batch: this.#batches, value })
      }
      this.#batches += 1
      this.#offset += line.length + 1
    }
  }
}
