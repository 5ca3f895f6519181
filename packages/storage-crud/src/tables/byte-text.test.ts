import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToText, fromUtf8, textToBytes, utf8 } from '@bcos-ts/common/internal'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createLevelStorage } from '../drivers/level.ts'
import { createMemoryStorage } from '../drivers/memory.ts'
import { createBlockTables } from './block-tables.ts'

const WIDE = '五元'
/** What is left of it in one byte for each character. */
const CUT = bytesToText(textToBytes(WIDE))
const FRUIT = { name: 'u_fruit', keyField: 'name', valueFields: 'price' }
const refusal = expect.objectContaining({ code: 'STATE_NOT_BYTE_TEXT' })

const tablesOf = (storage: TableStorage) =>
  createBlockTables({ storage, parentNumber: -1, hash: (bytes) => bytes })

const write = (table: string, key: string, field: string, value: string) => {
  const fields = new Map([[field, value]])
  return { table, key, rows: [{ id: 1, blockNumber: 0, isRemoved: false, fields }] }
}

describe.each(['memory', 'LevelDB'])('text with characters above 255, in %s,', (engine) => {
  async function started(): Promise<TableStorage> {
    const path = mkdtempSync(join(tmpdir(), 'bcos-ts-text-'))
    const storage = engine === 'memory' ? createMemoryStorage() : createLevelStorage({ path })
    await storage.start()
    onTestFinished(async () => {
      await storage.stop()
      rmSync(path, { recursive: true })
    })
    return storage
  }

  it('is refused by the tables of a block, and stored as UTF-8', async () => {
    const storage = await started()
    const block = tablesOf(storage)
    for (const part of ['name', 'keyField', 'valueFields']) {
      expect(() => block.create({ ...FRUIT, [part]: WIDE }, undefined)).toThrow(refusal)
    }
    expect(() => block.open(WIDE)).toThrow(refusal)
    block.create(FRUIT, undefined)
    const table = block.open(FRUIT.name)!
    const row = block.newEntry()
    expect(() => row.set('price', WIDE)).toThrow(refusal)
    expect(() => row.set(WIDE, '5')).toThrow(refusal)
    row.set('price', bytesToText(utf8(WIDE)))
    expect(() => table.insert('😀', row, undefined)).toThrow(refusal)
    expect(() => table.update(WIDE, row, { writer: undefined })).toThrow(refusal)
    expect(() => table.remove(WIDE, { writer: undefined })).toThrow(refusal)
    table.insert('apple', row, undefined)
    await storage.commit(block.finish(0))
    const [apple] = storage.select(FRUIT.name, 'apple')
    expect(fromUtf8(textToBytes(apple!.fields.get('price')!))).toBe(WIDE)
  })

  it('is refused in a batch, and finds no other key', async () => {
    const storage = await started()
    const good = write('u_fruit', CUT, 'price', '5')
    for (const bad of [
      write(WIDE, 'apple', 'price', '5'),
      write('u_fruit', WIDE, 'price', '5'),
      write('u_fruit', 'apple', WIDE, '5'),
      write('u_fruit', 'apple', 'price', WIDE),
    ]) {
      await expect(storage.commit({ blockNumber: 0, writes: [good, bad] })).rejects.toEqual(refusal)
    }
    expect(storage.select('u_fruit', CUT)).toEqual([])
    await storage.commit({ blockNumber: 0, writes: [good] })
    expect(storage.select('u_fruit', WIDE)).toEqual([])
  })
})
