/**
 * Verifies proofs that a transaction or receipt is in a block (protocol/json-rpc §12, protocol/receipts §7).
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import {
  type CryptoSuite,
  encodeReceipt,
  type MerkleLevel,
  type Receipt,
  verifyMerkleProof,
  type VersionRules,
} from '@bcos-ts/protocol'
import type { TransactionReceipt } from '../receipt.ts'
import { flawOf } from '../verify/rebuild.ts'
import { hasUsualSpelling } from '../verify/spelling.ts'
import { JsonReader, readBytes } from './read.ts'
import { readReceipt } from './receipt.ts'
import { type MinedTransaction, readMinedTransaction } from './transaction.ts'

/** A transaction with its Merkle path to the transactions root of its block. */
export interface ProvenTransaction {
  readonly transaction: MinedTransaction
  readonly proof: readonly MerkleLevel[]
}

/** A receipt with its Merkle path to the receipts root of its block. */
export interface ProvenReceipt {
  readonly receipt: TransactionReceipt
  readonly proof: readonly MerkleLevel[]
}

/** A receipt with both proofs; `undefined` when the node sent none. */
export interface FullyProvenReceipt {
  readonly receipt: TransactionReceipt
  readonly transactionProof: readonly MerkleLevel[] | undefined
  readonly receiptProof: readonly MerkleLevel[] | undefined
}

function readLevel(method: string, value: unknown): MerkleLevel {
  const json = new JsonReader(method, value)
  return { left: json.list('left', readBytes), right: json.list('right', readBytes) }
}

export function readProvenTransaction(method: string, value: unknown): ProvenTransaction {
  const json = new JsonReader(method, value)
  return {
    transaction: readMinedTransaction(method, json.raw('transaction')),
    proof: json.list('txProof', readLevel),
  }
}

export function readProvenReceipt(method: string, value: unknown): ProvenReceipt {
  const json = new JsonReader(method, value)
  return {
    receipt: readReceipt(method, json.raw('transactionReceipt')),
    proof: json.list('receiptProof', readLevel),
  }
}

export function readFullyProvenReceipt(method: string, value: unknown): FullyProvenReceipt {
  const json = new JsonReader(method, value)
  const proof = (name: string): MerkleLevel[] | undefined =>
    json.has(name) ? json.list(name, readLevel) : undefined
  return {
    receipt: readReceipt(method, value),
    transactionProof: proof('txProof'),
    receiptProof: proof('receiptProof'),
  }
}

/**
 * Whether the transaction, with this sender and these fields, has its position in the block with this transactions root.
 * The root does not cover `blockHash` and `blockNumber`: take them from the header.
 */
export function verifyTransactionProof(
  { transaction, proof }: ProvenTransaction,
  transactionsRoot: string,
  suite: CryptoSuite,
): boolean {
  const { transactionIndex: index, hash } = transaction
  const claim = { index, hash: fromHex(hash), proof, root: fromHex(transactionsRoot) }
  return verifyMerkleProof(claim, suite) && flawOf(transaction, suite) === undefined
}

/**
 * Whether the receipt is in the block with this receipts root. The hash of a receipt does not include sender, receiver,
 * input and transaction hash: verify the transaction for those. Chains before 2.9 have another form of receipts: pass
 * `versionRules(supportedVersion)`.
 */
export function verifyReceiptProof(
  { receipt, proof }: ProvenReceipt,
  receiptsRoot: string,
  suite: CryptoSuite,
  rules?: VersionRules,
): boolean {
  if (!hasUsualSpelling(receipt)) return false
  const { transactionIndex: index } = receipt
  return verifyMerkleProof(
    { index, hash: receiptHash(receipt, suite, rules), proof, root: fromHex(receiptsRoot) },
    suite,
  )
}

/** The hash of a receipt, the leaf in the receipts tree. */
export function receiptHash(
  receipt: TransactionReceipt,
  suite: CryptoSuite,
  rules: VersionRules | undefined,
): Uint8Array {
  return suite.hash(encodeReceipt(chainReceiptOf(receipt), rules))
}

/** The receipt as it is in its block, for `encodeReceipt` of `@bcos-ts/protocol`. */
export function chainReceiptOf(receipt: TransactionReceipt): Receipt {
  return {
    stateRoot: fromHex(receipt.root),
    gasUsed: receipt.gasUsed,
    contractAddress: receipt.contractAddress.replace(/^0x/, ''),
    logBloom: receipt.logsBloom,
    status: receipt.status,
    output: receipt.output,
    remainGas: receipt.remainGas,
    logs: receipt.logs.map((log) => ({ ...log, address: log.address.replace(/^0x/, '') })),
  }
}
