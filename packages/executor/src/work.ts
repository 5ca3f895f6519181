/**
 * Counts the work of a proposed block (protocol/execution §20). Gas does not limit time: a frame that runs out of gas
 * returns it, and the prices of native contracts are fixed. The unit is one gas of ordinary instructions.
 * @module
 */
import { type Receipt, TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol'
import type { StateTables, VmCode, VmMessage } from '@bcos-ts/protocol/ports'
import { WorkLimitError } from './errors.ts'

/** Limits, as multiples of the gas limit of a transaction. */
const TRANSACTION_FACTOR = 1.5
const BLOCK_FACTOR = 5

/** Work that gas does not cover. */
const WORK = {
  /** Copying the input of a call. */
  copiedByte: 1 / 32,
  /** Preparing code that is in no cache. */
  codeByte: 8,
  nativeCall: 1500,
  /** Decoding the input of a native contract, or encoding its output. */
  nativeByte: 4,
  /** Cryptography that a native contract has estimated. */
  nativeMs: 100_000,
  searchedField: 10,
  /** Output and logs stay in the block, which must fit into one frame to a peer. */
  receiptByte: 32,
} as const

const WORD_BYTES = 32

/** Caches keep the prepared form of so many bytes of code. */
const CACHED_CODE_BYTES = 1_048_576

/** The same block on the same state gives the same counts on every node. */
export class WorkMeter {
  readonly #tables: Pick<StateTables, 'searchedFields'>
  readonly #transactionMax: number
  readonly #blockMax: number
  /** Code that the current transaction has called. */
  readonly #codes = new Set<string | undefined>()
  #codeBytes = 0
  #searchedFields = 0
  #index = -1
  #ofEarlier = 0
  #used = 0
  #hasReports = false

  constructor(tables: Pick<StateTables, 'searchedFields'>, txGasLimit: bigint) {
    const gas = Math.max(TX_GAS_LIMIT_DEFAULT, Number(txGasLimit))
    this.#tables = tables
    this.#transactionMax = TRANSACTION_FACTOR * gas
    this.#blockMax = BLOCK_FACTOR * gas
  }

  /** Work of the current transaction. */
  get used(): number {
    return this.#used
  }

  /** Throws {@link WorkLimitError} when the block has no work left for another transaction. */
  beginTransaction(): void {
    this.#index += 1
    this.#ofEarlier += this.#used
    this.#used = 0
    this.#searchedFields = this.#tables.searchedFields ?? 0
    if (this.#codeBytes > 0) this.#codes.clear()
    this.#codeBytes = 0
    if (this.#ofEarlier <= this.#blockMax) return
    throw new WorkLimitError({ scope: 'block', index: this.#index, limit: this.#blockMax })
  }

  /** Also counts the searches in tables since the last call. Throws {@link WorkLimitError}. */
  count(work: number): void {
    const searched = this.#tables.searchedFields ?? 0
    this.#used += work + WORK.searchedField * (searched - this.#searchedFields)
    this.#searchedFields = searched
    if (this.#used <= this.#transactionMax) return
    const limit = this.#transactionMax
    throw new WorkLimitError({ scope: 'transaction', index: this.#index, limit })
  }

  readonly countInstructions = (work: number): void => {
    this.#hasReports = true
    this.count(work)
  }

  /** For a virtual machine that does not report its work, the gas of a frame that ran out of it is the estimate. */
  countReturned(gas: number): void {
    if (!this.#hasReports) this.count(gas)
  }

  countMessage({ kind, data }: VmMessage): void {
    const isCode = kind === 'create' || kind === 'create2'
    this.count(Math.ceil(data.length * (isCode ? WORK.codeByte : WORK.copiedByte)))
  }

  /** Code is free while all code of the transaction fits into the caches. */
  countCode({ bytes, hash }: VmCode): void {
    if (!this.#codes.has(hash)) this.#codeBytes += bytes.length
    this.#codes.add(hash)
    if (this.#codeBytes > CACHED_CODE_BYTES) this.count(WORK.codeByte * bytes.length)
  }

  countReceipt({ output, logs }: Pick<Receipt, 'output' | 'logs'>): void {
    let bytes = output.length
    for (const { topics, data } of logs) bytes += WORD_BYTES * (1 + topics.length) + data.length
    this.count(WORK.receiptByte * bytes)
  }

  countNativeCall(bytes: number): void {
    this.count(WORK.nativeCall + WORK.nativeByte * bytes)
  }

  readonly countMs = (ms: number): void => this.count(Math.ceil(WORK.nativeMs * ms))
}
