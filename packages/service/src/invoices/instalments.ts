/**
 * An invoice that is paid in parts: payments that keep it open, and an offer of the rest, whose acceptance ends it.
 * @module
 */
import type { Terms } from '../api/types.ts'
import type { ScopeWithStore, Scope, StoredOperation } from '../business/action.ts'
import { moneyText } from '../business/amounts.ts'
import { isSameAsset } from '../business/asset-claims.ts'
import { moneyOf } from '../business/money.ts'
import { fail } from '../errors.ts'
import { checkTerms } from './agreed-terms.ts'
import type { Claim } from './claims.ts'
import { ownDebts } from './debts.ts'
import { assertNoFormerPayment } from './former-payments.ts'
import { restAdvice } from './terms-text.ts'

const PAYMENTS_SHOWN = 3
const IN_FULL = 'add --in-full (paysInFull in the API)'

/** Throws `SERVICE_REFUSED` unless the offered money is a part of what the terms ask. */
export async function assertRest(scope: Scope, claim: Claim, offered: Terms): Promise<void> {
  const { number } = claim
  const terms = await checkTerms(scope, claim, {})
  const owed = await moneyOf(scope, terms)
  const rest = await moneyOf(scope, offered)
  if (!owed.asset.isHidden)
    fail(
      'SERVICE_REFUSED',
      `receivable ${number} is in a public asset, which has no offers; repay it in full, or ${restAdvice(number, false)}`,
    )
  if (!isSameAsset(rest.asset, owed.asset) || rest.units >= owed.units)
    fail(
      'SERVICE_REFUSED',
      `the rest of receivable ${number} must be less than ${moneyText(terms.amount, terms.asset)}, and in that asset; its full repayment needs no offer`,
    )
}

/** Throws `SERVICE_REFUSED` if a payment has kept the invoice open, unless the repayment insists. `insisting` says how it does. */
export async function assertNoInstalment(
  scope: ScopeWithStore,
  repayment: Terms,
  insisting: string = IN_FULL,
): Promise<void> {
  const { receivable = 0, paysInFull } = repayment
  if (paysInFull === true) return
  const keeping = await scope.store.invoices.paymentsKeeping(receivable)
  await assertNone(scope, repayment, keeping, insisting)
  await assertNoFormerPayment(scope, repayment, insisting)
}

/** A payment can be older than its invoice. Nothing would stop it once the repayment has ended that invoice. */
export async function assertNoWaitingPayment(
  scope: ScopeWithStore,
  repayment: Terms,
): Promise<void> {
  const waiting = scope.store
    .unfinished()
    .filter(({ kind, state }) => kind === 'pay' && state === 'awaitingApproval')
  if (repayment.paysInFull === true || waiting.length === 0) return
  const debts = await ownDebts(scope)
  const naming = waiting.filter(({ terms }) =>
    debts.namedBy(terms).some(({ number }) => number === repayment.receivable),
  )
  await assertNone(scope, repayment, naming)
}

async function assertNone(
  scope: Scope,
  repayment: Terms,
  payments: readonly StoredOperation[],
  insisting = IN_FULL,
): Promise<void> {
  if (payments.length === 0) return
  const { receivable = 0, amount, asset } = repayment
  const { isHidden } = (await moneyOf(scope, repayment)).asset
  const shown = payments.slice(0, PAYMENTS_SHOWN).map(({ terms, state }) => {
    const unfinished = state === 'succeeded' ? '' : ' (unfinished)'
    return `${moneyText(terms.amount, terms.asset)} to ${terms.to}${unfinished}`
  })
  if (payments.length > shown.length) shown.push(`and ${payments.length - shown.length} more`)
  fail(
    'SERVICE_REFUSED',
    `other payments name receivable ${receivable}: ${shown.join(', ')}. To pay all of ${moneyText(amount, asset)} besides them, ${insisting}. Otherwise ${restAdvice(receivable, isHidden)}. If nothing is left to pay, the owner cancels the invoice`,
  )
}
