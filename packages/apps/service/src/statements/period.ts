/**
 * The period of a statement: whole days in a time zone.
 * @module
 */
import type { StatementRequest } from '../api/types.ts'
import { refuse } from '../errors.ts'

const DAY_MS = 86_400_000
/** Every time zone differs from UTC by a multiple of 15 minutes. */
const STEP_MS = 900_000
const FIRST_DAY = '1970-01-01'

export class Period {
  readonly timeZone: string
  /** The first millisecond of the period. `endMs` is its last one. */
  readonly startMs: number
  readonly endMs: number
  readonly #offsets: Intl.DateTimeFormat

  /** Throws `SERVICE_INVALID_REQUEST` for an unknown time zone, and for days out of order or in the future. */
  constructor(request: Omit<StatementRequest, 'asset'>, nowMs: number) {
    this.#offsets = offsetsOf(request.timeZone)
    this.timeZone = request.timeZone ?? this.#offsets.resolvedOptions().timeZone ?? 'UTC'
    const today = this.localTime(nowMs).slice(0, 10)
    const { until = today, since = `${until.slice(0, 8)}01` } = request
    if (since < FIRST_DAY || since > today)
      refuse('sinceOutOfRange', { first: FIRST_DAY, today, timeZone: this.timeZone })
    if (until < since) refuse('untilTooEarly', { since })
    this.startMs = this.#startOf(Date.parse(since))
    this.endMs = this.#startOf(Date.parse(until) + DAY_MS) - 1
  }

  /** Formats a time in the period's zone, as in `2027-01-31T14:00:00+08:00`. */
  localTime(ms: number): string {
    const offset = this.#offsetAt(ms)
    return `${new Date(ms + offsetMs(offset)).toISOString().slice(0, 19)}${offset}`
  }

  #offsetAt(ms: number): string {
    return /[+-]\d\d:\d\d/.exec(this.#offsets.format(ms))?.[0] ?? '+00:00'
  }

  /** Returns when a day starts in the period's zone. Summer time can skip or repeat midnight, so this searches for it. */
  #startOf(utcMidnightMs: number): number {
    let ms = utcMidnightMs - DAY_MS
    while (ms + offsetMs(this.#offsetAt(ms)) < utcMidnightMs) ms += STEP_MS
    return ms
  }
}

const offsetMs = (offset: string): number => -Date.parse(`${FIRST_DAY}T00:00${offset}`)

function offsetsOf(timeZone: string | undefined): Intl.DateTimeFormat {
  try {
    // Refuse abbreviations. CST means China to some people, but Chicago to `Intl`.
    if (!/^(?!UTC|GMT)[A-Z]{3}$/i.test(timeZone ?? ''))
      return new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
  } catch {
    // The zone is unknown, which is reported below.
  }
  return refuse('unknownTimeZone', { timeZone })
}
