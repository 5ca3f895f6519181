/**
 * Stops a list whose rows release 0.2.0 may have paid under keys that this release cannot derive.
 * @module
 */
import { UsageError } from '@bcos-ts/shell'
import { comparable } from '../../operations/list-index.ts'
import { type Comparison, isFormer, mayPay } from './history.ts'
import { freeBatch, isDeclaredNew, rowIn, type Run, unseenBy } from './run.ts'
import { linesText } from './texts.ts'

/** No key leads to a payment that 0.2.0 has made from other columns of a row. */
export async function assertNotMisread(run: Run, list: Comparison): Promise<void> {
  if (isDeclaredNew(run)) return
  const paid = run.history.hinted.filter(mayPay)
  const former = new Set(paid.filter(isFormer).map(({ terms }) => rowIn(terms)))
  const right = new Set(paid.map(({ terms }) => `${rowIn(terms)} ${terms.asset}`))
  const misread = run.rows.filter(
    (row) =>
      !list.pairs.has(row) &&
      row.formerReadings.some((one) => former.has(rowIn(one))) &&
      !right.has(`${rowIn(row.request)} ${row.asset.name}`),
  )
  if (misread.length > 0)
    throw new UsageError(
      run.options.file,
      `nothing was paid, because release 0.2.0 may have paid ${linesText(misread)} with the receiver, amount or asset of another column. Check those payments, remove their rows, and settle the difference separately. If all rows are new debts, use --batch ${await freeBatch(run)}`,
    )
}

/** A command of 0.2.0 can have paid the rest of a begun list, from other columns or in another batch. */
export function assertNotContinuedByFormer(run: Run, list: Comparison): void {
  const paired = new Set(Array.from(list.pairs.values(), ({ operation }) => operation.key))
  const paid = new Set(
    run.history.hinted
      .filter(unseenBy(run, list))
      .filter((one) => isFormer(one) && mayPay(one) && !paired.has(one.key))
      .map(({ terms }) => rowIn(terms)),
  )
  const repeated = run.rows.filter(
    (row) =>
      !list.pairs.has(row) &&
      [{ ...row.request, reference: row.formerReference }, ...row.formerReadings].some((one) =>
        paid.has(rowIn(one)),
      ),
  )
  if (repeated.length > 0)
    throw new UsageError(
      run.options.file,
      `nothing was paid, because a command of release 0.2.0 may have paid ${linesText(repeated)} since this list began. Check those payments, and remove these rows. Pay what is still owed for them in a new list`,
    )
}

/** The name of a batch of 0.2.0 is not stored, so only the user can give it. */
export async function assertNoFormerBatch(run: Run): Promise<void> {
  const { history, rows, options } = run
  const paid = new Set(
    history.hinted
      .filter((one) => isFormer(one) && mayPay(one))
      .map(({ terms }) =>
        [terms.to, terms.amount, terms.asset, comparable(terms.reference)].join(),
      ),
  )
  const equal = rows.filter(({ request, asset, formerReference }) =>
    paid.has([request.to, request.amount, asset.name, comparable(formerReference)].join()),
  )
  if (equal.length > 0)
    throw new UsageError(
      options.file,
      `nothing was paid, because an earlier batch has the same payments as ${linesText(equal)}. If this is a new list, add --batch ${await freeBatch(run)}. If it is the same list, add that option with the name that the list had`,
    )
}
