import { type ByteText, fromUtf8, textToBytes, utf8 } from '@bcos-ts/common/internal'
import type { ByteStore } from '@bcos-ts/protocol/ports'
import { ArchivedVolumes, type IndexArchive } from './archived-volumes.ts'

/** A store whose writes are visible at once, and reach the disk together. It needs no order of keys. */
export class Entries {
  readonly #store: ByteStore
  /** `undefined` removes the key. */
  #pending = new Map<ByteText, Uint8Array | undefined>()
  #writing = new Map<ByteText, Uint8Array | undefined>()
  /** Size of the values that wait for {@link flush}. */
  pendingBytes = 0

  /** The entries that have left the store. */
  readonly archived: ArchivedVolumes

  constructor(store: ByteStore, archive?: IndexArchive) {
    this.#store = store
    this.archived = new ArchivedVolumes(archive)
  }

  get(key: ByteText): Uint8Array | undefined {
    return this.#pending.get(key) ?? this.#writing.get(key) ?? this.#store.get(textToBytes(key))
  }

  set(key: ByteText, value: Uint8Array): void {
    this.#pending.set(key, value)
    this.pendingBytes += key.length + value.length
  }

  /** The value may stay readable until the next flush has ended. */
  remove(key: ByteText): void {
    this.#pending.set(key, undefined)
  }

  getJson<T>(key: ByteText): NoInfer<T> | undefined {
    const bytes = this.get(key)
    return bytes && jsonOf<T>(bytes)
  }

  setJson(key: ByteText, value: unknown): void {
    this.set(key, utf8(JSON.stringify(value)))
  }

  /** Writes all changes in one atomic batch. One call at a time. */
  async flush(): Promise<void> {
    this.#writing = this.#pending
    this.#pending = new Map()
    this.pendingBytes = 0
    await this.#store.write(
      Array.from(this.#writing, ([key, value]) => ({ key: textToBytes(key), value })),
    )
    this.#writing = new Map()
  }
}

/** For bytes that the index has written itself. */
export function jsonOf<T>(bytes: Uint8Array): NoInfer<T> {
  const value: T = JSON.parse(fromUtf8(bytes))
  return value
}
