import type { Movement, PaidInvoice } from '../api/types.ts'
import { partyText } from '../business/party-text.ts'

const PROBLEMS = {
  invalid: 'the payer has attached an invalid reference',
  missingKey: 'this member lacks the key of the reference',
}

const invoiceText = ({ receivable, creditor, invoiceNumber }: PaidInvoice): string =>
  `${invoiceNumber === undefined ? `receivable ${receivable}` : `invoice ${invoiceNumber}`} of ${partyText(creditor)}`

/** What a bookkeeper matches a payment by: its reference, and the invoice that it has bought or repaid. */
export const labelsOf = ({
  reference,
  invoice,
}: Pick<Movement, 'reference' | 'invoice'>): readonly string[] =>
  [reference ?? '', invoice === undefined ? '' : invoiceText(invoice)].filter(Boolean)

/** What a reader must know about a payment besides its reference. It is empty for most. */
export function noteOf({
  referenceProblem,
  movedBy,
}: Pick<Movement, 'referenceProblem' | 'movedBy'>): string {
  return [
    movedBy && `moved by ${partyText(movedBy)}`,
    referenceProblem && PROBLEMS[referenceProblem],
  ]
    .filter(Boolean)
    .join('; ')
}
