/**
 * CRUD 0x1002 (protocol/system-contracts §3): rows of user tables, with entries and conditions as JSON text.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { ResultCode, SystemTableName, userTable } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { Condition, Entry, Table } from '@bcos-ts/protocol/ports'
import { builtIn } from '../framework/built-in-function.ts'
import { CodeWord, type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { styledRows } from '../json/write.ts'
import { readCondition, readEntry } from './crud-json.ts'
import { checkKey, checkValues } from './limits.ts'
import { fieldOf, systemTable } from './rows.ts'
import { tableWriter } from './table-owners.ts'

const permission = 'access list of the table'

/** Opens the table and calls the function with it. Charged even when the table does not exist. */
function withTable<T>(
  { tables, gas }: NativeFrame,
  name: ByteText,
  go: (table: Table) => T,
): T | CodeWord {
  const table = tables.open(name)
  gas.charge('OpenTable')
  return table === undefined ? new CodeWord(ResultCode.tableMissing) : go(table)
}

function insert(call: NativeFrame, table: Table, key: ByteText, entryText: ByteText): number {
  const entry = readEntry(call, entryText)
  if (entry === undefined) return ResultCode.invalidEntryJson
  checkValues(entry)
  const count = table.insert(key, entry, tableWriter(call, table))
  if (count > 0) chargeWrite(call, 'Insert', entry, count)
  return count
}

interface UpdateRequest {
  readonly key: ByteText
  readonly entryText: ByteText
  readonly conditionText: ByteText
}

function update(call: NativeFrame, table: Table, request: UpdateRequest): number {
  const entry = readEntry(call, request.entryText)
  if (entry === undefined) return ResultCode.invalidEntryJson
  if (call.rules.checksArguments && entry.get(table.keyField) !== undefined) {
    return ResultCode.keyInUpdate
  }
  const condition = readCondition(call, request.conditionText)
  if (typeof condition === 'number') return condition
  checkValues(entry)
  const count = table.update(request.key, entry, { condition, writer: tableWriter(call, table) })
  if (count > 0) chargeWrite(call, 'Update', entry, count)
  return count
}

function chargeWrite(
  { gas }: NativeFrame,
  operation: 'Insert' | 'Update',
  entry: Entry,
  count: number,
): void {
  gas.charge(operation, count)
  gas.growMemory(entry.capacity() * count)
}

/** The part of a query after its condition has been read. */
function withCondition<T>(
  call: NativeFrame,
  text: ByteText,
  go: (condition: Condition) => T,
): T | CodeWord {
  const condition = readCondition(call, text)
  return typeof condition === 'number' ? new CodeWord(condition) : go(condition)
}

/** The stored name of a table to read: that of a user table, except that the catalogue can be read under its own name. */
function readableTable({ rules }: NativeFrame, name: ByteText): string {
  return name === SystemTableName.tables ? name : userTable(name, rules)
}

export const crud: NativeContract = {
  name: 'CRUD',
  address: NativeNumber.crud,
  summary: 'Rows of user tables, with entries and conditions as JSON text.',
  memory: 'calldata',
  unknown: ResultCode.unknownFunction,
  functions: [
    builtIn('insert(string table, string key, string entry, string ignored) returns (int256)', {
      administers: false,
      permission,
      run(call, name, key, entry) {
        checkKey(key)
        return withTable(call, userTable(name, call.rules), (table) =>
          insert(call, table, key, entry),
        )
      },
    }),
    builtIn(
      'update(string table, string key, string entry, string condition, string ignored) returns (int256)',
      {
        administers: false,
        permission,
        run: (call, ...[name, key, entryText, conditionText]) =>
          withTable(call, userTable(name, call.rules), (table) =>
            update(call, table, { key, entryText, conditionText }),
          ),
      },
    ),
    builtIn('remove(string table, string key, string condition, string ignored) returns (int256)', {
      administers: false,
      permission,
      run: (call, name, key, text) =>
        withTable(call, userTable(name, call.rules), (table) =>
          withCondition(call, text, (condition) => {
            const count = table.remove(key, { condition, writer: tableWriter(call, table) })
            if (count > 0) call.gas.charge('Remove', count)
            return count
          }),
        ),
    }),
    builtIn(
      'select(string table, string key, string condition, string ignored) view returns (string rows)',
      {
        run: (call, name, key, text) =>
          withTable(call, readableTable(call, name), (table) =>
            withCondition(call, text, (condition) => {
              const rows = table.select(key, condition)
              call.gas.charge('Select', rows.length)
              return styledRows(rows.map((row) => row.fields()))
            }),
          ),
      },
    ),
    builtIn('desc(string table) view returns (string keyField, string valueFields)', {
      charges: ['OpenTable'],
      run({ tables, rules, gas }, name) {
        const catalogue = systemTable(tables, SystemTableName.tables)
        const rows = catalogue.select(userTable(name, rules))
        gas.charge('Select', rows.length)
        const [row] = rows
        if (row === undefined) return ['', ''] as const
        return [fieldOf(row, 'key_field'), fieldOf(row, 'value_field')] as const
      },
    }),
  ],
}
