// @module-tag system
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { asyncBufferFromFile, parquetMetadataAsync, parquetReadObjects } from 'hyparquet'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { ParquetFile } from './parquet-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-parquet-'))
const path = join(folder, 'table.parquet')

beforeEach(() => void mkdirSync(folder, { recursive: true }))
afterEach(() => rmSync(folder, { recursive: true, force: true }))

it('writes columns with the type that fits all of their values', async () => {
  const names = ['name', 'count', 'price', 'code', 'huge', 'note']
  const file = new ParquetFile(path, names)
  file.add(['梨 "x"', '-5', '12.5', '007', '12345678901234567890', ''])
  file.add(['', '', '0.125', '12', '1', ''])
  file.add(['apple\n', '900719925474099312', '-3', '', '', ''])
  await file.finish()
  expect(readdirSync(folder)).toEqual(['table.parquet'])
  const buffer = await asyncBufferFromFile(path)
  expect(await parquetReadObjects({ file: buffer })).toEqual([
    {
      name: '梨 "x"',
      count: -5n,
      price: 12.5,
      code: '007',
      huge: '12345678901234567890',
      note: '',
    },
    { name: '', count: null, price: 0.125, code: '12', huge: '1', note: '' },
    { name: 'apple\n', count: 900_719_925_474_099_312n, price: -3, code: '', huge: '', note: '' },
  ])
})

it('writes groups of rows, so that large tables fit into memory', async () => {
  const file = new ParquetFile(path, ['id', 'text'])
  const text = 'x'.repeat(1000)
  for (let id = 0; id < 40_000; id++) file.add([String(id), text + id])
  await file.finish()
  const buffer = await asyncBufferFromFile(path)
  const { row_groups: groups, num_rows: rows } = await parquetMetadataAsync(buffer)
  expect([groups.length > 1, rows]).toEqual([true, 40_000n])
  const [last] = await parquetReadObjects({ file: buffer, rowStart: 39_999, rowEnd: 40_000 })
  expect(last).toEqual({ id: 39_999n, text: `${text}39999` })
})
