import { selectorOf } from '@bcos-ts/protocol/abi'
import type { NativeContext } from '@bcos-ts/protocol/internal/ports'
import { InvalidDeclarationError } from '../errors.ts'
import type { FunctionTable, NativeFunction } from './declaration.ts'

/** Length of the function selector. */
export const SELECTOR_BYTES = 4

type Suite = NativeContext['suite']

/** Finds functions by selector. Selectors depend on the hash, so every suite needs its own dispatcher. */
export class Dispatcher {
  readonly #suite: Suite
  readonly #tables = new Map<FunctionTable<never>, ReadonlyMap<number, number>>()

  /** Throws `PRECOMPILED_INVALID_DECLARATION` for two functions with the same selector. */
  constructor(suite: Suite, contracts: Iterable<FunctionTable<undefined>>) {
    this.#suite = suite
    for (const contract of contracts) this.#indexesOf(contract)
  }

  /** The called function, or `undefined` for an unknown selector or too short call data. */
  find<TSelf>(table: FunctionTable<TSelf>, input: Uint8Array): NativeFunction<TSelf> | undefined {
    if (input.length < SELECTOR_BYTES) return undefined
    const index = this.#indexesOf(table).get(keyOf(input))
    return index === undefined ? undefined : table.functions[index]
  }

  #indexesOf<TSelf>(table: FunctionTable<TSelf>): ReadonlyMap<number, number> {
    let indexes = this.#tables.get(table)
    if (indexes === undefined) {
      indexes = indexBySelector(table, this.#suite)
      this.#tables.set(table, indexes)
    }
    return indexes
  }
}

/** A selector as a signed integer, which the JavaScript engine finds in a map without allocating it. */
const keyOf = (bytes: Uint8Array): number => selectorNumber(bytes) | 0

function indexBySelector<TSelf>(table: FunctionTable<TSelf>, suite: Suite): Map<number, number> {
  const indexes = new Map<number, number>()
  for (const [index, { selectorText }] of table.functions.entries()) {
    const selector = keyOf(selectorOf(selectorText, suite))
    if (indexes.has(selector)) {
      throw new InvalidDeclarationError(
        table.name,
        `${selectorText} has the selector of another function`,
      )
    }
    indexes.set(selector, index)
  }
  return indexes
}

/** The first four bytes as a big-endian number, which is also the form of selectors in the state. */
export function selectorNumber(bytes: Uint8Array): number {
  const high = ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0)
  const low = ((bytes[2] ?? 0) << 8) | (bytes[3] ?? 0)
  return high * 0x1_0000 + low
}

/** Call data after the selector. */
export function argumentBytes(input: Uint8Array): Uint8Array {
  return input.subarray(SELECTOR_BYTES)
}
