import { concatBytes, equalBytes, fromUtf8, SerialQueue, utf8 } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  NewerDataError,
} from '@bcos-ts/protocol/internal'
import { quickCheck } from '../driver/sealed-record.ts'
import { BATCH_PREFIX } from './batch-log.ts'
import { type Context, otherLog } from './context.ts'
import { decodeStored } from './damage.ts'
import { LOG_FORMAT } from './log-state.ts'
import {
  type Certificate,
  certificateOf,
  decodeSignedManifest,
  encodeCertificate,
  isPartOf,
  PART_BYTES,
  partOf,
} from './snapshot.ts'

export const INDEX_KEY = 'snapshot'
const KEYS_IN_A_REMOVAL = 1000

/** The keys with this prefix and a number from `start` up to, but without, `end`. */
interface KeyRange {
  readonly prefix: string
  readonly start: number
  readonly end: number
}

interface Index {
  readonly newest: Certificate | undefined
  readonly firstBatch: number
  readonly obsolete: readonly KeyRange[]
}

const prefixOf = (batch: number): string => `snapshot/${batch}/`

function partsOf({ header, partHashes }: Certificate): KeyRange {
  return { prefix: prefixOf(header.number), start: 0, end: partHashes.length }
}

/**
 * The stored snapshots, and the start of the stored log. One record is the index: `[format, certificate, first batch, [[prefix, start,
 * end], …], checksum]`. The index names the newest snapshot only when all its parts are durable. It also lists the ranges of keys that a
 * start does not need. Keys are listed there before they are written, so that a crash leaves no stray ones behind.
 */
export class SnapshotStore {
  readonly #context: Context
  readonly #writes = new SerialQueue()
  #newest: Certificate | undefined
  #firstBatch = 1
  #obsolete: readonly KeyRange[] = []

  constructor(context: Context) {
    this.#context = context
  }

  get newest(): Certificate | undefined {
    return this.#newest
  }

  /** The first batch that the store has. */
  get firstBatch(): number {
    return this.#firstBatch
  }

  /** Reads the index of the snapshots. Throws for a damaged index, and for that of another log. */
  open(): void {
    const record = this.#context.store.get(INDEX_KEY)
    if (record === undefined) return
    const { newest, firstBatch, obsolete } = decodeStored(INDEX_KEY, () => this.#decode(record))
    if (newest !== undefined && !equalBytes(newest.logId, this.#context.logId)) throw otherLog()
    this.#newest = newest
    this.#firstBatch = firstBatch
    this.#obsolete = obsolete
  }

  /** Notes that the log begins with a backup, and so has no batch 1. */
  beginAfterBackup(): void {
    this.#firstBatch = Math.max(this.#firstBatch, 2)
  }

  has(batch: number): boolean {
    const isKept = this.#obsolete.some(({ prefix }) => prefix === prefixOf(batch))
    return batch === this.#newest?.header.number || isKept
  }

  part(batch: number, index: number): Uint8Array | undefined {
    return this.#context.store.get(`${prefixOf(batch)}${index}`)
  }

  /** The state of the application in a stored snapshot, or `undefined` if a part is missing or damaged. */
  read(certificate: Certificate): Uint8Array | undefined {
    const data = new Uint8Array(certificate.size)
    for (const index of certificate.partHashes.keys()) {
      const part = this.part(certificate.header.number, index)
      if (part === undefined || !isPartOf(certificate, { index, part }, this.#context))
        return undefined
      partOf(data, index).set(part)
    }
    return data
  }

  /**
   * Makes this snapshot the newest, or repairs the newest. `head` is the last stored batch, which is an earlier one for a
   * fetched snapshot.
   */
  add(certificate: Certificate, data: Uint8Array, head: number): Promise<void> {
    return this.#writes.run(async () => {
      const batch = certificate.header.number
      const newest = this.#newest?.header.number ?? 0
      if (batch <= newest) return batch < newest ? undefined : this.#writeParts(batch, data)
      const parts = partsOf(certificate)
      const others = this.#obsolete.filter(({ prefix }) => prefix !== parts.prefix)
      await this.#writeIndex(this.#newest, this.#firstBatch, [...others, parts])
      await this.#writeParts(batch, data)
      if (this.#newest !== undefined) others.push(partsOf(this.#newest))
      if (head < batch)
        others.push({ prefix: BATCH_PREFIX, start: this.#firstBatch, end: head + 1 })
      await this.#writeIndex(certificate, head < batch ? batch + 1 : this.#firstBatch, others)
    })
  }

  /** Removes the batches before `firstBatch` that the newest snapshot contains, and older snapshots except the `pinned`. */
  drop(firstBatch: number, pinned: readonly number[]): Promise<void> {
    return this.#writes.run(async () => {
      const start = this.#firstBatch
      const end = Math.max(start, Math.min(firstBatch, (this.#newest?.header.number ?? 0) + 1))
      const prefixes = new Set(pinned.map(prefixOf))
      const unneeded = this.#obsolete.filter(({ prefix }) => !prefixes.has(prefix))
      if (end === start && unneeded.length === 0) return
      for (const range of [...unneeded, { prefix: BATCH_PREFIX, start, end }])
        await this.#remove(range)
      const kept = this.#obsolete.filter(({ prefix }) => prefixes.has(prefix))
      await this.#writeIndex(this.#newest, end, kept)
    })
  }

  /** Decodes the index, or returns `undefined` if its checksum is wrong. A stored index can lack the checksum. */
  #decode(record: Uint8Array): Index | undefined {
    const items = decodeList(record)
    const format = items.number(0)
    if (format > LOG_FORMAT)
      throw new NewerDataError('the snapshot of this member', format, LOG_FORMAT)
    const content = concatBytes(...[0, 1, 2, 3].map((i) => items.raw(i)))
    if (items.length > 4 && !equalBytes(items.bytes(4), quickCheck(content))) return undefined
    const ranges = items.list(3)
    const signed = items.isList(1) ? decodeSignedManifest(items.raw(1), this.#context) : undefined
    return {
      newest: signed && certificateOf(signed, this.#context),
      firstBatch: items.number(2),
      obsolete: ranges.items
        .map((_, i) => ranges.list(i))
        .map((row) => ({
          prefix: fromUtf8(row.bytes(0)),
          start: row.number(1),
          end: row.number(2),
        })),
    }
  }

  async #writeParts(batch: number, data: Uint8Array): Promise<void> {
    for (let index = 0; index * PART_BYTES < data.length; index++) {
      await this.#context.store.put(`${prefixOf(batch)}${index}`, partOf(data, index).slice())
    }
  }

  async #remove({ prefix, start, end }: KeyRange): Promise<void> {
    for (let first = start; first < end; first += KEYS_IN_A_REMOVAL) {
      const length = Math.min(KEYS_IN_A_REMOVAL, end - first)
      await this.#context.store.remove(Array.from({ length }, (_, i) => `${prefix}${first + i}`))
    }
  }

  async #writeIndex(
    newest: Certificate | undefined,
    firstBatch: number,
    obsolete: readonly KeyRange[],
  ): Promise<void> {
    const ranges = obsolete.map(({ prefix, start, end }) =>
      encodeList([encodeBytes(utf8(prefix)), encodeInteger(start), encodeInteger(end)]),
    )
    const items = [
      encodeInteger(newest?.state.format ?? 1),
      newest === undefined ? encodeInteger(0) : encodeCertificate(newest),
      encodeInteger(firstBatch),
      encodeList(ranges),
    ]
    const index = encodeList([...items, encodeBytes(quickCheck(concatBytes(...items)))])
    await this.#context.store.put(INDEX_KEY, index)
    this.#newest = newest
    this.#firstBatch = firstBatch
    this.#obsolete = obsolete
  }
}
