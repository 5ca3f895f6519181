/**
 * HelloWorld 0x5001 (protocol/system-contracts §15): the example contract of the C++ node. A chain has it only when its operator adds
 * it.
 * @module
 */
import { ResultCode, userTable } from '@bcos-ts/protocol/internal'
import type { Table, TableDefinition } from '@bcos-ts/protocol/ports'
import { native, type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { capacityOf, fieldOf, newRow, ownTable } from './rows.ts'

const KEY = 'hello_key'
const VALUE = 'value'

/** Opens the table of the contract. Any first call creates it. */
function openTable({ tables, rules, gas }: NativeFrame): Table {
  const name = userTable('hello_world', rules)
  const definition: TableDefinition = { name, keyField: 'key', valueFields: VALUE }
  gas.charge('OpenTable')
  if (tables.open(name) === undefined) gas.charge('CreateTable')
  return ownTable(tables, definition)
}

/** The sample contract of 2.x at 0x5001, and a short model for a contract of your own. */
export const helloWorld: NativeContract = {
  name: 'HelloWorld',
  address: 0x5001,
  // The fingerprint is fixed, because the text of this code differs between builds of this package, while 2.x defines its results.
  sameResultsAs: '0000000000005001',
  summary: 'One text that everybody may read and change.',
  memory: 'calldata',
  unknown(call) {
    openTable(call)
    return ResultCode.unknownFunction
  },
  functions: [
    native('get() view returns (string)', {
      run(call) {
        const rows = openTable(call).select(KEY)
        call.gas.growMemory(capacityOf(rows))
        call.gas.charge('Select', rows.length)
        const [row] = rows
        return row === undefined ? 'Hello World!' : fieldOf(row, VALUE)
      },
    }),
    native('set(string value) returns (int256)', {
      permission: 'access list of u_hello_world',
      run(call, value) {
        const { tables, gas, origin } = call
        const table = openTable(call)
        const rows = table.select(KEY)
        gas.growMemory(capacityOf(rows))
        gas.charge('Select', rows.length)
        const row = newRow(tables, { [VALUE]: value })
        row.set(table.keyField, KEY)
        const isNew = rows.length === 0
        const count = isNew
          ? table.insert(KEY, row, origin)
          : table.update(KEY, row, { writer: origin })
        if (count > 0) {
          gas.charge(isNew ? 'Insert' : 'Update', count)
          gas.growMemory(row.capacity() * count)
        }
        return count
      },
    }),
  ],
}
