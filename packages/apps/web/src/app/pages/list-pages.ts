/**
 * The pages of lists of payments. They load as one file.
 * @module
 */
export { BatchPage } from './batch.tsx'
export { ListPage } from './list.tsx'
