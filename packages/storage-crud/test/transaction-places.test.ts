import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { compareText } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { expect, it, onTestFinished } from 'vitest'
import { createLevelReader, createLevelStorage } from '../src/drivers/level.ts'

const VECTORS = join(import.meta.dirname, '..', 'vectors')
const TABLE = SystemTableName.txHashToBlock

type Written = [string, string, [number, number, boolean, Record<string, string>][]]

const written: Written[] = JSON.parse(
  gunzipSync(readFileSync(join(VECTORS, 'database-rows.json.gz'))).toString(),
)
const ROWS: RowsOfKey[] = written.map(([table, key, rows]) => ({
  table,
  key,
  rows: rows.map(([id, blockNumber, isRemoved, fields]) => {
    return { id, blockNumber, isRemoved, fields: new Map(Object.entries(fields)) }
  }),
}))

async function open(format: number) {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-places-'))
  cpSync(join(VECTORS, `database-${format}`), path, { recursive: true })
  const storage = createLevelStorage({ path, isShared: true })
  const reader = createLevelReader({ path })
  await storage.start()
  await reader.start()
  onTestFinished(async () => {
    await reader.stop()
    await storage.stop()
    rmSync(path, { recursive: true })
  })
  const formatOf = () => Number(readFileSync(join(path, 'HEAD'), 'latin1').split(' ')[1])
  return { storage, reader, formatOf }
}

async function listOf(rows: AsyncIterable<RowsOfKey> | undefined): Promise<RowsOfKey[]> {
  const list: RowsOfKey[] = []
  for await (const one of rows ?? []) list.push(one)
  return list
}

const sorted = (rows: readonly RowsOfKey[]): RowsOfKey[] =>
  rows.toSorted(
    (a, b) =>
      a.table.length - b.table.length || compareText(a.table, b.table) || compareText(a.key, b.key),
  )

function placeOf(key: string, fields: Record<string, string> = {}, isRemoved = false): RowsOfKey {
  const all = new Map(Object.entries({ value: '4', index: '0', hash: key, ...fields }))
  return { table: TABLE, key, rows: [{ id: 2 ** 40, blockNumber: 4, isRemoved, fields: all }] }
}

it.each([4, 5])('opens a database of format %i whole', async (format) => {
  const { storage } = await open(format)
  expect(await listOf(storage.scan())).toEqual(ROWS)
  for (const { table, key, rows } of ROWS) expect(storage.select(table, key)).toEqual(rows)
})

it('keeps format 4 until it writes, so that an older release can open what was only read', async () => {
  const { storage, formatOf } = await open(4)
  await listOf(storage.scan())
  expect(formatOf()).toBe(4)
  await storage.rewrite([placeOf('ab'.repeat(32))])
  expect(formatOf()).toBe(6)
})

it.each([4, 5])(
  'finds old and new transactions once, and in order, in format %i',
  async (format) => {
    const { storage, reader } = await open(format)
    const replaced = ROWS.find(({ table }) => table === TABLE)!.key
    const writes = [
      placeOf(replaced),
      placeOf('00'.repeat(32), { index: '999' }),
      placeOf('80'.repeat(32), { value: '007' }),
      placeOf('81'.repeat(32), { index: '-1' }),
      placeOf('82'.repeat(32), { hash: 'other' }),
      placeOf('83'.repeat(32), { note: '' }),
      placeOf('84'.repeat(32), {}, true),
      placeOf('85'.repeat(32), { value: '1e21', index: '2.5' }),
      placeOf('ff'.repeat(32)),
      placeOf('AB'.repeat(32)),
      placeOf('no hash'),
    ]
    await storage.commit({ blockNumber: 4, writes })
    const all = sorted([...ROWS.filter(({ key }) => key !== replaced), ...writes])
    for (const { table, key, rows } of all) expect(storage.select(table, key)).toEqual(rows)
    expect(storage.select(TABLE, '01'.repeat(32))).toEqual([])
    expect(sorted(await listOf(storage.scan()))).toEqual(all)
    const [view, snapshot] = [reader.latest(), storage.snapshot!()]
    expect(await listOf(view.scanInOrder?.([]))).toEqual(all)
    for (const from of ['', '8', '82'.repeat(32), `${'82'.repeat(32)}0`, 'c', 'g']) {
      const wanted = all.filter(({ table, key }) => table === TABLE && key >= from)
      expect(await listOf(snapshot.rowsOf?.(TABLE, from)), from).toEqual(wanted)
    }
    await Promise.all([view.close(), snapshot.close()])
  },
)
