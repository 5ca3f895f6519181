/**
 * An auditor's question as people type it, and the filter of the index that answers it.
 * @module
 */
import type {
  EventFilter,
  PeriodFilter,
  TransactionFilter,
  TransferFilter,
} from '@bcos-ts/protocol/internal/ports'
import { parseAmount } from '../contract/amounts.ts'
import { InvalidQuestionError } from './errors.ts'

const UINT_MAX = 2n ** 256n - 1n
const TIME =
  /^(\d{4})[-/.年](\d\d?)[-/.月](\d\d?)日?(?:[T ]\s*(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?)?\s*(Z|(?:UTC|GMT)|(?:UTC|GMT)?[+-]\d\d(?::?\d\d)?)?$/i

/** An auditor's question as people type it. All texts may be empty. */
export interface Question {
  /** The accounts of an organisation, or single ones. */
  readonly accounts?: readonly string[] | undefined
  /** What the accounts did. Events and transactions know only `any` and `signed`. @default 'any' */
  readonly part?: 'any' | 'paid' | 'received' | 'signed' | undefined
  readonly contract?: string | undefined
  /** The first and the last day or time: `2027-01-31`, `2027-01-31 14:00`, `2027-01-31T06:00:00.542Z`. Without `Z` or `+08:00`, in the local zone. */
  readonly since?: string | undefined
  readonly until?: string | undefined
  /** Limits, both included: of a payment in whole tokens, or of the argument of an event. */
  readonly min?: string | undefined
  readonly max?: string | undefined
  readonly event?: string | undefined
  readonly argument?: string | undefined
  readonly equals?: string | undefined
  readonly method?: string | undefined
  readonly outcome?: TransactionFilter['outcome']
  /** Whether payments include the fees for gas. */
  readonly fees?: boolean | undefined
}

const given = (text: string | undefined): string | undefined => text?.trim() || undefined

function periodOf({ since, until, part = 'any', accounts }: Question): PeriodFilter {
  if (part !== 'any' && accounts === undefined)
    throw new InvalidQuestionError('part', 'needs an organisation or an account')
  const fromTime = timeOf('since', since)?.first
  const toTime = timeOf('until', until)?.last
  if (fromTime !== undefined && toTime !== undefined && fromTime > toTime) {
    throw new InvalidQuestionError('until', 'is before the start of the period')
  }
  return { fromTime, toTime }
}

/** The first and the last millisecond of a day, a minute, a second, or the fraction of a second that is given. */
function timeOf(
  name: string,
  typed: string | undefined,
): { first: number; last: number } | undefined {
  const text = given(typed)?.normalize('NFKC')
  if (text === undefined) return undefined
  const match = TIME.exec(text) ?? []
  const fields = match
    .slice(1, 7)
    .filter((field) => field !== undefined)
    .map(Number)
  const [fraction, typedZone] = match.slice(7)
  const zone = typedZone?.replaceAll(/[a-z:]/gi, '').padEnd(5, '0')
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = fields
  if (!isTime(fields)) {
    throw new InvalidQuestionError(
      name,
      'takes a day such as 2027-01-31, or a time such as 2027-01-31 14:00',
    )
  }
  const msOf = (added: number): number => {
    const next = (count: number): number => (fields.length === count ? added : 0)
    const parts = [
      year,
      month - 1,
      day + next(3),
      hour,
      minute + next(5),
      second + next(6),
    ] as const
    if (zone === undefined) return new Date(...parts).getTime()
    return (
      Date.UTC(...parts) - 60_000 * (60 * Math.trunc(Number(zone) / 100) + (Number(zone) % 100))
    )
  }
  if (fraction === undefined) return { first: msOf(0), last: msOf(1) - 1 }
  // A finer fraction is rounded, because blocks have whole milliseconds.
  const ms = (filler: string): number => msOf(0) + Number(fraction.padEnd(3, filler).slice(0, 3))
  return { first: ms('0') + Number(/[1-9]/.test(fraction.slice(3))), last: ms('9') }
}

function isTime([year = 0, month = 0, day = 0, ...clock]: readonly number[]): boolean {
  const isDay = year > 1970 && new Date(Date.UTC(year, month - 1, day)).getUTCMonth() === month - 1
  return isDay && clock.every((value, at) => value < (at === 0 ? 24 : 60))
}

function amountOf(name: 'min' | 'max', question: Question, decimals: number): string | undefined {
  const text = given(question[name])
  if (text === undefined) return undefined
  const amount = parseAmount(text, decimals, name === 'min' ? 'up' : 'down')
  if (amount === undefined)
    throw new InvalidQuestionError(name, 'takes an amount such as 1000 or 1,000.50')
  return String(amount > UINT_MAX ? UINT_MAX : amount)
}

export const hasLimits = ({ min, max }: Question): boolean =>
  (given(min) ?? given(max)) !== undefined

/** The filter of the index for a question about payments. `decimals` has the tokens to which the limits apply. */
export function transferFilter(
  question: Question,
  decimals: ReadonlyMap<string, number | undefined>,
): TransferFilter {
  const field = { any: 'party', paid: 'from', received: 'to', signed: 'sender' }[
    question.part ?? 'any'
  ]
  const limits = Array.from(decimals, ([token, digits]) => {
    // An amount whose decimals are unknown passes all limits, as a hidden one does.
    if (digits === undefined) return { token }
    return { token, min: amountOf('min', question, digits), max: amountOf('max', question, digits) }
  })
  return {
    ...periodOf(question),
    [field]: question.accounts,
    token: given(question.contract),
    limits: hasLimits(question) ? limits : undefined,
    ...(question.fees === true && { fees: true }),
  }
}

/** The filter for events. Throws `SDK_INVALID_QUESTION`. */
export function eventFilter(question: Question): EventFilter {
  const [name, equals] = [given(question.argument), given(question.equals)]
  // Separators of thousands are the only thing to remove. The index refuses all other text.
  const [min, max] = [question.min, question.max].map((text) =>
    given(text)?.replaceAll(/(?<=\d)[, ](?=\d{3}(?:\D|$))/g, ''),
  )
  const hasCondition = (equals ?? min ?? max) !== undefined
  if (hasCondition && name === undefined) {
    throw new InvalidQuestionError('argument', 'must name the argument that is compared')
  }
  return {
    ...periodOf(question),
    [question.part === 'signed' ? 'sender' : 'party']: question.accounts,
    contract: given(question.contract),
    event: given(question.event),
    arguments: hasCondition && name !== undefined ? [{ name, equals, min, max }] : undefined,
  }
}

/** The filter for transactions. Throws `SDK_INVALID_QUESTION`. */
export function transactionFilter(question: Question): TransactionFilter {
  return {
    ...periodOf(question),
    [question.part === 'signed' ? 'sender' : 'address']: question.accounts,
    contract: given(question.contract),
    method: given(question.method),
    outcome: question.outcome,
  }
}
