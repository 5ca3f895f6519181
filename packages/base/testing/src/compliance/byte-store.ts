import { Buffer } from 'node:buffer'
import { compareBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import type { ByteRange, ByteReader, ByteStore, ByteWrite } from '@bcos-ts/protocol/ports'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

/** How the compliance suite gets and restarts the store under test. */
export interface ByteStoreSetup {
  /** A new, empty, not yet started store. */
  create(): Promise<ByteStore>
  /** The same store after a restart. Omit it for stores in memory. */
  readonly reopen?: () => Promise<ByteStore>
  /** Called at the end of each test, after the store was stopped. */
  readonly dispose?: () => Promise<void>
}

const ALL_BYTES = Uint8Array.from({ length: 256 }, (_, byte) => byte)

const put = (key: string, value: string): ByteWrite => ({ key: utf8(key), value: utf8(value) })
const remove = (key: string): ByteWrite => ({ key: utf8(key), value: undefined })

function read(store: Pick<ByteReader, 'get'>, key: string): string | undefined {
  const value = store.get(utf8(key))
  return value && fromUtf8(value)
}

async function keysOf(store: ByteReader, range?: ByteRange): Promise<string[]> {
  const keys: string[] = []
  for await (const [key] of store.range(range)) keys.push(fromUtf8(key))
  return keys
}

/**
 * What every engine and every layer below the rows must do (port `ByteStore`).
 *
 * @example
 * ```ts
 * describeByteStore('memory', { create: async () => createMemoryByteStore() })
 * ```
 */
export function describeByteStore(engine: string, setup: ByteStoreSetup): void {
  describe(`ByteStore compliance: ${engine}`, () => {
    let store: ByteStore

    beforeEach(async () => {
      store = await setup.create()
      await store.start()
    })

    afterEach(async () => {
      await store.stop()
      await setup.dispose?.()
    })

    it('finds nothing at first', async () => {
      expect(read(store, 'a')).toBeUndefined()
      expect(await keysOf(store)).toEqual([])
    })

    it('applies a batch in its order: of several writes to a key the last counts', async () => {
      await store.write([put('a', '1'), put('b', '1'), put('a', '2'), remove('b'), put('c', '')])
      expect(['a', 'b', 'c'].map((key) => read(store, key))).toEqual(['2', undefined, ''])
      await store.write([remove('a'), remove('never there'), put('b', '3')])
      expect(await keysOf(store)).toEqual(['b', 'c'])
    })

    it('keeps any bytes', async () => {
      await store.write([{ key: ALL_BYTES, value: ALL_BYTES }])
      expect([...(store.get(ALL_BYTES) ?? [])]).toEqual([...ALL_BYTES])
    })

    it('has taken the bytes of an entry when it asks for the next one', async () => {
      const key = new Uint8Array(1)
      const value = new Uint8Array(2000)
      function* entries(): Iterable<ByteWrite> {
        for (let i = 1; i <= 3; i++) yield { key: key.fill(i), value: value.fill(i) }
      }
      await store.write(entries())
      for (let i = 1; i <= 3; i++) expect(store.get(Uint8Array.of(i))?.at(-1)).toBe(i)
    })

    it('keeps a copy of a Buffer', async () => {
      const value = Buffer.from('old')
      await store.write([{ key: utf8('a'), value }])
      value.fill(0)
      expect(read(store, 'a')).toBe('old')
    })

    it('keeps all of several batches that overlap', async () => {
      await Promise.all(['a', 'b', 'c'].map((key) => store.write([put(key, key)])))
      expect(['a', 'b', 'c'].map((key) => read(store, key))).toEqual(['a', 'b', 'c'])
    })

    it('writes nothing of a batch that fails while it is made', async () => {
      function* broken(): Iterable<ByteWrite> {
        yield put('a', '1')
        throw new RangeError('no more')
      }
      await expect(store.write(broken())).rejects.toThrow('no more')
      expect(read(store, 'a')).toBeUndefined()
    })

    it('gives ranges in the order of the bytes', async () => {
      const keys = [[0], [0, 0], [1], [1, 255], [2], [127], [128], [255], [255, 0]]
      const bytes = keys.map((key) => Uint8Array.from(key))
      await store.write(bytes.toReversed().map((key) => ({ key, value: key })))
      const found: Uint8Array[] = []
      const range = { from: Uint8Array.of(1), to: Uint8Array.of(255) }
      for await (const [key] of store.range(range)) found.push(Uint8Array.from(key))
      expect(found).toEqual(bytes.slice(2, 7).toSorted(compareBytes))
    })

    it('shows a view what there was, whatever is written meanwhile', async () => {
      await store.write([put('a', 'old'), put('b', 'old')])
      const view = store.view()
      await store.write([put('a', 'new'), remove('b'), put('c', 'new')])
      expect(['a', 'b', 'c'].map((key) => read(view, key))).toEqual(['old', 'old', undefined])
      expect(await keysOf(view)).toEqual(['a', 'b'])
      await view.close()
      expect(read(store, 'a')).toBe('new')
    })

    it('refuses to work when it is stopped', async () => {
      await store.stop()
      expect(() => store.get(utf8('a'))).toThrow(
        expect.objectContaining({ code: 'STORAGE_NOT_OPEN' }),
      )
    })

    const { reopen } = setup
    if (reopen === undefined) return
    it('has everything after a restart', async () => {
      await store.write([put('a', '1'), put('b', '2')])
      await store.stop()
      store = await reopen()
      await store.start()
      expect(await keysOf(store)).toEqual(['a', 'b'])
      expect(read(store, 'b')).toBe('2')
    })
  })
}
