import type { Movement, PaidInvoice, Transfer } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'
import { partyText } from '../chain/party-text.ts'
import { partText } from '../chain/transfer-texts.ts'

const PROBLEMS = {
  invalid: 'the payer has attached an invalid reference',
  missingKey: 'this member lacks the key of the reference',
}

const invoiceText = ({ receivable, creditor, invoiceNumber }: PaidInvoice): string =>
  `${invoiceNumber === undefined ? `receivable ${receivable}` : `invoice ${invoiceNumber}`} of ${partyText(creditor)}`

export const otherPartyOf = ({ party, realParty }: Pick<Movement, 'party' | 'realParty'>): string =>
  realParty ?? (party === undefined ? '' : partyText(party))

/** Returns the texts by which a bookkeeper matches a payment: its reference, and the invoice that it has bought or repaid. */
export const labelsOf = ({
  reference,
  invoice,
}: Pick<Movement, 'reference' | 'invoice'>): readonly string[] =>
  [reference ?? '', invoice === undefined ? '' : invoiceText(invoice)].filter(Boolean)

/** Returns the remarks on a payment for a statement, such as its role in a transfer between groups. Empty for most payments. */
export function noteOf({
  referenceProblem,
  movedBy,
  transfer,
}: Pick<Movement, 'referenceProblem' | 'movedBy' | 'transfer'>): string {
  return [
    transfer && partText(transfer),
    movedBy && `moved by ${partyText(movedBy)}`,
    referenceProblem && PROBLEMS[referenceProblem],
  ]
    .filter(Boolean)
    .join('; ')
}

export const inFlightText = ({
  amount,
  asset,
  from,
  to = 'a receiver',
  toGroup,
}: Transfer): string =>
  `${moneyText(amount, asset)} of ${from} to ${to} in the group ${toGroup} is under way`
