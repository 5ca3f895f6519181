/**
 * DagTransfer 0x5002 (protocol/system-contracts §14): balances by name, with transfers that can run in parallel.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { ResultCode, userTable } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { NOT_AUTHORIZED, type Table, type TableDefinition } from '@bcos-ts/protocol/internal/ports'
import { builtIn } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { parseAssigned } from '../numbers.ts'
import { fieldOf, newRow, ownTable } from './rows.ts'

const BALANCE = 'user_balance'
const BALANCE_MAX = 2n ** 256n - 1n

const DEFINITION: TableDefinition = {
  name: userTable('dag_transfer'),
  keyField: 'user_name',
  valueFields: BALANCE,
}

/** The table of balances before 2.2, when its name does not have the prefix of application tables. */
const OLDER_DEFINITION: TableDefinition = { ...DEFINITION, name: '_dag_transfer_' }

/** The table of balances. Created at first use. */
function balances({ tables, rules }: Pick<NativeFrame, 'tables' | 'rules'>): Table {
  return ownTable(tables, rules.hasShortTableNames ? DEFINITION : OLDER_DEFINITION)
}

/** The balance in the first row of a user. Any application can write this table, so the text may be invalid. */
function balanceOf(table: Table, user: ByteText): bigint | undefined {
  const row = table.first(user)
  return row === undefined ? undefined : (parseAssigned(fieldOf(row, BALANCE)) ?? refuse())
}

function add({ tables, origin }: NativeFrame, table: Table, user: ByteText, balance: bigint) {
  return table.insert(user, newRow(tables, { user_balance: String(balance) }), origin)
}

function set({ origin }: NativeFrame, table: Table, user: ByteText, balance: bigint) {
  return table.updateField(user, BALANCE, String(balance), origin)
}

/** The result code for a number of written rows: the code for a missing permission, and otherwise 0. */
function codeOf(count: number): number {
  return count === NOT_AUTHORIZED ? NOT_AUTHORIZED : ResultCode.done
}

function userAdd(call: NativeFrame, user: ByteText, balance: bigint): number {
  if (user === '') return ResultCode.invalidUserName
  const table = balances(call)
  if (table.select(user).length > 0) return ResultCode.userExists
  const row = call.tables.newEntry({ replacesKey: true })
  row.set(BALANCE, String(balance))
  return codeOf(table.insert(user, row, call.origin))
}

function userSave(call: NativeFrame, user: ByteText, amount: bigint): number {
  if (user === '') return ResultCode.invalidUserName
  if (amount === 0n) return ResultCode.invalidAmount
  const table = balances(call)
  const balance = balanceOf(table, user)
  if (balance === undefined) return codeOf(add(call, table, user, amount))
  if (balance + amount > BALANCE_MAX) return ResultCode.balanceOverflow
  return codeOf(set(call, table, user, balance + amount))
}

function userDraw(call: NativeFrame, user: ByteText, amount: bigint): number {
  if (user === '') return ResultCode.invalidUserName
  if (amount === 0n) return ResultCode.invalidAmount
  const table = balances(call)
  const balance = balanceOf(table, user)
  if (balance === undefined) return ResultCode.userMissing
  if (balance < amount) return ResultCode.insufficientBalance
  return codeOf(set(call, table, user, balance - amount))
}

function userTransfer(call: NativeFrame, from: ByteText, to: ByteText, amount: bigint): number {
  if (from === '' || to === '') return ResultCode.invalidUserName
  if (amount === 0n) return ResultCode.invalidAmount
  if (from === to) return ResultCode.done
  const table = balances(call)
  const balance = balanceOf(table, from)
  if (balance === undefined) return ResultCode.userMissing
  if (balance < amount) return ResultCode.insufficientBalance
  let receiving = balanceOf(table, to)
  if (receiving === undefined) {
    if (add(call, table, to, 0n) === NOT_AUTHORIZED) return NOT_AUTHORIZED
    receiving = 0n
  }
  if (receiving + amount > BALANCE_MAX) return ResultCode.balanceOverflow
  if (set(call, table, from, balance - amount) === NOT_AUTHORIZED) return NOT_AUTHORIZED
  set(call, table, to, receiving + amount)
  return ResultCode.done
}

const permission = 'access list of u_dag_transfer'
const ofUser = (user: ByteText): readonly ByteText[] => (user === '' ? [] : [user])

export const dagTransfer: NativeContract = {
  name: 'DagTransfer',
  address: NativeNumber.dagTransfer,
  summary: 'Balances by name, whose transfers run side by side.',
  memory: 'output',
  unknown: 'empty',
  functions: [
    builtIn('userAdd(string user, uint256 balance) returns (uint256)', {
      administers: false,
      permission,
      criticalFields: ofUser,
      run: userAdd,
    }),
    builtIn('userSave(string user, uint256 amount) returns (uint256)', {
      administers: false,
      permission,
      criticalFields: ofUser,
      run: userSave,
    }),
    builtIn('userDraw(string user, uint256 amount) returns (uint256)', {
      administers: false,
      permission,
      criticalFields: ofUser,
      run: userDraw,
    }),
    builtIn('userTransfer(string from, string to, uint256 amount) returns (uint256)', {
      administers: false,
      permission,
      criticalFields: (from, to) => (from === '' || to === '' ? [] : [from, to]),
      run: userTransfer,
    }),
    builtIn('userBalance(string user) view returns (uint256 code, uint256 balance)', {
      // C++ nodes execute a query at any time in parallel, so its result is not deterministic. Here it runs in order.
      criticalFields: ofUser,
      run(call, user) {
        if (user === '') return [ResultCode.invalidUserName, 0n] as const
        const balance = balanceOf(balances(call), user)
        if (balance === undefined) return [ResultCode.userMissing, 0n] as const
        return [ResultCode.done, balance] as const
      },
    }),
  ],
}
