/**
 * Explains in English why an uploaded payment list cannot be paid. The command prints these lines, and the API has them
 * in its error.
 * @module
 */
import { utcTime } from '@bcos-ts/shell/internal/client'
import type {
  EarlierPayment,
  ListBatch,
  ListCheck,
  ListDoubt,
  ListStop,
} from '../api/list-types.ts'
import { moneyText } from '../chain/amounts.ts'
import { refuse, ServiceError } from '../errors.ts'
import { MAIN } from '../host.ts'
import { explain, type Explanation } from '../refusals/reasons.ts'
import { counted } from '../text.ts'

export const SHOWN_MAX = 20

const RELATIONS: Readonly<Record<ListDoubt['kind'], string>> = {
  equal: 'equals',
  rewritten: 'differs only in a date, a title, a further column or its serial number from',
  garbled: 'differs only in its encoding from',
  similar: 'resembles',
  serial: 'has the serial number of',
  changed: 'may be a changed form of a payment that the file lacks:',
  twin: 'may be the unpaid twin of',
  missing: 'lacks',
}

function paymentText({
  amount,
  asset,
  to,
  reference,
  list,
  account = MAIN,
  time,
}: EarlierPayment): string {
  const origin =
    list === undefined
      ? 'a single payment'
      : list === ''
        ? 'a list of release 0.2.0'
        : `the list "${list}"`
  const money =
    to === '' ? 'a payment whose viewing key is missing' : `${moneyText(amount, asset)} to ${to}`
  return `${money}${reference === undefined ? '' : ` for "${reference}"`}, in ${origin} of ${utcTime(Date.parse(time))}${account === MAIN ? '' : `, from the account ${account}`}`
}

const SERIALS =
  'A serial number is paid only once: remove the rows that are paid, and give each new debt a new number. If your numbers repeat in every export, add --columns ignore=COLUMN.'

function choicesOf({ reason, doubts, continue: list, batch }: ListStop): readonly string[] {
  const has = (kind: ListDoubt['kind']): boolean => doubts.some((doubt) => doubt.kind === kind)
  if (reason === 'changedPayment')
    return [
      has('changed')
        ? 'Put each paid row back as it was, and settle any difference separately. If each export numbers the rows anew, add --columns ignore=COLUMN.'
        : 'The earlier file had more such rows. Put them back, or pay only the other open rows, in a new list.',
    ]
  const anew = batch && `use --batch ${batch} to pay every row as a new debt.`
  if (reason === 'sameOrNew')
    return [
      `If it is the same list, use --continue ${list} to pay only the rows that it has not paid.`,
      anew ? `If it is a new list, ${anew}` : SERIALS,
    ]
  const isOldList = doubts.some(({ payment }) => payment.list === '')
  return [
    has('serial') ? SERIALS : 'Remove the rows that are paid.',
    ...(isOldList
      ? [
          'To continue a list of release 0.2.0, give it the --batch that it had, or none if it had none.',
        ]
      : []),
    ...(list === undefined
      ? []
      : [`If they are new debts, use --continue ${list} to pay them in this list.`]),
    ...(anew ? [`If they are new debts, ${anew}`] : []),
  ]
}

const CAUSES: Readonly<Record<ListStop['reason'], string>> = {
  sameOrNew: 'it could be an earlier list or a new one',
  changedPayment: 'it may have changed or removed a row that has begun',
  paidElsewhere: 'it repeats a payment outside this list',
}

export interface Refusal {
  /** The explanation for the user: one sentence for each offending row of the payment list, and one for each way to proceed. */
  readonly lines: readonly string[]
  readonly summary: Explanation
  /** Whether the payment list is refused because of its file or options. False if the cause is a low balance. */
  readonly isAboutFile: boolean
}

/** Explains why the dry run of a payment list has found it unpayable. Call this only for a result without a `digest`. */
export function refusalIn({ refusals, stop, totals, rows }: ListCheck): Refusal {
  if (stop !== undefined) {
    const doubts = stop.doubts.map(
      ({ kind, line, payment }) =>
        `${line === undefined ? 'The file' : `Line ${line}`} ${RELATIONS[kind]} ${paymentText(payment)}.`,
    )
    const more = stop.doubtCount - doubts.length
    if (more > 0) doubts.push(`The same holds for ${counted(more, 'further row')}.`)
    return {
      lines: [...doubts, ...choicesOf(stop)],
      summary: explain('doubtfulList', { cause: CAUSES[stop.reason] }),
      isAboutFile: true,
    }
  }
  const [first] = refusals
  if (first === undefined) {
    const short = totals.filter(({ funding }) => funding === 'short').map(({ asset }) => asset)
    return {
      lines: [],
      summary: explain('unfundedList', { asset: short.join(' and ') }),
      isAboutFile: false,
    }
  }
  if (refusals.length === 1 && first.line === undefined && rows.length === 0)
    return { lines: [], summary: first, isAboutFile: true }
  const lines = refusals
    .slice(0, SHOWN_MAX)
    .map(({ line, message }) => (line === undefined ? message : `line ${line}: ${message}`))
  const shown = refusals.length > SHOWN_MAX ? ` (the first ${SHOWN_MAX} are shown)` : ''
  return {
    lines,
    summary: explain('refusedRows', { rows: counted(refusals.length, 'row'), shown }),
    isAboutFile: true,
  }
}

/**
 * Throws the error for a payment list that cannot be paid: `SERVICE_INVALID_REQUEST` for invalid rows, and otherwise
 * `SERVICE_REFUSED`.
 */
export function refuseList(check: ListCheck): never {
  const { lines, summary } = refusalIn(check)
  throw new ServiceError(
    check.refusals.length > 0 ? 'SERVICE_INVALID_REQUEST' : 'SERVICE_REFUSED',
    { ...summary, message: [summary.message, ...lines].join('\n') },
  )
}

/**
 * Throws `SERVICE_REFUSED` if a payment list has ended with unpaid rows, so that a caller who ignores its state cannot
 * mistake it for a success.
 */
export function unlessIncomplete(batch: ListBatch): ListBatch {
  const { id, outcome, counts, problem } = batch
  if (outcome !== 'incomplete') return batch
  const cause = problem === undefined ? 'listBatchRows has the causes' : problem.message
  return refuse('incompleteBatch', {
    batch: id,
    rows: counted(counts.noEffect + counts.cancelled, 'row'),
    cause,
  })
}
