/**
 * A list that only grows. Records are stored in pages of 64, each as `length (4) | block (4) | time (8) | body`.
 * Nothing depends on when it was flushed, so the same blocks always give the same bytes.
 * @module
 */
import { LruMap } from '@bcos-ts/common'
import type { Entries } from './entries.ts'
import { OpenVolume, storedVolume, type Volume, VOLUME_RECORDS } from './volume.ts'

export const PAGE_RECORDS = 64
const HEAD_BYTES = 16
/** A longer body has an entry of its own, so that pages stay small. */
const INLINE_BYTES_MAX = 1024
/** Directories in memory, about 4 KB each. */
const VOLUMES_KEPT = 2048

export interface BlockTime {
  readonly number: number
  readonly time: number
}

export interface StoredRecord extends BlockTime {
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

  /** `name` starts the keys of its entries. */
  constructor(entries: Entries, name: string, keysOf: KeysOf) {
    this.#entries = entries
    this.#name = name
    this.#keysOf = keysOf
    this.#savedCount = entries.getJson<number>(name) ?? 0
    this.#count = this.#savedCount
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

  records(page: number): readonly StoredRecord[] {
    const isLast = page === Math.floor(this.#count / PAGE_RECORDS)
    const bytes = isLast
      ? this.#page.slice(0, this.#pageBytes)
      : this.#entries.get(this.#keyOf('page', page))!
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const records: StoredRecord[] = []
    for (let at = 0; at < bytes.length;) {
      const [start, length] = [at + HEAD_BYTES, view.getUint32(at)]
      const position = page * PAGE_RECORDS + records.length
      const isInline = length <= INLINE_BYTES_MAX
      records.push({
        number: view.getUint32(at + 4),
        time: view.getFloat64(at + 8),
        body: () =>
          isInline
            ? bytes.subarray(start, start + length)
            : this.#entries.get(this.#keyOf('body', position))!,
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
      if (this.records(middle).at(-1)!.number < block) low = middle + 1
      else high = middle
    }
    return low * PAGE_RECORDS
  }

  volume(number: number): Volume {
    if (number === Math.floor(this.#count / VOLUME_RECORDS)) return this.#open
    const volume =
      this.#volumes.get(number) ?? storedVolume(this.#entries, this.#keyOf('keys', number))
    this.#volumes.set(number, volume)
    return volume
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
  #keyOf(kind: 'page' | 'body' | 'keys', number: number): string {
    return `${this.#name}/${kind}/${String(number).padStart(12, '0')}/`
  }
}
