/**
 * Roots of transactions and receipts in a header (protocol/receipts).
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { hashReceipt, writeReceipt } from './codec/receipt.ts'
import { RlpWriter } from './codec/rlp-writer.ts'
import { encodeTransactionList } from './codec/transaction-list.ts'
import { merkleRoot } from './merkle.ts'
import type { Receipt } from './receipt.ts'
import type { Transaction } from './transaction.ts'
import { DEFAULT_RULES, type VersionRules } from './version.ts'

const own = new RlpWriter()

/** For the header: a Merkle root, or in old format versions the hash of the encoded list. */
export function transactionsRoot(
  transactions: readonly Pick<Transaction, 'hash' | 'raw'>[],
  suite: CryptoSuite,
  rules: VersionRules = DEFAULT_RULES,
): Uint8Array {
  if (!rules.hasHashTrees) return suite.hash(encodeTransactionList(transactions))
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
  if (rules.hasHashTrees) return merkleRoot(hashReceipts(receipts, suite, rules), suite)
  own.clear()
  const list = own.beginList()
  for (const receipt of receipts) writeReceipt(own, receipt, rules)
  own.endList(list)
  return own.lend((bytes) => suite.hash(bytes))
}

/** A receipt does not name its transaction, so calls of one function without events often have equal ones. */
function hashReceipts(receipts: readonly Receipt[], suite: CryptoSuite, rules: VersionRules) {
  const byGas = new Map<number, { readonly receipt: Receipt; readonly hash: Uint8Array }>()
  return receipts.map((receipt) => {
    if (receipt.logs.length > 0) return hashReceipt(receipt, suite, rules)
    const gas = Number(receipt.gasUsed)
    const known = byGas.get(gas)
    if (known !== undefined && haveSameResult(known.receipt, receipt)) return known.hash
    const hash = hashReceipt(receipt, suite, rules)
    byGas.set(gas, { receipt, hash })
    return hash
  })
}

/** Compares all fields except the logs. An executor shares one root and one empty filter between receipts. */
function haveSameResult(a: Receipt, b: Receipt): boolean {
  return (
    a.stateRoot === b.stateRoot &&
    a.logBloom === b.logBloom &&
    a.gasUsed === b.gasUsed &&
    a.remainGas === b.remainGas &&
    a.status === b.status &&
    a.contractAddress === b.contractAddress &&
    equalBytes(a.output, b.output)
  )
}
