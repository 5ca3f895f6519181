/**
 * Reads a condition of `Tables` as the contract CRUD will (protocol/system-contracts §3).
 * @module
 */
import { InvalidArgumentError, typeNameOf } from '@bcos-ts/common/internal'
import {
  assertComparedField,
  assertLimit,
  type Comparison,
  OPERATIONS,
} from '@bcos-ts/protocol/internal/conditions'

type Parts = Readonly<Record<string, Readonly<Record<string, unknown>>>>

type Range = { readonly offset?: number; readonly count: number }

/** The largest offset or count of rows that is sent. The contract reads 32 bits, and no key has more rows. */
const ROWS_MAX = 2 ** 31 - 1
const ALL_ROWS = { start: 0, end: Infinity }

/** A parsed condition: the JSON that a transaction or call sends, and the comparisons and range that it stands for. */
export interface ReadCondition {
  readonly json: string
  readonly comparisons: readonly Comparison[]
  /** The number of matching rows that are skipped. */
  readonly start: number
  /** The number of matching rows after which no row counts. */
  readonly end: number
}

/** A row or a condition as JSON. It refuses values that JSON would distort: a Map becomes an empty object, and NaN null. */
export function jsonOf(record: object): string {
  return JSON.stringify(record, (name, value: unknown) => {
    if (typeof value === 'bigint') return String(value)
    if (
      /^(?:Map|Set|Promise|function|symbol)$/.test(typeNameOf(value)) ||
      (typeof value === 'number' && !Number.isFinite(value))
    )
      throw new InvalidArgumentError(
        name || 'a row or condition',
        'must consist of plain objects and text',
      )
    return value
  })
}

/**
 * Checks a condition, and builds the JSON to send. Throws `COMMON_INVALID_ARGUMENT` or `PROTOCOL_INVALID_CONDITION` for a part that JSON or
 * the contract would drop.
 */
export function readCondition(
  where: Parts,
  range: Range | undefined,
  isWrite: boolean,
): ReadCondition {
  const given = isWrite ? where : (where ?? {})
  assertForm(given, isWrite)
  const sent: Record<string, Parts[string]> = JSON.parse(jsonOf(given))
  const comparisons: Comparison[] = []
  const limits = range ? [limitOf(range, isWrite)] : []
  for (const [field, parts] of Object.entries(sent)) {
    if ('limit' in parts) {
      assertComparedField(field)
      limits.push(textOf(field, parts['limit']))
    }
    for (const operation of OPERATIONS) {
      if (operation in parts)
        comparisons.push({ field, operation, value: textOf(field, parts[operation]) })
    }
    // A misspelled operation is left for the contract to report. The contract does not report it for a field that it skips, so such a field
    // is refused here.
    if (Object.keys(parts).some((name) => !OPERATIONS.some((known) => known === name)))
      assertComparedField(field)
  }
  // The range is merged into `limit`, because a table can have a field with that name.
  if (range) sent['limit'] = { ...sent['limit'], limit: limits[0] }
  return { json: jsonOf(sent), comparisons, ...windowOf(limits, isWrite) }
}

/**
 * A range of rows as the text `offset,count`. Other members than `offset` and `count` are refused only for a write, because programs pass
 * their own page objects, which have more members, to `select`.
 */
function limitOf({ offset = 0, count, ...others }: Range, isWrite: boolean): string {
  const [other] = Object.keys(others)
  if (isWrite && other !== undefined)
    throw new InvalidArgumentError(other, 'is neither offset nor count')
  const first = offset > ROWS_MAX ? ROWS_MAX : offset
  return `${first},${count > ROWS_MAX - first ? ROWS_MAX - first : count}`
}

/**
 * Throws for a malformed condition. A write may have no `undefined` in it: JSON leaves that out, so the write would change rows that it was
 * meant to spare.
 */
function assertForm(where: Parts, isWrite: boolean): void {
  if (typeNameOf(where) !== 'Object')
    throw new InvalidArgumentError('a condition', "must have the form { price: { eq: '5' } }")
  for (const [field, parts = {}] of Object.entries(where)) {
    if (typeNameOf(parts) === 'Object') {
      const values = Object.values(parts)
      if (!isWrite || (values.length > 0 && !values.includes(undefined))) continue
    }
    throw new InvalidArgumentError(
      `the condition on ${field}`,
      "must have comparisons with values, such as { eq: '5' }",
    )
  }
}

/**
 * The text with which a value is compared; throws for a value that the contract would misread. The contract reads `null` as empty text. It
 * writes a fraction with 17 digits, so that 0.1 would not equal the stored text 0.1.
 */
function textOf(field: string, value: unknown): string {
  if (typeof value === 'string' || typeof value === 'boolean') return String(value)
  if (typeof value === 'number' && Math.abs(value) < 2 ** 63) {
    const text = String(value)
    if (Number.isInteger(value) || value.toPrecision(17).replace(/0+$/, '') === text) return text
  }
  throw new InvalidArgumentError(`the value for ${field}`, "must be text, such as '0.1'")
}

function windowOf(limits: readonly string[], isWrite: boolean): { start: number; end: number } {
  const [limit] = limits
  if (limit === undefined) return ALL_ROWS
  if (limits.some((other) => other !== limit))
    throw new InvalidArgumentError('a condition', 'has several limits; keep one')
  const [, offset, count] = /^([+-]?\d+),([+-]?\d+)$/.exec(limit) ?? []
  assertLimit(Number(offset), Number(count), isWrite)
  const start = Number(offset)
  return Number(count) < 0 ? ALL_ROWS : { start, end: start + Number(count) }
}
