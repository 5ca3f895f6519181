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
  PROPOSED_BYTES_MAX,
  type Transaction,
  TRANSACTION_BYTES_MAX,
  TransactionStatus,
} from '@bcos-ts/protocol'
import type { BlockStore, ImportResult, SubmissionOutcome, TxPool } from '@bcos-ts/protocol/ports'
import { NonceWindow } from './nonce-window.ts'
import { PADDED, PoolResult, TOO_MUCH_WORK } from './results.ts'

/** Not a valid nonce: C++ nodes use this value for a field that they cannot read. */
const INVALID_NONCE = 'f'.repeat(64)
/** More than all fields of a transaction but its data and extra data. */
const OTHER_BYTES_MAX = 1024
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

/** What a pool needs to check transactions and to let them expire. */
export interface TxPoolComponents {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'height' | 'nonces' | 'onCommit'>
  /** Clock for the expiry of transactions. */
  readonly clock: Clock
  readonly timers: Timers
  readonly logger?: Logger
  /**
   * Called before a client's transaction is checked. A result refuses it, for example when this node is not a member
   * (`PoolResult.notInGroup`) or far behind (`PoolResult.syncing`).
   */
  readonly admission?: (transaction: Transaction) => ImportResult | undefined
}

/** A pool that removes expired transactions from `start` to `stop`. It cannot be started again. */
export type RunningTxPool = TxPool & Startable

/** A pool that offers transactions for blocks in the order of their arrival. */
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

  checkProposal(transactions: readonly Transaction[], anyGroup?: Transaction): string | undefined {
    const nonces = new Set<string>()
    let bytes = 0
    for (const transaction of transactions) {
      const { hashText, nonceText } = transaction
      const refusal =
        refusalOfLength(transaction) ??
        (nonces.has(nonceText) ? PoolResult.nonceUsed : undefined) ??
        this.#refusalOfAge(nonceText, Number(transaction.blockLimit)) ??
        (transaction === anyGroup ? undefined : this.#refusalOfGroup(transaction))
      if (refusal !== undefined) return `transaction ${hashText}: ${refusal.reason}`
      nonces.add(nonceText)
      bytes += dataBytesOf(transaction)
    }
    return bytes > PROPOSED_BYTES_MAX ? `its transactions have ${bytes} bytes` : undefined
  }

  dropForWork(hash: HashText): void {
    if (this.workRefusalOf(hash) !== undefined) return
    const waiting = this.#waiting.get(hash)
    const sender = waiting?.transaction.sender(this.#components.suite) ?? 'unknown'
    this.#logger.warn('A transaction that needs too much work is dropped', { hash, sender })
    if (waiting === undefined) this.#dropped.set(hash, TOO_MUCH_WORK)
    else this.#drop(waiting, TOO_MUCH_WORK)
    this.#droppedForWork.emit(hash)
  }

  onDroppedForWork(listener: (hash: HashText) => void): () => void {
    return this.#droppedForWork.on(listener)
  }

  workRefusalOf(hash: HashText): ImportResult | undefined {
    return this.#dropped.get(hash) === TOO_MUCH_WORK ? TOO_MUCH_WORK : undefined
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

  #refusalOfGroup({ chainId, groupId }: Transaction): ImportResult | undefined {
    if (chainId !== this.#chainId) return PoolResult.invalidChainId
    return groupId === this.#groupId ? undefined : PoolResult.invalidGroupId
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

  #drop(waiting: Waiting, reason?: ImportResult): void {
    this.#forget(waiting)
    this.#dropped.set(waiting.transaction.hashText, reason ?? PoolResult.alreadyInChain)
    const status = reason?.status ?? TransactionStatus.transactionRefused
    this.#tell(waiting, { type: 'dropped', status })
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

/** Unsigned items can follow the signature, so copies of one transaction can have different lengths. */
function refusalOfLength(transaction: Transaction): ImportResult | undefined {
  const { length } = transaction.raw
  if (length > TRANSACTION_BYTES_MAX) return PoolResult.tooLong
  const isPadded = length > OTHER_BYTES_MAX && length - dataBytesOf(transaction) > OTHER_BYTES_MAX
  return isPadded ? PADDED : undefined
}

function dataBytesOf({ poolBytes, raw }: Transaction): number {
  return poolBytes - raw.length
}
