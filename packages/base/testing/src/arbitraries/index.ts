/**
 * Random transactions, receipts, headers and blocks for property tests, and what liars make of signatures.
 *
 * @example
 * ```ts
 * import { anyBlock } from '@bcos-ts/testing/arbitraries'
 * import * as fc from 'fast-check'
 *
 * fc.assert(fc.property(anyBlock(suite), (block) => …))
 * ```
 * @module
 */
export { anyBlock, anyHeader } from './block.ts'
export { anyAddress, anyBytes, anyHash } from './primitives.ts'
export { anyReceipt } from './receipt.ts'
export { anyTransaction } from './transaction.ts'
