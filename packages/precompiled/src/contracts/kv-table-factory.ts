/**
 * KVTableFactory 0x1010 (protocol/system-contracts §11): creates and opens tables with one row per key.
 * @module
 */
import { userTable } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { NOT_AUTHORIZED } from '@bcos-ts/protocol/internal/ports'
import { builtIn } from '../framework/built-in-function.ts'
import { type NativeContract } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { kvTableObject } from './kv-table.ts'
import { acceptDefinition, type DefinitionTexts } from './table-definition.ts'
import { createOwnTable } from './table-owners.ts'
import { checkCallerMayWrite } from './write-permission.ts'

const TEXTS: DefinitionTexts = {
  refuse,
  tableName: (name) => `invalid tablename:${name}`,
  fieldStart: (name) => `invalid field:${name}`,
  fieldCharacters: (name) => `invalid field:${name}`,
  // This spelling error is part of the interface.
  duplicate: (name) => `dumplicate field:${name}`,
}

export const kvTableFactory: NativeContract = {
  name: 'KVTableFactory',
  address: NativeNumber.kvTableFactory,
  summary: 'Opens and creates tables that keep one row for each key.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    builtIn('openTable(string name) view returns (address)', {
      charges: ['OpenTable'],
      run({ tables, rules, objects }, name) {
        const fullName = userTable(name, rules)
        const table = tables.open(fullName)
        return objects.add(kvTableObject, table ?? refuse(`${fullName} does not exist`))
      },
    }),
    builtIn('createTable(string name, string keyField, string valueFields) returns (int256)', {
      administers: false,
      permission: 'access list of the calling contract, then of _sys_tables_',
      run(call, name, keyField, valueFields) {
        checkCallerMayWrite(call)
        const definition = acceptDefinition({ name, keyField, valueFields }, TEXTS, call.rules)
        const code = createOwnTable(call, definition)
        if (code === NOT_AUTHORIZED) {
          refuse(`Permission denied. ${call.origin} can't create table ${definition.name}`)
        }
        return code
      },
    }),
  ],
}
