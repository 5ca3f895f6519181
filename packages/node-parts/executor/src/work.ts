/**
 * Counts the *work* of a proposed block: a measure of execution time that is the same on every
 * machine (protocol/execution §20). Gas cannot limit time, because in 2.x a frame that runs out of
 * gas gets it back, and native contracts have fixed prices. One unit of work equals one gas of
 * ordinary instructions.
 * @module
 */
import { type Receipt, TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol/internal'
import type {
  ExecutionOptions,
  Hazard,
  StateTables,
  TableMeter,
  VmCode,
  VmMessage,
  WorkWatch,
} from '@bcos-ts/protocol/internal/ports'
import type { DefectGuard } from './defect-guard.ts'
import { UnsafeTransactionError, WorkLimitError } from './errors.ts'

/**
 * The limits on the execution effort (work) of a transaction and of a block, as multiples of the
 * gas limit of a transaction.
 */
const TRANSACTION_FACTOR = 1.5
const BLOCK_FACTOR = 5

/**
 * Limits and prices of execution effort (work) in groups with the extension `ethereum`
 * (protocol/ethereum-execution §7). One unit of work takes at most 10 ns.
 */
const ETHEREUM = {
  /**
   * The limits on the execution effort (work) of a transaction and of a block, at the default gas
   * limit. The work of instructions, which gas already limits, is *exempt*: it does not count
   * towards the transaction's limit. An endless loop therefore runs out of gas instead of being
   * dropped. It gets its receipt and uses its nonce, so that the sender's later transactions can
   * follow.
   */
  transaction: 125_000_000,
  block: 120_000_000,
  /**
   * Units of execution effort (work) that are counted per gas of instructions. Chosen for the
   * slowest instructions.
   */
  gas: 4,
  receiptByte: 4,
  /**
   * The effort of instructions normally does not count towards a transaction's limit. For each byte
   * of output and logs, this many units do count. That is more than the byte's gas adds, so that
   * the receipts still fit into a block.
   */
  unexemptByte: 64,
  /**
   * Of the effort that is counted for reading a table key (`WORK.key`), this much does not count
   * towards the transaction's limit. A transaction can then read about as many keys as without the
   * extension `ethereum`.
   */
  exemptKey: 7500,
  /**
   * For each gas that a precompiled contract costs, up to this much of its effort does not count
   * towards the transaction's limit. That covers the hash functions and ecrecover.
   */
  exemptPrecompiledGas: 5,
  /**
   * Bytes of contract code that a transaction may load before loading counts as execution effort.
   * Kept low, because the transactions of a block together could evict the code caches.
   */
  freeCodeBytes: 131_072,
  /**
   * Execution effort per byte of a creation's init code, in addition to `WORK.codeByte`. Covers the
   * worst case of very short basic blocks.
   */
  initCodeByte: 48,
  message: 300,
  /**
   * From this call depth on, a call counts as `deepMessage` units of effort instead of `message`,
   * because its frame must allocate a new stack.
   */
  shallowDepth: 64,
  deepMessage: 5000,
  contract: 5000,
  manager: 300,
  authorization: 30_000,
  listedKey: 100,
} as const

/**
 * The parts of Ethereum's gas prices that pay for storage space or for its state trie. They cost no
 * time here, so they are deducted from the count of execution effort (work).
 */
export const IDLE_GAS = {
  newSlot: 19_500,
  changedSlot: 2400,
  coldSlot: 1800,
  coldAccount: 2000,
  /**
   * Gas that is not counted as execution effort, once per log and once more for each of its topics.
   */
  logWord: 250,
} as const

/**
 * The execution effort (work) that is counted for steps whose time gas does not cover. One unit
 * equals one gas of ordinary instructions.
 */
const WORK = {
  /** Units of execution effort per byte for copying the input of a call. */
  copiedByte: 1 / 32,
  /** Units of execution effort per byte for preparing contract code that is in no cache. */
  codeByte: 8,
  nativeCall: 1500,
  /**
   * Units of execution effort per byte for decoding the input of a native contract, or encoding its
   * output.
   */
  nativeByte: 4,
  /**
   * Units of execution effort per millisecond that a native contract estimates for its
   * cryptography.
   */
  nativeMs: 100_000,
  searchedField: 10,
  searchedByte: 1 / 2,
  writtenByte: 10,
  /**
   * Units of execution effort for reading a table key that may be in no cache. A database server
   * needs a round trip for it.
   */
  key: 10_000,
  /**
   * Units of execution effort per byte of output and logs. These stay in the block, which must fit
   * into one network message.
   */
  receiptByte: 32,
} as const

const WORD_BYTES = 32
/**
 * A table key that was read may also be written later. So the estimate of storage time counts it as
 * `KEY_BYTES` stored bytes, plus the fraction `KEY_TABLES` of a new table.
 */
const KEY_BYTES = 100
const KEY_TABLES = 1 / 128

/**
 * The watcher that can abort a slow block (`WorkWatch`) gets a progress report after this many
 * units of execution effort, which is about a millisecond.
 */
const NOTED_WORK = 100_000

/** The caches of the virtual machine keep the prepared form of this many bytes of code. */
const CACHED_CODE_BYTES = 1_048_576

/**
 * This many table reads of a transaction are neither counted as execution effort nor tracked.
 * Ordinary transactions stay below this number.
 */
const FREE_READS = 128

/**
 * Counts the execution effort (work) that one transaction causes by reading, searching and writing
 * tables.
 */
class TableWork implements TableMeter {
  created = 0
  /** Estimated number of bytes that the transaction stores, including its receipt. */
  stored = 0
  endsCppNodes = false
  /**
   * Number of distinct table keys that the transaction has read after its first `FREE_READS` reads.
   */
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

  /**
   * Returns the execution effort that table accesses have caused since the last call, and resets
   * that count.
   */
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

/**
 * Counts the execution effort (work) of a block's transactions, and enforces its limits. Unlike
 * measured time, the counts are the same on every node for the same block and state.
 */
export class WorkMeter {
  /** Gets the position and the work of each transaction. */
  guard: DefectGuard | undefined
  readonly #tables = new TableWork()
  readonly #transactionMax: number
  readonly #blockMax: number
  /** Hashes of the code that the current transaction has called. */
  readonly #codes = new Set<string | undefined>()
  #codeBytes = 0
  #index = -1
  #ofEarlier = 0
  #used = 0
  /**
   * The part of `#used` that does not count towards the transaction's limit on execution effort,
   * because gas already limits it. Used only with the extension `ethereum`.
   */
  #exempt = 0
  #hasReports = false
  #hasForeignRow = false
  #watch: WorkWatch | undefined
  #onMissingContract: ExecutionOptions['onMissingContract']
  #noteAt = Infinity
  #notedTables = 0
  readonly #hasEthereum: boolean
  readonly #tolerated: readonly Hazard[]

  constructor(
    tables: Pick<StateTables, 'reportTo'>,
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

  /** The execution effort (work) that has been counted for the current transaction so far. */
  get used(): number {
    return this.#used
  }

  /**
   * Number of tables that the current transaction has created, for the estimate of storage time.
   * Each key that it has read after its first `FREE_READS` reads adds a small fraction.
   */
  get tables(): number {
    return this.#tables.created
  }

  /** Estimated number of bytes that the current transaction stores. */
  get storedBytes(): number {
    return this.#tables.stored
  }

  get laneMs(): number {
    return this.#watch?.laneMs ?? 0
  }

  /**
   * Reports the progress of the block's execution to `watch`, which can abort it. Call this before
   * the first transaction.
   */
  reportTo(watch: WorkWatch): void {
    this.#watch = watch
    watch.startPass()
  }

  /** Registers the listeners in the execution options. Call this before the first transaction. */
  follow({ watch, onMissingContract }: ExecutionOptions): void {
    this.#onMissingContract = onMissingContract
    if (watch !== undefined) this.reportTo(watch)
  }

  /**
   * Counts the next transaction of the block, which another thread has already executed. The
   * arguments are what that thread has counted for it.
   */
  adopt(work: number, tables: number, storedBytes: number): void {
    this.beginTransaction(true)
    this.#used = work
    this.#tables.created = tables
    this.#tables.stored = storedBytes
    this.#note(0)
  }

  /**
   * Starts counting the next transaction. Throws {@link WorkLimitError} if the earlier transactions
   * have already exceeded the block's limit on execution effort.
   */
  beginTransaction(isOfLane = false): void {
    this.#index += 1
    this.#watch?.begin(this.#index, isOfLane)
    if (!isOfLane) this.guard?.begin(this.#index)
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

  /**
   * Adds `work` units of execution effort to the current transaction, plus the effort of its table
   * accesses since the last call. Throws {@link WorkLimitError} when a limit is exceeded.
   */
  count(work: number): void {
    this.#used += work + this.#tables.take()
    const limit = this.#transactionMax
    if (this.#used > limit && this.#used - this.#exemptWork() > limit)
      throw new WorkLimitError({ scope: 'transaction', index: this.#index, limit })
    if (this.#used < this.#noteAt && this.#tables.created <= this.#notedTables) return
    this.guard?.note(this.#used)
    this.#note(work)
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

  /**
   * Refuses the current transaction because it has done something unsafe (`hazard`) that was not
   * reverted. Throws {@link UnsafeTransactionError}, unless this node tolerates that kind of
   * behaviour.
   */
  refuse(hazard: Hazard): void {
    if (this.#tolerated.includes(hazard)) return
    // The call would crash C++ nodes, but the cause may be what an earlier transaction of the block
    // has done. So the block is cut before this transaction. It is refused only if it does the same
    // as the first transaction of a later block.
    if (hazard === 'endsCppNodes' && this.#index > 0)
      throw new WorkLimitError({ scope: 'block', index: this.#index, limit: this.#ofEarlier })
    throw new UnsafeTransactionError({ index: this.#index, hazard })
  }

  readonly countInstructions = (work: number): void => {
    this.#hasReports = true
    this.#exempt += ETHEREUM.gas * work
    this.count(this.#hasEthereum ? ETHEREUM.gas * work : work)
  }

  /**
   * Counts all gas of a frame that ran out of gas as execution effort. Skipped if the virtual
   * machine reports the instructions that it executes, because those are counted already.
   */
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

  /**
   * Counts the execution effort of a precompiled contract before it runs. Only for groups with the
   * extension `ethereum`.
   */
  countPrecompiled(work: number, gas: number): void {
    this.#exempt += Math.min(work, ETHEREUM.exemptPrecompiledGas * gas)
    this.count(work)
  }

  /**
   * Counts the execution effort of creating the table of a new contract, and of storing its code.
   */
  countContract(managers: number, codeBytes = 0): void {
    this.count(ETHEREUM.contract + ETHEREUM.manager * managers + WORK.writtenByte * codeBytes)
  }

  countAuthorization(): void {
    this.count(ETHEREUM.authorization)
  }

  /** Counts the execution effort for the accounts and slots in a transaction's access list. */
  countListed(keys: number): void {
    this.count(ETHEREUM.listedKey * keys)
  }

  /**
   * Reduces the counted execution effort by gas that a frame has paid but that costs no time here
   * (see {@link IDLE_GAS}).
   */
  discount(gas: number): void {
    this.#used -= ETHEREUM.gas * gas
  }

  /**
   * Counts the execution effort of preparing a called contract's code. Nothing is counted while all
   * code of the transaction fits into the caches.
   */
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

  /** Records that the current call of a native contract would crash a C++ node (protocol/tables §9). */
  readonly noteCppCrash = (): void => this.#tables.noteCppCrash()

  /** Records that the current call of a native contract changes a row that its caller may not write. */
  readonly noteForeignRow = (): void => void (this.#hasForeignRow = true)

  countNativeCall(bytes: number): void {
    if (this.#hasForeignRow) {
      this.#hasForeignRow = false
      this.refuse('foreignRow')
    }
    if (this.#tables.endsCppNodes) this.refuse('endsCppNodes')
    this.count(WORK.nativeCall + WORK.nativeByte * bytes)
  }

  readonly countMs = (ms: number): void => this.count(Math.ceil(WORK.nativeMs * ms))
}
