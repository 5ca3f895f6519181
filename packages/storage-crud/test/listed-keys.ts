/**
 * Compares `table.keys` on any storage with a sorted list.
 * @module
 */
import { deepStrictEqual } from 'node:assert'
import { Buffer } from 'node:buffer'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { beginBlock, type KeyRange, type PlainBlock } from '@bcos-ts/storage-crud'

const hash = (bytes: Uint8Array): Uint8Array => bytes
const LONG = 'k'.repeat(768)
const KEYS = [
  ['', ' ', '\0', '10', '9', 'A', 'a', 'a ', 'a\0', 'ab', 'north', 'Zürich', 'Ã©', 'é'],
  ['青', '青岛', '青海', '\uFEFFa', '\uFFFD', '😀', LONG, 'l'],
  Array.from({ length: 8 }, (_, at) => LONG + String(at)),
].flat()
const RANGES: readonly KeyRange[] = [
  {},
  { from: 'a', to: 'north' },
  { from: '青岛' },
  { to: '😀' },
  { to: '' },
  { from: 'z', to: 'a' },
  { prefix: '青' },
  { prefix: 'a', from: 'a ', to: 'b' },
  { from: `${LONG}3`, limit: 3 },
  { limit: 0 },
]
// The second name differs only in a character that a decoder may drop.
const NAMES = ['stock', '\uFEFFstock', 's'.repeat(300)]

const compare = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b))

const tableIn = (block: PlainBlock, name: string) =>
  block.table({ name, keyField: 'shop', valueFields: ['item'] })

async function expectKeys(block: PlainBlock, name: string, keys: ReadonlySet<string>) {
  const table = tableIn(block, name)
  for (const range of RANGES) {
    const { from = '', to, prefix = '', limit } = range
    const wanted = [...keys]
      .filter((key) => compare(key, from) >= 0 && (to === undefined || compare(key, to) < 0))
      .filter((key) => key.startsWith(prefix))
    deepStrictEqual(
      await Array.fromAsync(table.keys(range)),
      wanted.toSorted(compare).slice(0, limit),
    )
  }
  deepStrictEqual(new Set(KEYS.filter((key) => table.select(key).length > 0)), keys)
}

/** The storage must be started and empty. */
export async function expectKeysOfSortedList(storage: TableStorage): Promise<void> {
  for (const name of NAMES) await expectKeysOfBlocks(storage, name)
}

async function expectKeysOfBlocks(storage: TableStorage, name: string): Promise<void> {
  const offset = NAMES.indexOf(name)
  const keys = new Set<string>()
  for (let round = 0; round < 3; round++) {
    const block = beginBlock({ storage, hash })
    const table = tableIn(block, name)
    for (const [at, key] of KEYS.entries()) {
      if ((at + round + offset) % 3 === 0) {
        table.remove(key)
        keys.delete(key)
      } else if (!keys.has(key)) {
        table.insert(key, { item: 'pear' })
        keys.add(key)
      }
    }
    const savepoint = block.savepoint()
    for (const key of KEYS) if (table.remove(key) === 0) table.insert(key, { item: 'fig' })
    block.rollback(savepoint)
    await expectKeys(block, name, keys)
    await block.commit()
    await expectKeys(block, name, keys)
    await expectKeys(beginBlock({ storage, hash }), name, keys)
  }
}
