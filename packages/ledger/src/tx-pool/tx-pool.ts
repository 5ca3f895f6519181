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
  type Block,
  BLOCK_LIMIT_WINDOW,
  type CryptoSuite,
  type HashText,
  type NodeId,
  type Transaction,
  TRANSACTION_BYTES_MAX,
  TransactionStatus,
} from '@bcos-ts/protocol'
import type { BlockStore, ImportResult, SubmissionOutcome, TxPool } from '@bcos-ts/protocol/ports'
import { NonceWindow } from './nonce-window.ts'
import { PoolResult } from './results.ts'

/** Not a valid nonce: C++ nodes use this value for a field that they cannot read. */
const INVALID_NONCE = 'f'.repeat(64)
const SWEEP_PERIOD_MS = 3000
/**
 * Maximum step between two readings of the clock. A larger one is a manual change, which must not expire transactions.
 */
const LEAP_MAX_MS = 60_000
/** Number of transactions that a sweep checks. */
const SWEEP_COUNT = 10_000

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

export interface TxPoolComponents {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'height' | 'nonces' | 'onCommit'>
  /** Clock for the expiry of transactions. */
  readonly clock: Clock
  readonly timers: Timers
  readonly logger?: Logger
  /**
   * Called before a client's transaction is checked. A result refuses it, for example when this node is not a member
   * ({@link PoolResult.notInGroup}) or far behind ({@link PoolResult.syncing}).
   */
  readonly admission?: (transaction: Transaction) => ImportResult | undefined
}

/** A pool that removes expired transactions from `start` to `stop`. It cannot be started again. */
export type RunningTxPool = TxPool & Startable

export function createTxPool(init: TxPoolInit, components: TxPoolComponents): RunningTxPool {
  return new FifoTxPool(init, components)
}

interface Waiting {
  readonly transaction: Transaction
  readonly bytes: number
  readonly arrivedMs: number
  readonly blockLimit: number
  readonly onOutcome: ((outcome: SubmissionOutcome) => void) | undefined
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
  /** Total size of their encodings. */
  readonly #memory = new ByteSlab()
  readonly #time: Clock
  readonly #dropped: LruMap<HashText, true>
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
    this.#unsubscribe = components.chain.onCommit(({ block }) => {
      const nonces = block.transactions.map(({ nonceText }) => nonceText)
      this.#used.add(block.header.number, nonces)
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
    if (transaction.raw.length > TRANSACTION_BYTES_MAX) return PoolResult.tooLong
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
    return this.#waiting.size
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
    const height = this.#components.chain.height()
    const nowMs = this.#time.nowMs()
    for (const waiting of this.#waiting.values()) {
      if (chosen.length >= limit) break
      const { transaction } = waiting
      // Mined, and about to be removed.
      if (this.#used.has(transaction.nonceText)) continue
      if (this.#isStale(waiting, height, nowMs)) {
        stale.push(waiting)
        continue
      }
      if (except.has(transaction.hashText)) continue
      bytes += transaction.raw.length
      if (bytes > bytesMax && chosen.length > 0) break
      chosen.push(transaction)
    }
    for (const waiting of stale) this.#drop(waiting)
    return chosen
  }

  removeMined(block: Block, blockHash: Uint8Array): void {
    for (const [index, transaction] of block.transactions.entries()) {
      const waiting = this.#waiting.get(transaction.hashText)
      if (waiting === undefined) {
        this.#dropRival(transaction)
        continue
      }
      this.#forget(waiting)
      const receipt = block.receipts[index]
      assert(receipt !== undefined, 'a committed block has a receipt for each transaction')
      this.#tell(waiting, { type: 'mined', transaction, receipt, block, blockHash, index })
    }
  }

  onAdded(listener: (transaction: Transaction, from: NodeId | undefined) => void): () => void {
    return this.#added.on(({ transaction, from }) => listener(transaction, from))
  }

  #import(
    transaction: Transaction,
    from: NodeId | undefined,
    onOutcome: Waiting['onOutcome'],
  ): ImportResult {
    const bytes = transaction.poolBytes
    const blockLimit = Number(transaction.blockLimit)
    const refusal = this.#refusal(transaction, bytes, blockLimit)
    if (refusal !== undefined) return refusal
    // Copies the bytes, so that the packet or request can be freed.
    transaction.detach(this.#memory)
    const { hashText, nonceText } = transaction
    this.#waiting.set(hashText, {
      transaction,
      bytes,
      arrivedMs: this.#time.nowMs(),
      blockLimit,
      onOutcome,
    })
    this.#byNonce.set(nonceText, hashText)
    this.#bytes += bytes
    this.#added.emit({ transaction, from })
    return PoolResult.imported
  }

  /**
   * The first violated rule, in the order of protocol/transactions §3. Exception: chain and group id are checked before the nonces
   * of pending transactions, so that a foreign transaction cannot reserve a nonce.
   */
  #refusal(transaction: Transaction, bytes: number, blockLimit: number): ImportResult | undefined {
    const { hashText, nonceText } = transaction
    if (this.#bytes + bytes > this.#bytesMax) return PoolResult.overMemoryLimit
    if (this.#waiting.size >= this.#countMax) return PoolResult.full
    if (this.#waiting.has(hashText)) return PoolResult.alreadyKnown
    if (this.#dropped.has(hashText)) return PoolResult.alreadyInChain
    if (nonceText === INVALID_NONCE || this.#used.has(nonceText)) return PoolResult.nonceUsed
    if (!this.#isLimitInWindow(blockLimit)) return PoolResult.blockLimit
    const { suite } = this.#components
    if (!transaction.isWellFormed(suite)) return PoolResult.malformed
    if (transaction.sender(suite) === undefined) return PoolResult.malformed
    if (transaction.chainId !== this.#chainId) return PoolResult.invalidChainId
    if (transaction.groupId !== this.#groupId) return PoolResult.invalidGroupId
    if (this.#byNonce.has(nonceText)) return PoolResult.nonceWaiting
    return undefined
  }

  /** An inexact number is far outside of the window. */
  #isLimitInWindow(blockLimit: number): boolean {
    const height = this.#components.chain.height()
    return blockLimit > height && blockLimit <= height + BLOCK_LIMIT_WINDOW
  }

  #isStale({ blockLimit, arrivedMs }: Waiting, height: number, nowMs: number): boolean {
    return blockLimit <= height || nowMs > arrivedMs + this.#expirationMs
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
      dropped += 1
    }
    if (dropped > 0) this.#logger.info('expired transactions dropped', { dropped })
  }

  /** Another transaction with the same nonce was mined, so this one never will be. */
  #dropRival({ nonceText }: Transaction): void {
    const rival = this.#byNonce.get(nonceText)
    const waiting = rival === undefined ? undefined : this.#waiting.get(rival)
    if (waiting !== undefined) this.#drop(waiting)
  }

  #drop(waiting: Waiting): void {
    this.#forget(waiting)
    this.#dropped.set(waiting.transaction.hashText, true)
    this.#tell(waiting, { type: 'dropped', status: TransactionStatus.transactionRefused })
  }

  #forget({ transaction, bytes }: Waiting): void {
    this.#waiting.delete(transaction.hashText)
    this.#byNonce.delete(transaction.nonceText)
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
