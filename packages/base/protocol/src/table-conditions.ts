/**
 * How tables read a condition (protocol/tables §5), and when that differs from what the condition says. Contracts get
 * the first. Programs and the console get a refusal for each difference, or compare the stored values themselves.
 * @module
 */
import { meetsComparison } from '@bcos-ts/common/internal'
import { InvalidConditionError } from './errors.ts'
import type { VersionRules } from './version.ts'

/** In the order in which CRUD applies those of one field. */
export const OPERATIONS = ['eq', 'ge', 'gt', 'le', 'lt', 'ne'] as const

/** The name of a comparison. */
export type Operation = (typeof OPERATIONS)[number]

/** One part of a condition. A condition says that all its parts hold. */
export interface Comparison {
  readonly field: string
  readonly operation: Operation
  readonly value: string
}

interface Bound {
  readonly value: string
  readonly isInclusive: boolean
}

/** All that a table keeps of the comparisons of one field. */
export interface FieldRange {
  readonly left: Bound
  readonly right: Bound
}

type Rules = Pick<VersionRules, 'comparesUnequalTexts'>

/** The table and the key that a condition is used with. */
export interface ConditionTarget {
  readonly keyField: string
  readonly valueFields: readonly string[]
  readonly key: string
}

/** C++ nodes use this text for an open range. The same text from a user has the same effect. */
const UNLIMITED = '_VALUE_UNLIMITED_'
const OPEN: Bound = { value: UNLIMITED, isInclusive: false }
const ANY: FieldRange = { left: OPEN, right: OPEN }
const SINCE_2_3: Rules = { comparesUnequalTexts: true }
const INT64_DIGITS = 19
/** Also a full-width one, as a character or as its UTF-8. */
const DIGIT = /[\d０-９]|\xef\xbc[\x90-\x99]/
const SHOWN_MAX = 40

/** Whether a field is part of the state hash and can be used in conditions (protocol/state §5, protocol/tables §5). */
export function isOrdinaryField(name: string): boolean {
  return name !== '' && !name.startsWith('_') && !name.endsWith('_')
}

const isInclusive = (operation: Operation): boolean =>
  operation === 'eq' || operation === 'ge' || operation === 'le'

/** The range after one more comparison, which replaces the bounds that it sets. */
export function withComparison(
  range: FieldRange | undefined,
  { operation, value }: Comparison,
): FieldRange {
  const bound = { value, isInclusive: isInclusive(operation) }
  const { left, right } = range ?? ANY
  return {
    left: operation.startsWith('l') ? left : bound,
    right: operation.startsWith('g') ? right : bound,
  }
}

/** Whether a table finds this stored text in the range. */
export function isWithin(value: string, { left, right }: FieldRange, rules: Rules): boolean {
  if (left.value === right.value && left.isInclusive === right.isInclusive) {
    // `GE x` with `LE x` is also an equality, and `GT x` with `LT x` an inequality.
    if (left.isInclusive) return value === left.value
    if (rules.comparesUnequalTexts) return value !== left.value
  }
  return isBeyond(value, left, 1n) && isBeyond(value, right, -1n)
}

/** Text that is not a 64-bit integer never matches a comparison. Empty stored text counts as 0. */
function isBeyond(stored: string, bound: Bound, direction: bigint): boolean {
  if (bound.value === UNLIMITED) return true
  const [a, b] = [stored === '' ? 0n : parseInt64(stored), parseInt64(bound.value)]
  if (a === undefined || b === undefined) return false
  return a === b ? bound.isInclusive : (a - b) * direction > 0n
}

function parseInt64(text: string): bigint | undefined {
  if (!/^[+-]?\d+$/.test(text)) return undefined
  // BigInt needs seconds for millions of digits.
  const digits = text.replace(/^[+-]?0*/, '')
  if (digits.length > INT64_DIGITS) return undefined
  const value = text.startsWith('-') ? -BigInt(digits) : BigInt(digits)
  return BigInt.asIntN(64, value) === value ? value : undefined
}

/** Whether a comparison orders numbers. The others compare text. */
export const isOrder = ({ operation }: Comparison): boolean => /^[gl]/.test(operation)

const holds = (value: string, comparison: Comparison): boolean =>
  isWithin(value, withComparison(undefined, comparison), SINCE_2_3)

const rangeOf = (comparisons: readonly Comparison[]): FieldRange =>
  comparisons.reduce(withComparison, ANY)

const isEquality = ({ left, right }: FieldRange): boolean =>
  left.value === right.value && left.isInclusive && right.isInclusive

const shown = (text: string): string => JSON.stringify(text.slice(0, SHOWN_MAX))

function refuse(field: string, problem: string): never {
  throw new InvalidConditionError(`the condition on ${field || '""'}`, problem)
}

function byField(comparisons: readonly Comparison[]): ReadonlyMap<string, readonly Comparison[]> {
  const fields = new Set(comparisons.map(({ field }) => field))
  return new Map([...fields].map((name) => [name, comparisons.filter((one) => one.field === name)]))
}

/**
 * Throws `PROTOCOL_INVALID_CONDITION` unless the table does what the comparisons say, when it gets them in this order.
 * {@link rowCheck} finds the differences that depend on stored values.
 */
export function assertCondition(
  comparisons: readonly Comparison[],
  { keyField, valueFields, key }: ConditionTarget,
  rules: Rules = SINCE_2_3,
): void {
  for (const [field, own] of byField(comparisons)) {
    if (field === keyField) {
      if (own.every((one) => holds(key, one))) continue
      refuse(field, `would be ignored for the key ${shown(key)}; pass each wanted key as the key`)
    }
    assertComparedField(field)
    if (!valueFields.includes(field))
      refuse(field, `names no field of the table; use one of ${valueFields.join(', ')}`)
    if (!rules.comparesUnequalTexts && own.some(({ operation }) => operation === 'ne'))
      refuse(field, 'never holds: ne needs a chain of version 2.3; filter the rows yourself')
    assertRange(field, own)
  }
}

/** Throws `PROTOCOL_INVALID_CONDITION` for a field whose comparisons a table ignores. */
export function assertComparedField(field: string): void {
  if (isOrdinaryField(field)) return
  refuse(
    field,
    'would be ignored, because the name is empty, or begins or ends with _; compare other fields, such as an id of your own',
  )
}

function assertRange(field: string, own: readonly Comparison[]): void {
  const range = rangeOf(own)
  // From a value to the same value is an equality, which needs no number.
  const isSame = ({ operation, value }: Comparison) =>
    isInclusive(operation) && value === range.left.value
  if (isEquality(range) && own.every(isSame)) return
  // The result changes only at the compared values, so these texts stand for all others.
  const samples = [`${own.map(({ value }) => value).join('')}x`]
  for (const one of own) {
    const number = parseInt64(one.value)
    samples.push(one.value)
    if (number !== undefined) samples.push(`${number - 1n}`, `${number + 1n}`)
    else if (isOrder(one))
      refuse(
        field,
        `has the bound ${shown(one.value)}, and only whole numbers of 64 bits are greater or less; store a date as 20260201 and 9.50 as 950, or filter the rows yourself`,
      )
  }
  const differs = (text: string): boolean =>
    isWithin(text, range, SINCE_2_3) !== own.every((one) => holds(text, one))
  if (!samples.some(differs)) return
  refuse(
    field,
    'has parts that cannot be kept together; use one eq (=), or one ne (!=), or a lower bound and a higher upper bound, and filter the rows for the rest',
  )
}

/** Throws `PROTOCOL_INVALID_CONDITION` for a field whose later comparison may be meant to add to an earlier one. */
export function refuseReplacement(field: string): never {
  refuse(
    field,
    'has parts that cannot be kept together, so the later one replaces the earlier; use a new condition, and filter the rows for the rest',
  )
}

/**
 * Returns a function that tells whether a row matches comparisons that {@link assertCondition} has accepted. It throws
 * `PROTOCOL_INVALID_CONDITION` if the answer depends on a stored text that the table would order wrongly.
 */
export function rowCheck(
  comparisons: readonly Comparison[],
): (valueOf: (field: string) => string | undefined) => boolean {
  const fields = [...byField(comparisons)].map(([field, own]) => ({
    field,
    own,
    range: rangeOf(own),
  }))
  return (valueOf) => {
    let doubt: readonly [field: string, stored: string] | undefined
    for (const { field, own, range } of fields) {
      const stored = valueOf(field)
      if (stored === undefined) return false
      const isFound = isWithin(stored, range, SINCE_2_3)
      if (isMisread(stored, own, range, isFound)) doubt = [field, stored]
      else if (!isFound) return false
    }
    if (doubt === undefined) return true
    return refuse(
      doubt[0],
      `would misread the stored value ${shown(doubt[1])}, because ranges need plain whole numbers of 64 bits; ${doubt[1] === '' ? 'leave 0 out of the range, ' : ''}correct that row, exclude it by another field, or filter the rows yourself`,
    )
  }
}

/** Tells whether a row counts: for a write as in {@link rowCheck}, and for a selection as a person reads its values. */
export function rowTest(
  comparisons: readonly Comparison[],
  isWrite: boolean,
): ReturnType<typeof rowCheck> {
  if (isWrite) return rowCheck(comparisons)
  return (valueOf) => comparisons.every((one) => meetsComparison(valueOf(one.field), one))
}

function isMisread(
  stored: string,
  own: readonly Comparison[],
  range: FieldRange,
  isFound: boolean,
): boolean {
  if (!own.some(isOrder)) return false
  // Between equal bounds the table compares text, and so misses 05 between 5 and 5.
  if (isEquality(range))
    return (
      !isFound && own.every(isOrder) && stored !== '' && Number(stored) === Number(range.left.value)
    )
  // An empty value is in no range, but counts as 0.
  if (stored === '') return isFound
  // A word such as `none` is rightly in no range.
  if (parseInt64(stored) === undefined) return DIGIT.test(stored)
  // A bound turns an earlier `eq` into a comparison of numbers.
  return own.some((one) => !isOrder(one) && isFound && !holds(stored, one))
}

/**
 * Throws `PROTOCOL_INVALID_CONDITION` for a limit that a table would drop or round. A selection may use a negative count
 * for all rows.
 */
export function assertLimit(offset: number, count: number, isWrite: boolean): void {
  if (!isWrite && offset <= 0 && count < 0) return
  if ([offset, count].every((one) => one >= 0 && Math.floor(one) === one)) return
  throw new InvalidConditionError(
    'a limit',
    'must be an offset and a count, both whole numbers from 0; for all rows, give no limit',
  )
}
