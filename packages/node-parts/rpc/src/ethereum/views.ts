/**
 * Blocks, transactions, receipts and logs in Ethereum's JSON (protocol/ethereum-rpc §2).
 * @module
 */
import { fromHex, rangeToHex, to0x } from '@bcos-ts/common/internal'
import {
  type BlockHeader,
  type CryptoSuite,
  encodeHeader,
  type Transaction,
  ZERO_ADDRESS,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import type {
  AccessListEntry,
  Authorization,
  EthereumFields,
} from '@bcos-ts/protocol/internal/ethereum'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import { addressText, quantity } from '../views/format.ts'
import type { BlockListing } from './block-listing.ts'
import type { Context } from './context.ts'
import {
  type BlockHead,
  effectivePrice,
  type ListedLogs,
  type ListedTransaction,
  receiptBloom,
} from './listed-block.ts'
import { gasLimitOf } from './settings.ts'

/** keccak256 of the empty list and of the empty string in RLP. */
const NO_UNCLES = '0x1dcc4de8dec75d7aab85b567b6ccd41ad312451b948a7413f0a142fd40d49347'
export const EMPTY_TRIE = '0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421'
/** The time of a genesis block without one. */
const NO_TIME = 2n ** 63n - 1n

/** A number as 32 bytes in hexadecimal text. */
export function word(value: bigint): string {
  return `0x${value.toString(16).padStart(64, '0')}`
}

/** The number in the 32 bytes from `at` on. */
function quantityOfWord(bytes: Uint8Array, at: number): string {
  return `0x${rangeToHex(bytes, at, at + 32).replace(/^0{1,63}/, '')}`
}

export function seconds({ timestamp }: BlockHeader): string {
  return quantity(timestamp === NO_TIME ? 0n : timestamp / 1000n)
}

export function blockGasLimit({ group }: Context, gasUsed: bigint): bigint {
  const limit = gasLimitOf(group.chain)
  return gasUsed > limit ? gasUsed : limit
}

export function headerView(context: Context, block: BlockListing): JsonObject {
  const { header } = block
  const { suite } = context
  const sealer = header.number === 0 ? undefined : header.sealerList[Number(header.sealer)]
  const isEmpty = block.count === 0
  const gasUsed = block.gasUsed()
  return {
    baseFeePerGas: quantity(block.baseFee),
    difficulty: '0x0',
    extraData: '0x',
    gasLimit: quantity(blockGasLimit(context, gasUsed)),
    gasUsed: quantity(gasUsed),
    hash: block.hash,
    logsBloom: to0x(block.bloom()),
    miner: sealer === undefined ? addressText(ZERO_ADDRESS) : to0x(suite.address(fromHex(sealer))),
    mixHash: to0x(ZERO_HASH),
    nonce: '0x0000000000000000',
    number: quantity(header.number),
    parentHash: to0x(header.parentHash),
    receiptsRoot: isEmpty ? EMPTY_TRIE : to0x(header.receiptsRoot),
    sha3Uncles: NO_UNCLES,
    stateRoot: to0x(header.stateRoot),
    timestamp: seconds(header),
    transactionsRoot: isEmpty ? EMPTY_TRIE : to0x(header.transactionsRoot),
  }
}

/** A block in Ethereum's JSON. `transactions` are hashes or complete views. */
export function blockView(
  context: Context,
  block: BlockListing,
  transactions: readonly JsonValue[],
): JsonObject {
  return {
    ...headerView(context, block),
    size: quantity(encodeHeader(block.header).length + block.transactionBytes()),
    totalDifficulty: '0x0',
    transactions,
    uncles: [],
  }
}

export function accessListView(entries: readonly AccessListEntry[]): JsonValue {
  return entries.map(({ address, slots }) => ({
    address: addressText(address),
    storageKeys: slots.map(word),
  }))
}

function authorizationView({ chainId, address, nonce, yParity, r, s }: Authorization): JsonObject {
  return {
    address: addressText(address),
    chainId: quantity(chainId),
    nonce: quantity(nonce),
    r: quantity(r),
    s: quantity(s),
    yParity: quantity(yParity),
  }
}

/** The members of a transaction that depend on its type, as they were signed. */
export function typedMembers(
  fields: Pick<
    EthereumFields,
    | 'type'
    | 'chainId'
    | 'nonce'
    | 'maxFeePerGas'
    | 'maxPriorityFeePerGas'
    | 'accessList'
    | 'authorizations'
  >,
  yParity: number,
  price: bigint,
): JsonObject {
  const { type, chainId, maxFeePerGas } = fields
  const common = {
    chainId: chainId === undefined ? undefined : quantity(chainId),
    gasPrice: quantity(type < 2 ? maxFeePerGas : price),
    nonce: quantity(fields.nonce),
    type: quantity(type),
  }
  if (type === 0) {
    const base = chainId === undefined ? 27n : 35n + 2n * chainId
    return { ...common, v: quantity(base + BigInt(yParity)) }
  }
  return {
    ...common,
    accessList: accessListView(fields.accessList),
    v: quantity(yParity),
    yParity: quantity(yParity),
    ...(type >= 2 && {
      maxFeePerGas: quantity(maxFeePerGas),
      maxPriorityFeePerGas: quantity(fields.maxPriorityFeePerGas),
    }),
    ...(type === 4 && { authorizationList: fields.authorizations.map(authorizationView) }),
  }
}

/**
 * A transaction in Ethereum's JSON, as a new object to which the caller adds its place in the chain. A block has thousands, and a spread
 * would cost more than their members.
 */
function transactionView(
  transaction: Transaction,
  suite: CryptoSuite,
  price: bigint,
): Record<string, JsonValue | undefined> {
  const { ethereum, to } = transaction
  // An SM2 signature is shown as zeros, because libraries refuse half of the values of s that SM2 gives.
  const signature = suite.name === 'standard' ? transaction.signature : new Uint8Array(65)
  const yParity = signature[64] ?? 0
  const view: Record<string, JsonValue | undefined> = {
    from: addressText(transaction.sender(suite) ?? ZERO_ADDRESS),
    gas: quantity(transaction.gas),
    hash: `0x${transaction.hashText}`,
    input: to0x(transaction.data),
    r: quantityOfWord(signature, 0),
    s: quantityOfWord(signature, 32),
    to: to === undefined ? null : addressText(to),
    value: quantity(transaction.value),
  }
  if (ethereum !== undefined) return Object.assign(view, typedMembers(ethereum, yParity, price))
  // ethers refuses a nonce above 2^53.
  view['bcosNonce'] = quantity(transaction.nonce)
  view['gasPrice'] = quantity(price)
  view['nonce'] = '0x0'
  view['type'] = '0x0'
  view['v'] = quantity(27 + yParity)
  return view
}

export function pendingView(transaction: Transaction, suite: CryptoSuite): JsonObject {
  return {
    ...transactionView(transaction, suite, transaction.ethereum?.maxFeePerGas ?? 0n),
    blockHash: null,
    blockNumber: null,
    blockTimestamp: null,
    transactionIndex: null,
  }
}

export function minedView(
  block: BlockHead,
  one: ListedTransaction,
  suite: CryptoSuite,
): JsonObject {
  const view = transactionView(one.transaction, suite, effectivePrice(one, block.baseFee))
  view['blockHash'] = block.hash
  view['blockNumber'] = quantity(block.header.number)
  view['transactionIndex'] = quantity(one.index)
  view['blockTimestamp'] = seconds(block.header)
  return view
}

/** The log at position `at` of a receipt. */
export function logView(block: BlockHead, one: ListedLogs, at: number): JsonObject {
  const log = one.receipt.logs[at]!
  return {
    address: addressText(log.address),
    blockHash: block.hash,
    blockNumber: quantity(block.header.number),
    transactionIndex: quantity(one.index),
    blockTimestamp: seconds(block.header),
    data: to0x(log.data),
    logIndex: quantity(one.firstLogIndex + at),
    removed: false,
    topics: log.topics.map(to0x),
    transactionHash: `0x${one.transaction.hashText}`,
  }
}

export function receiptView(
  block: BlockHead,
  one: ListedTransaction,
  suite: CryptoSuite,
): JsonObject {
  const { transaction, receipt } = one
  const { to } = transaction
  const isCreated =
    to === undefined && receipt.status === 0 && receipt.contractAddress !== ZERO_ADDRESS
  return {
    blockHash: block.hash,
    blockNumber: quantity(block.header.number),
    transactionIndex: quantity(one.index),
    contractAddress: isCreated ? addressText(receipt.contractAddress) : null,
    cumulativeGasUsed: quantity(one.cumulativeGas),
    effectiveGasPrice: quantity(effectivePrice(one, block.baseFee)),
    from: addressText(transaction.sender(suite) ?? ZERO_ADDRESS),
    gasUsed: quantity(one.gasUsed),
    logs: receipt.logs.map((_, at) => logView(block, one, at)),
    logsBloom: to0x(receiptBloom(receipt, suite)),
    revertReason:
      receipt.status === 0 || receipt.output.length === 0 ? undefined : to0x(receipt.output),
    status: receipt.status === 0 ? '0x1' : '0x0',
    to: to === undefined ? null : addressText(to),
    transactionHash: `0x${transaction.hashText}`,
    type: quantity(transaction.ethereum?.type ?? 0),
  }
}
