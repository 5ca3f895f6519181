/**
 * The checks that keep an invoice from being paid twice, and a confirmed one from being paid in parts (ADR 0059). Each runs at the request, and again
 * before signing. Only the field `invoiceNumber` ties a payment to an invoice. A number in free text, such as the reference, can
 * only stop the payment.
 * @module
 */
import { optionsIn } from '../api/payment-options.ts'
import type { InvoiceTie, Terms } from '../api/terms.ts'
import type { ActionScope, InvoicePayment } from '../chain/action.ts'
import { unitsOf } from '../chain/amounts.ts'
import { assetIdOf, hiddenNameIn } from '../chain/asset-claims.ts'
import type { Debt } from '../chain/group-memory.ts'
import {
  foldedNumber,
  isDistinctive,
  namedNumberOf,
  namingTextsOf,
  numbersIn,
} from '../chain/invoice-numbers.ts'
import { type FreeText, matcherOf, receivablesWith } from '../chain/number-index.ts'
import { refuse } from '../errors.ts'
import { assertNoCopy } from './confirmed-once.ts'
import { debtsNamedIn, findDebt, membersOf, ownDebts } from './debts.ts'
import { invoiceWithRest } from './prepayments.ts'
import { findRecord, type InvoiceRecord, isAhead, recordOf } from './record.ts'
import { stop } from './stops.ts'
import { largestFor, sumFor, unitsFor } from './sums.ts'

const REFERENCE_MAX = 200

/**
 * A payment to check against this member's invoices. For a row of a payment list, `remarks` is the text of the columns
 * that are not part of the payment, which may mention an invoice.
 */
export type CheckedPayment = Terms & { readonly remarks?: string | undefined }

/** An invoice can change the reference of its payment, and the receiver of its repayment. */
type Tie = InvoiceTie & { readonly reference?: string; readonly to?: string }

/**
 * Checks a payment against the invoices that this member owes. Resolves with its options, and the fields that tie it to
 * its invoice. Throws `SERVICE_REFUSED` if the payment could pay an invoice twice, or pay the wrong member.
 */
export async function checkPayment(scope: ActionScope, payment: CheckedPayment): Promise<Tie> {
  const { to = '', creditor = to } = payment
  const choices = optionsIn(payment)
  const number = namedNumberOf(payment) ?? ''
  if (foldedNumber(number) === '') return { ...choices, ...(await checkTexts(scope, payment)) }
  const record = await (payment.receivable === undefined
    ? findRecord(scope, creditor, number)
    : recordOf(scope, await knownDebt(scope, payment.receivable)))
  if (record.invoice !== undefined)
    return { ...choices, ...(await checkForInvoice(scope, payment, record, record.invoice)) }
  const kept = await checkTexts(scope, payment)
  await checkPrepayment(scope, payment, record)
  const reference = payment.reference ?? number
  return { ...choices, ...kept, creditor: record.creditor, invoiceNumber: number, reference }
}

/**
 * Checks a payment against the invoices again just before signing. Throws `SERVICE_REFUSED` if it would no longer do
 * what was approved, for example because its invoice has arrived or was confirmed since.
 */
export async function assertStillPayable(scope: ActionScope, terms: Terms): Promise<void> {
  const now = await checkPayment(scope, terms)
  const invoice = now.receivable === undefined ? undefined : await findDebt(scope, now.receivable)
  if (invoice?.isConfirmed === false && terms.allowsOverpayment !== true)
    await assertNoCopy(scope, invoice)
  if (now.endsInvoice !== true || terms.endsInvoice === true) return
  stop('arrived', await recordOf(scope, await knownDebt(scope, now.receivable ?? 0)))
}

const knownDebt = async (scope: ActionScope, receivable: number): Promise<Debt> =>
  (await findDebt(scope, receivable)) ?? refuse('termsNotHere', { receivable })

const insists = ({ keepsInvoiceOpen, allowsOverpayment }: Terms): boolean =>
  keepsInvoiceOpen === true || allowsOverpayment === true

/**
 * Whether another payment for the same invoice has the same amount, which suggests a duplicate. In the check just
 * before signing, ignore one whose sender has overridden that warning: the sender wants both payments, and the original
 * may happen to be signed last.
 */
const repeats = (scope: ActionScope, payment: Terms, { terms }: InvoicePayment): boolean =>
  terms.amount === payment.amount && !(scope.operation !== undefined && insists(terms))

async function checkForInvoice(
  scope: ActionScope,
  payment: CheckedPayment,
  record: InvoiceRecord,
  invoice: Debt,
): Promise<Tie> {
  const { number: receivable, invoiceNumber } = invoice
  const { creditor } = record
  const reference = referenceWith(invoiceNumber, payment)
  const terms = { creditor, invoiceNumber, receivable, reference }
  if (record.rival !== undefined) stop('ambiguous', record)
  const hasEnded = invoice.ending !== undefined
  if (hasEnded && payment.allowsOverpayment !== true) stop('ended', record, 'allowsOverpayment')
  const payee = invoice.isConfirmed ? invoice.owner : invoice.creditor
  if (payee.isOwn) stop('own', record)
  const part = { ...terms, owedAmount: invoice.amount, owedAsset: invoice.asset }
  if (hasEnded || !(await paysWhole(scope, payment, record, invoice))) return part
  if (!invoice.isConfirmed) stop('unconfirmed', record)
  return { ...terms, to: payee.name, endsInvoice: true }
}

/**
 * Whether a payment has the whole amount of an open invoice. Throws for a part of a confirmed one. Also throws for another
 * asset and for an overpayment, unless `allowsOverpayment` is set.
 */
async function paysWhole(
  scope: ActionScope,
  payment: CheckedPayment,
  record: InvoiceRecord,
  invoice: Debt,
): Promise<boolean> {
  const { to = '', amount = '', asset = '' } = payment
  const isInAsset = assetIdOf(await scope.names.asset(asset)) === invoice.assetId
  const units = isInAsset
    ? unitsOf(amount, { ...invoice, name: invoice.asset, isHidden: false })
    : 0n
  const isWhole = units === invoice.units
  const memberOf = await membersOf(scope)
  const isRest =
    memberOf(to) === memberOf(invoice.owner.address) && isPublicRest(record, invoice, units)
  if (record.isConfirmed && !isWhole && !isRest) stop('confirmed', record)
  if (payment.allowsOverpayment === true) return isWhole
  if (!isInAsset) stop('asset', record, 'allowsOverpayment')
  if (exceeds(record, invoice, units + largestFor(invoice, record.endings)))
    stop('overpaid', record, 'allowsOverpayment')
  return isWhole
}

/**
 * Whether `units` are what is left of a confirmed invoice that has parts already, in an asset without offers. Only a
 * payment can end such an invoice.
 */
function isPublicRest(
  { payments, mentions }: InvoiceRecord,
  invoice: Debt,
  units: bigint,
): boolean {
  const rests = [payments, [...payments, ...mentions]].map(
    (paid) => invoice.units - sumFor(invoice, paid),
  )
  return hiddenNameIn(invoice.assetId) === undefined && units > 0n && rests.includes(units)
}

/**
 * Returns the payment's reference text, with the invoice number put in front if it is missing. The receiver needs it to
 * match the payment with its invoice.
 */
function referenceWith(invoiceNumber: string, { reference: text = '' }: Terms): string {
  if (matcherOf(invoiceNumber, '')({ text }, undefined)) return text
  return `${invoiceNumber} ${text}`.trim().slice(0, REFERENCE_MAX)
}

/**
 * Whether paying `units` would overpay an invoice. After any earlier payment, paying the whole amount counts as too
 * much, even if that payment was in another asset and so adds nothing to the sum.
 */
function exceeds({ payments, mentions }: InvoiceRecord, invoice: Debt, units: bigint): boolean {
  const earlier = [...payments, ...mentions]
  const room = invoice.units - sumFor(invoice, earlier)
  return units > room || (units === invoice.units && earlier.length > 0)
}

/**
 * Checks a payment for an invoice that the creditor has not yet put on the chain. The invoice's amount is unknown, so
 * the payment is refused only if an equal one was made before, if an open invoice of its receiver has a similar number or
 * the same amount, or if the number is that of a confirmed invoice of another creditor.
 */
async function checkPrepayment(
  scope: ActionScope,
  payment: CheckedPayment,
  record: InvoiceRecord,
): Promise<void> {
  if (insists(payment)) return
  const isEqual = (other: InvoicePayment): boolean => repeats(scope, payment, other)
  const { creditor, invoiceNumber } = record
  const payments = record.payments.filter(isEqual)
  const spelled = scope.store.invoices
    .paymentsWithDigits(creditor, payment)
    .filter((one) => isAhead(one, scope) && one.terms.receivable === undefined)
    .filter(({ key }) => key !== scope.operation?.key && !payments.some((one) => one.key === key))
  const mentions = [...record.mentions, ...spelled].filter(isEqual)
  if (payments.length + mentions.length > 0 && /\d/.test(record.invoiceNumber))
    stop('repeated', { ...record, payments, mentions }, 'keepsInvoiceOpen')
  const open = await ownDebts(scope)
  // Only a confirmed invoice of another creditor counts, because any member can make up an unconfirmed one.
  const ofOther = receivablesWith(open.numbers, invoiceNumber)
    .flatMap((number) => open.ofReceivable(number) ?? [])
    .find(
      ({ isConfirmed, amount }) =>
        isConfirmed && (amount === payment.amount || isDistinctive(foldedNumber(invoiceNumber))),
    )
  const likely =
    open.withDigits(creditor, invoiceNumber)[0] ??
    ofOther ??
    open.withAmount(creditor, payment.amount).at(-1)
  if (likely !== undefined) stop('similar', await recordOf(scope, likely), 'keepsInvoiceOpen')
}

/**
 * Refuses a payment whose free text, such as its reference, mentions an invoice of its receiver, whether open or ended.
 * If the caller has overridden that refusal, resolves with those invoices in `keptInvoices`.
 */
async function checkTexts(scope: ActionScope, payment: CheckedPayment): Promise<InvoiceTie> {
  const { to = '', amount, remarks, keepsInvoiceOpen, allowsOverpayment } = payment
  const texts: FreeText[] = namingTextsOf(payment).map((text) => ({ text }))
  if (remarks) texts.push({ text: remarks, isWeak: true })
  if (texts.length === 0) return {}
  const named = await debtsNamedIn(scope, texts, { to, amount })
  const memberOf = await membersOf(scope)
  for (const invoice of allowsOverpayment === true ? [] : named) {
    const isSold = invoice.isConfirmed && memberOf(invoice.owner.address) !== memberOf(to)
    // A payment to the seller of an invoice, or of the full amount of one that has ended, is probably a second one. It needs
    // the stronger override, `allowsOverpayment`.
    const isSecond = invoice.ending === undefined ? isSold : invoice.amount === amount
    if (isSecond || keepsInvoiceOpen !== true)
      stop(
        namedNumberOf(payment) === undefined ? 'reference' : 'similar',
        await recordOf(scope, invoice),
        isSecond ? 'allowsOverpayment' : 'keepsInvoiceOpen',
      )
  }
  if (named.length > 0) return { keptInvoices: named.map(({ number }) => number) }
  if (!insists(payment)) for (const text of texts) await assertNotPrepaid(scope, payment, text)
  return {}
}

/**
 * Refuses a likely duplicate of a prepayment: the payment's free text mentions an invoice that is not on the chain yet,
 * and an earlier payment of the same amount has named that invoice in `invoiceNumber`.
 */
async function assertNotPrepaid(
  scope: ActionScope,
  payment: CheckedPayment,
  { text, isWeak }: FreeText,
): Promise<void> {
  const { to = '' } = payment
  const { invoices } = scope.store
  if (invoices.lengthMax === 0) return
  const creditor = (await membersOf(scope))(to)
  for (const { folded, isClear } of numbersIn(text, invoices.lengthMax)) {
    const counts = isWeak === true ? isDistinctive(folded) : isClear
    const equal = (counts ? invoices.paymentsNaming(creditor, folded) : []).find((other) =>
      repeats(scope, payment, other),
    )
    if (equal === undefined) continue
    const record = await findRecord(scope, creditor, namedNumberOf(equal.terms) ?? '')
    if (record.payments.some(({ key }) => key === equal.key))
      stop('repeated', { ...record, payments: [equal], mentions: [] }, 'keepsInvoiceOpen')
  }
}

/**
 * Throws `SERVICE_REFUSED` if the repayment of an invoice, or an offer to pay its remainder, is more than earlier
 * payments have left open.
 */
export async function assertWithinOpenAmount(scope: ActionScope, ending: Terms): Promise<void> {
  const isRest = ending.isRepayment === true
  const invoice = await findDebt(scope, ending.receivable ?? 0)
  if (invoice === undefined || invoice.ending !== undefined) return
  if (!invoice.isConfirmed) await assertNoCopy(scope, invoice)
  if (ending.paysInFull === true || ending.allowsOverpayment === true) return
  const record = await recordOf(scope, invoice)
  // If this member has an open offer to pay the invoice's remainder, refuse a full repayment, because the invoice's owner
  // may still accept that offer.
  const offers = isRest ? [] : record.endings.filter(({ kind }) => kind === 'makeOffer')
  const units = isRest ? unitsFor(invoice, ending) : invoice.units
  if (offers.length === 0 && !exceeds(record, invoice, units)) return
  if (isRest) stop('overpaid', { ...record, endings: [] }, 'allowsOverpayment')
  stop('paidBefore', { ...record, endings: offers }, 'paysInFull')
}

/**
 * Refuses to confirm an invoice for which this member has paid anything. Its creditor could sell the confirmed invoice, and
 * the buyer, who cannot see those payments, would expect the whole amount.
 */
export async function assertUnpaid(scope: ActionScope, confirmation: Terms): Promise<void> {
  if (confirmation.paysInFull === true) return
  const invoice = await findDebt(scope, confirmation.receivable ?? 0)
  if (invoice === undefined || invoice.isConfirmed) return
  // A payment that was requested after this confirmation counts too, because it may have been checked before its approval.
  const operation = scope.operation && { ...scope.operation, timeMs: Infinity }
  const record = await recordOf({ ...scope, ...(operation && { operation }) }, invoice)
  // Do not count payments that still await approval, because they are checked again before they are signed. Nor count rows
  // of payment lists without a batch that match the invoice only by their amount.
  const made = [...record.payments, ...record.endings, ...record.mentions].filter(
    ({ state, terms }) => state !== 'awaitingApproval' && namingTextsOf(terms).length > 0,
  )
  if (made.length > 0) stop('paidBefore', record, 'paysInFull')
  const other = await invoiceWithRest(scope, record.creditor, invoice)
  if (other !== undefined)
    refuse('restOfOpenInvoice', { receivable: invoice.number, other: other.number })
}
