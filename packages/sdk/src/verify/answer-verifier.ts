/**
 * Verifies answers of a node with the headers of the chain (protocol/light-client).
 * @module
 */
import { bareHex, equalBytes, fromHex, messageOf, toHex } from '@bcos-ts/common'
import { ChainFollower, isIncluded, trustedBlock } from '@bcos-ts/light-client'
import {
  type BlockHeader,
  type CryptoSuite,
  hashHeader,
  merkleRoot,
  type Transaction,
  type VersionRules,
  versionRules,
} from '@bcos-ts/protocol'
import type { ChainInfo } from '../client/chain-info.ts'
import { hash0x, quantity } from '../client/hex.ts'
import { SdkError, UnverifiedAnswerError } from '../errors.ts'
import { type BlockHeaderView, readBlock, readFullBlock, readHeader } from '../json/block.ts'
import { readProvenReceipt, readProvenTransaction, receiptHash } from '../json/proof.ts'
import { JsonReader, readNumber, readText } from '../json/read.ts'
import { type MinedTransaction, readMinedTransaction } from '../json/transaction.ts'
import type { Transport } from '../transport.ts'
import { chainHeaderOf, transactionOf } from './rebuild.ts'
import type { VerifyInit } from './verify-init.ts'

export interface AnswerVerifierInit {
  readonly transport: Transport
  readonly groupId: number
  readonly chain: ChainInfo
  readonly verify: VerifyInit
}

/** What is needed to verify the blocks of a group. */
interface Chain {
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  readonly follower: ChainFollower
}

interface VerifiedTransaction {
  /** The answer of the node. */
  readonly json: JsonReader
  readonly view: MinedTransaction
  readonly transaction: Transaction
  readonly header: BlockHeader
}

type Check = (names: readonly unknown[], method: string) => Promise<unknown>

export class AnswerVerifier {
  readonly #init: AnswerVerifierInit
  #chain: Promise<Chain> | undefined
  /** By method. Each returns the answer of the node, or `null` when it has none. */
  readonly #checks: Readonly<Record<string, Check>> = {
    getBlockHashByNumber: async ([number]) => {
      const { suite, header } = await this.#header(Number(number))
      return `0x${toHex(hashHeader(header, suite))}`
    },
    getBlockHeaderByNumber: (names, method) => this.#headerAnswer(method, names),
    getBlockHeaderByHash: (names, method) => this.#headerAnswer(method, names),
    getBlockByNumber: (names, method) => this.#blockAnswer(method, names),
    getBlockByHash: (names, method) => this.#blockAnswer(method, names),
    getTransactionByHash: async ([hash]) =>
      (await this.#transaction(hash))?.json.raw('transaction') ?? null,
    getTransactionByHashWithProof: async ([hash], method) =>
      (await this.#transaction(hash)) && this.#ask(method, [hash]),
    getTransactionByBlockHashAndIndex: (names, method) => this.#positionAnswer(method, names),
    getTransactionByBlockNumberAndIndex: (names, method) => this.#positionAnswer(method, names),
    getTransactionReceipt: async ([hash]) =>
      (await this.#receipt(hash))?.raw('transactionReceipt') ?? null,
    getTransactionReceiptByHashWithProof: async ([hash]) => {
      const json = await this.#receipt(hash)
      if (json === null) return null
      const members = ['transactionReceipt', 'receiptProof']
      return Object.fromEntries(members.map((name) => [name, json.raw(name)]))
    },
  }

  constructor(init: AnswerVerifierInit) {
    this.#init = init
  }

  /** The verified answer, or that of the node for methods without a proof. Throws `SDK_UNVERIFIED`. */
  async request(method: string, params: readonly unknown[]): Promise<unknown> {
    const check = Object.hasOwn(this.#checks, method) ? this.#checks[method] : undefined
    if (check === undefined) return this.#init.transport.request(method, params)
    try {
      return await check(params.slice(1), method)
    } catch (error) {
      if (error instanceof SdkError) throw error
      throw new UnverifiedAnswerError(method, messageOf(error), error)
    }
  }

  #ask(method: string, names: readonly unknown[]): Promise<unknown> {
    return this.#init.transport.request(method, [this.#init.groupId, ...names])
  }

  /** Failures are not cached. */
  #open(): Promise<Chain> {
    this.#chain ??= this.#start().catch((error: unknown) => {
      this.#chain = undefined
      throw error
    })
    return this.#chain
  }

  async #start(): Promise<Chain> {
    const { chain, verify } = this.#init
    const [suite, { supportedVersion }] = await Promise.all([chain.suite(), chain.version()])
    const source = {
      height: async () => readNumber('getBlockNumber', await this.#ask('getBlockNumber', [])),
      header: (number: number) => this.#signedHeader(number),
    }
    const { header } = await source.header(verify.trusted.number)
    const trusted = trustedBlock(header, suite)
    if (toHex(trusted.hash) !== bareHash(verify.trusted.hash)) {
      throw new Error(`its block ${trusted.number} is not the trusted one; check number and hash`)
    }
    const { canSkip = false } = verify
    const follower = new ChainFollower({ suite, trusted, source, canSkip })
    return { suite, follower, rules: versionRules(supportedVersion) }
  }

  async #signedHeader(number: number) {
    const method = 'getBlockHeaderByNumber'
    const view = readHeader(method, await this.#ask(method, [quantity(number), true]))
    return { header: chainHeaderOf(view), signatures: view.signatures ?? [] }
  }

  async #header(number: number): Promise<Chain & { readonly header: BlockHeader }> {
    const chain = await this.#open()
    const { isFinal = false } = this.#init.verify
    return { ...chain, header: await chain.follower.header(number, { isFinal }) }
  }

  /** The answer describes the verified block, and the one that was requested. */
  async #checkHeader(view: BlockHeaderView, method: string, name: unknown): Promise<BlockHeader> {
    const { suite, header } = await this.#header(view.number)
    const hash = hashHeader(header, suite)
    const isSame = equalBytes(hashHeader(chainHeaderOf(view), suite), hash)
    const isNamed = method.endsWith('ByHash')
      ? bareHash(name) === toHex(hash)
      : Number(name) === view.number
    if (!isSame || !isNamed || bareHash(view.hash) !== toHex(hash)) {
      throw new UnverifiedAnswerError(method, `the header is not that of block ${String(name)}`)
    }
    return header
  }

  async #headerAnswer(method: string, names: readonly unknown[]): Promise<unknown> {
    const answer = await this.#ask(method, names)
    await this.#checkHeader(readHeader(method, answer), method, names[0])
    return answer
  }

  async #blockAnswer(method: string, names: readonly unknown[]): Promise<unknown> {
    const answer = await this.#ask(method, names)
    const { suite } = await this.#open()
    const hasTransactions = names[1] === true
    const block = hasTransactions ? readFullBlock(method, answer) : readBlock(method, answer)
    const header = await this.#checkHeader(block, method, names[0])
    const hashes = hasTransactions
      ? readFullBlock(method, answer).transactions.map((one, index) => {
          if (one.transactionIndex !== index) throw new Error('transactions have other positions')
          return this.#rebuild(one, one.hash, suite).hash
        })
      : readBlock(method, answer).transactions.map(fromHex)
    const isWhole =
      header.number === 0
        ? hashes.length === 0
        : equalBytes(merkleRoot(hashes, suite), header.transactionsRoot)
    if (!isWhole) throw new Error('the block contains other transactions')
    return answer
  }

  async #positionAnswer(method: string, names: readonly unknown[]): Promise<unknown> {
    const answer = await this.#ask(method, names)
    const { hash } = readMinedTransaction(method, answer)
    const found = await this.#transaction(hash)
    const [block, index] = names
    const isNamed =
      method.includes('Hash') && found !== null
        ? bareHash(found.view.blockHash) === bareHash(block)
        : found?.view.blockNumber === Number(block)
    if (found === null || !isNamed || found.view.transactionIndex !== Number(index)) {
      throw new Error('the transaction has another position')
    }
    return found.json.raw('transaction')
  }

  async #transaction(hash: unknown): Promise<VerifiedTransaction | null> {
    const method = 'getTransactionByHashWithProof'
    const answer = await this.#ask(method, [hash])
    if (answer === null || answer === undefined) return null
    const { transaction: view, proof } = readProvenTransaction(method, answer)
    const { suite, header } = await this.#header(view.blockNumber)
    const transaction = this.#rebuild(view, readText(method, hash), suite)
    const claim = {
      index: view.transactionIndex,
      hash: transaction.hash,
      proof,
      root: header.transactionsRoot,
    }
    const isInBlock = bareHash(view.blockHash) === toHex(hashHeader(header, suite))
    if (!isInBlock || !isIncluded(claim, suite)) {
      throw new Error(`the transaction is not in block ${view.blockNumber}`)
    }
    return { json: new JsonReader(method, answer), view, transaction, header }
  }

  #rebuild(view: MinedTransaction, hash: string, suite: CryptoSuite): Transaction {
    if (view.signature.length !== suite.signatureBytes) {
      throw new Error('the node does not return signatures of transactions')
    }
    const transaction = transactionOf(view, hash, suite)
    if (transaction === undefined || bareHash(view.hash) !== transaction.hashText) {
      throw new Error(`the transaction does not have the hash ${hash0x(hash)}`)
    }
    if (transaction.sender(suite) !== bareHash(view.from)) throw new Error('another account signed')
    return transaction
  }

  async #receipt(hash: unknown): Promise<JsonReader | null> {
    const method = 'getTransactionReceiptByHashWithProof'
    const answer = await this.#ask(method, [hash])
    if (answer === null || answer === undefined) return null
    const found = await this.#transaction(hash)
    if (found === null) throw new Error('the node has the receipt but not the transaction')
    const { suite, rules } = await this.#open()
    const { receipt, proof } = readProvenReceipt(method, answer)
    const { view, header } = found
    const isOfTransaction =
      receipt.transactionIndex === view.transactionIndex &&
      receipt.blockNumber === view.blockNumber &&
      equalBytes(receipt.input, view.input) &&
      (['from', 'to', 'blockHash'] as const).every((name) => receipt[name] === view[name]) &&
      bareHash(receipt.transactionHash) === found.transaction.hashText
    const claim = {
      index: view.transactionIndex,
      hash: receiptHash(receipt, suite, rules),
      proof,
      root: header.receiptsRoot,
    }
    if (!isOfTransaction || !isIncluded(claim, suite)) {
      throw new Error(`the receipt is not in block ${header.number}`)
    }
    return new JsonReader(method, answer)
  }
}

function bareHash(text: unknown): string {
  return bareHex(String(text))
}
