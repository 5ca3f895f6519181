import { parseAmount } from '@bcos-ts/sdk/internal'
import type { Terms } from '../api/types.ts'
import type { InvoicePayment } from '../chain/action.ts'
import type { Debt } from '../chain/group-memory.ts'
import { shortNameIn } from '../chain/names.ts'

/**
 * Returns the amount of a payment in the smallest unit of the invoice's asset, or 0 if it is in another asset. Assets
 * are compared by name without the issuer, so that a transfer from another group's asset of the same name counts too.
 */
export function unitsFor({ asset, decimals }: Debt, terms: Terms): bigint {
  const isSame = shortNameIn(terms.asset ?? '') === shortNameIn(asset)
  return isSame ? (parseAmount(terms.amount ?? '', decimals) ?? 0n) : 0n
}

export const sumFor = (invoice: Debt, payments: readonly InvoicePayment[]): bigint =>
  payments.reduce((sum, { terms }) => sum + unitsFor(invoice, terms), 0n)

export const largestFor = (invoice: Debt, payments: readonly InvoicePayment[]): bigint =>
  payments.map(({ terms }) => unitsFor(invoice, terms)).reduce((a, b) => (a > b ? a : b), 0n)
