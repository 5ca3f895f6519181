/**
 * Describes a native contract for others: the ABI for clients, and Solidity interfaces for contracts that call it.
 * @module
 */
import type { AbiItem, AbiParameter } from '@bcos-ts/protocol/abi'
import type { FunctionTable, NativeContract, NativeFunction, NativeObject } from './declaration.ts'
import { Structs } from './structs.ts'

type Described = FunctionTable<never>

/** The ABI as in a JSON file, without functions with a non-canonical selector. */
export function abiOf(table: Described): AbiItem[] {
  const events = table.eventAbi ?? (table.events ?? []).map(eventItem)
  return structuredClone([...callableOf(table).map(functionItem), ...events])
}

function functionItem({ abi, name, inputs, outputs, mutability }: NativeFunction<never>): AbiItem {
  return (
    abi ?? {
      type: 'function',
      name,
      inputs: inputs.map((one) => ({ name: one.name, type: one.type })),
      outputs: outputs.map((one) => ({ name: one.name, type: one.type })),
      stateMutability: mutability,
      constant: mutability !== 'nonpayable',
    }
  )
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
  const header = tables.some(needsSecondCoder)
    ? `${HEADER}\npragma experimental ABIEncoderV2;`
    : HEADER
  return `${[header, ...tables.map(contractText)].join('\n\n')}\n`
}

/** Before 0.8, compilers need a pragma for structs and for arrays of dynamic items. */
function needsSecondCoder({ functions, eventAbi = [] }: Described): boolean {
  return [...functions.flatMap(({ abi }) => abi ?? []), ...eventAbi]
    .flatMap(({ inputs = [], outputs = [] }) => inputs.concat(outputs))
    .some(({ type }) => /^tuple|^(?:string|bytes)\[|\]\[/.test(type))
}

function summaryOf(table: NativeContract | NativeObject<never>): string {
  const place = 'address' in table ? ` At address 0x${table.address.toString(16)}.` : ''
  return `/// ${table.summary}${place}`
}

function contractText(table: NativeContract | NativeObject<never>): string {
  const members = membersOf(table, 'public', ' {}')
  return [summaryOf(table), `contract ${table.name} {`, ...members, '}'].join('\n')
}

function membersOf(table: Described, visibility: string, body: string): string[] {
  const structs = new Structs()
  const events = (table.eventAbi ?? []).map(({ name, inputs = [] }) => {
    const fields = inputs.map((one) =>
      wordsOf(structs.typeOf(one), one.indexed === true ? 'indexed' : '', one.name),
    )
    return `    event ${name}(${fields.join(', ')});`
  })
  const functions = callableOf(table).map((one) => functionText(one, structs, visibility, body))
  return [...structs.declarations(), ...events, ...functions]
}

const INTERFACES_HEADER = `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

// Many functions that return int256 report a failure as a negative number, and do not revert. Check the result.
// Native contracts take no value, and do not exist in the local EVMs of Hardhat and Foundry.`

/** A Solidity source file for compilers from 0.8 on, with one interface per type, such as `ITableFactory`. */
export function interfacesOf(...tables: readonly (NativeContract | NativeObject<never>)[]): string {
  const texts = tables.map((table) => {
    const unparsed = table.eventAbi === undefined ? (table.events ?? []) : []
    const events = unparsed.map((event) => `    event ${event};`)
    const members = membersOf(table, 'external', ';')
    return [summaryOf(table), `interface I${table.name} {`, ...events, ...members, '}'].join('\n')
  })
  return `${[INTERFACES_HEADER, ...texts].join('\n\n')}\n`
}

function functionText(
  one: NativeFunction<never>,
  structs: Structs,
  visibility: string,
  body: string,
): string {
  const { name, inputs = [], outputs = [] } = functionItem(one)
  const textOf = (parameter: AbiParameter): string => parameterText(parameter, structs)
  const note = one.permission === undefined ? '' : `    // For: ${one.permission}.\n`
  const mutability = one.mutability === 'nonpayable' ? '' : ` ${one.mutability}`
  const returns = outputs.length === 0 ? '' : ` returns (${outputs.map(textOf).join(', ')})`
  const parameters = inputs.map(textOf).join(', ')
  return `${note}    function ${name}(${parameters}) ${visibility}${mutability}${returns}${body}`
}

function parameterText(parameter: AbiParameter, structs: Structs): string {
  const isInMemory = /^(?:string|bytes|tuple)$|\]$/.test(parameter.type)
  return wordsOf(structs.typeOf(parameter), isInMemory ? 'memory' : '', parameter.name)
}

const wordsOf = (...words: string[]): string => words.filter((word) => word !== '').join(' ')
