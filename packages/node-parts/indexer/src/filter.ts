/**
 * Reads the filters of clients. An unknown condition is refused, because to ignore it would give a wrong answer.
 * @module
 */
import { bareHex, fromHex, recordOf } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { InvalidFilterError } from './errors.ts'
import { exactly, type KeyCondition, keyOf } from './store/search-keys.ts'
import type { Scope } from './store/search.ts'

const LIMIT_DEFAULT = 50
const LIMIT_MAX = 1000
const VALUES_MAX = 10_000
const TEXT_MAX = 65_536
const ADDRESS = /^(?:0x)?[0-9a-f]{40}$/i
const INTEGER = /^(?:-?\d{1,78}|0x[0-9a-f]{1,64})$/i
export const UINT_MAX: bigint = 2n ** 256n - 1n

const PAGE = new Set(['limit', 'cursor', 'order'])
export const PERIOD: readonly string[] = ['fromBlock', 'toBlock', 'fromTime', 'toTime']

/** `undefined` accepts every address. */
export type Addresses = ReadonlySet<Address> | undefined

export const accepts = (wanted: Addresses, address: Address): boolean =>
  wanted === undefined || wanted.has(address)

/** The alternatives of a plan share their conditions. */
const conditions = new WeakMap<object, Map<string, KeyCondition>>()

/** No condition, or one that holds when any of the fields has any of the addresses, or of the words. */
export function anyAddress(wanted: Addresses, ...fields: readonly number[]): KeyCondition[] {
  if (wanted === undefined) return []
  const known = conditions.get(wanted) ?? new Map<string, KeyCondition>()
  conditions.set(wanted, known)
  if (!known.has(fields.join())) {
    const keys = Array.from(wanted, (address) => keyOf(fromHex(address)))
    known.set(
      fields.join(),
      fields.flatMap((field) => keys.map((key) => exactly(field, key))),
    )
  }
  return [known.get(fields.join())!]
}

export function integerOf(name: string, text: string): bigint {
  if (INTEGER.test(text)) return BigInt(text)
  throw new InvalidFilterError(name, 'takes a whole number without separators')
}

export function addressOf(name: string, text: string): Address {
  if (ADDRESS.test(text)) return bareHex(text)
  throw new InvalidFilterError(name, 'takes addresses of 40 hexadecimal digits')
}

function hashOf(name: string, text: string): string {
  if (/^(?:0x)?[0-9a-f]{64}$/i.test(text)) return bareHex(text)
  throw new InvalidFilterError(name, 'takes 64 hexadecimal digits')
}

export class Filter {
  readonly #values: Readonly<Record<string, unknown>>

  constructor(filter: unknown, names: readonly string[]) {
    this.#values = recordOf(filter)
    const unknown = Object.keys(this.#values).find(
      (name) => !names.includes(name) && !PAGE.has(name),
    )
    if (unknown !== undefined) {
      throw new InvalidFilterError(
        unknown.slice(0, 64),
        `is unknown; there are ${names.join(', ')}`,
      )
    }
  }

  scope(): Scope {
    const limit = this.#count('limit') ?? LIMIT_DEFAULT
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new InvalidFilterError('limit', `takes 1 to ${LIMIT_MAX}`)
    }
    const cursor = this.text('cursor')
    if (cursor !== undefined && !/^\d{1,15}$/.test(cursor)) {
      throw new InvalidFilterError('cursor', 'takes "next" of the previous page')
    }
    return {
      limit,
      cursor: cursor === undefined ? undefined : Number(cursor),
      isNewestFirst: this.oneOf('order', ['newest', 'oldest']) !== 'oldest',
      fromBlock: this.#count('fromBlock') ?? 0,
      toBlock: this.#count('toBlock') ?? Infinity,
      fromTime: this.#count('fromTime') ?? 0,
      toTime: this.#count('toTime') ?? Infinity,
    }
  }

  /** A list of at most `max` items, or one item. */
  list(name: string, max: number = VALUES_MAX): readonly unknown[] | undefined {
    const value = this.#values[name] ?? undefined
    if (!Array.isArray(value)) return value === undefined ? undefined : [value]
    if (value.length > max) throw new InvalidFilterError(name, `takes at most ${max} values`)
    return value
  }

  texts(name: string): readonly string[] | undefined {
    return this.list(name)?.map((value) => textOf(name, value))
  }

  text(name: string): string | undefined {
    const value = this.#values[name] ?? undefined
    return value === undefined ? undefined : textOf(name, value)
  }

  oneOf<T extends string>(name: string, words: readonly T[]): T | undefined {
    const text = this.text(name)
    const word = words.find((one) => one === text)
    if (text === word) return word
    throw new InvalidFilterError(name, `takes ${words.join(', ')}`)
  }

  addresses(name: string): Addresses {
    const texts = this.texts(name)
    return texts && new Set(texts.map((text) => addressOf(name, text)))
  }

  hash(name: string): string | undefined {
    const text = this.text(name)
    return text === undefined ? undefined : hashOf(name, text)
  }

  hashes(name: string): ReadonlySet<string> | undefined {
    const texts = this.texts(name)
    return texts && new Set(texts.map((text) => hashOf(name, text)))
  }

  integer(name: string): bigint | undefined {
    const text = this.text(name)
    return text === undefined ? undefined : integerOf(name, text)
  }

  /** An unsigned word. */
  amount(name: string): bigint | undefined {
    const amount = this.integer(name)
    if (amount === undefined || (amount >= 0n && amount <= UINT_MAX)) return amount
    throw new InvalidFilterError(name, 'takes 0 to 2^256 - 1')
  }

  #count(name: string): number | undefined {
    const value = this.#values[name] ?? undefined
    if (value === undefined) return undefined
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value
    throw new InvalidFilterError(name, 'takes a whole number from 0')
  }
}

/** Larger numbers have lost digits in JSON. */
function textOf(name: string, value: unknown): string {
  if (typeof value === 'string' && value.length <= TEXT_MAX) return value
  if (typeof value === 'bigint' || typeof value === 'boolean' || Number.isSafeInteger(value)) {
    return String(value)
  }
  throw new InvalidFilterError(name, `takes text of at most ${TEXT_MAX} characters`)
}
