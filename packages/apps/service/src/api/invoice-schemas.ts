/**
 * The schemas of invoices and offers, and of the requests about them.
 * @module
 */
import { OFFER_MINUTES_MAX } from '@bcos-ts/protocol/internal/hidden'
import { z } from 'zod'
import {
  amount,
  answerOf,
  asset,
  assetId,
  BY_ACCOUNT,
  dueDate,
  flag,
  GAPS,
  hash,
  INVOICE_SUMS,
  invoiceNumber,
  optionalText,
  party,
  receivable,
  requestOf,
  shownAmount,
  text,
  time,
  whole,
} from './fields.ts'
import { Party } from './party-schema.ts'
import type * as Api from './types.ts'

export const PaidInvoice: z.ZodType<Api.PaidInvoice> = answerOf(
  'PaidInvoice',
  'The invoice that a payment has bought or repaid.',
  {
    receivable: z.int32(),
    creditor: Party,
    invoiceNumber: optionalText('Absent unless this member can read it.'),
  },
)

export const Receivable: z.ZodType<Api.Receivable> = answerOf(
  'Receivable',
  'A claim to the payment of an invoice.',
  {
    number: z.int32(),
    ...GAPS,
    creditor: Party,
    debtor: Party,
    owner: Party,
    document: z.string().describe('The id of the invoice.'),
    documentName: z.string().optional(),
    isConfirmed: z.boolean().describe('Whether the debtor has confirmed the debt.'),
    state: z.enum(['unconfirmed', 'confirmed', 'repaid', 'rejected', 'cancelled']).optional(),
    hasTerms: flag('Whether it has a number, an amount and a due date. Only its readers get them.'),
    invoiceNumber: z.string().optional(),
    amount: shownAmount.optional(),
    asset: z.string().optional(),
    assetId,
    issuer: Party.optional(),
    dueDate: z.string().optional(),
    ...INVOICE_SUMS,
  },
)

export const Offer: z.ZodType<Api.Offer> = answerOf(
  'Offer',
  'Hidden money that waits for a delivery.',
  {
    id: z.string(),
    state: z.enum(['open', 'expired', 'void', 'settled', 'released']),
    from: Party,
    to: Party,
    asset: z.string(),
    assetId,
    issuer: Party.optional(),
    amount: shownAmount.optional(),
    receivable: Receivable.optional(),
    isRepayment: flag('Whether it ends the receivable, and does not buy it.'),
    receivedParts: z
      .array(
        answerOf('ReceivedPart', 'A payment whose reference names an invoice.', {
          amount: shownAmount,
          asset: z.string(),
        }),
      )
      .readonly()
      .describe('For the receiver of an open offer of a rest: what the debtor has paid it before.')
      .optional(),
    hasUnreadParts: flag(
      'Whether receivedParts may lack payments, because they cannot be read now.',
    ),
    delivery: z
      .string()
      .describe('The call for which it pays. Without receivable, only the console takes it.'),
    expiresAt: time,
  },
)

const MONEY = { amount: amount.optional(), asset: asset.optional() }

export const INVOICE_BODIES: {
  readonly [TKind in Extract<Api.Kind, `${string}Receivable` | `${string}Offer`>]: z.ZodType<
    Api.Requests[TKind]
  >
} = {
  createReceivable: requestOf(
    'ReceivableRequest',
    'A claim for an invoice that the debtor has been sent. Its terms are invoiceNumber, amount, asset and dueDate: give all of them, or none.',
    {
      document: text('The id or the number of the invoice.'),
      debtor: party('Who owes the money'),
      ...BY_ACCOUNT,
      invoiceNumber: invoiceNumber.optional(),
      ...MONEY,
      dueDate: dueDate.optional(),
    },
  ),
  confirmReceivable: requestOf(
    'NewConfirmation',
    'The acknowledgement of a debt. For an invoice with terms, it must name their amount and asset.',
    {
      receivable,
      ...BY_ACCOUNT,
      ...MONEY,
      paysInFull: flag(
        'Confirms the whole debt although earlier payments may have been meant for it.',
      ),
      lostUpTo: whole(
        'Stops waiting for the lost or erased documents of this creditor, up to this receivable. The service cannot recognise their copies.',
        1,
      ).optional(),
    },
  ),
  shareReceivable: requestOf(
    'NewReader',
    'A further member that reads the terms of an invoice, but not its document.',
    { receivable, to: party('The reader'), ...BY_ACCOUNT },
  ),
  repayReceivable: requestOf(
    'NewRepayment',
    'The repayment of an invoice with terms. With amount or asset, it happens only if the terms have these.',
    {
      receivable,
      ...MONEY,
      ...BY_ACCOUNT,
      paysInFull: flag('Repays the whole amount although other payments have named this invoice.'),
    },
  ),
  rejectReceivable: requestOf(
    'NewRejection',
    'Ends an invoice that its debtor has not confirmed.',
    { receivable, ...BY_ACCOUNT },
  ),
  cancelReceivable: requestOf('NewCancellation', 'Ends a claim without a payment.', {
    receivable,
    ...BY_ACCOUNT,
  }),
  makeOffer: requestOf(
    'OfferRequest',
    'A price for a confirmed receivable. It is locked until the offer ends.',
    {
      receivable,
      amount,
      asset,
      minutes: whole('How long the offer lasts. By default: 60.', 1, OFFER_MINUTES_MAX).optional(),
      ...BY_ACCOUNT,
      isRepayment: flag(
        'For the debtor: its acceptance ends the claim. For an invoice with terms, the amount is the rest after parts or credit notes.',
      ),
      allowsOverpayment: flag('Offers a price above the invoice, or a rest above its open amount.'),
    },
  ),
  acceptOffer: requestOf(
    'NewAcceptance',
    'The sale of a receivable, or its end for the amount that its debtor offers. It happens only for exactly this amount.',
    {
      receivable,
      amount,
      asset,
      buyer: party('Needed if several members offer this price').optional(),
      isRepayment: flag('true takes only a repayment, and false only a sale. By default: either.'),
      paysInFull: flag(
        'Sells the invoice although payments of its debtor name it, because all of it is still owed.',
      ),
      ...BY_ACCOUNT,
    },
  ),
  releaseOffer: requestOf(
    'NewRelease',
    'Declines an offer, or frees the money of an expired one.',
    {
      offer: hash('The id of the offer.'),
      ...BY_ACCOUNT,
    },
  ),
}
