/**
 * Compares a batch of receipts (protocol/json-rpc §13) with its verified block. A batch has no proofs, and its receipts
 * lack some fields that their hashes cover.
 * @module
 */
import { equalBytes, fromHex, to0x } from '@bcos-ts/common'
import {
  type CryptoSuite,
  hashReceipt,
  logBloom,
  merkleRoot,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { FullBlockView } from '../json/block.ts'
import type { BatchReceipts } from '../json/receipt.ts'
import type { ReceiptSummary } from '../receipt.ts'
import { hasUsualSpelling } from './spelling.ts'

/** Whether the batch names the block, and has one receipt for each requested transaction. A negative `count` means all. */
export function isBatchOf(
  batch: BatchReceipts,
  block: FullBlockView,
  { from, count }: { readonly from: number; readonly count: number },
): boolean {
  const wanted = block.transactions.slice(from, count < 0 ? undefined : from + count)
  return (
    hasUsualSpelling(batch) &&
    batch.blockHash === block.hash &&
    batch.blockNumber === block.number &&
    batch.receiptsRoot === block.receiptsRoot &&
    batch.receiptCount === block.transactions.length &&
    batch.receipts.length === wanted.length &&
    wanted.every((transaction, at) => {
      const receipt = batch.receipts[at]
      return (
        receipt?.transactionHash === transaction.hash &&
        (['transactionIndex', 'from', 'to'] as const).every(
          (name) => receipt[name] === transaction[name],
        )
      )
    })
  )
}

/**
 * Whether the receipts lead to the root of the block. The missing fields follow from the block and the logs, except for the
 * remaining gas of an account. So this is false for a part of a block, and in a group that charges gas.
 */
export function haveRootOf(
  receipts: readonly ReceiptSummary[],
  block: FullBlockView,
  { suite, rules }: { readonly suite: CryptoSuite; readonly rules: VersionRules },
): boolean {
  if (receipts.length !== block.transactions.length) return false
  const stateRoot = fromHex(block.stateRoot)
  const hashes = receipts.map((receipt) => {
    const logs = receipt.logs.map((log) => ({ ...log, address: log.address.slice(2) }))
    const contractAddress = receipt.contractAddress.slice(2)
    const missing = { stateRoot, logBloom: logBloom(logs, suite), remainGas: 0n }
    return hashReceipt({ ...receipt, ...missing, logs, contractAddress }, suite, rules)
  })
  return equalBytes(merkleRoot(hashes, suite), fromHex(block.receiptsRoot))
}

/** Whether two receipts report the same result of their transaction. */
export function haveSameResult(a: ReceiptSummary, b: ReceiptSummary): boolean {
  return resultText(a) === resultText(b)
}

function resultText({ status, gasUsed, contractAddress, output, logs }: ReceiptSummary): string {
  const events = logs.map(({ address, topics, data }) => [
    address,
    [...topics, data].map((one) => to0x(one)),
  ])
  return JSON.stringify([status, String(gasUsed), contractAddress, to0x(output), events])
}
