import { deflateSync } from 'node:zlib'
import { to0x } from '@bcos-ts/common'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { partsOfBlock, recoverSendersNow } from '@bcos-ts/protocol/internal/codecs'
import { compactJson, type JsonObject, type JsonValue } from '@bcos-ts/protocol/internal/json'
/**
 * Transactions and receipts of the chain, and pending transactions (protocol/json-rpc §11–14.8).
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { BlockStore, GroupService } from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import {
  activeGroupOf,
  assertSince22,
  type Call,
  groupOf,
  memberGroupOf,
  method,
  type Method,
} from '../method.ts'
import { parseHash, parseIndex } from '../params.ts'
import { quantity } from '../views/format.ts'
import { proofView } from '../views/proof.ts'
import { batchReceiptView, receiptView } from '../views/receipt.ts'
import { minedTransactionView, transactionView } from '../views/transaction.ts'
import { implement } from './added.ts'
import { blockAt, existingNumber, numberOfHash, partsAt } from './chain.ts'

function transactionAt(
  call: Call,
  chain: BlockStore,
  number: number,
  indexText: string,
): JsonObject {
  const { parts, hash } = partsAt(chain, number)
  const index = parseIndex(indexText)
  const transaction = parts.transaction(index)
  if (transaction === undefined) throw new RpcError('RPC_TRANSACTION_INDEX_RANGE')
  const mined = { transaction, index, blockNumber: number, blockHash: hash }
  return minedTransactionView(mined, call.suite)
}

export const getTransactionByHash: Method = method(['i', 's'], (call, [groupId, hash]) => {
  const mined = memberGroupOf(call, groupId).chain.transaction(parseHash(hash))
  return mined === undefined ? null : minedTransactionView(mined, call.suite)
})

export const getTransactionByBlockHashAndIndex: Method = method(
  ['i', 's', 's'],
  (call, [groupId, hash, index]) => {
    const { chain } = memberGroupOf(call, groupId)
    return transactionAt(call, chain, numberOfHash(chain, hash), index)
  },
)

export const getTransactionByBlockNumberAndIndex: Method = method(
  ['i', 's', 's'],
  (call, [groupId, number, index]) => {
    const { chain } = memberGroupOf(call, groupId)
    return transactionAt(call, chain, existingNumber(chain, number), index)
  },
)

export const getTransactionReceipt: Method = method(['i', 's'], (call, [groupId, hash]) => {
  const mined = memberGroupOf(call, groupId).chain.receipt(parseHash(hash))
  if (mined !== undefined) return receiptView(mined)
  // A former member of the group cannot know that no receipt exists.
  const { pool } = activeGroupOf(call, groupId)
  // Clients without pushed receipts have no other way to learn that their transaction was refused for its work.
  const refusal = pool.workRefusalOf(parseHash(hash))
  if (refusal !== undefined && refusal.isUndecided !== true)
    throw new RpcError('RPC_INTERNAL', refusal.reason)
  return null
})

export const getTransactionByHashWithProof: Method = method(['i', 's'], (call, [groupId, hash]) => {
  assertSince22(call, 'getTransactionByHashWithProof')
  const { chain } = memberGroupOf(call, groupId)
  const mined = chain.transaction(parseHash(hash))
  if (mined === undefined) return null
  const { parts } = partsAt(chain, mined.blockNumber)
  return {
    transaction: minedTransactionView(mined, call.suite),
    txProof: proofView(parts.transactionHashes(), mined.index, call.suite),
  }
})

export const getTransactionReceiptByHashWithProof: Method = method(
  ['i', 's'],
  (call, [groupId, hash]) => {
    assertSince22(call, 'getTransactionReceiptByHashWithProof')
    const { chain } = memberGroupOf(call, groupId)
    const mined = chain.receipt(parseHash(hash))
    if (mined === undefined) return null
    const { parts } = partsAt(chain, mined.blockNumber)
    return {
      receiptProof: proofView(parts.receiptHashes(), mined.index, call.suite),
      transactionReceipt: receiptView(mined),
    }
  },
)

export const getPendingTransactions: Method = method(['i'], (call, [groupId]) =>
  groupOf(call, groupId)
    .pool.pending()
    .map((transaction) => transactionView(transaction, call.suite)),
)

export const getPendingTxSize: Method = method(['i'], (call, [groupId]) =>
  quantity(groupOf(call, groupId).pool.size()),
)

interface Range {
  readonly from: string
  readonly count: string
  readonly isCompressed: boolean
}

/**
 * The share of a block's receipts above which the whole block is decoded. A client that reads a whole block mostly asks for its
 * transactions too, so the block is decoded once for both.
 */
const WHOLE_BLOCK_SHARE = 0.5

function batchReceipts(
  call: Call,
  { chain }: GroupService,
  number: number,
  range: Range,
): JsonValue {
  const { parts: stored, hash } = partsAt(chain, number)
  const from = parseIndex(range.from)
  const total = stored.count
  if (from >= total) {
    throw new RpcError(
      'RPC_RECEIPT_INDEX_RANGE',
      `start index out of range, the number of receipt is ${total}`,
    )
  }
  const count = Math.min(total - from, range.count === '-1' ? total : parseIndex(range.count))
  const isMost = count > WHOLE_BLOCK_SHARE * total
  const parts = isMost ? partsOfBlock(blockAt(chain, number).block, call.suite, call.rules) : stored
  const transactions = Array.from({ length: count }, (_, offset) =>
    parts.transaction(from + offset)!,
  )
  recoverSendersNow(transactions, call.suite)
  const receipts = transactions.map((transaction, offset) => {
    const index = from + offset
    const receipt = parts.receipt(index)
    if (receipt === undefined) throw new RpcError('RPC_RECEIPT_INDEX_RANGE')
    const sender = transaction.sender(call.suite) ?? ZERO_ADDRESS
    return batchReceiptView({
      transaction,
      receipt,
      sender,
      index,
      blockNumber: number,
      blockHash: hash,
    })
  })
  const answer: JsonObject = {
    blockInfo: {
      blockHash: to0x(hash),
      blockNumber: quantity(number),
      receiptRoot: to0x(chain.header(number)!.receiptsRoot),
      receiptsCount: quantity(total),
    },
    transactionReceipts: count === 0 ? undefined : receipts,
  }
  // The fastest level makes a tenth more bytes in a third of the time.
  return range.isCompressed ? deflateSync(compactJson(answer), { level: 1 }).toBase64() : answer
}

export const getBatchReceiptsByBlockNumberAndRange: Method = method(
  ['i', 's', 's', 's', 'b'],
  (call, [groupId, number, from, count, isCompressed]) => {
    const group = memberGroupOf(call, groupId)
    const range = { from, count, isCompressed }
    const found = existingNumber(group.chain, number)
    return call.turns.runOnBlock(group, found, () => batchReceipts(call, group, found, range))
  },
)

export const getBatchReceiptsByBlockHashAndRange: Method = method(
  ['i', 's', 's', 's', 'b'],
  (call, [groupId, hash, from, count, isCompressed]) => {
    const group = memberGroupOf(call, groupId)
    // C++ nodes report an unknown hash as an unknown number here (protocol/json-rpc §11).
    const number = group.chain.numberOf(parseHash(hash))
    if (number === undefined) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
    const range = { from, count, isCompressed }
    return call.turns.runOnBlock(group, number, () => batchReceipts(call, group, number, range))
  },
)

export const getTransactionTimes: Method = implement(
  declared.getTransactionTimes,
  (call, [groupId, hash]) => {
    const times = memberGroupOf(call, groupId).timesOf?.(parseHash(hash))
    if (times === undefined) return null
    return {
      nodeId: call.node.nodeId,
      from: times.from ?? null,
      receivedMs: times.receivedMs ?? null,
      blockNumber: times.blockNumber ?? null,
      executionStartMs: times.executionStartMs ?? null,
      executionEndMs: times.executionEndMs ?? null,
      committedMs: times.committedMs ?? null,
    }
  },
)
