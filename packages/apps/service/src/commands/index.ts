/**
 * The commands of a member. `@bcos-ts/cli` gives them their names and options.
 * @module
 */
export { openMemberContext } from './member-context.ts'
export { acceptAuditor } from './auditor.ts'
export { printDocuments, saveDocument, sendDocument } from './documents.ts'
export {
  clearPrepayment,
  confirmInvoice,
  endInvoice,
  printInvoices,
  repayInvoice,
  saveInvoice,
  sendInvoice,
  shareInvoice,
} from './invoices.ts'
export {
  createAsset,
  issueAsset,
  openAccount,
  printAssets,
  printBalances,
  printPayments,
} from './money.ts'
export { approveOperation, declineOperation, printOperations } from './operations.ts'
export { confirmGuards, resetRule } from './guards.ts'
export { cancelBatch, printBatch, printBatches } from './lists/batches.ts'
export { payList } from './lists/pay.ts'
export { pay } from './pay.ts'
export { printRedemptions, redeem } from './redemptions.ts'
export { warnOfEarlierRuns } from './perform.ts'
export {
  endTransfer,
  linkAsset,
  payAcross,
  printLinks,
  printTransfer,
  printTransfers,
  unlinkAsset,
} from './transfers.ts'
export { printStatement } from './statement.ts'
export { acceptOffer, declineOffer, makeOffer, printOffers, releaseOffers } from './trade.ts'
