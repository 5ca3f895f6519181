import { equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { decodeAbi, type DecodedAbiValue, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type Abi,
  type LooseAbi,
  type CallOf,
  itemsOf,
  namedArguments,
} from '@bcos-ts/protocol/internal/abi'

/** The decoded input of a transaction. A test of `name` narrows `args`, which has the values by name, and those without a name by position. */
export type DecodedInput<TAbi extends LooseAbi = Abi> = CallOf<TAbi> & {
  /** The signature of the function, such as `transfer(address,uint256)`. */
  readonly signature: string
  /** The arguments in the order of the function's parameters. Structs are lists. */
  readonly values: readonly DecodedAbiValue[]
}

const SELECTOR_BYTES = 4

/**
 * Decodes the input of a transaction. Returns `undefined` when the ABI has no function with its selector. Throws
 * `PROTOCOL_INVALID_ABI` for incomplete arguments.
 */
export function decodeInput<const TAbi extends LooseAbi>(
  abi: TAbi,
  input: Uint8Array,
  suite: CryptoSuite,
): DecodedInput<TAbi> | undefined
export function decodeInput(
  abi: LooseAbi,
  input: Uint8Array,
  suite: CryptoSuite,
): DecodedInput | undefined {
  input = bytesArgument(input, 'input')
  const selector = input.subarray(0, SELECTOR_BYTES)
  const item = itemsOf(abi).find(
    (one) => one.type === 'function' && equalBytes(selectorOf(signatureOf(one), suite), selector),
  )
  if (item === undefined) return undefined
  const { name = '', inputs = [] } = item
  const values = decodeAbi(inputs, input.subarray(SELECTOR_BYTES))
  return { name, signature: signatureOf(item), values, args: namedArguments(inputs, values) }
}
