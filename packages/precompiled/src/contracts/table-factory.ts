/**
 * TableFactory 0x1001 (protocol/system-contracts §2): creates and opens application tables.
 * @module
 */
import { ResultCode, userTable, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { TABLE_EXISTS } from '@bcos-ts/protocol/internal/ports'
import { builtIn } from '../framework/built-in-function.ts'
import { type NativeContract } from '../framework/declaration.ts'
import { refuseAsStorage } from '../framework/refusal.ts'
import { acceptDefinition, type DefinitionTexts } from './table-definition.ts'
import { createOwnTable } from './table-owners.ts'
import { tableObject } from './table.ts'
import { checkCallerMayWrite } from './write-permission.ts'

const ALLOWED = 'must be letters or numbers, and only supports "{$, _, @}" as special character set'

const TEXTS: DefinitionTexts = {
  refuse: refuseAsStorage,
  tableName: (name) => `Invalid table name "${name}", the table name ${ALLOWED}`,
  fieldStart: (name) =>
    `Invalid field "${name}", the size of the field must be larger than 0 and the field can't start with "_"`,
  fieldCharacters: (name) => `Invalid field "${name}", the field name ${ALLOWED}`,
  duplicate: (name) => `duplicate field:${name}`,
}

export const tableFactory: NativeContract = {
  name: 'TableFactory',
  address: NativeNumber.tableFactory,
  summary: 'Opens and creates tables of applications.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    builtIn('openTable(string name) view returns (address)', {
      charges: ['OpenTable'],
      run({ tables, rules, objects }, name) {
        const table = tables.open(userTable(name, rules))
        return table === undefined ? ZERO_ADDRESS : objects.add(tableObject, table)
      },
    }),
    builtIn('createTable(string name, string keyField, string valueFields) returns (int256)', {
      administers: false,
      permission: 'access list of the calling contract, then of _sys_tables_',
      run(call, name, keyField, valueFields) {
        checkCallerMayWrite(call)
        const definition = acceptDefinition({ name, keyField, valueFields }, TEXTS, call.rules)
        const code = createOwnTable(call, definition)
        return code === TABLE_EXISTS ? ResultCode.tableExists : code
      },
    }),
  ],
}
