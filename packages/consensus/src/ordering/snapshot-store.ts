import { equalBytes, fromUtf8, utf8 } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  NewerDataError,
} from '@bcos-ts/protocol'
import { InvalidOrdererError } from '../errors.ts'
import { BATCH_PREFIX } from './batch-log.ts'
import { type Context, otherLog } from './context.ts'
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
  isPartOf,
  partOf,
} from './snapshot.ts'

const FORMAT = 1
const INDEX_KEY = 'snapshot'
const KEYS_IN_A_REMOVAL = 1000

/** The keys with this prefix and a number from `start` up to, but without, `end`. */
interface KeyRange {
  readonly prefix: string
  readonly start: number
  readonly end: number
}

const prefixOf = (batch: number): string => `snapshot/${batch}/`

function partsOf({ header, partHashes }: Certificate): KeyRange {
  return { prefix: prefixOf(header.number), start: 0, end: partHashes.length }
}

/**
 * The stored snapshots, and the start of the stored log. One record is the index:
 * `[format, certificate, first batch, [[prefix, start, end], …]]`. It names the newest snapshot only when all parts are
 * durable. It lists the keys that a start does not need before they are written, so that a crash leaves none behind.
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

  open(): void {
    const index = this.#context.store.get(INDEX_KEY)
    if (index === undefined) return
    const items = decodeList(index)
    const format = items.number(0)
    if (format > FORMAT) throw new NewerDataError('the snapshot of this member', format, FORMAT)
    const newest = items.isList(1) ? decodeCertificate(items.raw(1), this.#context) : undefined
    if (newest !== undefined && !equalBytes(newest.logId, this.#context.logId)) throw otherLog()
    const ranges = items.list(3)
    this.#newest = newest
    this.#firstBatch = items.number(2)
    this.#obsolete = ranges.items
      .map((_, i) => ranges.list(i))
      .map((row) => ({ prefix: fromUtf8(row.bytes(0)), start: row.number(1), end: row.number(2) }))
  }

  part(batch: number, index: number): Uint8Array | undefined {
    return this.#context.store.get(`${prefixOf(batch)}${index}`)
  }

  /** The state of the application in a stored snapshot. */
  read(certificate: Certificate): Uint8Array {
    const data = new Uint8Array(certificate.size)
    for (const index of certificate.partHashes.keys()) {
      const part = this.part(certificate.header.number, index)
      if (part === undefined || !isPartOf(certificate, { index, part }, this.#context)) {
        throw new InvalidOrdererError(
          `part ${index} of its snapshot is missing or damaged; with an empty store, it fetches one from the others`,
        )
      }
      partOf(data, index).set(part)
    }
    return data
  }

  /** Makes this snapshot the newest. `head` is the last stored batch, which is an earlier one for a fetched snapshot. */
  add(certificate: Certificate, data: Uint8Array, head: number): Promise<void> {
    return this.#writes.run(async () => {
      const batch = certificate.header.number
      if (batch <= (this.#newest?.header.number ?? 0)) return
      const parts = partsOf(certificate)
      const others = this.#obsolete.filter(({ prefix }) => prefix !== parts.prefix)
      await this.#writeIndex(this.#newest, this.#firstBatch, [...others, parts])
      for (let index = 0; index < parts.end; index++) {
        await this.#context.store.put(`${parts.prefix}${index}`, partOf(data, index).slice())
      }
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
    const index = encodeList([
      encodeInteger(FORMAT),
      newest === undefined ? encodeInteger(0) : encodeCertificate(newest),
      encodeInteger(firstBatch),
      encodeList(ranges),
    ])
    await this.#context.store.put(INDEX_KEY, index)
    this.#newest = newest
    this.#firstBatch = firstBatch
    this.#obsolete = obsolete
  }
}
