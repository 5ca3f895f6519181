import { type AbiItem, signatureOf } from '@bcos-ts/protocol/abi'
import { type AnyAbi, itemsOf } from '@bcos-ts/protocol/internal/abi'
import { AmbiguousFunctionError, UnknownFunctionError } from '../errors.ts'

/**
 * Finds a function by name or signature. Among functions with the same name, the number of arguments must be unique.
 * Throws `SDK_UNKNOWN_FUNCTION`, `SDK_AMBIGUOUS_FUNCTION`.
 */
export function functionNamed(abi: AnyAbi, name: string, argumentCount: number): AbiItem {
  const functions = itemsOf(abi).filter(({ type }) => type === 'function')
  const exact = functions.find((item) => signatureOf(item) === name)
  if (exact !== undefined) return exact
  const named = functions.filter((item) => item.name === name)
  const [first] = named
  if (first === undefined) throw new UnknownFunctionError(name, functions.map(signatureOf))
  if (named.length === 1) return first
  const fitting = named.filter(({ inputs = [] }) => inputs.length === argumentCount)
  const [only] = fitting
  if (only === undefined || fitting.length > 1) {
    throw new AmbiguousFunctionError(name, named.map(signatureOf))
  }
  return only
}

/** Finds an event by name or signature. Throws `SDK_UNKNOWN_FUNCTION`. */
export function eventNamed(abi: AnyAbi, name: string): AbiItem {
  const events = itemsOf(abi).filter(({ type }) => type === 'event')
  const found = events.find((item) => item.name === name || signatureOf(item) === name)
  if (found === undefined) throw new UnknownFunctionError(name, events.map(signatureOf))
  return found
}
