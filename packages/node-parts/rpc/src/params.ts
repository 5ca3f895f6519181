/**
 * Parses numbers, hashes, addresses and bytes in requests (protocol/json-rpc §5).
 * @module
 */
import { fromHex, isHex } from '@bcos-ts/common/internal'
import type { Address, HashText } from '@bcos-ts/protocol'
import { RpcError } from './errors.ts'

const ADDRESS_BYTES = 20
const HASH_DIGITS = 64
const ZERO_HASH_TEXT: HashText = '0'.repeat(HASH_DIGITS)
/** Maximum length of a number: more than the decimal digits of 256 bits. */
const NUMBER_TEXT_MAX = 80

/** A quantity: decimal digits, or hexadecimal ones after `0x`. Empty text is 0. */
export function parseQuantity(text: string): bigint {
  const isNumber = /^(?:0x[0-9a-fA-F]*|\d*)$/.test(text) && text.length <= NUMBER_TEXT_MAX
  if (!isNumber) throw new RpcError('RPC_INTERNAL', `can't convert ${shown(text)} to int`)
  return text === '0x' ? 0n : BigInt(text)
}

/** A block number. Numbers beyond 63 bits are refused. */
export function parseBlockNumber(text: string): number {
  const number = parseQuantity(text)
  if (number >= 1n << 63n) {
    throw new RpcError('RPC_INTERNAL', 'bad lexical cast: the number is too large')
  }
  return Number(number)
}

/** Parses an index or a count. Values that are too large are out of range anyway. */
export function parseIndex(text: string): number {
  return Number(parseQuantity(text))
}

/** Parses a hash. Invalid text becomes the zero hash, which no block or transaction has. */
export function parseHash(text: string): HashText {
  if (/^\d+$/.test(text) && text.length <= NUMBER_TEXT_MAX) {
    return BigInt(text).toString(16).padStart(HASH_DIGITS, '0').slice(-HASH_DIGITS)
  }
  if (!text.startsWith('0x')) return ZERO_HASH_TEXT
  const digits = text.slice(2)
  if (!/^[0-9a-fA-F]*$/.test(digits)) throw new RpcError('RPC_INTERNAL', `bad hash ${shown(text)}`)
  if (digits.length < HASH_DIGITS) return ZERO_HASH_TEXT
  return digits.slice(-HASH_DIGITS).toLowerCase()
}

/** Parses an address: 40 hexadecimal digits with or without `0x`. */
export function parseAddress(text: string): Address {
  const digits = text.startsWith('0x') ? text.slice(2) : text
  if (!isHex(digits, ADDRESS_BYTES)) {
    throw new RpcError('RPC_INTERNAL', `InvalidAddress ${shown(text)}`)
  }
  return digits.toLowerCase()
}

/** Parses bytes: hexadecimal digits with or without `0x`. An odd number of digits gets a leading zero. */
export function parseBytes(text: string): Uint8Array {
  const isOdd = text.length % 2 !== 0
  try {
    return fromHex(isOdd ? `0${text.startsWith('0x') ? text.slice(2) : text}` : text)
  } catch {
    throw new RpcError('RPC_INTERNAL', `Cannot interpret '${shown(text)}' as bytes; write hex`)
  }
}

function shown(text: string): string {
  return text.length > 80 ? `${text.slice(0, 80)}…` : text
}
