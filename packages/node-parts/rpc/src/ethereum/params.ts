/**
 * Reads parameters in Ethereum's forms. Errors name the parameter.
 * @module
 */
import { fromHex, isHex } from '@bcos-ts/common/internal'
import type { Address, HashText } from '@bcos-ts/protocol'
import { isJsonObject, type JsonObject, type JsonValue } from '@bcos-ts/protocol/internal/json'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import type { RpcError } from '../errors.ts'
import { invalidParams, refused } from './errors.ts'

type Given = JsonValue | undefined
type Reader<T> = (value: Given, name: string) => T

const SHOWN_MAX = 80
const HEAD_TAGS: ReadonlySet<Given> = new Set(['latest', 'safe', 'finalized', 'pending'])

/** The error for a parameter that is missing or has another form. */
export function unexpected(value: Given, name: string, expected: string): RpcError {
  if (value === undefined) return invalidParams(`missing value for ${name}: expected ${expected}`)
  const text = JSON.stringify(value)
  const shown = text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text
  return invalidParams(`invalid ${name}: expected ${expected}, got ${shown}`)
}

/** Reads an optional parameter: `undefined` for a missing value and for `null`. */
export function optional<T>(read: Reader<T>, value: Given, name: string): T | undefined {
  return value === undefined || value === null ? undefined : read(value, name)
}

/** Reads a quantity: `0x` and up to 64 digits, or a JSON integer. */
export function readQuantity(value: Given, name: string): bigint {
  if (typeof value === 'string' && /^0x[\da-f]{1,64}$/i.test(value)) return BigInt(value)
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return BigInt(value)
  throw unexpected(value, name, 'a number of up to 256 bits, such as "0x1a"')
}

function readDigits(value: Given, name: string, bytes: number): string {
  const digits = typeof value === 'string' && /^0x/i.test(value) ? value.slice(2) : ''
  if (isHex(digits, bytes) && digits.length === 2 * bytes) return digits.toLowerCase()
  throw unexpected(value, name, `0x and ${2 * bytes} hexadecimal digits`)
}

/** Reads an address: `0x` and 40 digits, in any letter case. */
export function readAddress(value: Given, name: string): Address {
  return readDigits(value, name, 20)
}

/** Reads a hash: `0x` and 64 digits, in any letter case. */
export function readHash(value: Given, name: string): HashText {
  return readDigits(value, name, 32)
}

/** Reads bytes: `0x` and an even number of digits. */
export function readBytes(value: Given, name: string): Uint8Array {
  try {
    if (typeof value === 'string' && (value === '' || value.startsWith('0x'))) return fromHex(value)
  } catch {
    // The error is thrown below, with the name of the parameter.
  }
  throw unexpected(value, name, '0x and an even number of hexadecimal digits')
}

/** Reads `true` or `false`. A missing value means `false`. */
export function readFlag(value: Given, name: string): boolean {
  if (value === undefined || value === null || typeof value === 'boolean') return value === true
  throw unexpected(value, name, 'true or false')
}

/** Reads a parameter that must be a JSON object. */
export function readObject(value: Given, name: string): JsonObject {
  if (isJsonObject(value)) return value
  throw unexpected(value, name, 'an object')
}

export function listOf<T>(read: Reader<T>): Reader<T[]> {
  return (value, name) => {
    if (!Array.isArray(value)) throw unexpected(value, name, 'a list')
    return value.map((one: JsonValue, at) => read(one, `${name}[${at}]`))
  }
}

/** Whether a block parameter means the latest block, whichever that is. */
export function isHeadTag(value: Given): boolean {
  return value === undefined || value === null || HEAD_TAGS.has(value)
}

/** Reads a block number or a tag such as `latest`. The result may be above the height of the chain. */
export function readBlockNumber(chain: BlockStore, value: Given, name = 'block'): number {
  if (isHeadTag(value)) return chain.height()
  if (value === 'earliest') return 0
  if (typeof value === 'string' && !/^0x[\da-f]{1,16}$/i.test(value)) {
    throw unexpected(value, name, '"latest", "pending", "earliest" or a number such as "0x1a"')
  }
  return Number(readQuantity(value, name))
}

/** The number of the block that a parameter names by number, tag or hash, also in the object of EIP-1898. `undefined` for an unknown block. */
export function findBlock(chain: BlockStore, value: Given): number | undefined {
  const plain = isJsonObject(value) ? (value['blockHash'] ?? value['blockNumber'] ?? value) : value
  const isHash = isJsonObject(value)
    ? plain === value['blockHash']
    : typeof value === 'string' && value.length === 66
  const number = isHash
    ? chain.numberOf(readHash(plain, 'block hash'))
    : readBlockNumber(chain, plain)
  return number !== undefined && number <= chain.height() ? number : undefined
}

/** The same as {@link findBlock}, with an error for an unknown block. */
export function knownBlock(chain: BlockStore, value: Given): number {
  const number = findBlock(chain, value)
  if (number !== undefined) return number
  throw refused(`header not found: the latest block of this node is ${chain.height()}`)
}
