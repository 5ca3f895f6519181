/**
 * The schemas of single values, from which `schemas.ts` and `routes.ts` build those of the API.
 * @module
 */
import { z } from 'zod'
import { type ServiceErrorCode, serviceErrorGuide } from '../error-guide.ts'
import { INVOICE_STOP_REASONS } from './invoice-types.ts'
import { INVOICE_CHOICES, type Shape } from './payment-options.ts'
import type * as Api from './types.ts'

/**
 * The schemas that have a name in the OpenAPI document. A generated Go client has a function `NewX` for each schema `X`, so there
 * must never be both a schema `X` and a schema `NewX`.
 */
export const NAMED: z.core.$ZodRegistry<{ id: string }> = z.registry()

export function named<T extends z.ZodType>(id: string, description: string, schema: T): T {
  const described = schema.describe(description)
  NAMED.add(described, { id })
  return described
}

type Fields = z.core.$ZodLooseShape

/** A named object in an answer. */
export const answerOf = <T extends Fields>(
  id: string,
  description: string,
  fields: T,
): z.ZodObject<T> => named(id, description, z.object(fields))

/** A named object in a request, which refuses unknown fields. */
export const requestOf = <T extends Fields>(
  id: string,
  description: string,
  fields: T,
): z.ZodObject<T, z.core.$strict> => named(id, description, z.strictObject(fields))

/** A text in an answer, which may be absent. */
export const optionalText = (description: string): z.ZodOptional<z.ZodString> =>
  z.string().describe(description).optional()
export const text = (description: string, max = 200): z.ZodString =>
  z.string().min(1).max(max).describe(description)
export const whole = (description: string, min: number, max = 2_147_483_647): z.ZodNumber =>
  z.int().min(min).max(max).describe(description)
export const flag = (description: string): z.ZodOptional<z.ZodBoolean> =>
  z.boolean().describe(description).optional()
export const hash = (description: string): z.ZodString =>
  z
    .string()
    .regex(/^0x[0-9a-fA-F]{64}$/, 'must be 0x and 64 hexadecimal digits')
    .describe(description)

export const list = <T extends z.ZodType>(item: T): z.ZodReadonly<z.ZodArray<T>> =>
  z.array(item).readonly()
export const anyObject: z.ZodRecord<z.ZodString, z.ZodUnknown> = z.record(z.string(), z.unknown())
export const time: z.ZodString = z.string().describe('A time in UTC, in the form of ISO 8601.')
export const block: z.ZodNumber = z.int().meta({ format: 'int64' })
export const shownAmount: z.ZodString = z
  .string()
  .describe('Decimal text in the unit of the asset.')
export const amount: z.ZodString = z
  .string()
  .regex(
    /^[0-9]{1,60}(\.[0-9]{1,36})?$/,
    'must be decimal text such as "1250.50", without separators',
  )
  .describe('Decimal text in the unit of the asset, such as "1250.50". It is never rounded.')
export const asset: z.ZodString = text('The name of an asset, ISSUER/NAME, or its assetId.')
export const assetId: z.ZodOptional<z.ZodString> = optionalText(
  'Means this asset to every member, for ever: the address of a token, or hidden:NAME.',
)

export const CAUSE: Shape<Api.Cause> = {
  reason: optionalText('The cause for programs, such as lowBalance. Later releases add reasons.'),
  values: z
    .record(z.string(), z.string())
    .describe('The names and numbers in the message.')
    .optional(),
}
export const Cause: z.ZodType<Api.Cause> = answerOf('Cause', 'The fields of a text.', CAUSE)
export const AUDITED: Shape<Pick<Api.Asset, 'auditor' | 'notice' | 'noticeCause'>> = {
  auditor: optionalText('The public key that reads the amounts of a hidden asset.'),
  notice: optionalText('What a payer must know about that auditor.'),
  noticeCause: Cause.optional(),
}
export const party = (role: string): z.ZodString =>
  text(`${role}: the name of a member, MEMBER/ACCOUNT, or an address.`)
export const receivable: z.ZodNumber = whole('The number of the receivable.', 1)
export const values: z.ZodReadonly<z.ZodArray<z.ZodUnknown>> = list(z.unknown()).describe(
  'Integers are decimal text, and a tuple is a list.',
)
export const NEW_NAME: string = String.raw`[a-z\u4e00-\u9fff][a-z0-9\u4e00-\u9fff-]{0,19}`
export const NEW_NAME_RULE =
  'must be 1 to 20 lower-case letters, digits, hyphens or Chinese characters, and begin with a letter'
export const newName: z.ZodString = z.string().regex(new RegExp(`^${NEW_NAME}$`), NEW_NAME_RULE)
export const invoiceNumber: z.ZodString = text(
  'The number that the creditor has given the invoice.',
  64,
)
  .refine((one) => /[\p{L}\p{N}]/u.test(one), 'must have a letter or a digit')
  .refine(
    (one) => !/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u.test(one),
    'must have only visible characters',
  )
export const dueDate: z.ZodString = z
  .string()
  .refine((one) => z.regexes.date.test(one), 'must be a date such as 2027-03-31')
  .describe('A date such as 2027-03-31.')

export const INVOICE_SUMS: Readonly<Record<keyof Api.InvoiceSums, z.ZodOptional<z.ZodString>>> = {
  paidAmount: optionalText(
    'What the debtor has paid with the number in a field. Only the debtor gets these sums.',
  ),
  waitingAmount: optionalText(
    'The same for unfinished payments, waiting rows and the offer of a rest.',
  ),
  mentionedAmount: optionalText(
    'The payments that have the number only in a text. They may have paid it.',
  ),
  openAmount: optionalText(
    'The amount less paidAmount and waitingAmount; 0 once the invoice has ended.',
  ),
}

/** The schema of the reason why an invoice has stopped an operation. */
export const InvoiceStop: z.ZodType<Api.InvoiceStop> = answerOf(
  'InvoiceStop',
  'Why an invoice has stopped an operation. One that has not arrived has only its number and creditor.',
  {
    reason: z.enum(INVOICE_STOP_REASONS).describe('The guide "Pay" explains each reason.'),
    choice: z
      .enum([...INVOICE_CHOICES, 'paysInFull'])
      .describe('The member of the request with which a caller can insist.')
      .optional(),
    invoiceNumber: z.string(),
    creditor: z.string(),
    receivable: z.int32().optional(),
    state: z.enum(['unconfirmed', 'confirmed', 'repaid', 'rejected', 'cancelled']).optional(),
    owner: z.string().optional(),
    amount: z.string().optional(),
    asset: z.string().optional(),
    ...INVOICE_SUMS,
  },
)

const isCode = (code: string): code is ServiceErrorCode => code in serviceErrorGuide
export const PROBLEM: {
  readonly [TName in keyof Api.Problem]-?: z.ZodType<Api.Problem[TName]>
} = {
  code: z.enum(Object.keys(serviceErrorGuide).filter(isCode)),
  message: z.string(),
  remedy: z.string(),
  ...CAUSE,
  receivable: z.int32().describe('The invoice that a refused payment names.').optional(),
  invoice: InvoiceStop.optional(),
}
export const Problem: z.ZodType<Api.Problem> = answerOf(
  'Problem',
  'Why an operation waits, or has not succeeded.',
  PROBLEM,
)

export const BY_ACCOUNT: Readonly<Record<'account' | 'reference', z.ZodOptional<z.ZodString>>> = {
  account: text('The account of the service that signs. By default: main.').optional(),
  reference: text(
    'Such as the number of an order. Receiver and regulator read that of a payment, issue, repayment or redemption. Any other is your own note.',
  ).optional(),
}
export const GAPS: Shape<Pick<Api.Page<never>, 'gaps' | 'gapCauses'>> = {
  gaps: list(z.string())
    .describe('What the answer may lack, for example because the node is behind or cut off.')
    .optional(),
  gapCauses: z.record(z.string(), Cause).describe('By the text of a gap.').optional(),
}
export const PAYMENT_KINDS = [
  'issue',
  'payment',
  'sale',
  'repayment',
  'redemption',
  'succession',
] as const
export const REFERENCE: {
  readonly reference: z.ZodOptional<z.ZodString>
  readonly referenceProblem: z.ZodOptional<z.ZodType<'invalid' | 'missingKey'>>
} = {
  reference: optionalText('The text of the payer, for payer, receiver and regulator.'),
  referenceProblem: z
    .enum(['invalid', 'missingKey'])
    .describe('Why an attached reference is not shown.')
    .optional(),
}
