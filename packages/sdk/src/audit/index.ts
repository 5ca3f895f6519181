/**
 * Questions of auditors and their reports, for the command line and for browsers.
 * @module
 */
export { Audit, type Owner, type ReportRow } from './audit.ts'
export { GapList } from './gaps.ts'
export { type AmountReader, withHiddenAmounts } from './hidden-amounts.ts'
export { eventFilter, type Question, transactionFilter } from './question.ts'
export { assertComplete, csvParts, eventRows, type Report, reportRows } from './report.ts'
export { accountsOf, foldedName, type NamedOwner, type Organisation, ownersIn } from './names.ts'
export { IndexIncompleteError, InvalidQuestionError } from './errors.ts'
export { documentRows } from './documents.ts'
