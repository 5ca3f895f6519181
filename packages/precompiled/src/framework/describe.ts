/**
 * Describes a native contract for others: the ABI for clients, and Solidity interfaces for contracts that call it.
 * @module
 */
import { type AbiItem, type AbiParameter, signatureOf } from '@bcos-ts/protocol/abi'
import type { DefinedContract } from '../define/definition.ts'
import type { AbiOf } from '../define/types.ts'
import type { FunctionTable, NativeContract, NativeFunction, NativeObject } from './declaration.ts'
import { freeName, freeNames, isReserved } from './solidity-names.ts'
import { Structs } from './structs.ts'

type Described = FunctionTable<never>

/** The ABI as in a JSON file, without functions with a non-canonical selector. */
export function abiOf<TSignature extends string, TEvent extends string>(
  contract: DefinedContract<TSignature, TEvent>,
): AbiOf<TSignature, TEvent>
export function abiOf(table: Described): AbiItem[]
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
  const names = typeNamesOf(tables, '')
  const texts = tables.map((table, at) => {
    const members = membersOf(table, '0.4')
    return [summaryOf(table), `contract ${names[at]} {`, ...members, '}'].join('\n')
  })
  return `${[header, ...texts].join('\n\n')}\n`
}

/** Whether the declarations have structs or arrays of dynamic items, for which compilers before 0.8 need a pragma. */
function needsSecondCoder({ functions, eventAbi = [] }: Described): boolean {
  return [...functions.flatMap(({ abi }) => abi ?? []), ...eventAbi]
    .flatMap(({ inputs = [], outputs = [] }) => inputs.concat(outputs))
    .some(({ type }) => /^tuple|^(?:string|bytes)\[|\]\[/.test(type))
}

function summaryOf(table: NativeContract | NativeObject<never>): string {
  const place = 'address' in table ? ` At address 0x${table.address.toString(16)}.` : ''
  return `/// ${table.summary}${place}`
}

/** The names of the contracts of one file. A function cannot have the name of its contract. */
function typeNamesOf(tables: readonly Described[], prefix: string): string[] {
  const given = new Set<string>()
  return tables.map(({ name, functions }) => {
    const isTaken = (one: string) => given.has(one) || functions.some((own) => own.name === one)
    const free = freeName(prefix + name, isTaken)
    given.add(free)
    return free
  })
}

const namesIn = (parameters: readonly AbiParameter[] = []): string[] =>
  parameters.flatMap(({ name, components }) => [name, ...namesIn(components)])

function membersOf(table: Described, oldest: '0.4' | '0.8'): string[] {
  const [visibility, body] = oldest === '0.4' ? ['public', ' {}'] : ['external', ';']
  const items = [...callableOf(table).map(functionItem), ...(table.eventAbi ?? [])]
  const structs = new Structs(
    items.flatMap(({ name = '', inputs, outputs }) =>
      [name].concat(namesIn(inputs), namesIn(outputs)),
    ),
  )
  const events = (table.eventAbi ?? []).map((item) => {
    const { name = '', inputs = [] } = item
    if (isReserved('event', name, oldest)) return leftOut(item, RESERVED_NAME)
    if (callableOf(table).some((one) => one.name === name))
      return leftOut(item, 'a function has its name')
    const names = freeNames(inputs.map((one) => one.name))
    const fields = inputs.map((one, at) =>
      wordsOf(structs.typeOf(one), one.indexed === true ? 'indexed' : '', names[at]!),
    )
    return `    event ${name}(${fields.join(', ')});`
  })
  const functions = callableOf(table).map((one) =>
    isReserved('function', one.name, oldest)
      ? leftOut(functionItem(one), `${RESERVED_NAME}. Call it with abi.encodeWithSignature`)
      : functionText(one, structs, visibility, body),
  )
  return [...structs.declarations(), ...events, ...functions]
}

const RESERVED_NAME = 'Solidity reserves its name'

/** The Solidity comment for a function or event that cannot be declared. Its name is part of its selector, so no other name can replace it. */
const leftOut = (item: AbiItem, reason: string): string =>
  `    // The ${item.type} ${signatureOf(item)} cannot be declared: ${reason}.`

const INTERFACES_HEADER = `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

// Many functions that return int256 report a failure as a negative number, and do not revert. Check the result.
// Native contracts take no value, and do not exist in the local EVMs of Hardhat and Foundry.`

/** A Solidity source file for compilers from 0.8 on, with one interface per type, such as `ITableFactory`. */
export function interfacesOf(...tables: readonly (NativeContract | NativeObject<never>)[]): string {
  const names = typeNamesOf(tables, 'I')
  const texts = tables.map((table, at) => {
    const unparsed = table.eventAbi === undefined ? (table.events ?? []) : []
    const events = unparsed.map((event) => `    event ${event};`)
    const members = membersOf(table, '0.8')
    return [summaryOf(table), `interface ${names[at]} {`, ...events, ...members, '}'].join('\n')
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
  const all = [...inputs, ...outputs]
  const names = freeNames(all.map((parameter) => parameter.name))
  const textsOf = (list: readonly AbiParameter[], first: number): string =>
    list.map((parameter, at) => parameterText(parameter, names[first + at]!, structs)).join(', ')
  const note = one.permission === undefined ? '' : `    // For: ${one.permission}.\n`
  const mutability = one.mutability === 'nonpayable' ? '' : ` ${one.mutability}`
  const returns = outputs.length === 0 ? '' : ` returns (${textsOf(outputs, inputs.length)})`
  const parameters = textsOf(inputs, 0)
  return `${note}    function ${name}(${parameters}) ${visibility}${mutability}${returns}${body}`
}

function parameterText(parameter: AbiParameter, name: string, structs: Structs): string {
  const isInMemory = /^(?:string|bytes|tuple)$|\]$/.test(parameter.type)
  return wordsOf(structs.typeOf(parameter), isInMemory ? 'memory' : '', name)
}

const wordsOf = (...words: string[]): string => words.filter((word) => word !== '').join(' ')
