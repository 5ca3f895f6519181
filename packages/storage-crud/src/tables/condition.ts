import type { ByteText } from '@bcos-ts/common'
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol'
import type { Condition } from '@bcos-ts/protocol/ports'
import { assertField } from './byte-text.ts'
import { isOrdinaryField, type Row } from './row.ts'

/** C++ nodes use this text for an open range. The same text from a user has the same effect. */
const UNLIMITED = '_VALUE_UNLIMITED_'

interface Bound {
  readonly value: ByteText
  readonly isInclusive: boolean
}

interface Range {
  left: Bound
  right: Bound
}

const OPEN: Bound = { value: UNLIMITED, isInclusive: false }

const INT64_MIN = -(2n ** 63n)
const INT64_MAX = 2n ** 63n - 1n
const INT64_DIGITS = 19

/** Selects the rows of an operation. */
export interface Matcher {
  /** Checks a live row. Removed and discarded rows never match. */
  matches(row: Row): boolean
  matchesFields(row: { get(field: string): ByteText | undefined }): boolean
}

/** Selects all rows whose key field has this value. */
export class KeyMatcher implements Matcher {
  readonly #field: string
  readonly #value: ByteText
  readonly #counts: boolean

  constructor(field: string, value: ByteText) {
    this.#field = field
    this.#value = value
    this.#counts = isOrdinaryField(field)
  }

  matches(row: Row): boolean {
    return !row.isRemoved && !row.isDiscarded && this.matchesFields(row)
  }

  matchesFields(row: { get(field: string): ByteText | undefined }): boolean {
    return !this.#counts || row.get(this.#field) === this.#value
  }
}

/** Conditions per field, as C++ nodes interpret them (protocol/tables §5). */
export class TableCondition implements Condition, Matcher {
  readonly #ranges = new Map<string, Range>()
  readonly #rules: VersionRules
  readonly #checksArguments: boolean
  #offset = -1
  #count = -1

  constructor(rules: VersionRules = DEFAULT_RULES, checksArguments = true) {
    this.#checksArguments = checksArguments
    this.#rules = rules
  }

  /** A program in JavaScript may compare with an integer, which means its decimal digits. */
  #bound(field: string, given: ByteText, isInclusive: boolean): Bound {
    if (!this.#checksArguments) return { value: given, isInclusive }
    const value =
      typeof given === 'bigint' || Number.isSafeInteger(given) ? BigInt(given).toString() : given
    assertField(value, field)
    return { value, isInclusive }
  }

  #range(field: string): Range {
    let range = this.#ranges.get(field)
    if (range === undefined) {
      range = { left: OPEN, right: OPEN }
      this.#ranges.set(field, range)
    }
    return range
  }

  #both(field: string, bound: Bound): void {
    const range = this.#range(field)
    range.left = bound
    range.right = bound
  }

  eq(field: string, value: ByteText): void {
    this.#both(field, this.#bound(field, value, true))
  }
  ne(field: string, value: ByteText): void {
    this.#both(field, this.#bound(field, value, false))
  }
  gt(field: string, value: ByteText): void {
    const bound = this.#bound(field, value, false)
    this.#range(field).left = bound
  }
  ge(field: string, value: ByteText): void {
    const bound = this.#bound(field, value, true)
    this.#range(field).left = bound
  }
  lt(field: string, value: ByteText): void {
    const bound = this.#bound(field, value, false)
    this.#range(field).right = bound
  }
  le(field: string, value: ByteText): void {
    const bound = this.#bound(field, value, true)
    this.#range(field).right = bound
  }

  limit(offset: number, count: number): void {
    if (this.#checksArguments && (typeof offset !== 'number' || typeof count !== 'number')) {
      throw new InvalidArgumentError('a limit', 'must be two numbers: an offset and a count')
    }
    this.#offset = offset
    this.#count = count
  }

  /** What is compared with each row. */
  size(): { readonly fields: number; readonly bytes: number } {
    let bytes = 0
    for (const { left, right } of this.#ranges.values()) {
      bytes += left.value.length + right.value.length
    }
    return { fields: this.#ranges.size, bytes }
  }

  /** Applies the limit to the result, if there is one. */
  cut<T>(rows: readonly T[]): readonly T[] {
    if (this.#offset < 0 || this.#count < 0) return rows
    const end = this.#offset + this.#count
    return rows.slice(this.#offset, this.#rules.capsLimits ? end : Math.max(0, end | 0))
  }

  /** Whether a live row matches every condition. Removed and discarded rows never match. */
  matches(row: Row): boolean {
    return !row.isRemoved && !row.isDiscarded && this.matchesFields(row)
  }

  matchesFields(row: { get(field: string): ByteText | undefined }): boolean {
    for (const [field, range] of this.#ranges) {
      if (!isOrdinaryField(field)) continue
      const value = row.get(field)
      if (value === undefined || !isWithin(value, range, this.#rules)) return false
    }
    return true
  }
}

function isWithin(
  value: ByteText,
  { left, right }: Range,
  { comparesUnequalTexts }: VersionRules,
): boolean {
  if (left.value === right.value && left.isInclusive === right.isInclusive) {
    // `GE x` with `LE x` is also an equality, and `GT x` with `LT x` an inequality.
    if (left.isInclusive) return value === left.value
    if (comparesUnequalTexts) return value !== left.value
  }
  return isAbove(value, left) && isBelow(value, right)
}

function isAbove(value: ByteText, bound: Bound): boolean {
  if (bound.value === UNLIMITED) return true
  const difference = compareAsIntegers(value, bound.value)
  if (difference === undefined) return false
  return bound.isInclusive ? difference >= 0n : difference > 0n
}

function isBelow(value: ByteText, bound: Bound): boolean {
  if (bound.value === UNLIMITED) return true
  const difference = compareAsIntegers(value, bound.value)
  if (difference === undefined) return false
  return bound.isInclusive ? difference <= 0n : difference < 0n
}

/** Text that is not a 64-bit integer never matches a comparison. Empty stored text counts as 0. */
function compareAsIntegers(stored: ByteText, bound: ByteText): bigint | undefined {
  const a = stored === '' ? 0n : parseInt64(stored)
  const b = parseInt64(bound)
  return a === undefined || b === undefined ? undefined : a - b
}

function parseInt64(text: ByteText): bigint | undefined {
  if (!/^[+-]?\d+$/.test(text)) return undefined
  // BigInt needs seconds for millions of digits.
  const digits = text.replace(/^[+-]?0*/, '')
  if (digits.length > INT64_DIGITS) return undefined
  const value = text.startsWith('-') ? -BigInt(digits) : BigInt(digits)
  return value < INT64_MIN || value > INT64_MAX ? undefined : value
}
