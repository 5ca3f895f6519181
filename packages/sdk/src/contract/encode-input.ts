import { concatBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { type AbiItem, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type AbiArgument,
  type AnyAbi,
  encodeArguments,
  type FunctionArguments,
  type FunctionName,
} from '@bcos-ts/protocol/internal/abi'
import { functionNamed } from './find-item.ts'

/**
 * The input of a call, for a contract that needs no address yet. The selector depends on the suite of the chain. Throws
 * `SDK_UNKNOWN_FUNCTION`, `SDK_AMBIGUOUS_FUNCTION` and `PROTOCOL_INVALID_ABI`.
 */
export function encodeInput<const TAbi extends AnyAbi, TName extends FunctionName<TAbi>>(
  abi: TAbi,
  name: TName,
  args: FunctionArguments<TAbi, TName>,
  suite: CryptoSuite,
): Uint8Array
export function encodeInput(
  abi: AnyAbi,
  name: string,
  args: readonly AbiArgument[],
  suite: CryptoSuite,
): Uint8Array {
  return prepareCall(abi, name, args).dataFor(suite)
}

export interface PreparedCall {
  readonly item: AbiItem
  readonly dataFor: (suite: CryptoSuite) => Uint8Array
}

/** Encodes the arguments at once, because the caller may change them while the client asks for the suite. */
export function prepareCall(abi: AnyAbi, name: string, args: readonly AbiArgument[]): PreparedCall {
  const item = functionNamed(abi, name, args.length)
  const encoded = encodeArguments(item, args)
  const dataFor = (suite: CryptoSuite): Uint8Array =>
    concatBytes(selectorOf(signatureOf(item), suite), encoded)
  return { item, dataFor }
}
