/**
 * The checks that keep an invoice from being paid twice, or to a previous owner (ADR 0059). Each runs at the request, and again
 * before signing. Only the field `invoiceNumber` ties a payment to an invoice. A number in free text, such as the reference, can
 * only stop the payment.
 * @module
 */
import type { Terms } from '../api/types.ts'
import type { ActionScope, InvoicePayment } from '../business/action.ts'
import { unitsOf } from '../business/amounts.ts'
import { assetIdOf } from '../business/asset-claims.ts'
import type { Debt } from '../business/group-memory.ts'
import { fail } from '../errors.ts'
import { debtsNamedIn, findDebt, membersOf, ownDebts } from './debts.ts'
import { type FreeText, matcherOf } from './number-index.ts'
import { foldedNumber, isDistinctive, namedNumberOf, namingTextsOf, numbersIn } from './numbers.ts'
import { findRecord, type InvoiceRecord, largestFor, recordOf, sumFor, unitsFor } from './record.ts'
import { stop } from './stops.ts'

const REFERENCE_MAX = 200

/**
 * A payment to check against this member's invoices. If `owner` is set, the invoice must belong to that member. For a
 * row of a payment list, `remarks` is the text of the columns that are not part of the payment, which may mention an
 * invoice.
 */
export type CheckedPayment = Terms & {
  readonly owner?: string | undefined
  readonly remarks?: string | undefined
}

/**
 * Checks a payment against the invoices that this member owes. Resolves with the fields that tie the payment to its
 * invoice, such as the invoice's present owner as receiver. Throws `SERVICE_REFUSED` if the payment could pay an
 * invoice twice, or pay the wrong member.
 */
export async function checkPayment(scope: ActionScope, payment: CheckedPayment): Promise<Terms> {
  const { to = '', creditor = to, keepsInvoiceOpen, allowsOverpayment } = payment
  const choices = { keepsInvoiceOpen, allowsOverpayment }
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
 * what was approved, for example because its invoice has arrived or was sold since.
 */
export async function assertStillPayable(scope: ActionScope, terms: Terms): Promise<void> {
  // A full repayment goes to whoever owns the invoice when it executes. Any other payment for an invoice has a fixed
  // receiver, so check that this receiver still owns the invoice.
  const owner = terms.endsInvoice === true ? undefined : terms.to
  const now = await checkPayment(scope, { ...terms, owner })
  if (now.endsInvoice !== true || terms.endsInvoice === true) return
  stop('arrived', await recordOf(scope, await knownDebt(scope, now.receivable ?? 0)))
}

const knownDebt = async (scope: ActionScope, receivable: number): Promise<Debt> =>
  (await findDebt(scope, receivable)) ??
  fail('SERVICE_NOT_READY', `this member cannot read receivable ${receivable}`)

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
): Promise<Terms> {
  const { number: receivable, invoiceNumber } = invoice
  const { creditor } = record
  const reference = referenceWith(invoiceNumber, payment)
  const terms = { creditor, invoiceNumber, receivable, reference }
  if (record.rival !== undefined) stop('ambiguous', record)
  const hasEnded = invoice.ending !== undefined
  if (hasEnded && payment.allowsOverpayment !== true) stop('ended', record, 'allowsOverpayment')
  const memberOf = await membersOf(scope)
  const payee = invoice.isConfirmed ? invoice.owner : invoice.creditor
  const isPayee = (name = payee.address): boolean => memberOf(name) === memberOf(payee.address)
  if (payee.isOwn) stop('own', record)
  if (!isPayee(payment.owner)) stop('ownerChanged', record)
  if (hasEnded || (await payableUnits(scope, payment, record, invoice)) !== invoice.units)
    return {
      ...terms,
      to: isPayee(payment.to) ? payment.to : payee.name,
      keptInvoices: [receivable],
    }
  if (!invoice.isConfirmed) stop('unconfirmed', record)
  return { ...terms, to: payee.name, endsInvoice: true }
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
 * Returns how many of the invoice's smallest units a payment pays, which is 0 if it is in another asset. Throws for
 * another asset and for an overpayment, unless `allowsOverpayment` is set.
 */
async function payableUnits(
  scope: ActionScope,
  payment: CheckedPayment,
  record: InvoiceRecord,
  invoice: Debt,
): Promise<bigint> {
  const isInAsset = assetIdOf(await scope.names.asset(payment.asset ?? '')) === invoice.assetId
  const units = isInAsset
    ? unitsOf(payment.amount ?? '', { ...invoice, name: invoice.asset, isHidden: false })
    : 0n
  if (payment.allowsOverpayment === true) return units
  if (!isInAsset) stop('asset', record, 'allowsOverpayment')
  if (exceeds(record, invoice, units + largestFor(invoice, record.endings)))
    stop('overpaid', record, 'allowsOverpayment')
  return units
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
 * the payment is refused only if an equal one was made before, or if an open invoice has a similar number or the same
 * amount.
 */
async function checkPrepayment(
  scope: ActionScope,
  payment: CheckedPayment,
  record: InvoiceRecord,
): Promise<void> {
  if (insists(payment)) return
  const isEqual = (other: InvoicePayment): boolean => repeats(scope, payment, other)
  const [payments, mentions] = [record.payments.filter(isEqual), record.mentions.filter(isEqual)]
  if (payments.length + mentions.length > 0 && /\d/.test(record.invoiceNumber))
    stop('repeated', { ...record, payments, mentions }, 'keepsInvoiceOpen')
  const { creditor, invoiceNumber } = record
  const open = await ownDebts(scope)
  const likely =
    open.withDigits(creditor, invoiceNumber)[0] ?? open.withAmount(creditor, payment.amount).at(-1)
  if (likely !== undefined) stop('similar', await recordOf(scope, likely), 'keepsInvoiceOpen')
}

/**
 * Refuses a payment whose free text, such as its reference, mentions an invoice of its receiver, whether open or ended.
 * If the caller has overridden that refusal, resolves with those invoices in `keptInvoices`.
 */
async function checkTexts(scope: ActionScope, payment: CheckedPayment): Promise<Terms> {
  const { to = '', amount, remarks, keepsInvoiceOpen, allowsOverpayment } = payment
  const texts: FreeText[] = namingTextsOf(payment).map((text) => ({ text }))
  if (remarks) texts.push({ text: remarks, isWeak: true })
  if (texts.length === 0) return {}
  const named = await debtsNamedIn(scope, texts, { to, amount })
  const memberOf = await membersOf(scope)
  for (const invoice of allowsOverpayment === true ? [] : named) {
    const isSold = invoice.isConfirmed && memberOf(invoice.owner.address) !== memberOf(to)
    // The override `keepsInvoiceOpen` is meant for instalments. A payment cannot be one if its receiver has sold the
    // invoice, or if it has the full amount of an invoice that has ended. Those cases need the stronger override,
    // `allowsOverpayment`.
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
  if (ending.paysInFull === true || ending.allowsOverpayment === true) return
  const invoice = await findDebt(scope, ending.receivable ?? 0)
  if (invoice === undefined || invoice.ending !== undefined) return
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
 * Refuses to confirm an invoice that this member has already paid in full. The creditor could sell the confirmed
 * invoice, and this member would then owe its amount again, to the buyer. A partial payment does not stop the
 * confirmation.
 */
export async function assertNotFullyPaid(scope: ActionScope, confirmation: Terms): Promise<void> {
  if (confirmation.paysInFull === true) return
  const invoice = await findDebt(scope, confirmation.receivable ?? 0)
  if (invoice === undefined || invoice.isConfirmed) return
  const record = await recordOf(scope, invoice)
  // Do not count payments that still await approval, because they are checked again before they are signed. Nor count rows
  // of payment lists without a batch that match the invoice only by their amount.
  const made = [...record.payments, ...record.mentions].filter(
    ({ state, terms }) => state !== 'awaitingApproval' && namingTextsOf(terms).length > 0,
  )
  if (sumFor(invoice, made) >= invoice.units) stop('paidBefore', record, 'paysInFull')
}
