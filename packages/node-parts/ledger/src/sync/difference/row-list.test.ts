import { toHex } from '@bcos-ts/common'
import { suite } from '@bcos-ts/fixtures/ledger/chain-kit'
import { decodeList, encodeList, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { HashedRows } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it } from 'vitest'
import { decodeListedRow, encodeListedRow, listRows, stateRootOf, tablesOf } from './row-list.ts'

const row = { fields: [['key', 'a'] as const, ['value', '1'] as const], isRemoved: false }

describe('the list of what a block wrote', () => {
  it('comes back with tables that were only read, emptied or changed, and with their state root', () => {
    const tables: readonly HashedRows[] = [
      { table: 'c_1', keyField: 'key', rows: [row, { ...row, isRemoved: true }] },
      { table: 'c_2', keyField: 'key', rows: [] },
      { table: 'c_3', keyField: 'key', rows: [], isOnlyRead: true },
    ]
    const packet = decodeList(encodeList(listRows(tables).map(encodeListedRow)))
    const again = tablesOf(packet.items.map((_, index) => decodeListedRow(packet, index)))
    expect(again).toEqual(tables)
    const seen: string[] = []
    const root = stateRootOf(again, (message) => {
      seen.push(toHex(message))
      return suite.hash(message)
    })
    expect(root).toEqual(stateRootOf(tables, suite.hash))
    // Nothing is hashed for a table that was only read: it stands there as zeros.
    expect(seen).toHaveLength(3)
    expect(seen[2]?.endsWith(toHex(ZERO_HASH))).toBe(true)
  })
})
