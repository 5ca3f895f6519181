/**
 * The pages of contracts and tables load together, because they compress better as one file.
 * @module
 */
export { ContractPage } from './contract.tsx'
export { ContractsPage } from './contracts.tsx'
export { RowHistoryPage } from './row-history.tsx'
export { TablePage } from './table.tsx'
export { TablesPage } from './tables.tsx'
