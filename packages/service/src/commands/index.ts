/**
 * The commands of a member. `@bcos-ts/cli` gives them their names and options.
 * @module
 */
import type * as Lists from './lists/pay.ts'

export { openDesk } from './desk.ts'
export { printDocuments, saveDocument, sendDocument } from './documents.ts'
export {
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
export { approveOperation, declineOperation, printOperations, resetRule } from './operations.ts'
export { pay } from './pay.ts'
export { printRedemptions, redeem } from './redemptions.ts'
export { warnOfEarlierRuns } from './perform.ts'
export { printStatement } from './statement.ts'
export { acceptOffer, declineOffer, makeOffer, printOffers, releaseOffers } from './trade.ts'

/** No other command waits until the readers of lists are loaded. */
export const payList: typeof Lists.payList = async (...given) =>
  (await import('./lists/pay.ts')).payList(...given)
