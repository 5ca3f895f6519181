import { concatBytes } from '@bcos-ts/common'
import { type AbiItem, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import { type CryptoSuite, InvalidAbiError } from '@bcos-ts/protocol/internal'
import {
  type AbiArgument,
  type LooseAbi,
  encodeArguments,
  type FunctionArguments,
  type FunctionName,
  takes,
  toAbiValues,
} from '@bcos-ts/protocol/internal/abi'
import { assertChecksums } from './checksum.ts'
import { functionFor } from './find-item.ts'

/**
 * The input of a call, for a contract that needs no address yet. The selector depends on the suite of the chain. Throws
 * `SDK_UNKNOWN_FUNCTION`, `SDK_AMBIGUOUS_FUNCTION` and `PROTOCOL_INVALID_ABI`.
 */
export function encodeInput<const TAbi extends LooseAbi, TName extends FunctionName<TAbi>>(
  abi: TAbi,
  name: TName,
  args: FunctionArguments<TAbi, TName>,
  suite: CryptoSuite,
): Uint8Array
export function encodeInput(
  abi: LooseAbi,
  name: string,
  args: readonly AbiArgument[],
  suite: CryptoSuite,
): Uint8Array {
  return prepareCall(abi, name, args).dataFor(suite)
}

export interface PreparedCall {
  /** The declarations of the function. They have one signature. */
  readonly forms: readonly AbiItem[]
  readonly dataFor: (suite: CryptoSuite) => Uint8Array
}

/** Encodes the arguments at once, because the caller may change them while the client asks for the suite. */
export function prepareCall(abi: LooseAbi, name: string, given: unknown): PreparedCall {
  const args = argumentList(given)
  const forms = functionFor(abi, name, args)
  // The latest declaration that takes the arguments is used, because a later version may have renamed the fields of a struct.
  const item = (forms.length > 1 && forms.findLast((one) => takes(one, args))) || forms.at(-1)!
  const encoded = checkedArguments(item, args)
  const dataFor = (suite: CryptoSuite): Uint8Array =>
    concatBytes(selectorOf(signatureOf(item), suite), encoded)
  return { forms, dataFor }
}

/** Encodes arguments, and checks the checksums of their addresses. */
export function checkedArguments(item: AbiItem, args: readonly AbiArgument[]): Uint8Array {
  const encoded = encodeArguments(item, args)
  const { inputs = [] } = item
  assertChecksums(inputs, toAbiValues(inputs, args))
  return encoded
}

export function argumentList(args: unknown = []): readonly AbiArgument[] {
  if (!Array.isArray(args)) throw new InvalidAbiError('arguments', 'expected a list')
  return args
}
