/**
 * Reads the lines of a payment list that are not payments, and checks the totals and counts that they state.
 * @module
 */
import type { ListRefusal } from '../../api/list-types.ts'
import type { Asset } from '../../api/types.ts'
import { amountText } from '../../chain/amounts.ts'
import { isSignOf, readingsOf } from '../../chain/typed-amount.ts'
import { refuse } from '../../errors.ts'
import { explain, type Explanation } from '../../refusals/reasons.ts'
import { roleOf } from './columns.ts'
import type { Line } from './lines.ts'
import { COUNT, isAmount, plain, TOTAL, unitsIn, withoutUnits } from './words.ts'

/** Amounts of assets with different decimals are scaled to this many decimals before they are added. */
const DECIMALS = 36
const NUMBER = String.raw`-?\d(?:[\d.,'’]*\d| \d{3}(?!\d))*`
const GAP = String.raw`(?:[\s:=()[\]]|小写|大写|[零壹贰叁肆伍陆柒捌玖拾佰仟万亿元圆角分整])*`
const COUNTS = new RegExp(
  String.raw`${COUNT}(?:\(笔\))?${GAP}(\d+(?:[,.]\d{3})?)(?![-/.]?\d)[笔条人]?|共? ?(?<![\d.第/-])(?!20\d\d [a-z])(\d+(?:,\d{3})?) ?(?:[笔条]|人(?!民)|(?:payments|transactions|records|rows|items|zahlungen)\b)`,
  'g',
)
const TOTALS = new RegExp(`(?:${TOTAL}|金额|amount)${GAP}(${NUMBER})`, 'g')
const LABELS = new RegExp(`${COUNT}|${TOTAL}`, 'g')
const HAS_LABEL = new RegExp(`${LABELS.source}|${COUNTS.source}`)
/** Finds a number that may be an unrecognised payment or total: money with cents, or a number after a word such as "total". */
const UNREAD_NUMBER = new RegExp(
  String.raw`(?<![\d.])\d+[.,]\d\d(?![\d.])|(?:${COUNT}|${TOTAL})(?!表)[^\t\d]*\d`,
)
/** Matches the label of a number that is an identifier and not an amount, such as "Company code". */
const NUMBER_LABEL =
  /(?:\b(?:code|id|no|nr|number|run|batch|year|period|version|company|client|entity)|kreis|mandant|jahr|年度|批次)[.: ]*$/
const STATED_UNIT =
  /(?:币种|币别|货币单位|金额单位|\b(?:currency|asset|wahrung|devise|einheit|scale)|(?:^|\t)units?)\s*[:\t]\s*([^\t,;()]+)|\bamounts (?:are )?in ([^\t,;().]+)/g

/** A line of the file that is not a payment, such as a title, a total or a note. */
export interface Remark {
  readonly line: number
  readonly counts: readonly number[]
  readonly totals: readonly string[]
  readonly units: readonly string[]
  readonly isSubtotal: boolean
  /** The text of the line without its totals and counts. */
  readonly words: string
}

/** Whether a cell has the label of a total or a count, and no other word. */
export function isTotalLabel(cell: string): boolean {
  if (!HAS_LABEL.test(plain(cell))) return false
  const text = withoutUnits(cell)
  const rest = text.replaceAll(COUNTS, '').replaceAll(LABELS, '')
  return rest !== text && !/\p{L}/u.test(rest.replaceAll(new RegExp(GAP, 'g'), ''))
}

const isLabels = ({ cells }: Line): boolean =>
  cells.some(isTotalLabel) && !/\d/.test(cells.join(''))

/**
 * Returns the cells of one title line. Some templates have a line of labels above a line of values, and each label is then put in
 * front of its value.
 */
export function titleCells(titles: readonly Line[], at: number): readonly string[] {
  const [above, own] = [titles[at - 1], titles[at]]
  if (own === undefined || (isLabels(own) && at + 1 < titles.length)) return []
  const { cells } = own
  if (above === undefined || !isLabels(above)) return cells
  return above.cells
    .flatMap((label, index) => [label, cells[index] ?? ''])
    .concat(cells.slice(above.cells.length))
}

export function remarkOf(line: number, cells: readonly string[]): Remark {
  const text = cells.filter((cell) => cell !== '').join('\t')
  const counts: number[] = []
  const totals: string[] = []
  const words = withoutUnits(text)
    .replaceAll(COUNTS, (_, after?: string, before?: string) => {
      counts.push(Number((after ?? before)?.replace(/\D/, '')))
      return ' '
    })
    .replaceAll(TOTALS, (_, total: string) => {
      totals.push(total)
      return ' '
    })
  const left = words.split('\t').map((one) => one.trim())
  const hasAmount = left.some(
    (one, at) =>
      at > 0 &&
      one.length < 100 &&
      isAmount(one) &&
      !(/^\d+$/.test(one) && NUMBER_LABEL.test(left[at - 1] ?? '')) &&
      !/date|ignore|detail|serial|reference/.test(roleOf(left[at - 1] ?? '')),
  )
  if (
    hasAmount ||
    UNREAD_NUMBER.test(words.replaceAll(/\b20\d\d(?:[-/.年]\d\d?)*(?:月\d*)?(?!\d)|\d+月/g, ''))
  )
    refuse('unclearLine', { line })
  const stated = Array.from(plain(text).matchAll(STATED_UNIT), ([, one, other]) =>
    (one ?? other ?? '').trim(),
  )
  const units = [...unitsIn(text), ...stated.filter((one) => unitsIn(one).length === 0)]
  return {
    line,
    counts,
    totals,
    units,
    words,
    isSubtotal: /sub|sous|zwischen|小 *计|本页/i.test(text),
  }
}

interface Summand {
  readonly line: number
  readonly asset: Asset
  readonly units: bigint
}

function mismatchOf(remark: Remark, all: readonly Summand[]): Explanation | undefined {
  const rows = all.filter(({ asset }) => remark.units.every((unit) => isSignOf(unit, asset)))
  const count = remark.counts.find((one) => one !== rows.length)
  const inUnit = rows.length === all.length ? '' : ` in "${remark.units.join(' ')}"`
  if (count !== undefined)
    return explain('wrongCount', {
      stated: count.toLocaleString('en'),
      noun: count === 1 ? 'payment' : 'payments',
      inUnit,
      count: rows.length,
    })
  const units = rows.reduce(
    (sum, row) => sum + (row.units * 10n ** BigInt(DECIMALS)) / 10n ** BigInt(row.asset.decimals),
    0n,
  )
  const sum = amountText(units, { decimals: DECIMALS })
  const total = remark.totals.find((one) => !readingsOf(one).includes(sum))
  return total === undefined ? undefined : explain('wrongTotal', { stated: total, inUnit, sum })
}

export const isCheck = ({ counts, totals }: Remark): boolean => counts.length + totals.length > 0

/**
 * Returns a refusal for each stated total or count that does not match the rows. A total covers the whole list, or the rows since
 * the total before it.
 */
export function wrongTotals(
  remarks: readonly Remark[],
  rows: readonly Summand[],
): readonly ListRefusal[] {
  let start = 0
  return remarks.filter(isCheck).flatMap((remark, at, checks) => {
    const section = rows.filter(({ line }) => line > start && line < remark.line)
    start = remark.line
    const isOneOfSeveral = checks.some(
      ({ line }, other) => other !== at && line > (rows[0]?.line ?? 0),
    )
    const isPart = section.length > 0 && (remark.isSubtotal || isOneOfSeveral)
    if (isPart && mismatchOf(remark, section) === undefined) return []
    const mismatch = mismatchOf(remark, isPart && remark.isSubtotal ? section : rows)
    return mismatch === undefined ? [] : [{ line: remark.line, ...mismatch }]
  })
}
