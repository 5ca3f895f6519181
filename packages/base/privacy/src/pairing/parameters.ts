/**
 * The text that describes a pairing, in the format of the PBC library (protocol/privacy §3).
 * @module
 */
import type { ByteText } from '@bcos-ts/common'

export type PairingType = 'a' | 'a1' | 'e' | 'f'

const KEYS: Readonly<Record<PairingType, readonly string[]>> = {
  a: ['q', 'h', 'r', 'exp2', 'exp1', 'sign1', 'sign0'],
  a1: ['p', 'n', 'l'],
  e: ['q', 'r', 'h', 'a', 'b', 'exp2', 'exp1', 'sign1', 'sign0'],
  f: ['q', 'r', 'b', 'beta', 'alpha0', 'alpha1'],
}

export interface PairingParameters {
  readonly type: PairingType
  /** The number of a key; 0 for text that is no number. */
  readonly number: (key: string) => bigint
}

/** `undefined` for an unknown type or a missing key. */
export function readParameters(text: ByteText): PairingParameters | undefined {
  const words = text.replaceAll(/(?<![^ \t-\r])#[^\n]*/g, '').match(/[^ \t-\r]+/g) ?? []
  const values = new Map<string, string>()
  for (let at = 0; at + 1 < words.length; at += 2) values.set(words[at] ?? '', words[at + 1] ?? '')
  const type = typeOf(values.get('type'))
  if (type === undefined || !KEYS[type].every((key) => values.has(key))) return undefined
  return { type, number: (key) => readNumber(values.get(key) ?? '') }
}

export function writeParameters(
  type: PairingType,
  numbers: Readonly<Record<string, bigint>>,
): string {
  const lines = KEYS[type].map((key) => `${key} ${numbers[key] ?? 0n}\n`)
  return `type ${type}\n${lines.join('')}`
}

function typeOf(text: string | undefined): PairingType | undefined {
  return text === 'a' || text === 'a1' || text === 'e' || text === 'f' ? text : undefined
}

/** Decimal, hexadecimal with `0x`, or octal with a leading zero. */
function readNumber(text: string): bigint {
  const [, sign, digits = ''] = /^(-?)(.*)$/.exec(text) ?? []
  const isNumber = /^(?:0[xX][0-9a-fA-F]+|0[bB][01]+|0[0-7]*|[1-9][0-9]*)$/.test(digits)
  if (!isNumber) return 0n
  const value = BigInt(digits.replace(/^0(?=[0-7])/, '0o'))
  return sign === '-' ? -value : value
}
