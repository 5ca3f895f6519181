import { to0x } from '@bcos-ts/common'
import { statusMessage, ZERO_ADDRESS, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type { MinedReceipt } from '@bcos-ts/protocol/internal/ports'
import { addressText, logView, quantity } from './format.ts'

/** A receipt in a batch (protocol/json-rpc §13). A single receipt has these members too. */
export function batchReceiptView({
  transaction,
  receipt,
  sender,
  index,
}: MinedReceipt): JsonObject {
  return {
    contractAddress: addressText(receipt.contractAddress),
    from: addressText(sender),
    gasUsed: quantity(receipt.gasUsed),
    logs: receipt.logs.map(logView),
    output: to0x(receipt.output),
    status: quantity(receipt.status),
    to: addressText(transaction.to ?? ZERO_ADDRESS),
    transactionHash: `0x${transaction.hashText}`,
    transactionIndex: quantity(index),
  }
}

/** A receipt in queries and push messages (protocol/json-rpc §11). */
export function receiptView(mined: MinedReceipt): JsonObject {
  const { transaction, receipt } = mined
  return {
    blockHash: to0x(mined.blockHash),
    blockNumber: quantity(mined.blockNumber),
    contractAddress: addressText(receipt.contractAddress),
    from: addressText(mined.sender),
    gasUsed: quantity(receipt.gasUsed),
    input: to0x(transaction.data),
    logs: receipt.logs.map(logView),
    logsBloom: to0x(receipt.logBloom),
    output: to0x(receipt.output),
    remainGas: quantity(receipt.remainGas),
    root: to0x(receipt.stateRoot),
    status: quantity(receipt.status),
    statusMsg: statusMessage(receipt.status),
    to: addressText(transaction.to ?? ZERO_ADDRESS),
    transactionHash: `0x${transaction.hashText}`,
    transactionIndex: quantity(mined.index),
  }
}

const NO_ADDRESS = addressText(ZERO_ADDRESS)
const NO_HASH = to0x(ZERO_HASH)
const NO_BLOOM = to0x(new Uint8Array(256))

/** The push message for a refused transaction: only a status (protocol/pushes §1). */
export function refusalView(status: number, reason = ''): JsonObject {
  return {
    blockHash: NO_HASH,
    blockNumber: '0x0',
    contractAddress: NO_ADDRESS,
    from: NO_ADDRESS,
    gasUsed: '0x0',
    input: '0x',
    logs: [],
    logsBloom: NO_BLOOM,
    output: '0x',
    remainGas: '0x0',
    root: NO_HASH,
    status: quantity(status),
    // The reasons of C++ nodes are single words, which the status already gives.
    statusMsg: reason.includes(' ') ? reason : statusMessage(status),
    to: NO_ADDRESS,
    transactionHash: NO_HASH,
    transactionIndex: '0x0',
  }
}
