/**
 * Roots of transactions and receipts in a header (protocol/receipts).
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { Block } from './block.ts'
import { ReceiptList } from './codec/receipt-list.ts'
import { encodeList } from './codec/rlp.ts'
import { encodeTransactionList } from './codec/transaction-list.ts'
import { merkleRoot, merkleRootOfDigests } from './merkle.ts'
import type { Receipt } from './receipt.ts'
import { hashesOf } from './transaction-batch.ts'
import { Transaction } from './transaction.ts'
import { DEFAULT_RULES, type VersionRules } from './version.ts'

/** For the header: a Merkle root, or in old format versions the hash of the encoded list. */
export function transactionsRoot(
  transactions: readonly Pick<Transaction, 'hash' | 'raw'>[],
  suite: CryptoSuite,
  rules: VersionRules = DEFAULT_RULES,
): Uint8Array {
  if (!rules.hasHashTrees) return suite.hash(encodeTransactionList(transactions))
  if (transactions.every((one) => one instanceof Transaction))
    return merkleRootOfDigests(hashesOf(transactions), suite)
  return merkleRoot(
    transactions.map(({ hash }) => hash),
    suite,
  )
}

/** For the header: a Merkle root, or in old format versions the hash of the RLP list. */
export function receiptsRoot(
  receipts: readonly Receipt[],
  suite: CryptoSuite,
  rules: VersionRules = DEFAULT_RULES,
): Uint8Array {
  const list = new ReceiptList(receipts, rules)
  if (rules.hasHashTrees) return merkleRootOfDigests(list.digests(suite), suite, list.positions)
  const items = new Uint8Array(list.byteLength)
  list.write(items, 0)
  return suite.hash(encodeList([items]))
}

/** Which part of an executed block differs from the root in its header, if any. */
export function changedPartOf(
  { header, transactions, receipts }: Block,
  suite: CryptoSuite,
  rules: VersionRules,
): 'transactions' | 'receipts' | undefined {
  if (header.number === 0) return undefined
  if (!equalBytes(transactionsRoot(transactions, suite, rules), header.transactionsRoot))
    return 'transactions'
  return equalBytes(receiptsRoot(receipts, suite, rules), header.receiptsRoot)
    ? undefined
    : 'receipts'
}
