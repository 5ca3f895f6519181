import { z } from 'zod'
import { flag, named } from './fields.ts'

/** Where a payment of a list comes from. The mark of its transaction has it too, so it outlasts the journal. */
export interface ListPlace {
  readonly id: string
  readonly batch: string
  readonly file: string
  readonly edition: string
  readonly rows: number
  readonly serial: string
  readonly period: string
  readonly details?: string | undefined
  readonly copies?: number | undefined
  readonly dateCopies?: number | undefined
  readonly batchId?: string | undefined
  readonly to?: string | undefined
  readonly reference?: string | undefined
  readonly isChosen?: boolean | undefined
  readonly formerContents?: readonly string[] | undefined
}

export const ListPlace: z.ZodType<ListPlace> = named(
  'ListPlace',
  'Where a payment of a list comes from. Other members cannot read it.',
  z.object({
    id: z.string().describe('The identity of the list.'),
    batch: z.string().describe('The name from --batch, or an empty text.'),
    file: z.string().describe('The name of the file, without folder and extension.'),
    edition: z.string().describe('A digest of all rows that the file had.'),
    rows: z.int().describe('How many rows the file had.'),
    serial: z.string().describe('The serial number of the row, or an empty text.'),
    period: z.string().describe('A digest of the titles and of the unread cells in the row.'),
    details: z.string().optional().describe('A digest of the unread cells that are no dates.'),
    copies: z.int().optional().describe('How often the file had this row, if more than once.'),
    dateCopies: z.int().optional().describe('The same, if dates and serial numbers are ignored.'),
    batchId: z.string().optional().describe('The batch that has ordered the payment.'),
    to: z.string().optional().describe('The receiver in the row, if the row repays an invoice.'),
    reference: z
      .string()
      .optional()
      .describe('The reference in the row, if the payment has another.'),
    isChosen: flag('The user has chosen the list with --continue.'),
    formerContents: z
      .array(z.string())
      .optional()
      .describe(
        'The digests in the keys that release 0.2.0 would give the row, if those keys differ.',
      ),
  }),
)
