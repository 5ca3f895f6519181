/**
 * Wraps a custom contract, so that its mistakes fail the call and name the contract. Built-in contracts are not wrapped.
 * @module
 */
import { tableObjects } from '../contracts/table-objects.ts'
import type {
  FunctionTable,
  NativeContract,
  NativeFunction,
  NativeObject,
  NativeFrame,
} from '../framework/declaration.ts'
import { isFatal } from '../framework/refusal.ts'
import type { ArgumentValue } from '../framework/signature.ts'
import {
  asAddress,
  asBalance,
  asLog,
  assertCode,
  assertGas,
  assertResult,
  assertSynchronous,
  asWork,
} from './check-values.ts'
import { failureOf } from './mistake.ts'
import { watchingCallbacks } from './stray-callbacks.ts'
import { watchingPromises } from './stray-promises.ts'
import { TableGuard } from './table-guard.ts'

export function checkedContract(contract: NativeContract): NativeContract {
  const { address, extension = [], since = 0 } = contract
  return { ...checkedFunctions(contract), address, extension, since }
}

function checkedFunctions<TSelf>(table: FunctionTable<TSelf>): FunctionTable<TSelf> {
  const { name, summary, memory, unknown } = table
  const answer = (frame: NativeFrame<TSelf>): bigint =>
    runChecked(`${name}.unknown`, frame, (guarded) => {
      const code = typeof unknown === 'function' ? unknown(guarded) : unknown
      assertSynchronous(code)
      assertCode(code)
      return BigInt(code)
    })
  return {
    name,
    summary,
    memory,
    unknown: unknown === 'empty' || Number.isSafeInteger(unknown) ? unknown : answer,
    functions: table.functions.map((one) => checkedFunction(one, `${name}.${one.name}`)),
  }
}

function checkedFunction<TSelf>(
  called: NativeFunction<TSelf>,
  place: string,
): NativeFunction<TSelf> {
  const { existsIn, criticalFields } = called
  return {
    ...called,
    // The declared charges are applied below, where the sum is checked.
    charges: [],
    existsIn: existsIn && ((...terms) => attempt(() => existsIn(...terms)) ?? true),
    // Conflict keys only predict conflicts, so a substitute for invalid ones changes no result.
    criticalFields:
      criticalFields &&
      ((args) => {
        const keys = attempt(() => criticalFields(args.map(copyArgument)))
        return Array.isArray(keys) ? (attempt(() => Array.from(keys, String)) ?? ONE_KEY) : ONE_KEY
      }),
    run: (frame, args) =>
      runChecked(place, frame, (guarded) => {
        // If `existsIn` has failed in the search for the function, it fails the call here.
        if (frame.rules !== undefined) assertSynchronous(existsIn?.(frame.rules, guarded.tables))
        const result = called.run(guarded, args.map(copyArgument))
        assertSynchronous(result)
        assertResult(called.outputs, result)
        for (const operation of called.charges) frame.gas.charge(operation)
        return result
      }),
  }
}

const ONE_KEY: readonly string[] = ['']

/** Copies an argument of bytes, which is a view of the transaction that a contract must not change. */
const copyArgument = (value: ArgumentValue): ArgumentValue =>
  value instanceof Uint8Array ? new Uint8Array(value) : value

/** Runs code of a contract outside of a call, where no receipt can report a mistake. */
function attempt<T>(run: () => T): T | undefined {
  try {
    const result = run()
    assertSynchronous(result)
    return result
  } catch (error) {
    if (isFatal(error)) throw error
    return undefined
  }
}

function runChecked<TFrame extends NativeFrame<unknown>, T>(
  place: string,
  frame: TFrame,
  run: (guarded: TFrame) => T,
): T {
  TableGuard.of(frame.tables).place = place
  try {
    const result = watchingPromises(place, () =>
      watchingCallbacks(place, () => run({ ...frame, ...guardedMembers(frame) })),
    )
    assertGas(frame.gas.total())
    return result
  } catch (error) {
    throw failureOf(error, place)
  }
}

function guardedMembers(frame: NativeFrame<unknown>): Partial<NativeFrame> {
  const { emitLog, balances, mayWork, noteWork, objects } = frame
  const guard = TableGuard.of(frame.tables)
  return {
    tables: guard.tables,
    blockNumber: frame.seenBlockNumber ?? frame.blockNumber,
    parentHash: new Uint8Array(frame.parentHash),
    mayWork: (ms) => mayWork(asWork(ms)),
    // Only proposals count this work, but a mistake must fail the call in every execution.
    noteWork: (ms) => {
      const work = asWork(ms)
      noteWork?.(work)
    },
    emitLog: emitLog && ((entry) => (guard.isInCall ? emitLog(asLog(entry)) : undefined)),
    balances: balances && {
      balance: (address) => balances.balance(asAddress(address)),
      setBalance: (address, balance) => balances.setBalance(asAddress(address), asBalance(balance)),
    },
    objects: {
      add: (kind, self) => objects.add(checkedKind(kind), self),
      get: (kind, address) => objects.get(checkedKind(kind), address),
    },
  }
}

/** The checked wrapper of each kind of object. Kinds are compared by identity, so each has only one. */
const kinds = new WeakMap<NativeObject<never>, NativeObject<never>>()

function checkedKind<TSelf>(kind: NativeObject<TSelf>): NativeObject<TSelf> {
  if (!kinds.has(kind)) {
    // A module of parts may have the built-in kinds from another copy of this package.
    const isBuiltIn = tableObjects.some(
      (one) => one.name === kind.name && one.summary === kind.summary,
    )
    kinds.set(kind, isBuiltIn ? kind : checkedFunctions(kind))
  }
  // A wrapper has the type of its kind.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return kinds.get(kind) as NativeObject<TSelf>
}
