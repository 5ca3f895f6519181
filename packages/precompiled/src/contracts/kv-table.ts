/**
 * KVTable (protocol/tables §2): an open table with one row per key.
 * @module
 */
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { NOT_AUTHORIZED, type Table } from '@bcos-ts/protocol/internal/ports'
import { functionsOf, type NativeObject } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { entryObject } from './entry.ts'
import { checkKey, checkValues } from './limits.ts'
import { noteChangeOf, passedRow } from './passed-row.ts'
import { capacityOf } from './rows.ts'
import { tableWriter } from './table-owners.ts'
import { checkCallerMayWrite } from './write-permission.ts'

const method = functionsOf<Table>()

export const kvTableObject: NativeObject<Table> = {
  name: 'KVTable',
  summary: 'An open table used with one row for each key.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    method('get(string key) view returns (bool found, address entry)', {
      run(call, key) {
        const { self, objects, gas } = call
        const rows = self.select(key)
        gas.growMemory(capacityOf(rows))
        gas.charge('Select', rows.length)
        const [first] = rows
        if (first === undefined) return [false, ZERO_ADDRESS] as const
        return [true, objects.add(entryObject, passedRow(call, first))] as const
      },
    }),
    method('set(string key, address entry) returns (int256)', {
      permission: 'access list of the calling contract, then of the table',
      run(call, key, entry) {
        checkCallerMayWrite(call)
        const { self: table, gas, origin } = call
        const row = call.objects.get(entryObject, entry)
        checkKey(key, refuse)
        checkValues(row, refuse)
        const rows = table.select(key)
        gas.growMemory(capacityOf(rows))
        gas.charge('Select', rows.length)
        const writer = tableWriter(call, table)
        const isNew = rows.length === 0
        if (isNew) noteChangeOf(call, row)
        const count = isNew
          ? table.insert(key, passedRow(call, row, true), writer)
          : table.update(key, row, { writer })
        if (count === NOT_AUTHORIZED) {
          refuse(`Permission denied. ${origin} can't write ${table.name}`)
        }
        gas.setMemory(row.capacity() * count)
        gas.charge(isNew ? 'Insert' : 'Update', count)
        return count
      },
    }),
    method('newEntry() view returns (address)', {
      run: ({ tables, objects }) =>
        objects.add(entryObject, tables.newEntry({ replacesKey: true })),
    }),
  ],
}
