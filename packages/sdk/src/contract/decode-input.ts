import { equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { decodeAbi, type DecodedAbiValue, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import { type AnyAbi, itemsOf } from '@bcos-ts/protocol/internal/abi'

/** The decoded input of a transaction. */
export interface DecodedInput {
  /** Name of the function. */
  readonly name: string
  /** `transfer(address,uint256)`. */
  readonly signature: string
  /** In the order of the function. */
  readonly values: readonly DecodedAbiValue[]
  /** By name. Values without a name are stored by position. */
  readonly args: Readonly<Record<string, DecodedAbiValue>>
}

const SELECTOR_BYTES = 4

/**
 * Decodes the input of a transaction. Returns `undefined` when the ABI has no function with its selector. Throws
 * `PROTOCOL_INVALID_ABI` for incomplete arguments.
 */
export function decodeInput(
  abi: AnyAbi,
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
  const args = values.map((value, index) => [inputs[index]?.name || String(index), value] as const)
  return { name, signature: signatureOf(item), values, args: Object.fromEntries(args) }
}
