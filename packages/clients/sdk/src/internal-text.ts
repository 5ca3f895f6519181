/**
 * Names and amounts as text, for commands that load no client and no cryptography. It can change in any release.
 * @module
 */
export { foldedName } from './audit/names.ts'
export { formatAmount, parseAmount } from './contract/amounts.ts'
