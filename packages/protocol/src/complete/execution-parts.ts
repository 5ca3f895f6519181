/**
 * The parts that execute a transaction with all their methods, and what stands in for a method that an older part lacks.
 * @module
 */
import type {
  AccountState,
  EthereumContracts,
  NativeSession,
  StateTables,
  Table,
  TableMeter,
  VmTracer,
} from '../ports/index.ts'
import { type Complete, type Completer, completer, forwarding, missing } from './with-defaults.ts'

const TABLES = [
  'reportTo',
  'skipArgumentChecks',
  'skipConditionChecks',
  'undo',
  'putAll',
  'reserveIds',
] as const

/** The tables of a block inside the node. */
export type CompleteTables = Complete<StateTables, (typeof TABLES)[number]>

/** Older tables report no work, and have no faster way to write many rows. */
export const completeTables: Completer<
  Partial<StateTables>,
  CompleteTables,
  (typeof TABLES)[number]
> = /* @__PURE__ */ completer(TABLES, (tables: Partial<StateTables>) => ({
  reportTo: () => {},
  skipArgumentChecks: () => {},
  // An older wrapper hides this method of the tables inside it, but hands out their conditions.
  skipConditionChecks: () => Object(tables.newCondition?.()).skipChecksOfTables?.(),
  undo: missing('tables', 'undo'),
  putAll: () => false,
  reserveIds: () => undefined,
}))

/** One table inside the node. */
export type CompleteTable = Complete<Table, 'first' | 'updateField'>

/** An older table reads and updates whole rows. This runs for every slot of a contract, so it checks the two methods by name. */
export function completeTable(table: Table, tables: Pick<StateTables, 'newEntry'>): CompleteTable {
  if (isCompleteTable(table)) return table
  return forwarding(table, {
    first: (key) => table.select(key)[0],
    updateField: (key, field, value, writer) => {
      const row = tables.newEntry()
      row.set(field, value)
      return table.update(key, row, { writer })
    },
  } satisfies Partial<Table>)
}

function isCompleteTable(table: Table): table is CompleteTable {
  return table.first !== undefined && table.updateField !== undefined
}

const METER = ['create', 'noteCppCrash'] as const

/** The meter of the work in tables, inside the node. */
export type CompleteMeter = Complete<TableMeter, (typeof METER)[number]>

/** An older meter counts no new tables, and ignores calls that would end a C++ node. */
export const completeMeter: Completer<TableMeter, CompleteMeter, (typeof METER)[number]> =
  /* @__PURE__ */ completer(METER, () => ({ create: () => {}, noteCppCrash: () => {} }))

const ACCOUNTS = ['canPay', 'setBalance', 'setNonce'] as const

/** The accounts of a block inside the node. */
export type CompleteAccounts = Complete<AccountState, (typeof ACCOUNTS)[number]>

/** Older accounts cannot be overridden in a simulation. */
export const completeAccounts: Completer<
  AccountState,
  CompleteAccounts,
  (typeof ACCOUNTS)[number]
> = /* @__PURE__ */ completer(ACCOUNTS, (accounts: AccountState) => ({
  canPay: (address: string, amount: bigint) => accounts.balance(address) >= amount,
  setBalance: missing('accounts', 'setBalance'),
  setNonce: missing('accounts', 'setNonce'),
}))

const SESSION = ['administers', 'successorCall', 'retirementOf', 'isBarred'] as const

/** The native contracts of a block inside the node. */
export type CompleteSession = Complete<NativeSession, (typeof SESSION)[number]>

/** No function of older native contracts counts as administration, and they know no retired keys. */
export const completeSession: Completer<NativeSession, CompleteSession, (typeof SESSION)[number]> =
  /* @__PURE__ */ completer(SESSION, () => ({
    administers: () => false,
    successorCall: () => undefined,
    retirementOf: () => undefined,
    isBarred: () => false,
  }))

/** Ethereum's precompiled contracts inside the node. */
export type CompletePrecompiled = Complete<EthereumContracts, 'work'>

/** The work of an older precompiled contract is its gas. */
export const completePrecompiled: Completer<EthereumContracts, CompletePrecompiled, 'work'> =
  /* @__PURE__ */ completer(['work'], (contracts: EthereumContracts) => ({
    work: (address: string, input: Uint8Array) => Number(contracts.gas(address, input)),
  }))

const TRACER = ['skipped', 'charged'] as const

/** A tracer inside a virtual machine. */
export type CompleteTracer = Complete<VmTracer, (typeof TRACER)[number]>

/** An older tracer is not told about calls that do not start, or about gas. */
export const completeTracer: Completer<VmTracer, CompleteTracer, (typeof TRACER)[number]> =
  /* @__PURE__ */ completer(TRACER, () => ({ skipped: () => {}, charged: () => {} }))
