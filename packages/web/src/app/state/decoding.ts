/**
 * Reads calls and events with the ABI of their contract, or else with those of the standards.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import {
  type AbiItem,
  type AbiParameter,
  decodeAbi,
  type DecodedAbiValue,
  decodeEvent,
  selectorOf,
  signatureOf,
  TOKEN_ABIS,
} from '@bcos-ts/protocol/abi'
import type { AnyAbi, ReceiptLog } from '@bcos-ts/sdk'

/** Values with their parameters. */
export interface Decoded {
  readonly parameters: readonly AbiParameter[]
  readonly values: readonly DecodedAbiValue[]
}

export interface DecodedItem extends Decoded {
  readonly item: AbiItem
  /** Only the signature of a standard fits. The contract may mean something else by it. */
  readonly isGuess: boolean
}

const STANDARDS: AnyAbi = Object.values(TOKEN_ABIS).flat()
const SELECTOR_BYTES = 4

/** Anybody can have written the data and the ABI. */
export function orNothing<T>(decode: () => T): T | undefined {
  try {
    return decode()
  } catch {
    return undefined
  }
}

export function decodeValues(
  parameters: readonly AbiParameter[],
  data: Uint8Array,
): Decoded | undefined {
  return orNothing(() => ({ parameters, values: decodeAbi(parameters, data) }))
}

function firstOf(
  abi: AnyAbi,
  type: AbiItem['type'],
  decode: (item: AbiItem) => readonly DecodedAbiValue[] | undefined,
): DecodedItem | undefined {
  for (const [index, item] of [...abi, ...STANDARDS].entries()) {
    if (item.type === 'error' || item.type !== type) continue
    const values = orNothing(() => decode(item))
    if (values === undefined) continue
    return { item, parameters: item.inputs ?? [], values, isGuess: index >= abi.length }
  }
  return undefined
}

export function decodeCall(
  abi: AnyAbi | undefined,
  input: Uint8Array,
  suite: CryptoSuite,
): DecodedItem | undefined {
  const selector = input.subarray(0, SELECTOR_BYTES)
  return firstOf(abi ?? [], 'function', (item) =>
    equalBytes(selectorOf(signatureOf(item), suite), selector)
      ? decodeAbi(item.inputs ?? [], input.subarray(SELECTOR_BYTES))
      : undefined,
  )
}

export function decodeLog(
  abi: AnyAbi | undefined,
  log: ReceiptLog,
  suite: CryptoSuite,
): DecodedItem | undefined {
  const [, ...indexed] = log.topics
  return firstOf(abi ?? [], 'event', (item) => {
    // `Transfer` of ERC-20 and of ERC-721 differ only in this number.
    const count = item.inputs?.filter((one) => one.indexed === true).length ?? 0
    if (count !== indexed.length) return undefined
    return decodeEvent([item], log, suite)?.values.map(({ value }) => value)
  })
}
