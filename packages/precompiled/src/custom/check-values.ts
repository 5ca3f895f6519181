/**
 * Checks the values that a custom contract hands to the node. Each check throws a {@link Mistake}.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import type { Address, LogEntry } from '@bcos-ts/protocol'
import { NOT_AUTHORIZED } from '@bcos-ts/protocol/internal/ports'
import { CodeWord } from '../framework/declaration.ts'
import type { ElementaryType, OutputParameter } from '../framework/signature.ts'
import { Mistake } from './mistake.ts'

const WORD_BYTES = 32
const ADDRESS_BYTES = 20
const TOPICS_MAX = 4
const LOWEST_CODE = -59_999
const WIDE = /[\u0100-\uFFFF]/

/** Whether a value is an error code, which contracts of 2.x return where they declare `uint256`. Amounts are bigints, and never match. */
function isErrorCode(value: unknown): boolean {
  return (
    typeof value === 'number' &&
    value <= NOT_AUTHORIZED &&
    value >= LOWEST_CODE &&
    Number.isInteger(value)
  )
}

function isInteger(value: unknown, least: bigint): boolean {
  const isDecimal = typeof value === 'string' && /^-?\d{1,78}$/.test(value)
  const isExact = typeof value === 'number' && Number.isSafeInteger(value)
  const integer = isDecimal || isExact ? BigInt(value) : value
  return typeof integer === 'bigint' && (integer - least) >> 256n === 0n
}

/** The length of bytes, or of the bytes that hexadecimal text stands for. */
function countBytes(value: unknown): number | undefined {
  if (value instanceof Uint8Array) return value.length
  const isHex =
    typeof value === 'string' && value.length % 2 === 0 && /^(?:0x)?[\da-fA-F]*$/.test(value)
  return isHex ? bareHex(value).length / 2 : undefined
}

const RULES: Readonly<Record<ElementaryType, (value: unknown) => boolean>> = {
  string: (value) => (typeof value === 'string' ? !WIDE.test(value) : value instanceof Uint8Array),
  bytes: (value) => countBytes(value) !== undefined,
  bytes32: (value) => countBytes(value) === WORD_BYTES,
  address: (value) => countBytes(value) === ADDRESS_BYTES,
  bool: (value) => typeof value === 'boolean' || value === 0 || value === 1,
  int256: (value) => isInteger(value, -(2n ** 255n)),
  uint256: (value) => isInteger(value, 0n) || isErrorCode(value),
}
const RULE_OF_TYPE = new Map(Object.entries(RULES))

function fits(type: string, value: unknown): boolean {
  const rule = RULE_OF_TYPE.get(type)
  if (rule !== undefined) return rule(value)
  // `Array.from` fills the holes of a list, which `every` would skip.
  return Array.isArray(value) && Array.from(value).every((item) => fits(type.slice(0, -2), item))
}

export function assertSynchronous(result: unknown): void {
  if (typeof Object(result).then !== 'function') return
  // A rejection without a handler would end the process.
  Promise.resolve(result).catch(() => {})
  throw new Mistake('returned a promise, but must be synchronous', { cause: result })
}

export function assertCode(code: unknown): void {
  if (!RULES.int256(code) && !RULES.uint256(code))
    throw new Mistake('returned a code that is not an integer')
}

export function assertResult(outputs: readonly OutputParameter[], result: unknown): void {
  if (result instanceof CodeWord) return assertCode(result.code)
  if (outputs.length === 0 || (outputs.length > 1 && isErrorCode(result))) return
  const values: unknown = outputs.length === 1 ? [result] : result
  if (!Array.isArray(values) || values.length !== outputs.length) {
    throw new Mistake(`must return a list of ${outputs.length} values`)
  }
  for (const [index, { type }] of outputs.entries()) {
    if (fits(type, values[index])) continue
    const remedy = type.startsWith('string') ? '; convert text with utf8ToText' : ''
    throw new Mistake(`returned an invalid ${type} as result ${index + 1}${remedy}`)
  }
}

export function asAddress(address: unknown): Address {
  if (typeof address === 'string' && RULES.address(address)) return bareHex(address)
  throw new Mistake('used an address that is not 40 hexadecimal digits')
}

export function asBalance(balance: unknown): bigint {
  if (typeof balance === 'bigint' && isInteger(balance, 0n)) return balance
  throw new Mistake('set a balance that is not a bigint from 0 to 2^256 - 1')
}

export function asWork(ms: unknown): number {
  if (typeof ms === 'number' && ms >= 0) return ms
  throw new Mistake('announced work that is not a number from 0')
}

export function assertGas(gas: number): void {
  if (!Number.isInteger(gas) || gas < 0)
    throw new Mistake('charged gas that is not a whole number from 0')
}

const isTopic = (topic: unknown): boolean =>
  topic instanceof Uint8Array && topic.length === WORD_BYTES

/** Checks a log of a custom contract and returns a copy, because the contract may use its buffers again. */
export function asLog({ address, topics, data }: LogEntry): LogEntry {
  const hasTopics =
    Array.isArray(topics) && topics.length <= TOPICS_MAX && Array.from(topics).every(isTopic)
  if (!hasTopics || !(data instanceof Uint8Array)) {
    throw new Mistake(
      'emitted an invalid log; it needs at most 4 topics of 32 bytes, and bytes as data',
    )
  }
  return {
    address: asAddress(address),
    topics: topics.map((topic) => new Uint8Array(topic)),
    data: new Uint8Array(data),
  }
}
