/**
 * A cheating client changes one argument of a call after its wallet has made the proof.
 * @module
 */
import { bareHex, fromHex, isHex } from '@bcos-ts/common'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import type { Group } from './group.ts'

const NOTE_BYTES = 8
/** The functions whose arguments include a proof. */
const PROVEN = /^(?:transfer|withdraw|offer|swap|replaceKey|replaceAuditor)\(/

export interface Tampered {
  readonly values: readonly AbiValue[]
  /** Only the owner reads the note of a balance, so no proof covers it. Every other change must fail the call. */
  readonly mustFail: boolean
}

/** `choice` selects the argument, and the bit in it. `undefined` and calls without a proof change nothing. */
export function tamper(
  group: Group,
  { signature, values }: { readonly signature: string; readonly values: readonly AbiValue[] },
  choice: number | undefined,
): Tampered {
  if (choice === undefined || !PROVEN.test(signature)) return { values, mustFail: false }
  const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
  const at = choice % values.length
  const value = values[at]!
  const isNote = value instanceof Uint8Array && value.length === NOTE_BYTES
  const other = changed(group, types[at]!, value, Math.floor(choice / values.length))
  return { values: values.with(at, other), mustFail: !isNote }
}

function changed(group: Group, type: string, value: AbiValue, bit: number): AbiValue {
  if (type === 'string') return value === 'bond' ? 'backed' : 'bond'
  if (type === 'address')
    return group.address(group.nameOf(bareHex(String(value))) === 'alice' ? 'bob' : 'alice')
  if (type === 'uint256') return BigInt(String(value)) + (bit % 2 === 0 ? 1n : -1n)
  const text = typeof value === 'string' && isHex(value) ? value : ''
  const bytes = value instanceof Uint8Array ? value : fromHex(text)
  // The link of a recovery is empty.
  if (bytes.length === 0) return new Uint8Array(32).fill(1)
  const at = (bit >> 3) % bytes.length
  return bytes.with(at, bytes[at]! ^ (1 << (bit % 8)))
}
