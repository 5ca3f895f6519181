import type { ByteText } from '@bcos-ts/common'
import { InvalidArgumentError, meetsComparison } from '@bcos-ts/common/internal'
import type { VersionRules } from '@bcos-ts/protocol'
import {
  assertCondition,
  assertLimit,
  type Comparison,
  type ConditionTarget,
  type FieldRange,
  isOrder,
  isOrdinaryField,
  isWithin,
  type Operation,
  refuseReplacement,
  rowCheck,
  withComparison,
} from '@bcos-ts/protocol/internal/conditions'
import type { Condition, Entry } from '@bcos-ts/protocol/ports'
import { assertField, isByteText } from './byte-text.ts'
import type { Cell } from './cell.ts'
import type { Row } from './row.ts'

interface Checks {
  readonly checksArguments: boolean
  servesProgram: boolean
}

const UNCHECKED: Checks = { checksArguments: false, servesProgram: false }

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
  /** The allowed range of each field. Most conditions of contracts are empty and live as long as their block, so they get no map. */
  #ranges: Map<string, FieldRange> | undefined
  /** The field and the key of the last selection, for a condition that has nothing else and therefore no map. */
  #keyField: string | undefined
  #key: ByteText = ''
  readonly #rules: VersionRules
  readonly #checksArguments: boolean
  /** The comparisons of a program, without those that it has replaced. Contracts have no list. */
  #given: readonly Given[] | undefined
  /** The exact comparisons that decide in place of the ranges, in the copy for a program's selection. */
  #exact: readonly Comparison[] | undefined
  #offset = -1
  #count = -1
  #hasLimit = false

  constructor(rules: VersionRules, checks: Checks) {
    this.#checksArguments = checks.checksArguments
    this.#rules = rules
    this.#given = checks.servesProgram ? [] : undefined
  }

  /**
   * Adds a comparison. Returns the condition, because JavaScript would otherwise pass `undefined` for `newCondition().eq(…)`, which means
   * all rows.
   */
  #add(field: string, operation: Operation, given: ByteText): this {
    // A program in JavaScript may compare with an integer, which means its decimal digits.
    const isInteger = typeof given === 'bigint' || Number.isSafeInteger(given)
    const value = this.#checksArguments && isInteger ? BigInt(given).toString() : given
    if (this.#checksArguments) assertField(value, field)
    const comparison = { field, operation, value }
    const ranges = this.#asMap()
    ranges.set(field, withComparison(ranges.get(field), comparison))
    if (this.#given === undefined) return this
    this.#given = withReplacement(this.#given, comparison)
    return this
  }

  #asMap(): Map<string, FieldRange> {
    if (this.#ranges !== undefined) return this.#ranges
    const [field, value] = [this.#keyField, this.#key]
    this.#ranges = new Map()
    if (field !== undefined)
      this.#ranges.set(field, withComparison(undefined, { field, operation: 'eq', value }))
    return this.#ranges
  }

  /** Adds the key of a selection to the condition, permanently. A selection of another key overwrites this part. */
  selectKey(field: string, key: ByteText): void {
    const isAlone = this.#ranges === undefined && (this.#keyField ?? field) === field
    if (!isAlone || this.#given !== undefined || !isByteText(key)) return void this.eq(field, key)
    this.#keyField = field
    this.#key = key
  }

  eq(field: string, value: ByteText): this {
    return this.#add(field, 'eq', value)
  }
  ne(field: string, value: ByteText): this {
    return this.#add(field, 'ne', value)
  }
  gt(field: string, value: ByteText): this {
    return this.#add(field, 'gt', value)
  }
  ge(field: string, value: ByteText): this {
    return this.#add(field, 'ge', value)
  }
  lt(field: string, value: ByteText): this {
    return this.#add(field, 'lt', value)
  }
  le(field: string, value: ByteText): this {
    return this.#add(field, 'le', value)
  }

  limit(offset: number, count: number): this {
    if (this.#checksArguments && (typeof offset !== 'number' || typeof count !== 'number')) {
      throw new InvalidArgumentError('a limit', 'must be two numbers: an offset and a count')
    }
    this.#offset = offset
    this.#count = count
    this.#hasLimit = true
    return this
  }

  /** A copy for one selection of a program. Its ranges find every stored number, also one that 2.x would miss. */
  forRead(target: ConditionTarget): TableCondition {
    const ofValues = this.#ofValues(target, false)
    const copy = this.#copy(ofValues)
    const ofKey = { field: target.keyField, operation: 'eq', value: target.key } as const
    copy.#exact = isOrdinaryField(ofKey.field) ? [ofKey, ...ofValues] : ofValues
    return copy
  }

  /** A copy for one write of a program. Throws `PROTOCOL_INVALID_CONDITION` if 2.x would misread one of the rows. */
  forWrite(target: ConditionTarget, rows: () => readonly Entry[]): TableCondition {
    const ofValues = this.#ofValues(target, true)
    if (ofValues.some(isOrder)) {
      const check = rowCheck(ofValues)
      for (const row of rows()) check((field) => row.get(field))
    }
    return this.#copy(ofValues)
  }

  /** The comparisons of value fields. Throws `PROTOCOL_INVALID_CONDITION` if they have two meanings, or 2.x would misread them for any rows. */
  #ofValues(target: ConditionTarget, isWrite: boolean): readonly Given[] {
    if (this.#given === undefined)
      throw new InvalidArgumentError('a condition', 'must come from newCondition of these tables')
    assertCondition(this.#given, target, this.#rules)
    if (this.#hasLimit) assertLimit(this.#offset, this.#count, isWrite)
    const ofValues = this.#given.filter(({ field }) => field !== target.keyField)
    const unclear = ofValues.find(({ isUnclear }) => isUnclear)
    if (unclear !== undefined) refuseReplacement(unclear.field)
    return ofValues
  }

  #copy(ofValues: readonly Comparison[]): TableCondition {
    // A copy is needed because a selection writes its key into the condition.
    const copy = new TableCondition({ ...this.#rules, capsLimits: true }, UNCHECKED)
    for (const { field, operation, value } of ofValues) copy.#add(field, operation, value)
    copy.limit(this.#offset, this.#count)
    return copy
  }

  /** The number of fields and bytes that are compared with each row. */
  size(): { readonly fields: number; readonly bytes: number } {
    if (this.#ranges === undefined)
      return { fields: Number(this.#keyField !== undefined), bytes: 2 * this.#key.length }
    let bytes = 0
    for (const { left, right } of this.#ranges.values()) {
      bytes += left.value.length + right.value.length
    }
    return { fields: this.#ranges.size, bytes }
  }

  /** Whether the condition asks only for the key of a plain cell, without a limit. As any selection does, this writes the key into the condition. */
  asksOnlyFor(cell: Cell): boolean {
    this.selectKey(cell.table.keyField, cell.key)
    return this.asksOnlyForKey()
  }

  /** Whether the condition has no limit, and no comparison except that of {@link selectKey}. Call it after that method. */
  asksOnlyForKey(): boolean {
    return (this.#ranges?.size ?? 1) === 1 && !this.#hasLimit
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
    if (this.#ranges === undefined) {
      const field = this.#keyField ?? ''
      return !isOrdinaryField(field) || row.get(field) === this.#key
    }
    if (this.#exact !== undefined)
      return this.#exact.every((one) => meetsComparison(row.get(one.field), one))
    for (const [field, range] of this.#ranges) {
      if (!isOrdinaryField(field)) continue
      const value = row.get(field)
      if (value === undefined || !isWithin(value, range, this.#rules)) return false
    }
    return true
  }
}

interface Given extends Comparison {
  /** Whether this comparison has replaced one that the program may have meant to keep, such as the first of two `ne`. */
  readonly isUnclear: boolean
}

/**
 * Adds a comparison to a list. As in 2.x, `eq` and `ne` replace all comparisons of their field, a bound replaces that of its side, and two
 * bounds replace all.
 */
function withReplacement(given: readonly Given[], next: Comparison): readonly Given[] {
  const own = given.filter(({ field }) => field === next.field)
  const isOfSide = ({ operation }: Comparison) => operation[0] === next.operation[0]
  const hasOtherBound = own.some((old) => isOrder(old) && !isOfSide(old))
  const replaced = own.filter(
    (old) => !isOrder(next) || (isOrder(old) ? isOfSide(old) : hasOtherBound),
  )
  const couldStay = (old: Given): boolean =>
    old.isUnclear ||
    (next.operation === 'ne'
      ? isOrder(old) || (old.operation === 'ne' && old.value !== next.value)
      : old.operation === 'ne')
  const isUnclear = next.operation !== 'eq' && replaced.some(couldStay)
  return [...given.filter((old) => !replaced.includes(old)), { ...next, isUnclear }]
}
