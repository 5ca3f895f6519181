/**
 * Describes a native contract for others: the ABI for clients, and Solidity interfaces for contracts that call it.
 * @module
 */
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { FunctionTable, NativeContract, NativeFunction, NativeObject } from './declaration.ts'

type Described = FunctionTable<never>

/** The ABI as in a JSON file, without functions with a non-canonical selector. */
export function abiOf(table: Described): AbiItem[] {
  const events = (table.events ?? []).map(eventItem)
  const functions = callableOf(table).map(({ name, inputs, outputs, mutability }): AbiItem => ({
    type: 'function',
    name,
    inputs: inputs.map((one) => ({ name: one.name, type: one.type })),
    outputs: outputs.map((one) => ({ name: one.name, type: one.type })),
    stateMutability: mutability,
    constant: mutability !== 'nonpayable',
  }))
  return [...functions, ...events]
}

function eventItem(text: string): AbiItem {
  const [name = '', ...parameters] = text.split(/[(,)]\s*/).filter((part) => part !== '')
  const inputs = parameters.map((parameter) => {
    const [type = '', ...words] = parameter.split(' ')
    return { name: words.at(-1) ?? '', type, indexed: words[0] === 'indexed' }
  })
  return { type: 'event', name, inputs, anonymous: false }
}

function callableOf(table: Described): readonly NativeFunction<never>[] {
  return table.functions.filter((one) => one.isCallable)
}

const HEADER = `// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.24 <0.9.0;`

/**
 * A Solidity source file for compilers from 0.4.24 on, with one contract per type. Its functions have no bodies:
 * contracts call them at the address of the native contract.
 */
export function solidityOf(...tables: readonly (NativeContract | NativeObject<never>)[]): string {
  return `${[HEADER, ...tables.map(contractText)].join('\n\n')}\n`
}

function summaryOf(table: NativeContract | NativeObject<never>): string {
  const place = 'address' in table ? ` At address 0x${table.address.toString(16)}.` : ''
  return `/// ${table.summary}${place}`
}

function contractText(table: NativeContract | NativeObject<never>): string {
  const functions = callableOf(table).map((one) => functionText(one, 'public', ' {}'))
  return [summaryOf(table), `contract ${table.name} {`, ...functions, '}'].join('\n')
}

const INTERFACES_HEADER = `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

// Many functions that return int256 report a failure as a negative number, and do not revert. Check the result.
// Native contracts take no value, and do not exist in the local EVMs of Hardhat and Foundry.`

/** A Solidity source file for compilers from 0.8 on, with one interface per type, such as `ITableFactory`. */
export function interfacesOf(...tables: readonly (NativeContract | NativeObject<never>)[]): string {
  const texts = tables.map((table) => {
    const events = (table.events ?? []).map((event) => `    event ${event};`)
    const functions = callableOf(table).map((one) => functionText(one, 'external', ';'))
    return [summaryOf(table), `interface I${table.name} {`, ...events, ...functions, '}'].join('\n')
  })
  return `${[INTERFACES_HEADER, ...texts].join('\n\n')}\n`
}

function functionText(
  { name, inputs, outputs, ...one }: NativeFunction<never>,
  visibility: string,
  body: string,
): string {
  const note = one.permission === undefined ? '' : `    // For: ${one.permission}.\n`
  const mutability = one.mutability === 'nonpayable' ? '' : ` ${one.mutability}`
  const returns = outputs.length === 0 ? '' : ` returns (${outputs.map(parameterText).join(', ')})`
  const parameters = inputs.map(parameterText).join(', ')
  return `${note}    function ${name}(${parameters}) ${visibility}${mutability}${returns}${body}`
}

function parameterText({ type, name }: { readonly type: string; readonly name: string }): string {
  const isInMemory = type === 'string' || type === 'bytes' || type.endsWith('[]')
  return [type, isInMemory ? 'memory' : '', name].filter((word) => word !== '').join(' ')
}
