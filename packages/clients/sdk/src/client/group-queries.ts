import { isBcosError } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import { ETHEREUM_CHAIN_ID_KEY } from '@bcos-ts/protocol/internal/ethereum'
/**
 * Requests about a group (protocol/json-rpc). Methods have the names of JSON-RPC.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { ChainIndex } from '@bcos-ts/protocol/ports'
import {
  type BlockHeaderView,
  type BlockView,
  type FullBlockView,
  readBlock,
  readFullBlock,
  readHeader,
} from '../json/block.ts'
import {
  type ProvenReceipt,
  type ProvenTransaction,
  readProvenReceipt,
  readProvenTransaction,
} from '../json/proof.ts'
import { readBigInt, readBytes, readJson, readList, readNumber, readText } from '../json/read.ts'
import { type BatchReceipts, readBatchReceipts, readReceipt } from '../json/receipt.ts'
import {
  type ConsensusStatusView,
  readConsensusStatus,
  readSyncStatus,
  type SyncStatusView,
} from '../json/status.ts'
import { type ExpiredTrace, readTrace, type TransactionTrace } from '../json/trace.ts'
import {
  type MinedTransaction,
  type PendingTransaction,
  readMinedTransaction,
  readPendingTransaction,
  readTransactionCount,
  type TransactionCount,
} from '../json/transaction.ts'
import type { TransactionReceipt } from '../receipt.ts'
import type { Transport } from '../transport.ts'
import { ask } from './ask.ts'
import { address0x, hash0x, quantity } from './hex.ts'
import { indexOf } from './index-queries.ts'
import { inflateText } from './inflate.ts'
import { type OwnMethodCalls, ownMethodCalls } from './own-methods.ts'

/** Selects receipts of a block. */
export interface ReceiptRange {
  /**
   * Position of the first receipt in the block.
   * @default 0
   */
  readonly from?: number
  /** The number of receipts. Default: all remaining ones. */
  readonly count?: number
}

/** The number or the hash (`0x` and 64 digits) of a block. */
export type BlockName = number | string

/**
 * Requests about one group. They throw the errors of `Transport.request`. A missing block has the code -40003 or
 * -40004.
 */
export class GroupQueries {
  readonly groupId: number
  readonly transport: Transport
  /** Transactions, events, tokens and registered contracts by address and time. C++ nodes have no index. */
  readonly index: ChainIndex = indexOf(this)

  constructor(transport: Transport, groupId: number) {
    this.transport = transport
    this.groupId = groupId
  }

  /** Calls any method with the group as first parameter. Returns `result` unchanged. */
  request(method: string, ...params: readonly unknown[]): Promise<unknown> {
    return this.transport.request(method, [this.groupId, ...params])
  }

  /** The methods about a group that a module of parts adds: `client.methods<typeof parts>().getUsed('farm')`. */
  methods<TParts>(): OwnMethodCalls<TParts, true> {
    return ownMethodCalls((method, params) => this.request(method, ...params))
  }

  /** The extensions that the node knows: whether the group has each, and why no vote can switch it on. C++ nodes fail with -32601. */
  getExtensions(): Promise<declared.ResultOf<typeof declared.getExtensions>> {
    return ask(this, declared.getExtensions)
  }

  /** The coins of an account in a group with the extension `ethereum`, in wei. C++ nodes fail with -32601. */
  async getBalance(address: Address): Promise<bigint> {
    return readBigInt('getBalance', await ask(this, declared.getBalance, address0x(address)))
  }

  async getBlockNumber(): Promise<number> {
    return this.#ask('getBlockNumber', readNumber)
  }

  async getPbftView(): Promise<number> {
    return this.#ask('getPbftView', readNumber)
  }

  async getSealerList(): Promise<readonly string[]> {
    return this.#texts('getSealerList')
  }

  async getObserverList(): Promise<readonly string[]> {
    return this.#texts('getObserverList')
  }

  /** The committee of rPBFT. Other groups fail with -40009. */
  async getEpochSealersList(): Promise<readonly string[]> {
    return this.#texts('getEpochSealersList')
  }

  /** The node ids of the group's sealers and observers. */
  async getGroupPeers(): Promise<readonly string[]> {
    return this.#texts('getGroupPeers')
  }

  async getConsensusStatus(): Promise<ConsensusStatusView> {
    return this.#ask('getConsensusStatus', readConsensusStatus)
  }

  async getSyncStatus(): Promise<SyncStatusView> {
    return this.#ask('getSyncStatus', readSyncStatus)
  }

  /** The stored value of a setting of the group; empty when it was never set. */
  async getSystemConfigByKey(key: string): Promise<string> {
    return this.#ask('getSystemConfigByKey', readText, key)
  }

  /** The account that administers the group while it has no committee; `undefined` for a group without an owner. */
  async getOwner(): Promise<string | undefined> {
    try {
      const owner = await this.getSystemConfigByKey('owner')
      return owner === '' ? undefined : `0x${owner}`
    } catch (error) {
      // C++ nodes refuse the key.
      if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
      throw error
    }
  }

  /** The chain id of Ethereum's transactions; `undefined` for a group without the extension `ethereum`. */
  async getEthereumChainId(): Promise<number | undefined> {
    try {
      return Number(await this.getSystemConfigByKey(ETHEREUM_CHAIN_ID_KEY)) || undefined
    } catch (error) {
      // C++ nodes refuse the key.
      if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
      throw error
    }
  }

  async getTotalTransactionCount(): Promise<TransactionCount> {
    return this.#ask('getTotalTransactionCount', readTransactionCount)
  }

  async getPendingTransactions(): Promise<readonly PendingTransaction[]> {
    const method = 'getPendingTransactions'
    return readList(method, await this.request(method), readPendingTransaction)
  }

  async getPendingTxSize(): Promise<number> {
    return this.#ask('getPendingTxSize', readNumber)
  }

  /** The code at an address; empty when there is no contract. */
  async getCode(address: Address): Promise<Uint8Array> {
    return this.#ask('getCode', readBytes, address0x(address))
  }

  getBlockByNumber(number: number): Promise<BlockView> {
    return this.#ask('getBlockByNumber', readBlock, quantity(number), false)
  }

  getBlockByHash(hash: string): Promise<BlockView> {
    return this.#ask('getBlockByHash', readBlock, hash0x(hash), false)
  }

  /** A block with complete transactions and the signatures of the sealers. */
  async getFullBlock(block: BlockName): Promise<FullBlockView> {
    const [method, name] = named(block, 'getBlockByNumber', 'getBlockByHash')
    return this.#ask(method, readFullBlock, name, true)
  }

  getBlockHeaderByNumber(number: number, withSignatures = false): Promise<BlockHeaderView> {
    return this.#ask('getBlockHeaderByNumber', readHeader, quantity(number), withSignatures)
  }

  getBlockHeaderByHash(hash: string, withSignatures = false): Promise<BlockHeaderView> {
    return this.#ask('getBlockHeaderByHash', readHeader, hash0x(hash), withSignatures)
  }

  /** The hash of a block, as `0x` text. */
  async getBlockHashByNumber(number: number): Promise<string> {
    return this.#ask('getBlockHashByNumber', readText, quantity(number))
  }

  /** The transaction with a hash; `undefined` before it is in a block. */
  async getTransactionByHash(hash: string): Promise<MinedTransaction | undefined> {
    return this.#perhaps('getTransactionByHash', hash, readMinedTransaction)
  }

  /** The transaction at a position of a block. An invalid position fails with -40005. */
  async getTransactionByBlockHashAndIndex(hash: string, index: number): Promise<MinedTransaction> {
    return this.#ask(
      'getTransactionByBlockHashAndIndex',
      readMinedTransaction,
      hash0x(hash),
      quantity(index),
    )
  }

  async getTransactionByBlockNumberAndIndex(
    number: number,
    index: number,
  ): Promise<MinedTransaction> {
    return this.#ask(
      'getTransactionByBlockNumberAndIndex',
      readMinedTransaction,
      quantity(number),
      quantity(index),
    )
  }

  /** The receipt of a transaction; `undefined` before the transaction is in a block. */
  async getTransactionReceipt(hash: string): Promise<TransactionReceipt | undefined> {
    return this.#perhaps('getTransactionReceipt', hash, readReceipt)
  }

  /**
   * The calls of a transaction and the rows that it changed; `undefined` before it is in a block. The node executes it again,
   * and the answer has no proof. C++ nodes fail with -32601.
   */
  async getTransactionTrace(hash: string): Promise<TransactionTrace | ExpiredTrace | undefined> {
    return this.#perhaps('getTransactionTrace', hash, readTrace)
  }

  /** A transaction with a proof that refers to the transactions root of its block: see `verifyTransactionProof`. */
  async getTransactionByHashWithProof(hash: string): Promise<ProvenTransaction | undefined> {
    return this.#perhaps('getTransactionByHashWithProof', hash, readProvenTransaction)
  }

  /** A receipt with a proof that refers to the receipts root of its block: see `verifyReceiptProof`. */
  async getTransactionReceiptByHashWithProof(hash: string): Promise<ProvenReceipt | undefined> {
    return this.#perhaps('getTransactionReceiptByHashWithProof', hash, readProvenReceipt)
  }

  /** Receipts of a block, in compressed transfer. Fails with -40099 when there are none from that position on. */
  getBatchReceiptsByBlockNumberAndRange(
    number: number,
    range: ReceiptRange = {},
  ): Promise<BatchReceipts> {
    return this.#receipts('getBatchReceiptsByBlockNumberAndRange', quantity(number), range)
  }

  getBatchReceiptsByBlockHashAndRange(
    hash: string,
    range: ReceiptRange = {},
  ): Promise<BatchReceipts> {
    return this.#receipts('getBatchReceiptsByBlockHashAndRange', hash0x(hash), range)
  }

  async #ask<T>(method: string, read: Read<T>, ...params: readonly unknown[]): Promise<T> {
    return read(method, await this.request(method, ...params))
  }

  async #texts(method: string): Promise<readonly string[]> {
    return readList(method, await this.request(method), readText)
  }

  async #receipts(
    method: string,
    name: string,
    { from = 0, count = -1 }: ReceiptRange,
  ): Promise<BatchReceipts> {
    const packed = await this.request(method, name, String(from), String(count), true)
    const text = await inflateText(method, readText(method, packed))
    return readBatchReceipts(method, readJson(method, text))
  }

  async #perhaps<T>(method: string, hash: string, read: Read<T>): Promise<T | undefined> {
    const found = await this.request(method, hash0x(hash))
    return found === null || found === undefined ? undefined : read(method, found)
  }
}

function named(block: BlockName, byNumber: string, byHash: string): [string, string] {
  return typeof block === 'string' ? [byHash, hash0x(block)] : [byNumber, quantity(block)]
}

type Read<T> = (method: string, value: unknown) => T
