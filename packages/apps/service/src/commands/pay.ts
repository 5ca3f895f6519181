/**
 * The command for a single payment.
 * @module
 */
import { askYesNo, isTty } from '@bcos-ts/shell/internal/client'
import type { Operation, PaymentOptions, Receivable, Requests } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'
import { operationOf, problemOf } from '../errors.ts'
import { partyName, safe } from '../text.ts'
import { mentionsText, owedIn, receivableOf, repaidText, repayQuestion, typed } from './invoices.ts'
import { type MemberContext, sayIssuers, signerOf } from './member-context.ts'
import { moneyIn, moneyOf, type TypedMoney } from './money.ts'
import { perform } from './perform.ts'

export interface TypedPayment extends TypedMoney {
  readonly to: string
  readonly reference?: string | undefined
  readonly options?: PaymentOptions
}

/**
 * Returns the fields after the receiver that a payment and a transfer between groups have in common. Their order is part
 * of the digest by which an interrupted command finds its idempotency key.
 */
export const paymentOf = async (
  context: MemberContext,
  given: TypedPayment,
): Promise<Omit<Requests['pay'], 'to' | 'invoiceNumber'>> => ({
  ...(await moneyOf(context, given)),
  reference: given.reference?.trim() || undefined,
  ...signerOf(context),
  ...given.options,
})

export async function pay(
  context: MemberContext,
  given: TypedPayment & { readonly invoice?: string | undefined },
): Promise<number> {
  const request = {
    to: partyName(given.to),
    ...(await paymentOf(context, given)),
    ...(given.invoice !== undefined && {
      invoiceNumber: await typed('--invoice', 'invoiceNumber', given.invoice),
    }),
  }
  return perform(context, ['pay', request], async (step) => {
    try {
      const done = await step('pay', request)
      if (done.result?.isReferencePrivate === true)
        context.terminal.say(
          'warning: the receiver has no known key, so it has not got the reference',
        )
      return `Paid ${moneyIn(done)} to ${done.terms.to}.${safe(await invoiceText(context, done))}`
    } catch (error) {
      const invoice = await invoiceInstead(context, error)
      if (invoice === undefined) throw error
      // Repay the invoice instead, under the idempotency key of the refused payment. If the command is interrupted and
      // repeated, it finds the repayment under that key, and does not make the payment as well.
      const repayment = { receivable: invoice.number, ...owedIn(invoice), ...signerOf(context) }
      return repaidText(context, await step('repayReceivable', repayment))
    }
  })
}

/** Describes what a payment has done for the invoices that it names. */
async function invoiceText(context: MemberContext, { terms }: Operation): Promise<string> {
  const { receivable, invoiceNumber, creditor, keptInvoices = [] } = terms
  const name = `invoice ${JSON.stringify(invoiceNumber)} of ${creditor}`
  if (terms.endsInvoice === true) return ` That has repaid ${name}.`
  if (receivable === undefined)
    return invoiceNumber === undefined
      ? keptInvoices.map((one) => ` The payment does not end invoice ${one}.`).join('')
      : ` The ${name} has not arrived, so this counts as its prepayment.`
  // The payment has succeeded, so failing to read the open amount must not fail the command.
  const invoice = await receivableOf(context, receivable).catch(() => {})
  return invoice?.state === 'confirmed' || invoice?.state === 'unconfirmed'
    ? restText(name, invoice)
    : ''
}

/** Says what is left of an open invoice after a payment, and how it ends. */
function restText(name: string, invoice: Receivable): string {
  const { number: receivable, openAmount = '', waitingAmount = '', asset } = invoice
  if (/[1-9]/.test(openAmount))
    return ` Of ${name}, ${moneyText(openAmount, asset)} stay open${mentionsText(invoice)}. ${invoice.assetId?.startsWith('hidden:') ? `To end it, offer its last part with "bcos-ts invoice repay ${receivable} AMOUNT ASSET --rest".` : ''}`.trimEnd()
  if (/[1-9]/.test(waitingAmount)) return ` The rest of ${name} is on its way.`
  return invoice.isConfirmed
    ? ` Nothing is left of ${name}. Its claim ends when the owner runs "bcos-ts invoice cancel ${receivable}".`
    : ` Nothing is left of ${name}. End it with "bcos-ts invoice reject ${receivable}".`
}

/**
 * If a payment was refused because its reference text names an open invoice, asks the user whether to repay that
 * invoice instead. Returns the invoice if the user agrees, or agreed in an interrupted run. With `--key` it never asks,
 * because a script's idempotency key must always mean the same request.
 */
async function invoiceInstead(
  context: MemberContext,
  error: unknown,
): Promise<Receivable | undefined> {
  const { terminal, key, isJson } = context
  if (key !== undefined) return undefined
  const earlier = operationOf(error)
  if (earlier?.kind === 'repayReceivable')
    return receivableOf(context, earlier.terms.receivable ?? 0)
  const { receivable, invoice: stop } = problemOf(error)
  const reason = stop?.reason ?? 'reference'
  if (receivable === undefined || reason !== 'reference' || isJson || !isTty(terminal.input))
    return undefined
  const invoice = await receivableOf(context, receivable)
  if (invoice.state !== 'confirmed' || invoice.owner.isOwn) return undefined
  terminal.say('The reference names an open invoice, which a payment would not end.')
  sayIssuers(context, [invoice])
  return (await askYesNo(terminal, safe(repayQuestion(invoice)))) ? invoice : undefined
}
