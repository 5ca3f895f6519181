/**
 * Stops a continued list at open rows that equal payments of another list, until the user calls them new debts.
 * @module
 */
import { UsageError } from '@bcos-ts/shell'
import type { Operation, Terms } from '../../api/types.ts'
import { isLasting } from '../../operations/list-index.ts'
import { safe } from '../desk.ts'
import { type Comparison, mayPay } from './history.ts'
import { meaningOf } from './references.ts'
import { type Run, shortDigest, unseenBy } from './run.ts'
import { linesText, originOf } from './texts.ts'

const debtIn = ({ to, amount, reference }: Terms): string =>
  [to, amount, meaningOf(reference)].join()

/** `undefined` if there are no such rows, or if the user has confirmed them. */
export function adviceOnPaidElsewhere(
  run: Run,
  list: Comparison,
  payments: readonly Operation[] = run.history.hinted.filter(unseenBy(run, list)),
): string | undefined {
  const others = payments
    .filter((one) => mayPay(one) && !list.byKey.has(one.key))
    .toSorted((a, b) => Date.parse(a.time) - Date.parse(b.time))
  const paid = new Map(others.map((one) => [debtIn(one.terms), one]))
  const rows = run.rows.filter((row) => {
    const { terms } = paid.get(debtIn(row.request)) ?? {}
    return (
      terms !== undefined &&
      !list.pairs.has(row) &&
      !(isLasting(row.serial) && isLasting(terms.list?.serial ?? ''))
    )
  })
  const contents = new Set(rows.map(({ request }) => debtIn(request)))
  const latest = others.findLast(({ terms }) => contents.has(debtIn(terms)))
  if (latest === undefined) return undefined
  // It does not cover a later change of the file, or a later payment.
  const confirmation = list.id + shortDigest([run.edition, latest.time]).slice(0, 6)
  if (run.options.continued === confirmation) return undefined
  return safe(
    `check ${linesText(rows)}: another list has the same payments, most recently ${originOf(latest)}. Remove the rows that are paid. If they are new debts, use --continue ${confirmation} to pay them in this list`,
  )
}

/** Throws `CLI_USAGE`. By default, it checks the payments that the earlier answers of the user do not cover. */
export function assertNonePaidElsewhere(
  run: Run,
  list: Comparison,
  payments?: readonly Operation[],
): void {
  const advice = adviceOnPaidElsewhere(run, list, payments)
  if (advice !== undefined) throw new UsageError(run.options.file, `nothing was paid; ${advice}`)
}
