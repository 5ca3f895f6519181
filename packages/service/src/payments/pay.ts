/**
 * The operation `pay`. If it names an invoice in `invoiceNumber` and pays its whole amount, it is the repayment that ends this
 * invoice.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import type { Terms } from '../api/types.ts'
import type { Actions } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { hasLostDigits } from '../chain/invoice-numbers.ts'
import { assertStillDue, auditorOf, checkMoney, planPayment } from '../chain/money.ts'
import { referenceTerms } from '../chain/references.ts'
import { payoutText } from '../chain/transfer-texts.ts'
import { refuse } from '../errors.ts'
import { checkPayment } from '../invoices/check.ts'
import { planRepayment } from '../invoices/endings.ts'

function invoiceText(terms: Terms): string {
  const { invoiceNumber, creditor, receivable, keepsInvoiceOpen, keptInvoices = [] } = terms
  const named =
    invoiceNumber === undefined
      ? ''
      : ` for invoice ${JSON.stringify(invoiceNumber)} of ${creditor}`
  if (terms.allowsOverpayment === true) return `${named}, even if that overpays an invoice`
  if (terms.endsInvoice === true) return `${named}, or to its next owner, and end it`
  if (receivable !== undefined) return `${named}, which stays open`
  if (keptInvoices.length > 0)
    return `${named}, and keep receivable ${keptInvoices.join(' and ')} open`
  return keepsInvoiceOpen === true
    ? `${named}, and keep any invoice open that the reference names`
    : named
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
      if (step.terms.endsInvoice !== true) return planPayment(step)
      await assertStillDue(step)
      return planRepayment(step)
    },
    resultOf: ({ output, logs }) => {
      const isFalse = output.length === 32 && bytesToBigInt(output) === 0n
      return isFalse && logs.length === 0 ? refuse('tokenRefused') : undefined
    },
    text: (terms) =>
      payoutText(terms) ??
      `Pay ${moneyText(terms.amount, terms.asset)} to ${terms.to}${invoiceText(terms)}`,
  },
}
