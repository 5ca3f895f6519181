import {
  assert,
  ByteSlab,
  type Clock,
  Emitter,
  every,
  type Logger,
  LruMap,
  messageOf,
  silentLogger,
  SteadyClock,
  type Startable,
  type Timers,
} from '@bcos-ts/common'
import {
  type Address,
  type Block,
  BLOCK_LIMIT_WINDOW,
  type CryptoSuite,
  type HashText,
  type NodeId,
  PROPOSED_BYTES_MAX,
  type Transaction,
  TransactionStatus,
} from '@bcos-ts/protocol'
import { type EthereumFields, isHeartbeat, isSkipped } from '@bcos-ts/protocol/ethereum'
import type {
  BlockStore,
  Hazard,
  ImportResult,
  SubmissionOutcome,
  TxPool,
} from '@bcos-ts/protocol/ports'
import { type EthereumChain, EthereumRules, FULL, KNOWN, type LeastGas } from './ethereum-rules.ts'
import { dataBytesOf, refusalOfLength } from './length.ts'
import { NonceWindow } from './nonce-window.ts'
import { isSealerRefusal, PoolResult, SEALER_REFUSALS } from './results.ts'
import { type Queued, SenderQueues } from './sender-queues.ts'

/** Not a valid nonce: C++ nodes use this value for a field that they cannot read. */
const INVALID_NONCE = 'f'.repeat(64)
const SWEEP_PERIOD_MS = 3000
/**
 * Maximum step between two readings of the clock. A larger one is a manual change, which must not expire transactions.
 */
const LEAP_MAX_MS = 60_000
/** Number of transactions that a sweep checks. */
const SWEEP_COUNT = 10_000
/** Senders outside of a block whose counters are read after it. A delegation can raise them. */
const OTHER_SENDERS = 256

/** Options of the operator. Defaults are those of C++ nodes. */
export interface TxPoolInit {
  readonly chainId: number
  readonly groupId: number
  /** Maximum number of pending transactions. Default 102,400. */
  readonly countMax?: number
  /** Maximum size of pending transactions: their encoding, and data and extra data a second time. Default 512 MiB. */
  readonly bytesMax?: number
  /** Maximum time in the pool, ms. Default 600,000. */
  readonly expirationMs?: number
}

/** What a pool needs to check transactions and to let them expire. */
export interface TxPoolComponents {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'height' | 'nonces' | 'onCommit'> & EthereumChain
  /** Clock for the expiry of transactions. */
  readonly clock: Clock
  readonly timers: Timers
  readonly logger?: Logger
  /**
   * Called before a client's transaction is checked. A result refuses it, for example when this node is not a member
   * (`PoolResult.notInGroup`) or far behind (`PoolResult.syncing`).
   */
  readonly admission?: (transaction: Transaction) => ImportResult | undefined
  /** With it, Ethereum transactions with too little gas are refused at once. */
  readonly leastGas?: LeastGas | undefined
}

/** A pool that removes expired transactions from `start` to `stop`. It cannot be started again. */
export type RunningTxPool = TxPool & Startable

/** A pool that offers transactions for blocks in the order of their arrival, and Ethereum's also in that of their nonces. */
export function createTxPool(init: TxPoolInit, components: TxPoolComponents): RunningTxPool {
  return new FifoTxPool(init, components)
}

interface Waiting {
  readonly transaction: Transaction
  readonly bytes: number
  readonly arrivedMs: number
  readonly blockLimit: number
  readonly onOutcome: ((outcome: SubmissionOutcome) => void) | undefined
  /** Only for an Ethereum transaction. */
  readonly queued: Queued | undefined
  readonly isHeartbeat: boolean
}

class FifoTxPool implements RunningTxPool {
  readonly #components: TxPoolComponents
  readonly #logger: Logger
  readonly #chainId: bigint
  readonly #groupId: bigint
  readonly #countMax: number
  readonly #bytesMax: number
  readonly #expirationMs: number
  readonly #used: NonceWindow
  /** In order of arrival. */
  readonly #waiting = new Map<HashText, Waiting>()
  readonly #byNonce = new Map<string, HashText>()
  readonly #ethereum: EthereumRules
  readonly #queues = new SenderQueues()
  /** Total size of their encodings. */
  readonly #memory = new ByteSlab()
  readonly #time: Clock
  /** The answers to transactions that were removed, when they arrive again. */
  readonly #dropped: LruMap<HashText, ImportResult>
  readonly #droppedForWork = new Emitter<HashText>()
  readonly #added = new Emitter<{ transaction: Transaction; from: NodeId | undefined }>()
  readonly #unsubscribe: () => void
  #stopSweeping: (() => void) | undefined
  #sweepPosition: Iterator<Waiting> | undefined
  #bytes = 0

  constructor(init: TxPoolInit, components: TxPoolComponents) {
    this.#components = components
    this.#logger = (components.logger ?? silentLogger).child('TXPOOL')
    this.#chainId = BigInt(init.chainId)
    this.#groupId = BigInt(init.groupId)
    this.#countMax = init.countMax ?? 102_400
    this.#bytesMax = init.bytesMax ?? 536_870_912
    this.#expirationMs = init.expirationMs ?? 600_000
    this.#time = new SteadyClock(components.clock, { leapMaxMs: LEAP_MAX_MS })
    this.#dropped = new LruMap(Math.max(1, this.#countMax))
    this.#used = new NonceWindow(components.chain)
    this.#ethereum = new EthereumRules(components)
    this.#unsubscribe = components.chain.onCommit(({ block }) => {
      const own = block.transactions.filter(({ ethereum }) => ethereum === undefined)
      this.#used.add(
        block.header.number,
        own.map(({ nonceText }) => nonceText),
      )
    })
  }

  start(): void {
    this.#stopSweeping = every(this.#components.timers, SWEEP_PERIOD_MS, () => this.#sweep())
  }

  stop(): void {
    this.#stopSweeping?.()
    this.#unsubscribe()
  }

  submit(transaction: Transaction, onOutcome?: (outcome: SubmissionOutcome) => void): ImportResult {
    const refusal = this.#components.admission?.(transaction)
    if (refusal !== undefined) return refusal
    return this.#import(transaction, undefined, onOutcome)
  }

  import(transaction: Transaction, from: NodeId): ImportResult {
    return this.#import(transaction, from, undefined)
  }

  has(hash: HashText): boolean {
    return this.#waiting.has(hash)
  }

  get(hash: HashText): Transaction | undefined {
    return this.#waiting.get(hash)?.transaction
  }

  size(): number {
    return this.#waiting.size - this.#queues.gappedCount
  }

  nextNonce(account: Address): bigint {
    return this.#queues.nextNonce(account, this.#ethereum.accountOf(account).nonce)
  }

  pending(limit: number = this.#waiting.size): readonly Transaction[] {
    const transactions: Transaction[] = []
    for (const { transaction } of this.#waiting.values()) {
      if (transactions.length >= limit) break
      transactions.push(transaction)
    }
    return transactions
  }

  fetch(
    limit: number,
    except: ReadonlySet<HashText>,
    bytesMax: number = Infinity,
  ): readonly Transaction[] {
    const chosen: Transaction[] = []
    let bytes = 0
    const stale: Waiting[] = []
    const counters = new Map<Address, bigint>()
    const height = this.#components.chain.height()
    const nowMs = this.#time.nowMs()
    for (const waiting of this.#waiting.values()) {
      if (chosen.length >= limit) break
      const { queued } = waiting
      // Mined, and about to be removed.
      if (queued === undefined && this.#used.has(waiting.transaction.nonceText)) continue
      if (this.#isStale(waiting, height, nowMs)) {
        stale.push(waiting)
        continue
      }
      const transaction = queued ? this.#nextInPlaceOf(queued, counters) : waiting.transaction
      if (transaction === undefined || except.has(transaction.hashText)) continue
      bytes += transaction.raw.length
      if (bytes > bytesMax && chosen.length > 0) break
      chosen.push(transaction)
    }
    for (const waiting of stale) this.#drop(waiting)
    return chosen
  }

  removeMined(block: Block, blockHash: Uint8Array): void {
    const used = this.#updateQueues(block)
    for (const [index, transaction] of block.transactions.entries()) {
      const waiting = this.#waiting.get(transaction.hashText)
      if (waiting === undefined) {
        if (transaction.ethereum === undefined) this.#dropRival(transaction, block)
        continue
      }
      const receipt = block.receipts[index]
      assert(receipt !== undefined, 'a committed block has a receipt for each transaction')
      if (!isSkipped(transaction, receipt)) {
        this.#forget(waiting)
        this.#tell(waiting, { type: 'mined', transaction, receipt, block, blockHash, index })
      } else if (receipt.status !== TransactionStatus.invalidNonce) {
        // One with a wrong nonce waits for the gap before it, or is among the used ones.
        this.#drop(waiting, { status: receipt.status, reason: 'Skipped' })
      }
    }
    for (const queued of used) this.#dropQueued(queued)
    this.#dropExcess()
  }

  checkProposal(transactions: readonly Transaction[], anyGroup?: Transaction): string | undefined {
    const nonces = new Set<string>()
    const counters = new Map<Address, bigint>()
    let bytes = 0
    const refusalOf2x = (transaction: Transaction): ImportResult | undefined => {
      const { nonceText } = transaction
      if (nonces.has(nonceText)) return PoolResult.nonceUsed
      nonces.add(nonceText)
      return (
        this.#refusalOfAge(nonceText, Number(transaction.blockLimit)) ??
        (transaction === anyGroup ? undefined : this.#refusalOfGroup(transaction))
      )
    }
    for (const transaction of transactions) {
      const { hashText, ethereum } = transaction
      const refusal =
        refusalOfLength(transaction) ??
        (ethereum === undefined
          ? refusalOf2x(transaction)
          : this.#ethereum.refusalInProposal(transaction, ethereum, counters))
      if (refusal !== undefined) return `transaction ${hashText}: ${refusal.reason}`
      bytes += dataBytesOf(transaction)
    }
    return bytes > PROPOSED_BYTES_MAX ? `its transactions have ${bytes} bytes` : undefined
  }

  dropForWork(hash: HashText, hazard?: Hazard): void {
    if (this.workRefusalOf(hash) !== undefined) return
    const waiting = this.#waiting.get(hash)
    const sender = waiting?.transaction.sender(this.#components.suite) ?? 'unknown'
    const refusal = SEALER_REFUSALS[hazard ?? 'work']
    if (hazard === undefined) {
      this.#logger.warn('A transaction that needs too much work is dropped', { hash, sender })
    } else this.#logger.warn('An unsafe transaction is dropped', { hash, sender, hazard })
    if (waiting === undefined) this.#dropped.set(hash, refusal)
    else this.#drop(waiting, refusal)
    this.#dropExcess()
    this.#droppedForWork.emit(hash)
  }

  onDroppedForWork(listener: (hash: HashText) => void): () => void {
    return this.#droppedForWork.on(listener)
  }

  workRefusalOf(hash: HashText): ImportResult | undefined {
    const result = this.#dropped.get(hash)
    return isSealerRefusal(result) ? result : undefined
  }

  onAdded(listener: (transaction: Transaction, from: NodeId | undefined) => void): () => void {
    return this.#added.on(({ transaction, from }) => listener(transaction, from))
  }

  #import(
    transaction: Transaction,
    from: NodeId | undefined,
    onOutcome: Waiting['onOutcome'],
  ): ImportResult {
    const { hashText, nonceText, ethereum, poolBytes: bytes } = transaction
    const blockLimit = ethereum === undefined ? Number(transaction.blockLimit) : Infinity
    const verdict = ethereum
      ? this.#admit(transaction, ethereum, bytes)
      : this.#refusal(transaction, bytes, blockLimit)
    if (verdict !== undefined && 'status' in verdict) return verdict
    // Copies the bytes, so that the packet or request can be freed.
    transaction.detach(this.#memory)
    const count = this.#waiting.size
    this.#waiting.set(hashText, {
      transaction,
      bytes,
      arrivedMs: this.#time.nowMs(),
      blockLimit,
      onOutcome,
      queued: verdict,
      isHeartbeat: isHeartbeat(transaction),
    })
    assert(this.#waiting.size > count, 'a transaction waits only once')
    this.#bytes += bytes
    if (verdict === undefined) this.#byNonce.set(nonceText, hashText)
    else this.#enqueue(verdict)
    this.#added.emit({ transaction, from })
    return PoolResult.imported
  }

  #admit(transaction: Transaction, fields: EthereumFields, bytes: number): ImportResult | Queued {
    const { hashText } = transaction
    return (
      refusalOfLength(transaction) ??
      (this.#waiting.has(hashText) ? KNOWN : this.workRefusalOf(hashText)) ??
      (this.#refusalOfRoom(bytes) && FULL) ??
      this.#ethereum.admit(transaction, fields, this.#queues)
    )
  }

  #enqueue(queued: Queued): void {
    const replaced = this.#queues.add(queued, this.#ethereum.accountOf(queued.sender).nonce)
    if (replaced !== undefined) this.#dropQueued(replaced)
    this.#dropExcess()
  }

  /** The arrival of a transaction gives its sender a place, which the next nonce takes. */
  #nextInPlaceOf(queued: Queued, counters: Map<Address, bigint>): Transaction | undefined {
    if (this.#queues.isGapped(queued)) return undefined
    const { sender } = queued
    const nonce = counters.get(sender) ?? this.#ethereum.accountOf(sender).nonce
    const next = this.#queues.get(sender, nonce)
    counters.set(sender, next === undefined ? nonce : nonce + 1n)
    return next?.transaction
  }

  /** Returns the transactions whose nonces are used after the block. */
  #updateQueues({ transactions }: Block): readonly Queued[] {
    if (this.#queues.isEmpty) return []
    const senders = new Set(this.#queues.someSenders(OTHER_SENDERS))
    for (const transaction of transactions) {
      const sender = transaction.sender(this.#components.suite)
      if (sender !== undefined && this.#queues.has(sender)) senders.add(sender)
    }
    return [...senders].flatMap((sender) =>
      this.#queues.update(sender, this.#ethereum.accountOf(sender).nonce),
    )
  }

  /**
   * The first violated rule, in the order of protocol/transactions §3. Exception: chain and group id are checked before the nonces
   * of pending transactions, so that a foreign transaction cannot reserve a nonce.
   */
  #refusal(transaction: Transaction, bytes: number, blockLimit: number): ImportResult | undefined {
    const { hashText, nonceText } = transaction
    return (
      refusalOfLength(transaction) ??
      this.#refusalOfRoom(bytes) ??
      (this.#waiting.has(hashText) ? PoolResult.alreadyKnown : this.#dropped.get(hashText)) ??
      this.#refusalOfAge(nonceText, blockLimit) ??
      this.#refusalOfSignature(transaction) ??
      this.#refusalOfGroup(transaction) ??
      (this.#byNonce.has(nonceText) ? PoolResult.nonceWaiting : undefined)
    )
  }

  #refusalOfRoom(bytes: number): ImportResult | undefined {
    if (this.#bytes + bytes > this.#bytesMax) return PoolResult.overMemoryLimit
    return this.#waiting.size >= this.#countMax ? PoolResult.full : undefined
  }

  /** Nonce and block limit together prevent a second execution. An inexact limit is far outside of the window. */
  #refusalOfAge(nonce: string, blockLimit: number): ImportResult | undefined {
    if (nonce === INVALID_NONCE || this.#used.has(nonce)) return PoolResult.nonceUsed
    const height = this.#components.chain.height()
    const isInWindow = blockLimit > height && blockLimit <= height + BLOCK_LIMIT_WINDOW
    return isInWindow ? undefined : PoolResult.blockLimit
  }

  #refusalOfSignature(transaction: Transaction): ImportResult | undefined {
    const { suite } = this.#components
    const isSigned = transaction.isWellFormed(suite) && transaction.sender(suite) !== undefined
    return isSigned ? undefined : PoolResult.malformed
  }

  #refusalOfGroup(transaction: Transaction): ImportResult | undefined {
    if (transaction.chainId !== this.#chainId) return PoolResult.invalidChainId
    if (transaction.groupId !== this.#groupId) return PoolResult.invalidGroupId
    return isHeartbeat(transaction) ? this.#ethereum.refusalOfHeartbeat(transaction) : undefined
  }

  #isStale(waiting: Waiting, height: number, nowMs: number): boolean {
    if (waiting.blockLimit <= height || nowMs > waiting.arrivedMs + this.#expirationMs) return true
    return waiting.isHeartbeat && this.#refusalOfGroup(waiting.transaction) !== undefined
  }

  /** Checks a few pending transactions at a time, all of them in turn. */
  #sweep(): void {
    const height = this.#components.chain.height()
    const nowMs = this.#time.nowMs()
    this.#sweepPosition ??= this.#waiting.values()
    let dropped = 0
    for (let seen = 0; seen < SWEEP_COUNT; seen++) {
      const next = this.#sweepPosition.next()
      if (next.done === true) {
        this.#sweepPosition = undefined
        break
      }
      if (!this.#isStale(next.value, height, nowMs)) continue
      this.#drop(next.value)
      if (!next.value.isHeartbeat) dropped += 1
    }
    this.#dropExcess()
    if (dropped > 0) this.#logger.info('expired transactions dropped', { dropped })
  }

  /** Another transaction with the same nonce was mined, so this one never will be. */
  #dropRival(mined: Transaction, { header }: Block): void {
    const rival = this.#byNonce.get(mined.nonceText)
    const waiting = rival === undefined ? undefined : this.#waiting.get(rival)
    if (waiting === undefined) return
    const { suite } = this.#components
    // Heartbeats of all sealers have the same nonce.
    if (!waiting.isHeartbeat && waiting.transaction.sender(suite) !== mined.sender(suite)) {
      this.#logger.warn('A block has used the nonce of a transaction of another account', {
        hash: rival,
        usedBy: mined.hashText,
        number: header.number,
        leader: Number(header.sealer),
      })
    }
    this.#drop(waiting)
  }

  /** A transaction that leaves without a block puts all later ones of its sender after a gap. */
  #dropExcess(): void {
    for (const queued of this.#queues.excess()) this.#dropQueued(queued)
  }

  #dropQueued({ transaction }: Queued): void {
    const waiting = this.#waiting.get(transaction.hashText)
    if (waiting !== undefined) this.#drop(waiting)
  }

  #drop(waiting: Waiting, reason?: ImportResult): void {
    this.#forget(waiting)
    // A wallet that sends an Ethereum transaction again produces the same bytes.
    if (waiting.queued === undefined || isSealerRefusal(reason)) {
      this.#dropped.set(waiting.transaction.hashText, reason ?? PoolResult.alreadyInChain)
    }
    const status = reason?.status ?? TransactionStatus.transactionRefused
    this.#tell(waiting, { type: 'dropped', status })
  }

  #forget({ transaction, bytes, queued }: Waiting): void {
    this.#waiting.delete(transaction.hashText)
    if (queued === undefined) this.#byNonce.delete(transaction.nonceText)
    else this.#queues.remove(queued)
    this.#bytes -= bytes
  }

  /** An error in the callback of one submitter must not affect the others or the commit. */
  #tell({ onOutcome, transaction }: Waiting, outcome: SubmissionOutcome): void {
    try {
      onOutcome?.(outcome)
    } catch (error) {
      const { hashText } = transaction
      this.#logger.error('receipt callback threw', { hash: hashText, reason: messageOf(error) })
    }
  }
}
