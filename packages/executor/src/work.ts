/**
 * Counts the work of a proposed block (protocol/execution §20). Gas does not limit time: a frame that runs out of gas
 * returns it, and the prices of native contracts are fixed. The unit is one gas of ordinary instructions.
 * @module
 */
import { type Receipt, TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol'
import type { CompleteTables } from '@bcos-ts/protocol/internal/parts'
import type {
  ExecutionOptions,
  Hazard,
  TableMeter,
  VmCode,
  VmMessage,
  WorkWatch,
} from '@bcos-ts/protocol/ports'
import { UnsafeTransactionError, WorkLimitError } from './errors.ts'

/** Limits, as multiples of the gas limit of a transaction. */
const TRANSACTION_FACTOR = 1.5
const BLOCK_FACTOR = 5

/**
 * Groups with the extension `ethereum` (protocol/ethereum-execution §7). Their unit is at most 10 ns.
 */
const ETHEREUM = {
  /**
   * The limits with the default gas limit. The work that the gas of instructions pays for is exempt from that of a
   * transaction. An endless loop therefore gets its receipt and uses its nonce, so that later transactions can follow.
   */
  transaction: 125_000_000,
  block: 120_000_000,
  /** One gas of the slowest instructions. */
  gas: 4,
  receiptByte: 4,
  /** Output and logs must fit into a block, so each of their bytes takes back more exemption than its gas gives. */
  unexemptByte: 64,
  /** The exempt part of the work for a key. About as many keys then fit as without the extension. */
  exemptKey: 7500,
  /** The exempt work for one gas of a precompiled contract. It covers the hashes and ecrecover. */
  exemptPrecompiledGas: 5,
  /** The transactions of a block together could empty the caches, so each has less code for free. */
  freeCodeBytes: 131_072,
  /** Preparing code of the shortest basic blocks, in addition to `codeByte`. */
  initCodeByte: 48,
  message: 300,
  /** Deeper frames allocate their stack. */
  shallowDepth: 64,
  deepMessage: 5000,
  contract: 5000,
  manager: 300,
  authorization: 30_000,
  listedKey: 100,
} as const

/** The parts of Ethereum's prices that pay for space or for its trie, and not for time here. */
export const IDLE_GAS = {
  newSlot: 19_500,
  changedSlot: 2400,
  coldSlot: 1800,
  coldAccount: 2000,
  /** For a log, and for each topic. */
  logWord: 250,
} as const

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
  searchedByte: 1 / 2,
  writtenByte: 10,
  /** A key that may be in no cache. A database server needs a round trip for it. */
  key: 10_000,
  /** Output and logs stay in the block, which must fit into one frame to a peer. */
  receiptByte: 32,
} as const

const WORD_BYTES = 32
/** A key that was read may be written. It counts as these bytes, and as this part of a new table. */
const KEY_BYTES = 100
const KEY_TABLES = 1 / 128

/** Work between two notes to a watch: about a millisecond. */
const NOTED_WORK = 100_000

/** Caches keep the prepared form of so many bytes of code. */
const CACHED_CODE_BYTES = 1_048_576

/** Ordinary transactions read fewer keys, and need no list of them. */
const FREE_READS = 128

/** The work of one transaction in tables. */
class TableWork implements TableMeter {
  created = 0
  /** Estimated bytes for the storage, with the receipt. */
  stored = 0
  endsCppNodes = false
  /** Different keys that were read after the free reads. */
  keys = 0
  #work = 0
  #reads = 0
  readonly #keys = new Map<string, Set<string>>()

  read(table: string, key: string): void {
    if ((this.#reads += 1) <= FREE_READS) return
    let keys = this.#keys.get(table)
    if (keys === undefined) this.#keys.set(table, (keys = new Set()))
    if (keys.has(key)) return
    this.#work += WORK.key
    this.keys += 1
    this.stored += KEY_BYTES
    this.created += KEY_TABLES
    keys.add(key)
  }

  search(fields: number, bytes: number): void {
    this.#work += WORK.searchedField * fields + Math.floor(WORK.searchedByte * bytes)
  }

  write(bytes: number): void {
    this.#work += WORK.writtenByte * bytes
    this.stored += bytes
  }

  create(): void {
    this.created += 1
  }

  noteCppCrash(): void {
    this.endsCppNodes = true
  }

  /** The work since the last call. */
  take(): number {
    const work = this.#work
    this.#work = 0
    return work
  }

  reset(): void {
    if (this.#reads > FREE_READS) this.#keys.clear()
    this.created = 0
    this.stored = 0
    this.endsCppNodes = false
    this.keys = 0
    this.#reads = 0
    this.#work = 0
  }
}

/** The same block on the same state gives the same counts on every node. */
export class WorkMeter {
  readonly #tables = new TableWork()
  readonly #transactionMax: number
  readonly #blockMax: number
  /** Code that the current transaction has called. */
  readonly #codes = new Set<string | undefined>()
  #codeBytes = 0
  #index = -1
  #ofEarlier = 0
  #used = 0
  /** With `ethereum`, this part of the used work does not count towards the limit of a transaction. */
  #exempt = 0
  #hasReports = false
  #watch: WorkWatch | undefined
  #onMissingContract: ExecutionOptions['onMissingContract']
  #noteAt = Infinity
  #notedTables = 0
  readonly #hasEthereum: boolean
  readonly #tolerated: readonly Hazard[]

  constructor(
    tables: Pick<CompleteTables, 'reportTo'>,
    txGasLimit: bigint,
    hasEthereum = false,
    tolerated: readonly Hazard[] = [],
  ) {
    const gas = Math.max(TX_GAS_LIMIT_DEFAULT, Number(txGasLimit))
    tables.reportTo(this.#tables)
    const scaled = (limit: number): number => Math.floor(limit * (gas / TX_GAS_LIMIT_DEFAULT))
    this.#hasEthereum = hasEthereum
    this.#tolerated = tolerated
    this.#transactionMax = hasEthereum ? scaled(ETHEREUM.transaction) : TRANSACTION_FACTOR * gas
    this.#blockMax = hasEthereum ? scaled(ETHEREUM.block) : BLOCK_FACTOR * gas
  }

  /** Work of the current transaction. */
  get used(): number {
    return this.#used
  }

  /** Tables that the current transaction has created, and a fraction for each of many keys. */
  get tables(): number {
    return this.#tables.created
  }

  /** Estimate of what the current transaction stores. */
  get storedBytes(): number {
    return this.#tables.stored
  }

  get laneMs(): number {
    return this.#watch?.laneMs ?? 0
  }

  /** Call it before the first transaction. */
  reportTo(watch: WorkWatch): void {
    this.#watch = watch
    watch.startPass()
  }

  /** Reports to the listeners among the options. Call it before the first transaction. */
  follow({ watch, onMissingContract }: ExecutionOptions): void {
    this.#onMissingContract = onMissingContract
    if (watch !== undefined) this.reportTo(watch)
  }

  /** Counts the next transaction, which a lane has executed. */
  adopt(work: number, tables: number, storedBytes: number): void {
    this.beginTransaction(true)
    this.#used = work
    this.#tables.created = tables
    this.#tables.stored = storedBytes
    this.#note(0)
  }

  /** Throws {@link WorkLimitError} when the block has no work left for another transaction. */
  beginTransaction(isOfLane = false): void {
    this.#index += 1
    this.#watch?.begin(this.#index, isOfLane)
    this.#noteAt = NOTED_WORK
    this.#notedTables = 0
    this.#ofEarlier += this.#used
    this.#used = this.#exempt = 0
    this.#tables.reset()
    if (this.#codeBytes > 0) this.#codes.clear()
    this.#codeBytes = 0
    if (this.#ofEarlier <= this.#blockMax) return
    throw new WorkLimitError({ scope: 'block', index: this.#index, limit: this.#blockMax })
  }

  /** Also counts the work in tables since the last call. Throws {@link WorkLimitError}. */
  count(work: number): void {
    this.#used += work + this.#tables.take()
    const limit = this.#transactionMax
    if (this.#used > limit && this.#used - this.#exemptWork() > limit)
      throw new WorkLimitError({ scope: 'transaction', index: this.#index, limit })
    if (this.#used >= this.#noteAt || this.#tables.created > this.#notedTables) this.#note(work)
  }

  #exemptWork(): number {
    if (!this.#hasEthereum) return 0
    return Math.max(0, this.#exempt + ETHEREUM.exemptKey * this.#tables.keys)
  }

  #note(ahead: number): void {
    this.#noteAt = this.#used + NOTED_WORK
    this.#notedTables = this.#tables.created
    const index = this.#watch?.note(this.#used, this.#notedTables, this.#tables.stored, ahead)
    if (index !== undefined)
      throw new WorkLimitError({ scope: 'block', index, limit: this.#ofEarlier })
  }

  /** For a hazard that has outlasted the current transaction. Throws {@link UnsafeTransactionError} unless it is tolerated. */
  refuse(hazard: Hazard): void {
    if (this.#tolerated.includes(hazard)) return
    // Rows or objects of an earlier transaction may be the cause, so it is judged as the first one of a later block.
    if (hazard === 'endsCppNodes' && this.#index > 0)
      throw new WorkLimitError({ scope: 'block', index: this.#index, limit: this.#ofEarlier })
    throw new UnsafeTransactionError({ index: this.#index, hazard })
  }

  readonly countInstructions = (work: number): void => {
    this.#hasReports = true
    this.#exempt += ETHEREUM.gas * work
    this.count(this.#hasEthereum ? ETHEREUM.gas * work : work)
  }

  /** For a virtual machine that does not report its work, the gas of a frame that ran out of it is the estimate. */
  countReturned(gas: number): void {
    if (!this.#hasReports) this.count(gas)
  }

  countMessage({ kind, data, depth }: VmMessage): void {
    const isCode = kind === 'create' || kind === 'create2'
    this.count(Math.ceil(data.length * (isCode ? WORK.codeByte : WORK.copiedByte)))
    if (!this.#hasEthereum) return
    if (isCode) this.count(ETHEREUM.initCodeByte * data.length)
    this.#exempt += ETHEREUM.message
    this.count(depth < ETHEREUM.shallowDepth ? ETHEREUM.message : ETHEREUM.deepMessage)
  }

  /** With `ethereum`, for a precompiled contract before it runs. */
  countPrecompiled(work: number, gas: number): void {
    this.#exempt += Math.min(work, ETHEREUM.exemptPrecompiledGas * gas)
    this.count(work)
  }

  /** The table of a new contract. */
  countContract(managers: number, codeBytes = 0): void {
    this.count(ETHEREUM.contract + ETHEREUM.manager * managers + WORK.writtenByte * codeBytes)
  }

  countAuthorization(): void {
    this.count(ETHEREUM.authorization)
  }

  /** Accounts and slots of an access list. */
  countListed(keys: number): void {
    this.count(ETHEREUM.listedKey * keys)
  }

  /** Takes {@link IDLE_GAS} that a frame has paid out of the count. */
  discount(gas: number): void {
    this.#used -= ETHEREUM.gas * gas
  }

  /** Code is free while all code of the transaction fits into the caches. */
  countCode({ bytes, hash }: VmCode): void {
    const isNew = !this.#codes.has(hash)
    if (isNew) this.#codeBytes += bytes.length
    this.#codes.add(hash)
    const isLarge = isNew && this.#hasEthereum && this.#codeBytes > ETHEREUM.freeCodeBytes
    if (isLarge || this.#codeBytes > CACHED_CODE_BYTES) this.count(WORK.codeByte * bytes.length)
  }

  countReceipt({ output, logs }: Pick<Receipt, 'output' | 'logs'>): void {
    let bytes = output.length
    for (const { topics, data } of logs) bytes += WORD_BYTES * (1 + topics.length) + data.length
    this.#tables.stored += bytes
    this.#exempt -= ETHEREUM.unexemptByte * bytes
    this.count((this.#hasEthereum ? ETHEREUM : WORK).receiptByte * bytes)
    this.#note(0)
  }

  noteMissingContract(): void {
    this.#onMissingContract?.(this.#index)
  }

  /** The current call of a native contract would end a C++ node (protocol/tables §9). */
  readonly noteCppCrash = (): void => this.#tables.noteCppCrash()

  countNativeCall(bytes: number): void {
    if (this.#tables.endsCppNodes) this.refuse('endsCppNodes')
    this.count(WORK.nativeCall + WORK.nativeByte * bytes)
  }

  readonly countMs = (ms: number): void => this.count(Math.ceil(WORK.nativeMs * ms))
}
