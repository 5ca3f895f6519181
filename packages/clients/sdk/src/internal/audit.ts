/**
 * `@bcos-ts/sdk/audit`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../audit/index.ts'
export { Audit } from '../audit/audit.ts'
export { eventFilter, transactionFilter } from '../audit/question.ts'
export { assertComplete, csvParts, eventRows, reportRows } from '../audit/report.ts'
export { accountsOf, foldedName, ownersIn } from '../audit/names.ts'
