/**
 * The schemas of statements and of their requests.
 * @module
 */
import { z } from 'zod'
import {
  answerOf,
  asset,
  block,
  GAPS,
  list,
  optionalText,
  PAYMENT_KINDS,
  REFERENCE,
  shownAmount,
  text,
} from './fields.ts'
import { PaidInvoice } from './invoice-schemas.ts'
import { Party } from './party-schema.ts'
import { Asset } from './schemas.ts'
import { Transfer, TransferPart } from './transfer-schemas.ts'
import type * as Api from './types.ts'

const day = (description: string) =>
  z.iso.date('must be a day such as 2027-01-31').describe(description).optional()
const localTime = z
  .string()
  .describe('A time in the zone of the statement, in the form of ISO 8601.')

export const STATEMENT_PARAMETERS: Readonly<Record<keyof Api.StatementRequest, z.ZodType>> = {
  asset,
  account: text('The name or the address of an account. By default: main.').optional(),
  member: text(
    'Its member. By default: this one. Only the auditor reads a hidden asset of another member.',
  ).optional(),
  since: day('The first day. By default: the first of the month of until.'),
  until: day('The last day. By default: today.'),
  timeZone: text(
    'Such as Asia/Shanghai. By default: that of the machine of the service.',
  ).optional(),
}

export const FORMAT_PARAMETERS: Readonly<Record<keyof Api.StatementFormat, z.ZodType>> = {
  format: z.enum(['csv', 'camt053']).describe('CSV, or ISO 20022 camt.053.001.02.'),
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/, 'must be three capital letters, such as CNY')
    .describe(
      'The code in a camt.053 file. By default: the name of the asset if that is a code, or XXX.',
    )
    .optional(),
}

const HOLDING = {
  balance: shownAmount.describe('What the account owns, with pending income and locked money.'),
  locked: shownAmount.describe('The part of the balance that offers keep.'),
}
const Holding = answerOf('Holding', 'What an account owns at one moment.', HOLDING)

const Movement = answerOf('Movement', 'One line of a statement, with the balance after it.', {
  id: z.string().describe('The same in every statement of this account and asset.'),
  kind: z.enum([...PAYMENT_KINDS, 'lock', 'release']),
  time: localTime,
  block,
  amount: shownAmount,
  change: shownAmount.describe(
    'What it adds to the balance: negative for a debit, and 0 if the money stays in the account.',
  ),
  ...HOLDING,
  party: Party.optional(),
  realParty: optionalText(
    'The payer or receiver in another group, where party is the issuer that carries the transfer.',
  ),
  movedBy: Party.optional(),
  ...REFERENCE,
  invoice: PaidInvoice.optional(),
  transfer: TransferPart.optional(),
  offer: z.string().optional(),
  transaction: z.string().optional(),
})

export const Statement: z.ZodType<Api.Statement> = answerOf(
  'Statement',
  'All that has happened to one asset of one account in a period.',
  {
    account: z.string(),
    accountId: z.string().describe('Identifies group, account and asset in a camt.053 file.'),
    asset: Asset,
    timeZone: z.string(),
    start: localTime,
    end: localTime,
    createdAt: localTime,
    isFinal: z
      .boolean()
      .describe('Whether a later block shows that the period gets no further movement.'),
    opening: Holding,
    movements: list(Movement),
    closing: Holding,
    underWay: list(Transfer)
      .describe('The transfers from or to this account that had not ended at its close.')
      .optional(),
    next: optionalText(
      'Only with a limit: the cursor of the next part, which opens with this closing balance.',
    ),
    ...GAPS,
  },
)
