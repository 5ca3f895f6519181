/**
 * Ciphertexts of Paillier (EUROCRYPT 1999) as the native contract reads them (protocol/privacy §2): hexadecimal digits
 * of a length, the modulus n, and a number modulo n².
 * @module
 */
import type { ByteText } from '@bcos-ts/common'

export interface Ciphertext {
  /** Bytes of the modulus. */
  readonly length: number
  readonly modulus: bigint
  readonly value: bigint
}

const LENGTH_DIGITS = 4
/** Bytes of the moduli that the contract accepts. */
const LENGTHS: ReadonlySet<number> = new Set([256, 512])

/** `undefined` for other text, and for an even modulus, with which no keys exist. */
export function readCiphertext(text: ByteText): Ciphertext | undefined {
  const length = readLength(text)
  if (!LENGTHS.has(length) || text.length !== LENGTH_DIGITS + 6 * length) return undefined
  const digits = text.slice(LENGTH_DIGITS)
  if (!/^[0-9a-fA-F]*$/.test(digits)) return undefined
  const modulus = BigInt(`0x${digits.slice(0, 2 * length)}`)
  if (modulus !== 0n && modulus % 2n === 0n) return undefined
  return { length, modulus, value: BigInt(`0x${digits.slice(2 * length)}`) }
}

/** Two bytes. Reading stops at the first one that is not hexadecimal, and the others count as 0. */
function readLength(text: ByteText): number {
  const [, high = '0', low = '0'] = /^([0-9a-fA-F]{2})([0-9a-fA-F]{2})?/.exec(text) ?? []
  return 256 * Number.parseInt(high, 16) + Number.parseInt(low, 16)
}

export function writeCiphertext({ length, modulus, value }: Ciphertext): string {
  const digits = [
    length.toString(16).padStart(LENGTH_DIGITS, '0'),
    modulus.toString(16).padStart(2 * length, '0'),
    value.toString(16).padStart(4 * length, '0'),
  ]
  return digits.join('').toUpperCase()
}

/**
 * The sum of two encrypted numbers, as `paillierAdd` of the contract returns it. `undefined` when a text is not a
 * ciphertext, or when the moduli differ, even if only in the case of their digits.
 */
export function addCiphertexts(first: ByteText, second: ByteText): string | undefined {
  const a = readCiphertext(first)
  const b = readCiphertext(second)
  if (a === undefined || b === undefined) return undefined
  const end = LENGTH_DIGITS + 2 * a.length
  if (first.length !== second.length || first.slice(0, end) !== second.slice(0, end))
    return undefined
  const value = a.modulus === 0n ? 0n : (a.value * b.value) % a.modulus ** 2n
  return writeCiphertext({ ...a, value })
}
