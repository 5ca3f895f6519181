import { bareHex, equalBytes, InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { type AbiItem, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import { type AbiArgument, type LooseAbi, itemsOf, takes } from '@bcos-ts/protocol/internal/abi'
import { AmbiguousFunctionError, UnknownFunctionError } from '../errors.ts'
import type { TransactionReceipt } from '../receipt.ts'

/**
 * Finds a function by name or signature. Among functions with the same name, the number of arguments must be unique.
 * Throws `SDK_UNKNOWN_FUNCTION`, `SDK_AMBIGUOUS_FUNCTION`.
 */
export function functionNamed(abi: LooseAbi, name: string, argumentCount: number): AbiItem {
  return formsNamed(abi, name, ({ inputs = [] }) => inputs.length === argumentCount).at(-1)!
}

/**
 * Like {@link functionNamed}, for the arguments of a program, whose types decide too. The ABI of several versions declares a function
 * several times.
 */
export function functionFor(
  abi: LooseAbi,
  name: string,
  args: readonly AbiArgument[],
): readonly AbiItem[] {
  return formsNamed(
    abi,
    name,
    ({ inputs = [] }) => inputs.length === args.length,
    (item) => takes(item, args),
  )
}

/** The declarations of the function that a transaction has called. Throws `COMMON_INVALID_ARGUMENT` if it has called anything else. */
export function functionCalledBy(
  abi: LooseAbi,
  name: string,
  receipt: TransactionReceipt,
  { to, suite }: { readonly to: Address; readonly suite: CryptoSuite },
): readonly AbiItem[] {
  const isSelected = (item: AbiItem): boolean =>
    equalBytes(selectorOf(signatureOf(item), suite), receipt.input.subarray(0, 4))
  const forms = itemsOf(abi).filter(
    (item) => item.type === 'function' && isCalled(item, name) && isSelected(item),
  )
  if (forms.length > 0 && bareHex(receipt.to) === to) return forms
  throw new InvalidArgumentError('receipt', `is of no call of ${name} at 0x${to}`)
}

/** The declarations of the function with a name. Among overloads it applies the conditions in order, until one signature is left. */
function formsNamed(
  abi: LooseAbi,
  name: string,
  ...conditions: readonly ((item: AbiItem) => boolean)[]
): readonly AbiItem[] {
  const functions = itemsOf(abi).filter(({ type }) => type === 'function')
  const named = functions.filter((item) => isCalled(item, name))
  if (named.length === 0) throw new UnknownFunctionError(name, signaturesOf(functions))
  if (named.length === 1) return named
  let left = named
  for (const condition of conditions)
    if (signaturesOf(left).length > 1) left = left.filter(condition)
  if (signaturesOf(left).length !== 1) throw new AmbiguousFunctionError(name, signaturesOf(named))
  return left
}

export const isCalled = (item: AbiItem, name: string): boolean =>
  item.name === name || (/\(/.test(name) && signatureOf(item) === name)

export const signaturesOf = (items: readonly AbiItem[]): string[] => [
  ...new Set(items.map(signatureOf)),
]
