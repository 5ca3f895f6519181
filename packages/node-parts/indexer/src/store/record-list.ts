/**
 * A list that only grows. Records are stored in pages of 64, each as `length (4) | block (4) | time (8) | body`.
 * Nothing depends on when it was flushed, so the same blocks always give the same bytes.
 * @module
 */
import { LruMap } from '@bcos-ts/common/internal'
import type { VolumeFile } from './archived-volumes.ts'
import type { Entries } from './entries.ts'
import { OpenVolume, pageKeysOf, storedVolume, type Volume, VOLUME_RECORDS } from './volume.ts'

export const PAGE_RECORDS = 64
const HEAD_BYTES = 16
/** A longer body has an entry of its own, so that pages stay small. */
const INLINE_BYTES_MAX = 1024
/** Directories in memory, about 4 KB each. */
const VOLUMES_KEPT = 2048
const FILES_KEPT = 256
const VOLUME_PAGES = VOLUME_RECORDS / PAGE_RECORDS
/** A search loads the whole file of a volume. Long bodies beyond this size stay in the index. */
const ARCHIVED_BODY_BYTES = 16_777_216

interface ArchivedVolume extends VolumeFile {
  /** The block of the last record of each page. */
  readonly lastBlocks: readonly number[]
}

export interface BlockTime {
  readonly number: number
  readonly time: number
}

export interface StoredRecord extends BlockTime {
  /** Of the body. */
  readonly length: number
  body(): Uint8Array
}

/** Adds the search keys of a body. */
export type KeysOf = (body: Uint8Array, keys: Pick<OpenVolume, 'add'>) => void

export class RecordList {
  readonly #entries: Entries
  readonly #name: string
  readonly #keysOf: KeysOf
  readonly #volumes = new LruMap<number, Volume>(VOLUMES_KEPT)
  readonly #page = new Uint8Array(PAGE_RECORDS * (HEAD_BYTES + INLINE_BYTES_MAX))
  readonly #view = new DataView(this.#page.buffer)
  #pageBytes = 0
  #open = new OpenVolume()
  #count: number
  #savedCount: number
  /** The number of volumes that are in the archive. They are the oldest ones. */
  #archived: number
  readonly #files = new LruMap<number, ArchivedVolume>(FILES_KEPT)

  /** `name` starts the keys of its entries. */
  constructor(entries: Entries, name: string, keysOf: KeysOf) {
    this.#entries = entries
    this.#name = name
    this.#keysOf = keysOf
    this.#savedCount = entries.getJson<number>(name) ?? 0
    this.#count = this.#savedCount
    this.#archived = entries.getJson<number>(`${name}/archived`) ?? 0
    if (this.#count % PAGE_RECORDS > 0) {
      const last = entries.get(this.#keyOf('page', Math.floor(this.#count / PAGE_RECORDS)))!
      this.#page.set(last)
      this.#pageBytes = last.length
    }
    const first = this.#count - (this.#count % VOLUME_RECORDS)
    for (let at = first; at < this.#count; at += PAGE_RECORDS) {
      for (const record of this.records(at / PAGE_RECORDS)) this.#addKeys(record, record.body())
    }
  }

  get count(): number {
    return this.#count
  }

  /** The body is copied. `keysOf` is a shortcut to the same keys as those of the list. */
  append(block: BlockTime, body: Uint8Array, keysOf?: KeysOf): void {
    const at = this.#pageBytes
    const isInline = body.length <= INLINE_BYTES_MAX
    this.#view.setUint32(at, body.length)
    this.#view.setUint32(at + 4, block.number)
    this.#view.setFloat64(at + 8, block.time)
    if (isInline) this.#page.set(body, at + HEAD_BYTES)
    else this.#entries.set(this.#keyOf('body', this.#count), new Uint8Array(body))
    this.#pageBytes += HEAD_BYTES + (isInline ? body.length : 0)
    this.#addKeys(block, body, keysOf)
    this.#count += 1
    if (this.#count % PAGE_RECORDS > 0) return
    this.#savePage()
    this.#pageBytes = 0
    if (this.#count % VOLUME_RECORDS > 0) return
    this.#open.store(this.#entries, this.#keyOf('keys', this.#count / VOLUME_RECORDS - 1))
    this.#open = new OpenVolume()
  }

  /** Passes what is only in memory to the entries. */
  save(): void {
    if (this.#count === this.#savedCount) return
    if (this.#pageBytes > 0) this.#savePage()
    this.#entries.setJson(this.#name, this.#count)
    this.#savedCount = this.#count
  }

  /** A page of an archived volume must have been loaded: see {@link loading}. */
  records(page: number): readonly StoredRecord[] {
    const volume = Math.floor(page / VOLUME_PAGES)
    const isLast = page === Math.floor(this.#count / PAGE_RECORDS)
    const bytes = isLast
      ? this.#page.slice(0, this.#pageBytes)
      : this.#read(volume, this.#keyOf('page', page))
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const records: StoredRecord[] = []
    for (let at = 0; at < bytes.length;) {
      const [start, length] = [at + HEAD_BYTES, view.getUint32(at)]
      const position = page * PAGE_RECORDS + records.length
      const isInline = length <= INLINE_BYTES_MAX
      records.push({
        number: view.getUint32(at + 4),
        time: view.getFloat64(at + 8),
        length,
        body: () =>
          isInline
            ? bytes.subarray(start, start + length)
            : this.#read(volume, this.#keyOf('body', position)),
      })
      at = start + (isInline ? length : 0)
    }
    return records
  }

  /** The first position of the page that has the first record of a block, or would have it. */
  pageOfBlock(block: number): number {
    let [low, high] = [0, Math.ceil(this.#count / PAGE_RECORDS)]
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      if (this.#lastBlockOf(middle) < block) low = middle + 1
      else high = middle
    }
    return low * PAGE_RECORDS
  }

  volume(number: number): Volume {
    if (number === Math.floor(this.#count / VOLUME_RECORDS)) return this.#open
    const volume =
      this.#volumes.get(number) ??
      storedVolume(this.#entries, this.#keyOf('keys', number), (key) => this.#read(number, key))
    this.#volumes.set(number, volume)
    return volume
  }

  /** `undefined` when the volume with this position can be read now. Otherwise ask again when it has resolved. */
  loading(position: number): Promise<void> | undefined {
    const file = this.#fileOf(Math.floor(position / VOLUME_RECORDS))
    const { archived } = this.#entries
    return file === undefined || archived.entriesOf(file) !== undefined
      ? undefined
      : archived.load(file)
  }

  /** The last block of the oldest volume outside of the archive; `Infinity` while that volume is not full. */
  nextToArchive(): number {
    const isFull = (this.#archived + 1) * VOLUME_RECORDS <= this.#count
    return isFull ? this.volume(this.#archived).extent.toBlock : Infinity
  }

  /** Writes that volume into the archive. The result removes it from the entries. */
  async copyToArchive(): Promise<() => void> {
    const number = this.#archived
    const pages = Array.from({ length: VOLUME_PAGES }, (_, page) => number * VOLUME_PAGES + page)
    const keys = [
      ...pageKeysOf(this.#entries, this.#keyOf('keys', number)),
      ...pages.map((page) => this.#keyOf('page', page)),
    ]
    const moved = new Map(keys.map((key) => [key, this.#read(number, key)]))
    let room = ARCHIVED_BODY_BYTES
    const lastBlocks = pages.map((page) => {
      const records = this.records(page)
      for (const [at, record] of records.entries()) {
        if (room < 0 || record.length <= INLINE_BYTES_MAX) continue
        moved.set(this.#keyOf('body', page * PAGE_RECORDS + at), record.body())
        room -= record.length
      }
      return records.at(-1)!.number
    })
    const file: ArchivedVolume = { ...(await this.#entries.archived.add(moved)), lastBlocks }
    return () => {
      for (const key of moved.keys()) this.#entries.remove(key)
      this.#entries.setJson(this.#keyOf('file', number), file)
      this.#archived = number + 1
      this.#entries.setJson(`${this.#name}/archived`, this.#archived)
    }
  }

  #fileOf(volume: number): ArchivedVolume | undefined {
    if (volume >= this.#archived) return undefined
    const file =
      this.#files.get(volume) ?? this.#entries.getJson<ArchivedVolume>(this.#keyOf('file', volume))!
    this.#files.set(volume, file)
    return file
  }

  #read(volume: number, key: string): Uint8Array {
    const file = this.#fileOf(volume)
    return (file && this.#entries.archived.entriesOf(file)?.get(key)) ?? this.#entries.get(key)!
  }

  #lastBlockOf(page: number): number {
    const file = this.#fileOf(Math.floor(page / VOLUME_PAGES))
    return file?.lastBlocks[page % VOLUME_PAGES] ?? this.records(page).at(-1)!.number
  }

  #addKeys({ number, time }: BlockTime, body: Uint8Array, keysOf = this.#keysOf): void {
    this.#open.next(number, time)
    keysOf(body, this.#open)
  }

  #savePage(): void {
    const key = this.#keyOf('page', Math.floor((this.#count - 1) / PAGE_RECORDS))
    this.#entries.set(key, this.#page.slice(0, this.#pageBytes))
  }

  /** Keys ascend, which saves LevelDB most of its compactions. */
  #keyOf(kind: 'page' | 'body' | 'keys' | 'file', number: number): string {
    return `${this.#name}/${kind}/${String(number).padStart(12, '0')}/`
  }
}
