/** The refusals about invoices and offers. `invoices/stops.ts` words those that have the facts of an invoice. */
export const INVOICE_REFUSALS = {
  roundedNumber: [
    'SERVICE_INVALID_REQUEST',
    'invoiceNumber: a spreadsheet has rounded "{number}"; copy it from the invoice',
  ],
  incompleteTerms: [
    'SERVICE_INVALID_REQUEST',
    '{missing}: give all of invoiceNumber, amount, asset, dueDate, or none',
  ],
  unnamedTerms: [
    'SERVICE_INVALID_REQUEST',
    'receivable {receivable} has terms{terms}; confirm them by naming amount and asset',
  ],
  publicOffer: [
    'SERVICE_INVALID_REQUEST',
    'asset: offers need a hidden asset, and {asset} is public{advice}',
  ],
  noReceivable: ['SERVICE_NOT_FOUND', 'the group has no receivable {receivable}'],
  contractUnpublished: ['SERVICE_NOT_READY', '{name} is not published yet'],
  tokenRefused: ['SERVICE_FAILED', 'the token has answered false'],
  noSuchOffer: [
    'SERVICE_NOT_FOUND',
    'this member has received no such open offer for invoice {receivable}',
  ],
  noLockingOffer: ['SERVICE_NOT_FOUND', 'no such offer of this member locks money'],
  invoiceNotHere: [
    'SERVICE_NOT_READY',
    'this member does not have the invoice of receivable {receivable}',
  ],
  ownInvoiceNotHere: ['SERVICE_NOT_READY', 'the node of this member does not have the document'],
  termsNotHere: ['SERVICE_NOT_READY', 'this member cannot read receivable {receivable}'],
  invoiceNotArrived: [
    'SERVICE_NOT_READY',
    'the invoice of receivable {receivable} has not arrived; its owner shows the terms with "bcos-ts invoice share {receivable} {self}"',
  ],
  noViewingKeyYet: [
    'SERVICE_NOT_READY',
    '{name} has no viewing key yet; it opens an account in a hidden asset',
  ],
  beingConfirmed: [
    'SERVICE_NOT_READY',
    'this member is confirming receivable {receivable} for the same invoice',
  ],
  possibleCopy: [
    'SERVICE_NOT_READY',
    'this may be a copy of receivable {receivables}, whose invoice is erased or has not reached this node yet. If no party has that any more, compare this and later invoices of {creditor} with your own records, and confirm with "--lost-up-to {lostUpTo}" (lostUpTo in the API)',
  ],
  ownerNotPayable: [
    'SERVICE_NOT_READY',
    'the owner of receivable {receivable} cannot be paid: {cause}. The debt stays open until the owner does that, or moves the invoice. {locked}',
  ],
  changedDuringRepayment: ['SERVICE_NOT_READY', 'the balance has changed meanwhile'],
  termsHidden: [
    'SERVICE_REFUSED',
    'this member cannot read receivable {receivable}; its owner shows the terms with "bcos-ts invoice share {receivable} {self}"',
  ],
  termsDamaged: [
    'SERVICE_REFUSED',
    'the terms of receivable {receivable} are damaged; its debtor rejects it',
  ],
  otherAmount: ['SERVICE_REFUSED', 'receivable {receivable} is for exactly {money}{advice}'],
  noTermsToConfirm: [
    'SERVICE_REFUSED',
    'receivable {receivable} has no terms, so only its document has the amount',
  ],
  noTermsToShare: [
    'SERVICE_REFUSED',
    'receivable {receivable} has no terms; send its document instead',
  ],
  noTermsToRepay: [
    'SERVICE_REFUSED',
    'receivable {receivable} has no terms, so its owner must accept the amount; make an offer with isRepayment',
  ],
  invoiceEnded: ['SERVICE_REFUSED', 'receivable {receivable} is {ending} already'],
  confirmedAlready: ['SERVICE_REFUSED', 'receivable {receivable} is confirmed already'],
  confirmedCopy: [
    'SERVICE_REFUSED',
    'this member has confirmed receivable {receivable} for {likeness}',
  ],
  rejectionTooLate: [
    'SERVICE_REFUSED',
    'receivable {receivable} is confirmed; repay it, or ask its owner to cancel it',
  ],
  foreignInvoice: ['SERVICE_REFUSED', '{name} claims an invoice that {sender} has sent'],
  unnamedDebtor: [
    'SERVICE_REFUSED',
    '{debtor} cannot owe in the name of a member; name the member as the debtor',
  ],
  unsentInvoice: ['SERVICE_REFUSED', 'this member has not sent that document to {debtor}'],
  otherParty: ['SERVICE_REFUSED', 'only {name} {does} receivable {receivable}'],
  repaymentUnconfirmed: [
    'SERVICE_REFUSED',
    'confirm receivable {receivable} before its repayment, or offer its rest with --rest if you have paid a part',
  ],
  ownInvoice: [
    'SERVICE_REFUSED',
    'this member owns receivable {receivable} itself; cancel it instead',
  ],
  soldDuringRepayment: [
    'SERVICE_REFUSED',
    '{cause}, because the invoice was sold during its repayment. {locked}',
  ],
  keepsChangingOwner: [
    'SERVICE_REFUSED',
    'receivable {receivable} keeps changing its owner during its repayment. {locked}',
  ],
  publicRest: [
    'SERVICE_REFUSED',
    'receivable {receivable} is in a public asset, which has no offers; {advice}',
  ],
  restTooHigh: [
    'SERVICE_REFUSED',
    'the rest of receivable {receivable} must be less than {money}, and in that asset; its full repayment needs no offer',
  ],
  saleUnconfirmed: ['SERVICE_REFUSED', '{name} has not confirmed receivable {receivable}'],
  otherOwner: ['SERVICE_REFUSED', 'receivable {receivable} now belongs to {name}'],
  priceAboveInvoice: [
    'SERVICE_REFUSED',
    'the price of {price} is above the {owed} that receivable {receivable} asks for, so nothing was offered. To offer it all the same, add --overpay (allowsOverpayment in the API)',
  ],
  restOfOpenInvoice: [
    'SERVICE_REFUSED',
    'receivable {receivable} was not confirmed, because it asks for the rest of the partly paid receivable {other}, which is still open. End that first, with "bcos-ts invoice reject {other}" or by its owner. If you owe both, add --in-full (paysInFull in the API)',
  ],
  partlyPaidSale: [
    'SERVICE_REFUSED',
    'receivable {receivable} was not sold, because its debtor has paid {parts} with its number, which a buyer cannot see. Let the debtor pay the rest, or cancel the invoice and send one for the rest. If the debtor still owes all of it, add --in-full (paysInFull in the API)',
  ],
  unreadPayments: [
    'SERVICE_REFUSED',
    'receivable {receivable} was not sold, because this member cannot read what its debtor has paid for with {transactions}. Ask the debtor. If it still owes all of this invoice, add --in-full (paysInFull in the API)',
  ],
  noFittingOffer: [
    'SERVICE_REFUSED',
    'no open offer has this price for receivable {receivable}{offers}',
  ],
  severalBuyers: ['SERVICE_REFUSED', 'name the buyer: {offers}'],
  offerSettled: ['SERVICE_REFUSED', 'the offer is settled'],
  offerBinds: ['SERVICE_REFUSED', 'until {time}, only {name} can end the offer'],
  undatedInvoices: [
    'SERVICE_NOT_READY',
    'these open invoices have no due date that this member can read: {receivables}',
  ],
} as const
