import { existsSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'
import { placeOf } from '../drivers/place.ts'
import { rowsOfPiece, snapshotPieces } from './index.ts'
import { sortedRows } from './sorted-rows.ts'

function rowsOf(table: string, key: string, fields: Readonly<Record<string, string>>): RowsOfKey {
  return {
    table,
    key,
    rows: [{ id: 7, blockNumber: 3, isRemoved: false, fields: new Map(Object.entries(fields)) }],
  }
}

async function* stream(rows: readonly RowsOfKey[]): AsyncIterable<RowsOfKey> {
  yield* rows
}

async function collect<T>(values: AsyncIterable<T>): Promise<readonly T[]> {
  const all: T[] = []
  for await (const one of values) all.push(one)
  return all
}

const piecesOf = async (rows: readonly RowsOfKey[]): Promise<readonly string[]> =>
  (await collect(snapshotPieces(stream(rows)))).map(toHex)

describe('pieces of a snapshot', () => {
  it('do not depend on the order of fields, signatures, or the proof of a node', async () => {
    const one = [
      rowsOf('_sys_current_state_', 'commit_proof', { value: 'mine' }),
      rowsOf('_sys_hash_2_block_', 'ab', { hash: 'ab', value: 'block with signatures 1 2 3' }),
      rowsOf('u_fruit', 'apple', { name: 'apple', price: '5' }),
    ]
    const other = [
      rowsOf('_sys_hash_2_block_', 'ab', { value: 'block with signatures 2 3 4', hash: 'ab' }),
      rowsOf('u_fruit', 'apple', { price: '5', name: 'apple' }),
    ]
    expect(await piecesOf(one)).toEqual(await piecesOf(other))
    const changed = [other[0]!, rowsOf('u_fruit', 'apple', { price: '6', name: 'apple' })]
    expect(await piecesOf(changed)).not.toEqual(await piecesOf(other))
  })

  it('contain all rows', async () => {
    const rows = Array.from({ length: 3000 }, (_, i) =>
      rowsOf('u_many', String(10_000 + i), { text: 'x'.repeat(1000) }),
    )
    const pieces = await collect(snapshotPieces(stream(rows)))
    expect(pieces.length).toBeGreaterThan(1)
    expect(pieces.flatMap(rowsOfPiece)).toEqual(rows)
  })
})

describe('sorting rows', () => {
  it('gives the order of a database, also when the rows do not fit into memory', async () => {
    const rows = Array.from({ length: 500 }, (_, i) =>
      rowsOf(i % 3 === 0 ? 'u_a' : 'c_longer', String((i * 7919) % 1000), { value: String(i) }),
    )
    const folder = join(mkdtempSync(join(tmpdir(), 'bcos-ts-sort-')), 'runs')
    const sorted = await collect(sortedRows(stream(rows), { folder, bytesMax: 30_000 }))
    const places = sorted.map(({ table, key }) => placeOf(table, key))
    expect(sorted).toHaveLength(rows.length)
    expect(places).toEqual(places.toSorted((a, b) => (a < b ? -1 : 1)))
    expect(existsSync(folder)).toBe(false)
  })
})
