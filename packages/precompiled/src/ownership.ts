/**
 * What native contracts ask about the extension `ownership` (protocol/ownership). All of it is read from the state before
 * the block, which is the same in every lane, and leaves no trace in a group without the extension.
 * @module
 */
import { type Address, EXTENSION_KEYS } from '@bcos-ts/protocol/internal'
import { type ReadConfig, retirementOf } from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { committedConfig } from './contracts/system-config.ts'
import type { NativeFunction } from './framework/declaration.ts'

export function hasOwnership(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.ownership) !== undefined
}

/** The same function, limited to groups with the extension `ownership`. */
export function withOwnership(one: NativeFunction): NativeFunction {
  return { ...one, existsIn: (_, tables) => tables === undefined || hasOwnership(tables) }
}

export function committedValues(tables: StateTables): ReadConfig {
  return (key) => committedConfig(tables, key)?.value
}

/** Says that the account is retired, and names its successor. `undefined` for another account. */
export function retirementIn(tables: StateTables, account: Address): string | undefined {
  return hasOwnership(tables) ? retirementOf(account, committedValues(tables)) : undefined
}
