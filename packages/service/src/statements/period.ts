/**
 * The days of a time zone.
 * @module
 */
import type { StatementRequest } from '../api/types.ts'
import { fail } from '../errors.ts'

const DAY_MS = 86_400_000
/** Every zone differs from UTC by a multiple of this. */
const STEP_MS = 900_000
const FIRST_DAY = '1970-01-01'

export class Period {
  readonly timeZone: string
  /** The first and the last millisecond. */
  readonly startMs: number
  readonly endMs: number
  readonly #offsets: Intl.DateTimeFormat

  /** Throws `SERVICE_INVALID_REQUEST`. */
  constructor(request: Omit<StatementRequest, 'asset'>, nowMs: number) {
    this.#offsets = offsetsOf(request.timeZone)
    this.timeZone = request.timeZone ?? this.#offsets.resolvedOptions().timeZone ?? 'UTC'
    const today = this.localTime(nowMs).slice(0, 10)
    const { until = today, since = `${until.slice(0, 8)}01` } = request
    if (since < FIRST_DAY || since > today)
      fail(
        'SERVICE_INVALID_REQUEST',
        `since: it must be from ${FIRST_DAY} to today, which is ${today} in ${this.timeZone}`,
      )
    if (until < since) fail('SERVICE_INVALID_REQUEST', `until: it is before ${since}`)
    this.startMs = this.#startOf(Date.parse(since))
    this.endMs = this.#startOf(Date.parse(until) + DAY_MS) - 1
  }

  /** Such as `2027-01-31T14:00:00+08:00`. */
  localTime(ms: number): string {
    const offset = this.#offsetAt(ms)
    return `${new Date(ms + offsetMs(offset)).toISOString().slice(0, 19)}${offset}`
  }

  #offsetAt(ms: number): string {
    return /[+-]\d\d:\d\d/.exec(this.#offsets.format(ms))?.[0] ?? '+00:00'
  }

  /** Summer time can skip or repeat midnight, so the start is searched for. */
  #startOf(utcMidnightMs: number): number {
    let ms = utcMidnightMs - DAY_MS
    while (ms + offsetMs(this.#offsetAt(ms)) < utcMidnightMs) ms += STEP_MS
    return ms
  }
}

const offsetMs = (offset: string): number => -Date.parse(`${FIRST_DAY}T00:00${offset}`)

function offsetsOf(timeZone: string | undefined): Intl.DateTimeFormat {
  try {
    // An abbreviation such as CST means China to some, and Chicago to this library.
    if (!/^(?!UTC|GMT)[A-Z]{3}$/i.test(timeZone ?? ''))
      return new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
  } catch {
    // The zone is unknown.
  }
  return fail(
    'SERVICE_INVALID_REQUEST',
    `timeZone: "${timeZone}" is no name such as Asia/Shanghai or UTC`,
  )
}
