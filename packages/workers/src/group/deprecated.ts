import type { CryptoSuite, HashText } from '@bcos-ts/protocol'
import { packTransactions, TransactionBatch } from '@bcos-ts/protocol/internal/codecs'
import type { PackedSubmissions } from './submissions.ts'

/** The argument of `submitAll`. */
export interface ListedSubmissions {
  readonly firstId: number
  readonly hashes: readonly HashText[]
  readonly lengths: Uint32Array
  readonly raws: Uint8Array
  readonly senders: Uint8Array
  readonly keys: Uint8Array
  readonly hasKey: Uint8Array
  readonly wantsOutcome: Uint8Array
}

/** Hashes and verifies them again. */
export function packListed(listed: ListedSubmissions, suite: CryptoSuite): PackedSubmissions {
  const { firstId, wantsOutcome } = listed
  const batch = new TransactionBatch(listed, suite)
  const transactions = Array.from({ length: batch.count }, (_, index) => batch.decode(index))
  return { ...packTransactions(transactions, suite), firstId, wantsOutcome }
}
