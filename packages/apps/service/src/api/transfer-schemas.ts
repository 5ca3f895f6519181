/**
 * The schemas of transfers between groups, of the links by which an issuer offers them, and of their requests.
 * @module
 */
import { z } from 'zod'
import {
  amount,
  answerOf,
  asset,
  BY_ACCOUNT,
  Cause,
  flag,
  GAPS,
  hash,
  list,
  optionalText,
  party,
  requestOf,
  shownAmount,
  text,
  time,
} from './fields.ts'
import { Party } from './party-schema.ts'
import { REQUEST_OPTIONS } from './payment-options.ts'
import type * as Api from './transfer-types.ts'

const toGroup = text('The name or the number of the other group.')
const id = z.string().describe('The hash of the transaction that has paid the issuer.')
const role = z
  .enum(['order', 'delivery', 'return'])
  .describe('The order pays the issuer, which then makes the delivery or the return.')
const reason = z
  .enum(['closed', 'limit', 'receiver', 'unreadable', 'unpaid', 'decided'])
  .describe(
    'Why the issuer has returned it. closed: the link has ended. limit: that of the day was reached. receiver: it has no account there, or may no longer use it. unreadable: the order or its reference. unpaid: the payment there has failed, for example for lack of money. decided: by people of the issuer.',
  )

export const AssetLink: z.ZodType<Api.AssetLink> = answerOf(
  'AssetLink',
  'An asset that its issuer pays out in another group.',
  {
    address: z.string().describe('Of its contract.'),
    asset: z.string(),
    issuer: Party,
    toGroup: z.string(),
    limit: shownAmount.describe('What the issuer delivers on one day, in UTC.'),
    isOpen: z.boolean(),
    receivers: list(z.string()).describe('The members that may have an account in that group.'),
  },
)

export const TransferPart: z.ZodType<Api.TransferPart> = answerOf(
  'TransferPart',
  'What a payment is in a transfer between groups.',
  {
    id,
    role,
    link: z.string().describe('The address of the link in this group.'),
    group: z.string().describe('The name of the other group.'),
    party: optionalText('The real payer of a delivery. Otherwise the receiver in the other group.'),
    reason: reason.optional(),
  },
)

export const Transfer: z.ZodType<Api.Transfer> = answerOf(
  'Transfer',
  'Money that goes from one group to another, through its issuer.',
  {
    id,
    state: z.enum(['waiting', 'delivered', 'returned']),
    from: z.string(),
    fromGroup: z.string(),
    to: optionalText('Absent if no key of this member reads it.'),
    toGroup: z.string(),
    amount: shownAmount.optional(),
    asset: z.string(),
    issuer: Party,
    reference: z.string().optional(),
    time,
    payment: optionalText('The hash of the delivery or the return.'),
    isVerified: flag('Whether this member has read that payment. Otherwise the issuer reports it.'),
    reason: reason.optional(),
    problem: optionalText('Why it waits.'),
    cause: Cause.optional(),
    ...GAPS,
  },
)

export const TransferTerms: z.ZodType<Api.TransferTerms> = answerOf(
  'TransferTerms',
  'What an operation does in a transfer or a link.',
  {
    group: z.int32().describe('The number of the other group.'),
    role: role.optional(),
    id: id.optional(),
    link: z.string().optional(),
    party: z.string().optional(),
    reason: reason.optional(),
    otherAsset: z.string().optional(),
    payment: z.string().optional(),
  },
)

export const TRANSFER_BODIES: {
  readonly [TKind in keyof Api.TransferRequests]: z.ZodType<Api.TransferRequests[TKind]>
} = {
  linkAsset: requestOf(
    'LinkRequest',
    'A link from an own asset to the own one of that name in another group. Transfers need one in each of the two groups.',
    {
      asset,
      toGroup,
      limit: amount.describe('What the service delivers on one day, in UTC. 0 closes the link.'),
      isCorrected: flag('People have corrected the transfers that have stopped the link.'),
    },
  ),
  transfer: requestOf(
    'TransferRequest',
    'A payment to another group. Its operation ends when the issuer has the money, and getTransfer shows the rest.',
    {
      to: party('The receiver in that group'),
      toGroup,
      amount,
      asset,
      ...BY_ACCOUNT,
      ...REQUEST_OPTIONS,
    },
  ),
  endTransfer: requestOf(
    'TransferEnding',
    'The decision of an issuer whose service cannot tell whether it has delivered a transfer, or whose delivery was lost.',
    {
      transfer: hash('Its id.'),
      deliveredBy: hash('The delivery. Without it, the money is returned.').optional(),
      deliversAgain: flag('Repeats a lost delivery instead of the return.'),
    },
  ),
}
