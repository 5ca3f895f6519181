/**
 * Decides whether a file is a new list or continues an earlier one. Where it could be either, the user must choose.
 * @module
 */
import { parse } from 'node:path'
import { foldedName } from '@bcos-ts/sdk/audit'
import { UsageError } from '@bcos-ts/shell'
import type { ListPlace } from '../../api/list-place.ts'
import type { Operation } from '../../api/types.ts'
import { isLasting } from '../../operations/list-index.ts'
import { safe, signerOf } from '../desk.ts'
import { adviceOnPaidElsewhere, assertNonePaidElsewhere } from './elsewhere.ts'
import { assertNoFormerBatch, assertNotContinuedByFormer, assertNotMisread } from './former.ts'
import {
  type Comparison,
  isFormer,
  type ListDesk,
  ListHistory,
  type ListName,
  mayPay,
  paymentsOfList,
  SAME_DAY_MS,
} from './history.ts'
import {
  contentIn,
  contentOf,
  copiesOf,
  formerContentsOf,
  isDifferent,
  isSure,
  keysOf,
} from './pairs.ts'
import type { ListedPayment, ListOptions } from './payments.ts'
import {
  freeBatch,
  ID_LENGTH,
  idOf,
  isDeclaredNew,
  lastAccepted,
  type Run,
  shortDigest,
  unseenBy,
} from './run.ts'
import { linesText, originOf, paymentText, SHOWN_MAX } from './texts.ts'

const COMPARED_MAX = 4
/** An interrupted list can wait for a long weekend. After that, its file could be the list of the next week. */
const RESUME_MS = 4 * 86_400_000
const FILE_NAME_MAX = 80

export interface IdentifiedPayment extends ListedPayment {
  readonly key: string
  readonly list: ListPlace
  readonly operation: Operation | undefined
  /** The operation of this row pays another receiver, amount or asset. */
  readonly isDifferent: boolean
  /** A payment that may belong to this row, or to another debt. */
  readonly possiblePayment: Operation | undefined
}

/** Throws `CLI_USAGE` with the choices, if the file could be an earlier list or a new one. */
export async function identify(
  desk: ListDesk,
  rows: readonly ListedPayment[],
  options: ListOptions,
): Promise<readonly IdentifiedPayment[]> {
  const name = [parse(options.file).name, options.sheet ?? []].flat().join(', ')
  const file = name.length > FILE_NAME_MAX ? shortDigest(name) : name
  const edition = shortDigest(
    rows.map((row) => `${contentOf('', row)} ${row.serial} ${row.period}`).toSorted(),
  )
  const named = foldedName(options.batch ?? '')
  const own = { id: idOf(desk, named || [file, edition]), batch: named }
  const shared = { file, edition, rows: rows.length, ...(options.continued && { isChosen: true }) }
  const copies = copiesOf(rows)
  const placeOf = (row: ListedPayment, { id, batch }: ListName = own): ListPlace => {
    const [{ serial, period, details }, count] = [row, copies.get(row)]
    return {
      id,
      batch,
      ...shared,
      serial,
      period,
      details,
      copies: count === 1 ? undefined : count,
    }
  }
  const history = await ListHistory.open(desk, { name: file, rows, copies }, placeOf)
  const run = { desk, options, rows, history, own, file, edition }
  const list = await chooseList(run)
  const repeated = withPaidSerial(run).filter((row) => !list.pairs.has(row))
  if (repeated.length > 0)
    throw new UsageError(options.file, `nothing was paid. ${serialAdvice(repeated)}`)
  assertNotShifted(run, list)
  assertNonePaidElsewhere(run, list, history.concurrent)
  if (lastAccepted(run, list) === undefined) await assertNotMisread(run, list)
  else assertNotContinuedByFormer(run, list)
  const keys = keysOf(list.batch, rows, list.pairs)
  return rows.map((row, at) => {
    const [key = '', pair] = [keys[at], list.pairs.get(row)]
    const formerContents = formerContentsOf([own.batch, list.batch], row, key)
    return {
      ...row,
      key,
      list: { ...placeOf(row, list), ...(formerContents && { formerContents }) },
      operation: list.byKey.get(key),
      isDifferent: pair !== undefined && isDifferent(row, pair),
      possiblePayment: list.ambiguous.get(row),
    }
  })
}

/** A payment keeps its serial number in every list, so not even a new name pays it again. */
function withPaidSerial({ history, rows }: Run): readonly ListedPayment[] {
  const paid = new Set(history.hinted.filter(mayPay).map(({ terms }) => terms.list?.serial))
  return rows.filter(({ serial }) => isLasting(serial) && paid.has(serial))
}

const serialAdvice = (rows: readonly ListedPayment[]): string =>
  `A new list cannot repeat the serial number of an earlier payment: remove ${linesText(rows)}, or give each new debt a new number. If your numbers repeat in every list, add --columns ignore=COLUMN`

async function chooseList(run: Run): Promise<Comparison> {
  const { history, own, options } = run
  if (options.continued === undefined && own.batch === '') return recognise(run)
  const list = await history.compare(
    await nameOf(run, options.continued?.slice(0, ID_LENGTH) ?? own.id),
  )
  await assertNoOtherChoice(run, list)
  if (options.continued !== undefined) {
    if (isOvertaken(run, list)) return askToChoose(run, list, [])
    assertNonePaidElsewhere(run, list)
    return list
  }
  if (!isIntact(run, list) || sharesRows(run, list)) return askToChoose(run, list, [])
  await assertNoneInterrupted(run, list)
  assertNonePaidElsewhere(run, list, uncoveredByName(run, list))
  return list
}

/** The name of a list declares its rows to be new debts. That covers neither added rows nor later payments of other lists. */
function uncoveredByName(run: Run, list: Comparison): readonly Operation[] {
  if (list.pairs.size === 0) return []
  const hasGrown = run.rows.length > (lastPlaceOf(list)?.rows ?? Infinity)
  const since = hasGrown ? '' : (list.operations[0]?.time ?? '')
  return run.history.hinted.filter(unseenBy(run, list)).filter(({ time }) => time >= since)
}

/** `--continue` does not cover a row that another file has paid since the command began. */
function isOvertaken({ history, file, edition }: Run, { pairs }: Comparison): boolean {
  const paired = new Set(Array.from(pairs.values(), ({ operation }) => operation.id))
  return history.concurrent.some(
    ({ id, terms: { list } }) =>
      list && paired.has(id) && (list.file !== file || list.edition !== edition),
  )
}

async function nameOf({ desk, own }: Run, id: string): Promise<ListName> {
  if (id === own.id) return own
  const [first] = await paymentsOfList(desk, id)
  const { list, account } = first?.terms ?? {}
  if (list === undefined)
    throw new UsageError(
      '--continue',
      'there is no such list; without this option, the command names the choices',
    )
  if (signerOf({ ...desk, account }).account !== signerOf(desk).account)
    throw new UsageError('--continue', safe(`that list needs --account ${account}`))
  if (own.batch !== '' && own.batch !== list.batch)
    throw new UsageError(
      '--continue',
      'that list is not the one of --batch; remove one of the two options',
    )
  return list
}

/** For a file without `--batch` and `--continue`. */
async function recognise(run: Run): Promise<Comparison> {
  const { history, own, file } = run
  const related: Comparison[] = []
  for (const name of await history.candidates()) {
    const list = await history.compare(name)
    if (isRelated(run, list) && related.push(list) === COMPARED_MAX) break
  }
  const fresh = await history.compare(own)
  const isOfFile = (list: Comparison): number => Number(lastPlaceOf(list)?.file === file)
  const [best = fresh, ...others] = related.toSorted(
    (a, b) =>
      sureCount(b) - sureCount(a) ||
      renumberedCount(b) - renumberedCount(a) ||
      isOfFile(b) - isOfFile(a) ||
      lastMsOf(b) - lastMsOf(a),
  )
  if (best.pairs.size > 0) {
    if (!isSameList(run, best) || sharesRows(run, best)) return askToChoose(run, best, others)
    assertNonePaidElsewhere(run, best)
    return best
  }
  await assertNoFormerBatch(run)
  return fresh
}

const lastMsOf = ({ operations }: Comparison): number => Date.parse(operations.at(-1)?.time ?? '')
const lastPlaceOf = ({ operations, id }: Comparison): ListPlace | undefined =>
  operations.findLast(({ terms }) => terms.list?.id === id)?.terms.list
const sureCount = ({ pairs }: Comparison): number => [...pairs.values()].filter(isSure).length
const renumberedCount = ({ pairs }: Comparison): number =>
  [...pairs.values()].filter(({ likeness }) => likeness === 'renumbered').length
const isOfToday = ({ desk }: Run, list: Comparison): boolean =>
  desk.clock.nowMs() - lastMsOf(list) < SAME_DAY_MS
const isUnfinished = (list: Comparison): boolean =>
  list.byKey.size < (lastPlaceOf(list)?.rows ?? 0) ||
  list.operations.some(({ outcome }) => outcome === 'unknown')

const isRecent = ({ desk }: Run, list: Comparison): boolean =>
  desk.clock.nowMs() - lastMsOf(list) < RESUME_MS
const wordsOf = (name: string): string => ` ${name} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
/** The same name, or one with further words, such as "a (1)" and "Copy of a". */
const isCopyOf = (file: string, original: string | undefined): boolean =>
  original !== undefined && wordsOf(file).includes(wordsOf(original))
/** Equal rows in two files of one list can be two debts, unless they have one serial number. */
function sharesRows(run: Run, list: Comparison): boolean {
  const isUnseen = unseenBy(run, list)
  return [...list.pairs].some(
    ([{ serial }, { operation }]) =>
      isUnseen(operation) &&
      !isLasting(serial) &&
      (operation.terms.list?.file ?? run.file) !== run.file,
  )
}

/** A new name for an interrupted list would pay its first rows again. */
async function assertNoneInterrupted(run: Run, list: Comparison): Promise<void> {
  if (lastAccepted(run, list) !== undefined || isDeclaredNew(run)) return
  const { desk, history, file, edition, rows } = run
  const unnamed = { id: idOf(desk, [file, edition]), batch: '' }
  const names = new Map(
    history.hinted.map(({ terms }) => terms.list ?? unnamed).map((one) => [one.id, one]),
  )
  names.delete(list.id)
  for (const name of names.values()) {
    const other = await history.compare(name)
    const paid = rows.filter((row) => other.pairs.has(row) && !list.pairs.has(row))
    if (paid.length > 0 && mayResume(run, other))
      throw new UsageError(
        run.options.file,
        `nothing was paid, because an unfinished list may have paid ${linesText(paid)}. To finish that list, use only --continue ${other.id}. If all rows are new debts, use --batch ${await freeBatch(run)}`,
      )
  }
}

function mayResume(run: Run, list: Comparison): boolean {
  const [last, hasAll] = [lastPlaceOf(list), missingIn(run, list).length === 0]
  // 0.2.0 has not stored how many rows a list had.
  if (last === undefined) return isRecent(run, list) && hasAll && list.pairs.size < run.rows.length
  if (!isUnfinished(list) && list.operations.length >= last.rows) return false
  const hasSame = sureCount(list) > 0 || renumberedCount(list) > 0
  return isRecent(run, list) ? hasAll || hasSame : hasAll && hasSame
}

/** At least half of the file, or of the list, differs only in its serial numbers. */
const isMostlyRenumbered = ({ rows }: Run, list: Comparison): boolean =>
  2 * renumberedCount(list) >= Math.min(rows.length, list.operations.length)

/** An export that counts from the same number again gives the numbers of paid rows to other rows. */
function assertNotShifted({ rows, options }: Run, { pairs, batch, id }: Comparison): void {
  const displaced = new Set(
    [...pairs.values()]
      .filter(({ likeness }) => likeness === 'rewritten')
      .map(({ operation }) => contentIn(operation)),
  )
  if (displaced.size === 0) return
  const shifted = rows.filter(
    (row) => isLasting(row.serial) && !pairs.has(row) && displaced.has(contentOf(batch, row)),
  )
  if (shifted.length > 0)
    throw new UsageError(
      options.file,
      `nothing was paid, because the list has paid ${linesText(shifted)} under a serial number that another row has now. If each export numbers the rows anew, use --continue ${id} --columns ignore=COLUMN`,
    )
}

/** Similar rows are usual from month to month. They count only while the user may still be correcting the list. */
function isRelated(run: Run, list: Comparison): boolean {
  const isInWork =
    list.operations.length < list.byKey.size ||
    isUnfinished(list) ||
    // The service finishes the rows that it has received, even if the user has seen the command end early.
    (isRecent(run, list) && isMostlyRenumbered(run, list)) ||
    (isCopyOf(run.file, lastPlaceOf(list)?.file) && isOfToday(run, list))
  return [...list.pairs.values()].some(
    (pair) => pair.operation.terms.list?.id === list.id && (isInWork || isSure(pair)),
  )
}

/** The payments that the file no longer has. One batch can hold several files that have nothing in common. */
function missingIn({ file }: Run, { operations, pairs }: Comparison): readonly Operation[] {
  const paired = new Set(Array.from(pairs.values(), ({ operation }) => operation))
  const files = new Set([file, ...Array.from(paired, ({ terms }) => terms.list?.file)])
  return operations.filter((one) => !paired.has(one) && files.has(one.terms.list?.file))
}

/** Whether the file still has each payment of the list unchanged, or the user has already accepted its changes. */
const isIntact = (run: Run, list: Comparison): boolean =>
  lastPlaceOf(list)?.edition === run.edition ||
  (missingIn(run, list).length === 0 &&
    [...list.pairs.values()].every(({ likeness }) => likeness === 'equal'))

function isSameList(run: Run, list: Comparison): boolean {
  const last = lastPlaceOf(list)
  if (!isIntact(run, list) || (last !== undefined && last.file !== run.file)) return false
  const ageMs = run.desk.clock.nowMs() - lastMsOf(list)
  if (last?.edition === run.edition) return ageMs < (isUnfinished(list) ? RESUME_MS : SAME_DAY_MS)
  // 0.2.0 has kept neither serial numbers nor dates, so they may have been different.
  const isOwn = ([row, { operation }]: [ListedPayment, { operation: Operation }]): boolean =>
    isFormer(operation)
      ? last === undefined && row.serial + row.period === ''
      : operation.terms.list?.id === list.id
  return isOfToday(run, list) && [...list.pairs].every(isOwn)
}

/** A user who takes one choice and then the other, or renames an interrupted list, would pay rows twice. */
async function assertNoOtherChoice(run: Run, list: Comparison): Promise<void> {
  const { history, file, edition, options, rows } = run
  const isOfFile = ({ terms }: Operation): boolean =>
    terms.list?.file === file && terms.list.edition === edition
  const place = history.hinted.find(isOfFile)?.terms.list
  if (place === undefined || list.operations.some(isOfFile)) return
  const other = await history.compare(place)
  const isDoubtful = place.isChosen === true || other.pairs.size < rows.length
  if (options.continued === undefined && !(isDoubtful && isOfToday(run, other))) return
  const paid = rows.filter((row) => {
    const pair = other.pairs.get(row)
    return pair !== undefined && isOfFile(pair.operation) && !list.pairs.has(row)
  })
  if (paid.length > 0)
    throw new UsageError(
      options.file,
      `nothing was paid, because this file has already paid ${linesText(paid)} in another list. To finish that list, use only --continue ${other.id}. For a new list, remove what is paid; if all rows are new debts, rename the file`,
    )
}

const LIKENESS_TEXTS = {
  equal: 'equals',
  moved: 'differs only in a title or a further column from',
  rewritten: 'may be a changed form of',
  similar: 'may be a changed form of',
  renumbered: 'has a new serial number, but repeats',
}

async function askToChoose(
  run: Run,
  list: Comparison,
  others: readonly Comparison[],
): Promise<never> {
  const { desk, rows, options, own } = run
  const [paired, open] = [
    rows.filter((row) => list.pairs.has(row)),
    rows.filter((row) => !list.pairs.has(row)),
  ]
  const elsewhere = open.filter((row) =>
    others.some(({ pairs }) => /equal|moved|renumbered/.test(pairs.get(row)?.likeness ?? '')),
  )
  const due = open.filter((row) => !list.ambiguous.has(row))
  const missing = missingIn(run, list)
  const condition =
    missing.length > 0 && due.length > 0
      ? '. First make sure that none of these rows is a changed form of a payment that the file lacks'
      : ' and to repeat no earlier payment'
  const sameList =
    adviceOnPaidElsewhere(run, list) ??
    `add --continue ${list.id} to pay ${linesText(due)}${condition}`
  const lines = [
    // The least certain pairs are the last ones, and the user must see those.
    ...[...list.pairs]
      .slice(-SHOWN_MAX)
      .map(
        ([{ line }, { operation, likeness }]) =>
          `Line ${line} ${LIKENESS_TEXTS[likeness]} ${paymentText(operation)} in ${originOf(operation)}.`,
      ),
    ...missing
      .slice(0, SHOWN_MAX)
      .map((one) => `The file lacks ${paymentText(one)}, which is in ${originOf(one)}.`),
    elsewhere.length > 0
      ? `If the file joins several earlier lists, run each of them alone: a further list has ${linesText(elsewhere)}.`
      : `If it is the same list, ${sameList}.`,
    `If it is a new list, ${own.batch === '' ? 'add' : 'change its name to'} --batch ${await freeBatch(run)} to pay every row as a new debt${paired.length === 0 ? '' : `, also ${linesText(paired)}`}.`,
  ]
  const repeated = withPaidSerial(run)
  if (repeated.length > 0) lines.push(`${serialAdvice(repeated)}.`)
  for (const line of lines) desk.terminal.say(safe(line))
  throw new UsageError(
    options.file,
    'nothing was paid, because it could be an earlier list or a new one; take one of the two choices above',
  )
}
