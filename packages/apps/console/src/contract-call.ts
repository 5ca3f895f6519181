/**
 * Calls contracts with typed arguments.
 * @module
 */
import { type AbiItem, type AbiValue, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type AbiErrorItem,
  AmbiguousFunctionError,
  assertPayableCall,
  Contract,
  type NativeUser,
  UnknownFunctionError,
} from '@bcos-ts/sdk/internal'
import { decodedToJson, isReadOnly, parseAbiValues } from './abi-value.ts'
import { eventsToJson } from './event-json.ts'
import { splitAtCommas, type TypedValues } from './line.ts'
import { fields, type Output } from './output.ts'

export interface ContractCall {
  readonly abi: readonly AbiItem[]
  /** 0x hex. */
  readonly address: string
  /** Name or signature. */
  readonly function: string
  readonly values: TypedValues
  /** Errors of other contracts that this one may pass on. */
  readonly errors: readonly AbiErrorItem[]
}

/** A function with its arguments. */
export interface FunctionCall {
  readonly item: AbiItem
  readonly signature: string
  readonly values: readonly AbiValue[]
}

/** Finds the function, and reads the arguments. */
export function functionCallOf(typed: ContractCall): FunctionCall {
  const call = asWords(typed)
  const item = functionOf(call)
  const signature = signatureOf(item)
  return { item, signature, values: parseAbiValues(signature, item.inputs ?? [], call.values) }
}

/** Calls a read-only function, or sends a transaction for another one. */
export async function callContract(user: NativeUser, call: ContractCall): Promise<Output> {
  const { item, signature, values } = functionCallOf(call)
  const contract = new Contract(call.address, { ...user, abi: [...call.abi, ...call.errors] })
  if (isReadOnly(item)) {
    const results = await contract.call(signature, ...values)
    return fields([
      ['Return code', 0],
      ['Return message', 'Success'],
      ['Return values', decodedToJson(item.outputs ?? [], results)],
    ])
  }
  await assertPayableCall(user.client, signature, values)
  const { receipt, values: results } = await contract.send(signature, ...values)
  return fields([
    ['transaction hash', receipt.transactionHash],
    ['transaction status', '0x0'],
    ['block number', receipt.blockNumber],
    ['gas used', receipt.gasUsed.toString()],
    ['Return values', decodedToJson(item.outputs ?? [], results)],
    ['Event logs', eventsToJson(call, receipt.logs, user.account.suite)],
  ])
}

/**
 * A call in the form of Solidity and Remix, `set("a", 5)`. The word with the function name also contains the arguments.
 */
function asWords(call: ContractCall): ContractCall {
  const { abi, function: text, values } = call
  const [, name = '', inner = ''] = /^(\w+)\(([\s\S]*)\)$/.exec(text) ?? []
  const hasFunction = abi.some((item) => item.type === 'function' && item.name === name)
  if (!hasFunction || TYPES.test(inner) || values.fitting([]).length > 0) return call
  const words = splitAtCommas(inner, 0)
  return { ...call, function: name, values: { fitting: () => words } }
}

/** The text between the parentheses of a signature. */
const TYPES = /^(?:\s*\(*(?:u?int\d*|bytes\d*|address|bool|string)[[\])\d]*\s*(?:,|$))*$/

/** Finds a function by name and number of arguments. */
function functionOf({ abi, function: name, values }: ContractCall): AbiItem {
  const functions = abi.filter(({ type }) => type === 'function')
  const named = functions.filter((item) => item.name === name || signatureOf(item) === name)
  if (named.length === 0) throw new UnknownFunctionError(name, functions.map(signatureOf))
  const words = values.fitting(named.map(({ inputs = [] }) => inputs.length))
  const fitting = named.filter(({ inputs = [] }) => inputs.length === words.length)
  const [first] = fitting.length === 0 ? named : fitting
  if (first === undefined || fitting.length > 1) {
    throw new AmbiguousFunctionError(name, named.map(signatureOf))
  }
  return first
}
