/**
 * The operation `pay`. If it names an invoice in `invoiceNumber` and pays its whole amount, it is the repayment that ends this
 * invoice.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import type { Actions, Plan, Step } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { hasLostDigits } from '../chain/invoice-numbers.ts'
import { assertTokens, auditorOf, checkMoney, fundedWallet, moneyOf } from '../chain/money.ts'
import { referenceTerms, sharedReferenceOf, withReference } from '../chain/references.ts'
import { payoutText, REASONS } from '../chain/transfer-texts.ts'
import { refuse } from '../errors.ts'
import { assertStillPayable, checkPayment } from '../invoices/check.ts'
import { planRepayment } from '../invoices/endings.ts'
import { tieText } from '../invoices/terms-text.ts'

/**
 * Checks a payment again just before it is signed, because an invoice that it concerns can have arrived while it was
 * waiting. Throws `SERVICE_REFUSED` if the payment must no longer be made.
 */
export async function assertStillDue(step: Step<'pay'>): Promise<void> {
  const { role, reason } = step.terms.transfer ?? {}
  if (role === 'delivery' && reason !== undefined)
    refuse('notDelivered', { message: REASONS[reason] })
  // Skip the invoice check when this member, as issuer, delivers or refunds a transfer between groups. The reference text of
  // such a payment concerns the original payer's invoices, and not this member's.
  if (role === undefined || role === 'order') await assertStillPayable(step, step.terms)
}

/**
 * Builds the unsigned transaction of a payment. If the payment starts a transfer between groups, pass the issuer's
 * account as `receiver`.
 */
export async function planPayment(
  step: Step<'pay'>,
  receiver: string = step.terms.to,
): Promise<Plan> {
  const { group, terms, round } = step
  await assertStillDue(step)
  const { asset, units } = await moneyOf(step, terms)
  const to = await group.parties.address(receiver, asset.isHidden ? asset.id : undefined)
  const reference = { asset, to, text: sharedReferenceOf(terms) }
  if (asset.isHidden) {
    const { wallet, viewingKey } = await fundedWallet(step, asset, units)
    return withReference(step, { ...(await wallet.pay(to, units)), viewingKey }, reference)
  }
  // The token contract rejects a payment above the balance anyway. So read the balance, for a helpful error, only after an
  // attempt has failed.
  if (round > 0) await assertTokens(step, asset, units)
  const call = { signature: 'transfer(address,uint256)', values: [to, units] }
  return withReference(step, group.unsigned(asset.id, call), reference)
}

export const PAY: Actions<'pay'> = {
  pay: {
    approval: 'byAmount',
    spendsOwnBalance: true,
    check: async (request, scope) => {
      if (hasLostDigits(request.invoiceNumber ?? ''))
        refuse('roundedNumber', { number: request.invoiceNumber })
      const to = await scope.group.parties.checked(request.to)
      const money = await checkMoney(scope, request)
      const invoice = await checkPayment(scope, { ...request, ...money, to })
      return {
        to,
        ...money,
        ...(await auditorOf(scope, request)),
        ...referenceTerms({ ...request, ...invoice }),
        ...invoice,
      }
    },
    plan: async (step) => {
      const { endsInvoice, receivable } = step.terms
      if (endsInvoice !== true || receivable === undefined) return planPayment(step)
      await assertStillDue(step)
      return planRepayment({ ...step, terms: { ...step.terms, receivable } })
    },
    resultOf: ({ output, logs }) => {
      const isFalse = output.length === 32 && bytesToBigInt(output) === 0n
      return isFalse && logs.length === 0 ? refuse('tokenRefused') : undefined
    },
    text: (terms) =>
      payoutText(terms) ??
      `Pay ${moneyText(terms.amount, terms.asset)} to ${terms.to}${tieText(terms)}`,
  },
}
