import { bytesToText, compareText, textToBytes } from '@bcos-ts/common/internal'
import type { ByteRange, ByteStore, ByteView, ByteWrite } from '@bcos-ts/protocol/ports'
import { StorageNotOpenError } from '../errors.ts'
import { asKey, asRange, asWrite } from './store-arguments.ts'

/** A byte store in memory, for tests and simulators. Keeps its data after `stop`. */
export function createMemoryByteStore(): ByteStore {
  return new MemoryByteStore()
}

type Entries = ReadonlyMap<string, Uint8Array>

class MemoryByteStore implements ByteStore {
  /** The stored entries. Every batch replaces the map, so that existing views stay unchanged. */
  #entries: Entries = new Map()
  #isOpen = false

  start(): void {
    this.#isOpen = true
  }

  stop(): void {
    this.#isOpen = false
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#open()
      .get(bytesToText(asKey(key)))
      ?.slice()
  }

  range(range?: ByteRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    return rangeOf(this.#open(), asRange(range))
  }

  async write(batch: Iterable<ByteWrite>): Promise<void> {
    const next = new Map(this.#open())
    for (const write of batch) {
      const { key, value } = asWrite(write)
      if (value === undefined) next.delete(bytesToText(key))
      else next.set(bytesToText(key), new Uint8Array(value))
    }
    this.#entries = next
  }

  view(): ByteView {
    const entries = this.#open()
    return {
      get: (key) => entries.get(bytesToText(asKey(key)))?.slice(),
      range: (range) => rangeOf(entries, asRange(range)),
      close: async () => {},
    }
  }

  #open(): Entries {
    if (!this.#isOpen) throw new StorageNotOpenError('memory')
    return this.#entries
  }
}

async function* rangeOf(
  entries: Entries,
  { from, to }: ByteRange,
): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
  const first = from && bytesToText(from)
  const end = to && bytesToText(to)
  for (const key of [...entries.keys()].toSorted(compareText)) {
    if (first !== undefined && compareText(key, first) < 0) continue
    if (end !== undefined && compareText(key, end) >= 0) return
    const value = entries.get(key)
    if (value !== undefined) yield [textToBytes(key), value.slice()]
  }
}
