/**
 * Questions of auditors and their reports, for the command line and for browsers.
 * @module
 */
export type { ReportRow } from './audit.ts'
export { GapList } from './gaps.ts'
export { type AmountReader, withHiddenAmounts } from './hidden-amounts.ts'
export type { Question } from './question.ts'
export type { Report } from './report.ts'
export type { Organisation } from './names.ts'
export { documentRows } from './documents.ts'
