/**
 * The extension `ethereum`: Ethereum's transactions, and the place of its settings and accounts.
 * @module
 */
export { DIRECT_CALLS_KEY } from './extension.ts'
export type { AccessListEntry, Authorization, EthereumFields } from './transaction-fields.ts'
export { decodeAnyTransaction } from './transaction.ts'
export type { Transaction } from '../transaction.ts'
