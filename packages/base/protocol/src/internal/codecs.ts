/**
 * Unchecked encodings and batches for the hot path of transactions and blocks. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { writeBlock } from '../codec/block.ts'
export { ReceiptList } from '../codec/receipt-list.ts'
export { openTransactionList } from '../codec/transaction-list.ts'
export { changedPartOf } from '../roots.ts'
export { adoptSigners, recoverSendersNow, signatureBatchOf } from '../senders.ts'
export {
  encodedBytesOf,
  hashesOf,
  hasSignerAt,
  type PackedTransactions,
  packTransactions,
  TransactionBatch,
  unpackTransactions,
} from '../transaction-batch.ts'
export { merkleRootOfDigests } from '../merkle.ts'
export * from '../codec/block-parts.ts'
export { merkleProofOfDigests } from '../merkle.ts'
export { type ReceiptMarks, receiptMarksOf } from '../codec/receipt-marks.ts'
