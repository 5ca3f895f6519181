/** The refusals about invoices and offers. `invoices/stops.ts` words those that have the facts of an invoice. */
export const INVOICE_REFUSALS = {
  SERVICE_INVALID_REQUEST: {
    roundedNumber: 'invoiceNumber: a spreadsheet has rounded "{number}"; copy it from the invoice',
    incompleteTerms: '{missing}: give all of invoiceNumber, amount, asset, dueDate, or none',
    unnamedTerms:
      'receivable {receivable} has terms{terms}; confirm them by naming amount and asset',
    publicOffer: 'asset: offers need a hidden asset, and {asset} is public{advice}',
  },
  SERVICE_NOT_FOUND: {
    noReceivable: 'the group has no receivable {receivable}',
    noSuchOffer: 'this member has received no such open offer for invoice {receivable}',
    noLockingOffer: 'no such offer of this member locks money',
  },
  SERVICE_REFUSED: {
    termsHidden:
      'this member cannot read receivable {receivable}; its owner shows the terms with "bcos-ts invoice share {receivable} {self}"',
    termsDamaged: 'the terms of receivable {receivable} are damaged; its debtor rejects it',
    otherAmount: 'receivable {receivable} is for exactly {money}{advice}',
    noTermsToConfirm: 'receivable {receivable} has no terms, so only its document has the amount',
    noTermsToShare: 'receivable {receivable} has no terms; send its document instead',
    noTermsToRepay:
      'receivable {receivable} has no terms, so its owner must accept the amount; make an offer with isRepayment',
    invoiceEnded: 'receivable {receivable} is {ending} already',
    confirmedAlready: 'receivable {receivable} is confirmed already',
    confirmedCopy:
      'this member has confirmed receivable {receivable} for {likeness}. Reject this copy; a correction needs a new number and a new file',
    rejectionTooLate:
      'receivable {receivable} is confirmed; repay it, or ask its owner to cancel it',
    foreignInvoice: '{name} claims an invoice that {sender} has sent',
    unnamedDebtor: '{debtor} cannot owe in the name of a member; name the member as the debtor',
    unsentInvoice: 'this member has not sent that document to {debtor}',
    otherParty: 'only {name} {does} receivable {receivable}',
    repaymentUnconfirmed:
      'confirm receivable {receivable} before its repayment, or offer its rest with --rest if you have paid a part',
    ownInvoice: 'this member owns receivable {receivable} itself; cancel it instead',
    soldDuringRepayment: '{cause}, because the invoice was sold during its repayment. {locked}',
    keepsChangingOwner:
      'receivable {receivable} keeps changing its owner during its repayment. {locked}',
    publicRest: 'receivable {receivable} is in a public asset, which has no offers; {advice}',
    restTooHigh:
      'the rest of receivable {receivable} must be less than {money}, and in that asset; its full repayment needs no offer',
    saleUnconfirmed: '{name} has not confirmed receivable {receivable}',
    otherOwner: 'receivable {receivable} now belongs to {name}',
    priceAboveInvoice:
      'the price of {price} is above the {owed} that receivable {receivable} asks for, so nothing was offered. To offer it all the same, add --overpay (allowsOverpayment in the API)',
    noPrepayment:
      'this operation is no finished prepayment; "bcos-ts invoice list --open" lists them',
    deductedPrepayment:
      'this prepayment may be deducted from the open receivable {receivable}, which could then be paid again. End that first: reject it if nothing is left, or else pay its rest, with --overpay if the prepayment was refunded',
    clearanceAwaits:
      'your clearance is noted, but the prepayment stays until two people of the approval rule have cleared it',
    restOfOpenInvoice:
      'receivable {receivable} was not confirmed, because it asks for the rest of the partly paid receivable {other}, which is still open. End that first, with "bcos-ts invoice reject {other}" or by its owner. If you owe both, add --in-full (paysInFull in the API)',
    partlyPaidSale:
      'receivable {receivable} was not sold, because its debtor has paid {parts} with its number, which a buyer cannot see. Let the debtor pay the rest, or cancel the invoice and send one for the rest. If the debtor still owes all of it, add --in-full (paysInFull in the API)',
    unreadPayments:
      'receivable {receivable} was not sold, because this member cannot read what its debtor has paid for with {transactions}. Ask the debtor. If it still owes all of this invoice, add --in-full (paysInFull in the API)',
    noFittingOffer: 'no open offer has this price for receivable {receivable}{offers}',
    severalBuyers: 'name the buyer: {offers}',
    offerSettled: 'the offer is settled',
    offerBinds: 'until {time}, only {name} can end the offer',
  },
  SERVICE_FAILED: {
    tokenRefused: 'the token has answered false',
  },
  SERVICE_NOT_READY: {
    contractUnpublished: '{name} is not published yet',
    invoiceNotHere: 'this member does not have the invoice of receivable {receivable}',
    ownInvoiceNotHere: 'the node of this member does not have the document',
    termsNotHere: 'this member cannot read receivable {receivable}',
    invoiceNotArrived:
      'the invoice of receivable {receivable} has not arrived; its owner shows the terms with "bcos-ts invoice share {receivable} {self}"',
    noViewingKeyYet: '{name} has no viewing key yet; it opens an account in a hidden asset',
    beingConfirmed: 'this member is confirming receivable {receivable} for the same invoice',
    possibleCopy:
      'this may be a copy of receivable {receivables}, whose invoice is erased or has not reached this node yet. If no party has that any more, compare this and later invoices of {creditor} with your own records, and confirm with "--lost-up-to {lostUpTo}" (lostUpTo in the API)',
    ownerNotPayable:
      'the owner of receivable {receivable} cannot be paid: {cause}. The debt stays open until the owner does that, or moves the invoice. {locked}',
    changedDuringRepayment: 'the balance has changed meanwhile',
    undatedInvoices:
      'these open invoices have no due date that this member can read: {receivables}',
  },
} as const
