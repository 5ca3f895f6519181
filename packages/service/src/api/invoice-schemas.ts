/**
 * The forms of the requests about invoices and offers.
 * @module
 */
import { OFFER_MINUTES_MAX } from '@bcos-ts/protocol/internal/hidden'
import { z } from 'zod'
import {
  amount,
  asset,
  BY_ACCOUNT,
  dueDate,
  flag,
  hash,
  invoiceNumber,
  named,
  party,
  receivable,
  text,
  whole,
} from './fields.ts'
import type { Kind, Requests } from './types.ts'

const MONEY = { amount: amount.optional(), asset: asset.optional() }

export const INVOICE_BODIES: {
  readonly [TKind in Extract<Kind, `${string}Receivable` | `${string}Offer`>]: z.ZodType<
    Requests[TKind]
  >
} = {
  createReceivable: named(
    'ReceivableRequest',
    'A claim for an invoice that the debtor has been sent. Its terms are invoiceNumber, amount, asset and dueDate: give all of them, or none.',
    z.strictObject({
      document: text('The id or the number of the invoice.'),
      debtor: party('Who owes the money'),
      ...BY_ACCOUNT,
      invoiceNumber: invoiceNumber.optional(),
      ...MONEY,
      dueDate: dueDate.optional(),
    }),
  ),
  confirmReceivable: named(
    'NewConfirmation',
    'The acknowledgement of a debt. For an invoice with terms, it must name their amount and asset.',
    z.strictObject({
      receivable,
      ...BY_ACCOUNT,
      ...MONEY,
      lostUpTo: whole(
        'Stops waiting for the lost or erased documents of this creditor, up to this receivable. The service cannot recognise their copies.',
        1,
      ).optional(),
    }),
  ),
  shareReceivable: named(
    'NewReader',
    'A further member that reads the terms of an invoice, but not its document.',
    z.strictObject({ receivable, to: party('The reader'), ...BY_ACCOUNT }),
  ),
  repayReceivable: named(
    'NewRepayment',
    'The repayment of an invoice with terms. With amount or asset, it happens only if the terms have these.',
    z.strictObject({ receivable, ...MONEY, ...BY_ACCOUNT }),
  ),
  rejectReceivable: named(
    'NewRejection',
    'Ends an invoice that its debtor has not confirmed.',
    z.strictObject({ receivable, ...BY_ACCOUNT }),
  ),
  cancelReceivable: named(
    'NewCancellation',
    'Ends a claim without a payment.',
    z.strictObject({ receivable, ...BY_ACCOUNT }),
  ),
  makeOffer: named(
    'OfferRequest',
    'A price for a confirmed receivable. It is locked until the offer ends.',
    z.strictObject({
      receivable,
      amount,
      asset,
      minutes: whole('How long the offer lasts. By default: 60.', 1, OFFER_MINUTES_MAX).optional(),
      ...BY_ACCOUNT,
      isRepayment: flag(
        'For the debtor of an invoice without terms: its acceptance ends the claim.',
      ),
    }),
  ),
  acceptOffer: named(
    'NewAcceptance',
    'The sale of a receivable. It happens only for exactly this price.',
    z.strictObject({
      receivable,
      amount,
      asset,
      buyer: party('Needed if several members offer this price').optional(),
      ...BY_ACCOUNT,
    }),
  ),
  releaseOffer: named(
    'NewRelease',
    'Declines an offer, or frees the money of an expired one.',
    z.strictObject({
      offer: hash('The id of the offer.'),
      ...BY_ACCOUNT,
    }),
  ),
}
