import {
  bareHex,
  equalBytes,
  fromHex,
  isBcosError,
  messageOf,
  recordOf,
  toHex,
} from '@bcos-ts/common/internal'
import { ChainFollower, isIncluded, trustedBlock } from '@bcos-ts/light-client'
import {
  type BlockHeader,
  type CryptoSuite,
  hashHeader,
  merkleRoot,
  statusMessage,
  type VersionRules,
  versionRules,
} from '@bcos-ts/protocol'
/**
 * Verifies answers of a node with the headers of the chain (protocol/light-client).
 * @module
 */
import { fastSuiteOf } from '#fast-suite'
import type { ChainInfo } from '../client/chain-info.ts'
import { quantity } from '../client/hex.ts'
import { inflateText } from '../client/inflate.ts'
import { isTemporary } from '../client/refusal.ts'
import { SdkError, UnverifiedAnswerError } from '../errors.ts'
import { type BlockHeaderView, readBlock, readFullBlock, readHeader } from '../json/block.ts'
import { readProvenReceipt, readProvenTransaction, receiptHash } from '../json/proof.ts'
import { JsonReader, readJson, readNumber, readText } from '../json/read.ts'
import { readBatchReceipts, readReceipt } from '../json/receipt.ts'
import { type MinedTransaction, readMinedTransaction } from '../json/transaction.ts'
import type { Transport } from '../transport.ts'
import { haveRootOf, haveSameResult, isBatchOf } from './batch-receipts.ts'
import { chainHeaderOf, flawOf } from './rebuild.ts'
import { hasUsualSpelling } from './spelling.ts'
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
  readonly header: BlockHeader
}

interface ReceiptAnswer {
  readonly transactionReceipt: unknown
  readonly receiptProof: unknown
}

type Check = (names: readonly unknown[], method: string) => Promise<unknown>

export class AnswerVerifier {
  readonly #init: AnswerVerifierInit
  #chain: Promise<Chain> | undefined
  /** The check of each method. Each returns the answer of the node, or `null` when it has none. */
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
    getTransactionByHashWithProof: async ([hash]) => {
      const json = (await this.#transaction(hash))?.json
      if (json === undefined) return null
      return { transaction: json.raw('transaction'), txProof: json.raw('txProof') }
    },
    getTransactionByBlockHashAndIndex: (names, method) => this.#positionAnswer(method, names),
    getTransactionByBlockNumberAndIndex: (names, method) => this.#positionAnswer(method, names),
    getTransactionReceipt: async ([hash]) =>
      (await this.#receipt(hash))?.transactionReceipt ?? null,
    getTransactionReceiptByHashWithProof: ([hash]) => this.#receipt(hash),
    getBatchReceiptsByBlockNumberAndRange: (names, method) => this.#batchAnswer(method, names),
    getBatchReceiptsByBlockHashAndRange: (names, method) => this.#batchAnswer(method, names),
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

  /** Prepares the verification of the group's blocks, once. Failures are not cached. */
  #open(): Promise<Chain> {
    this.#chain ??= this.#start().catch((error: unknown) => {
      this.#chain = undefined
      throw error
    })
    return this.#chain
  }

  async #start(): Promise<Chain> {
    const { chain, verify } = this.#init
    const [given, { supportedVersion }] = await Promise.all([chain.suite(), chain.version()])
    const suite = fastSuiteOf(given)
    const source = {
      height: async () => readNumber('getBlockNumber', await this.#ask('getBlockNumber', [])),
      header: (number: number) => this.#signedHeader(number),
      commitProof: (hash: Uint8Array) => this.#commitProof(hash),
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
    requireUsualSpelling(view)
    return { header: chainHeaderOf(view), signatures: view.signatures ?? [] }
  }

  /** Requests the commit proof of a block. A node that refuses the method, such as a C++ node, has no proof. */
  async #commitProof(hash: Uint8Array): Promise<Uint8Array | undefined> {
    const method = 'getCommitProof'
    try {
      const answer = (await this.#ask(method, [`0x${toHex(hash)}`])) ?? undefined
      return answer === undefined ? undefined : fromHex(readText(method, answer))
    } catch (error) {
      if (isBcosError(error, 'SDK_RPC_ERROR') && !isTemporary(error)) return undefined
      throw error
    }
  }

  async #header(number: number): Promise<Chain & { readonly header: BlockHeader }> {
    const chain = await this.#open()
    const { isFinal } = this.#init.verify
    return { ...chain, header: await chain.follower.header(number, { isFinal }) }
  }

  /** Checks that an answer describes the verified block, and the one that was requested. Returns the verified header. */
  async #checkHeader(view: BlockHeaderView, method: string, name: unknown): Promise<BlockHeader> {
    requireUsualSpelling(view)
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
    const hashes = block.transactions.map((one, index) => {
      if (typeof one === 'string') return fromHex(one)
      const isInPlace =
        one.transactionIndex === index &&
        one.blockNumber === block.number &&
        one.blockHash === block.hash
      if (!isInPlace) throw new Error('transactions have other positions')
      requireCovered(one, suite)
      return fromHex(one.hash)
    })
    const isWhole =
      header.number === 0
        ? hashes.length === 0
        : equalBytes(merkleRoot(hashes, suite), header.transactionsRoot)
    if (!isWhole) throw new Error('the block contains other transactions')
    return answer
  }

  async #batchAnswer(method: string, names: readonly unknown[]): Promise<unknown> {
    const answer = await this.#ask(method, names)
    const [name, from, count, isPacked] = names
    const batch = readBatchReceipts(
      method,
      isPacked === true
        ? readJson(method, await inflateText(method, readText(method, answer)))
        : answer,
    )
    const blockMethod = method.includes('Hash') ? 'getBlockByHash' : 'getBlockByNumber'
    const block = readFullBlock(blockMethod, await this.#blockAnswer(blockMethod, [name, true]))
    if (!isBatchOf(batch, block, { from: Number(from), count: Number(count) }))
      throw new Error(`the receipts are not the requested ones of block ${block.number}`)
    if (haveRootOf(batch.receipts, block, await this.#open())) return answer
    for (const receipt of batch.receipts) {
      const proven = (await this.#receipt(receipt.transactionHash))?.transactionReceipt
      if (proven === undefined || !haveSameResult(receipt, readReceipt(method, proven)))
        throw new Error(`a receipt is not in block ${block.number}`)
    }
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
    requireCovered(view, suite)
    if (bareHash(view.hash) !== bareHash(hash))
      throw new Error(`the transaction does not have the hash ${String(hash)}`)
    const claim = {
      index: view.transactionIndex,
      hash: fromHex(view.hash),
      proof,
      root: header.transactionsRoot,
    }
    const isInBlock = bareHash(view.blockHash) === toHex(hashHeader(header, suite))
    if (!isInBlock || !isIncluded(claim, suite)) {
      throw new Error(`the transaction is not in block ${view.blockNumber}`)
    }
    return { json: new JsonReader(method, answer), view, header }
  }

  async #receipt(hash: unknown): Promise<ReceiptAnswer | null> {
    const method = 'getTransactionReceiptByHashWithProof'
    const answer = await this.#ask(method, [hash])
    if (answer === null || answer === undefined) return null
    const found = await this.#transaction(hash)
    if (found === null) throw new Error('the node has the receipt but not the transaction')
    const { suite, rules } = await this.#open()
    const { receipt, proof } = readProvenReceipt(method, answer)
    requireUsualSpelling(receipt)
    const { view, header } = found
    const isOfTransaction =
      receipt.transactionIndex === view.transactionIndex &&
      receipt.blockNumber === view.blockNumber &&
      equalBytes(receipt.input, view.input) &&
      (['from', 'to', 'blockHash'] as const).every((name) => receipt[name] === view[name]) &&
      receipt.transactionHash === view.hash
    const claim = {
      index: view.transactionIndex,
      hash: receiptHash(receipt, suite, rules),
      proof,
      root: header.receiptsRoot,
    }
    if (!isOfTransaction || !isIncluded(claim, suite)) {
      throw new Error(`the receipt is not in block ${header.number}`)
    }
    const json = new JsonReader(method, answer)
    // Fields without a proof are overwritten: the hash of a receipt covers neither its message, nor its remaining gas on an older chain.
    const transactionReceipt = {
      ...recordOf(json.raw('transactionReceipt')),
      statusMsg: statusMessage(receipt.status),
      ...(!rules.receiptHasRemainGas && { remainGas: '0x0' }),
    }
    return { transactionReceipt, receiptProof: json.raw('receiptProof') }
  }
}

function requireUsualSpelling(view: unknown): void {
  if (!hasUsualSpelling(view)) throw new Error('a hash or an address has an unusual spelling')
}

function requireCovered(view: MinedTransaction, suite: CryptoSuite): void {
  const flaw = flawOf(view, suite)
  if (flaw !== undefined) throw new Error(flaw)
}

function bareHash(text: unknown): string {
  return bareHex(String(text))
}
