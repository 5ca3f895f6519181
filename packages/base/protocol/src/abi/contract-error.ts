import { equalBytes, fromHex, isBcosError } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { Abi, AbiErrorItem, LooseAbi, ErrorOf } from './abi-types.ts'
import { decodeErrorText, selectorOf, signatureOf } from './contract.ts'
import { decodeAbi, type DecodedAbiValue } from './decode.ts'
import { namedArguments } from './named-values.ts'
import { panicMeaning } from './panic.ts'
import type { AbiParameter } from './type.ts'

/**
 * Reason why a contract reverted, from its output. `name` is that in the source code, `Error` for a message, or `Panic` for a
 * check of the compiler. `args` has the values by name, and those without a name by position.
 */
export type ContractError<TAbi extends LooseAbi = Abi> = ErrorOf<TAbi> & {
  /** Readable text: the message, the meaning of the panic, or name and arguments. */
  readonly text: string
}

const SELECTOR_BYTES = 4
const WORD_BYTES = 32
const PANIC = 'Panic(uint256)'
/** Maximum nesting. An error may contain that of another contract. */
const DEPTH_MAX = 8

/**
 * The error in the output of a failed call or transaction, with the errors of an ABI; `undefined` for unknown ones. To
 * decode errors of other contracts, add their ABIs to `abi`.
 */
export function decodeContractError<const TAbi extends LooseAbi>(
  abi: TAbi,
  output: Uint8Array,
  suite: CryptoSuite,
): ContractError<TAbi> | undefined
export function decodeContractError(
  abi: LooseAbi,
  output: Uint8Array,
  suite: CryptoSuite,
): ContractError | undefined {
  output = bytesArgument(output, 'output')
  return decode(abi, output, { suite, depth: 0 })
}

interface Decoding {
  readonly suite: CryptoSuite
  readonly depth: number
}

function decode(abi: LooseAbi, output: Uint8Array, decoding: Decoding): ContractError | undefined {
  const { suite } = decoding
  if (output.length < SELECTOR_BYTES) return undefined
  const text = decodeErrorText(output, suite)
  if (text !== undefined) return { name: 'Error', args: { message: text }, text }
  const selector = output.subarray(0, SELECTOR_BYTES)
  const isPanic = equalBytes(selector, selectorOf(PANIC, suite))
  if (isPanic && output.length === SELECTOR_BYTES + WORD_BYTES) {
    const [code] = decodeAbi(['uint256'], output.subarray(SELECTOR_BYTES))
    return { name: 'Panic', args: { code: code ?? 0n }, text: panicMeaning(BigInt(String(code))) }
  }
  const item = abi
    .filter((one): one is AbiErrorItem => one.type === 'error')
    .find((one) => equalBytes(selectorOf(errorSignature(one), suite), selector))
  return item && ofItem(item, abi, output, decoding)
}

function ofItem(
  { name, inputs = [] }: AbiErrorItem,
  abi: LooseAbi,
  output: Uint8Array,
  decoding: Decoding,
): ContractError | undefined {
  try {
    const values = decodeAbi(inputs, output.subarray(SELECTOR_BYTES))
    const shown = values.map((value, index) => {
      const text = textOf(inputs[index], value, abi, decoding)
      return inputs[index]?.name ? `${inputs[index].name}: ${text}` : text
    })
    return { name, args: namedArguments(inputs, values), text: `${name}(${shown.join(', ')})` }
  } catch (error) {
    // The output has this selector but belongs to another error.
    if (isBcosError(error)) return undefined
    throw error
  }
}

function textOf(
  parameter: AbiParameter | undefined,
  value: DecodedAbiValue,
  abi: LooseAbi,
  { suite, depth }: Decoding,
): string {
  if (Array.isArray(value)) {
    return `[${value.map((one: DecodedAbiValue) => textOf(undefined, one, abi, { suite, depth })).join(', ')}]`
  }
  if (parameter?.type === 'string') return JSON.stringify(value)
  if (parameter?.type !== 'bytes' || depth === DEPTH_MAX) return String(value)
  // Contracts pass on the error of a called contract in such bytes.
  const inner = decode(abi, fromHex(String(value)), { suite, depth: depth + 1 })
  return inner?.text ?? String(value)
}

function errorSignature({ name, inputs = [] }: AbiErrorItem): string {
  return signatureOf({ type: 'function', name, inputs })
}
