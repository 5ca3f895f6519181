import {
  assert,
  type Clock,
  every,
  type Logger,
  silentLogger,
  SteadyClock,
  type Startable,
} from '@bcos-ts/common/internal'
import {
  type Address,
  type Block,
  type HashText,
  type NodeId,
  type Transaction,
  TransactionStatus,
} from '@bcos-ts/protocol'
import { type EthereumFields, isHeartbeat, isSkipped } from '@bcos-ts/protocol/internal/ethereum'
import type { BlockBudget, Hazard, ImportResult, TxPool } from '@bcos-ts/protocol/internal/ports'
import { NO_SLOT, type Slot } from '../slots/slot-list.ts'
import { Dropped } from './dropped.ts'
import { EthereumRules, FULL, KNOWN } from './ethereum-rules.ts'
import { type ExpiryTerms, GONE, whyStale, whyUnable } from './expiry.ts'
import { Gaps } from './gaps.ts'
import type { TxPoolComponents, TxPoolInit } from './init.ts'
import { refusalOfLength } from './length.ts'
import type { Fingerprint } from './nonce-segment.ts'
import { NonceWindow } from './nonce-window.ts'
import { isSealerRefusal, PoolResult, SEALER_REFUSALS } from './results.ts'
import { SealerRefusals } from './sealer-refusals.ts'
import { type CounterOf, type Queued, SenderQueues } from './sender-queues.ts'
import { standingOf } from './sender-rules.ts'
import type { Share } from './shares/share.ts'
import { Shares } from './shares/shares.ts'
import { fillInOrder } from './shares/turns.ts'
import { SuspectTransactions } from './suspects/suspects.ts'
import { SWEEP_PERIOD_MS, Sweeper } from './sweeper.ts'
import { Validity } from './validity.ts'
import { type OutcomeListener, tell, Waiting } from './waiting.ts'

/** A larger step between two readings of the clock counts as a manual change, which must not expire transactions. */
const LEAP_MAX_MS = 60_000
/** Address prefix of native contracts. A full pool still examines calls to them, because they may be administrative votes. */
const NATIVE = '0'.repeat(36)

export type { TxPoolComponents, TxPoolInit }

/** A pool that removes expired transactions between `start` and `stop`. An instance cannot be restarted. */
export type RunningTxPool = TxPool & Startable

/** Creates a pool. It offers a sender's transactions in order of arrival, and Ethereum transactions in order of nonce. */
export function createTxPool(init: TxPoolInit, components: TxPoolComponents): RunningTxPool {
  return new MemoryTxPool(init, components)
}

class MemoryTxPool implements RunningTxPool {
  readonly budget: BlockBudget | undefined
  readonly suspects: SuspectTransactions
  readonly #components: TxPoolComponents
  readonly #logger: Logger
  readonly #validity: Validity
  readonly #shares: Shares | undefined
  readonly #countMax: number
  readonly #bytesMax: number
  readonly #expiry: ExpiryTerms
  readonly #sweeper: Sweeper
  readonly #used: NonceWindow
  readonly #waiting = new Waiting()
  readonly #ethereum: EthereumRules
  readonly #queues: SenderQueues
  readonly #gaps = new Gaps()
  readonly #time: Clock
  readonly #dropped: Dropped
  readonly #refusals: SealerRefusals
  readonly #counterOf: CounterOf = (sender) => this.#ethereum.accountOf(sender).nonce
  #added: readonly { readonly listener: Parameters<TxPool['onAdded']>[0] }[] = []
  readonly #unsubscribe: () => void
  #stopSweeping: (() => void) | undefined

  constructor(init: TxPoolInit, components: TxPoolComponents) {
    this.#components = components
    this.#logger = (components.logger ?? silentLogger).child('TXPOOL')
    this.#countMax = init.countMax ?? 102_400
    this.#bytesMax = init.bytesMax ?? 536_870_912
    this.#time = new SteadyClock(components.clock, { leapMaxMs: LEAP_MAX_MS })
    this.#dropped = new Dropped(Math.max(1, this.#countMax), this.#time)
    this.#used = new NonceWindow(components.chain)
    this.#ethereum = new EthereumRules(components)
    this.#validity = new Validity(init, components, this.#used, this.#ethereum)
    this.#queues = new SenderQueues(init.noncesAhead)
    const shared = { ...components, clock: this.#time, logger: this.#logger }
    this.#shares =
      init.shares &&
      new Shares(init.shares, {
        ...shared,
        groupId: init.groupId,
        room: { max: { count: this.#countMax, bytes: this.#bytesMax }, used: this.#waiting },
        waiting: this.#waiting,
        isSealable: (slot) => this.#isSealable(slot),
        hasCppMembers: () => this.hasCppMembers(),
      })
    this.budget = this.#shares?.budget
    this.suspects = new SuspectTransactions({
      ...shared,
      wallClock: components.clock,
      get: (hash) => this.get(hash),
      pending: () => this.pending(),
    })
    const held = { waiting: this.#waiting, validity: this.#validity, shares: this.#shares }
    this.#expiry = { ...held, components, expirationMs: init.expirationMs ?? 600_000 }
    this.#sweeper = new Sweeper({
      terms: this.#expiry,
      logger: this.#logger,
      drop: (transaction, reason) => {
        const defect = this.suspects.defectOf(transaction)
        this.#drop(transaction, defect === undefined ? reason : SEALER_REFUSALS[defect])
      },
    })
    this.#refusals = new SealerRefusals({
      ...shared,
      ...held,
      cppSealers: components.cppSealers ?? (() => 'none'),
      isHeadInDoubt: components.isHeadInDoubt ?? (() => false),
      suspects: this.suspects,
      used: this.#used,
      dropped: this.#dropped,
      get: (hash) => this.get(hash),
      drop: (transaction, refusal) => this.#dropWithLater(transaction, refusal),
    })
    this.#unsubscribe = components.chain.onCommit(({ block }) => this.#useNonces(block))
  }

  start(): void {
    this.#stopSweeping = every(this.#components.timers, SWEEP_PERIOD_MS, () => this.#sweep())
  }

  stop(): void {
    this.#stopSweeping?.()
    this.suspects.stop()
    this.#unsubscribe()
  }

  submit(transaction: Transaction, onOutcome?: OutcomeListener): ImportResult {
    const refusal = this.#components.admission?.(transaction)
    if (refusal !== undefined) return refusal
    return this.#import(transaction, undefined, onOutcome)
  }

  import(transaction: Transaction, from: NodeId): ImportResult {
    return this.#import(transaction, from, undefined)
  }

  prefetch(transactions: readonly Transaction[]): void {
    this.#components.prefetch?.(transactions)
  }

  has(hash: HashText): boolean {
    return this.#waiting.slotOfHash(hash) !== NO_SLOT
  }

  get(hash: HashText): Transaction | undefined {
    const slot = this.#waiting.slotOfHash(hash)
    return slot === NO_SLOT ? undefined : this.#waiting.transaction(slot)
  }

  size(): number {
    return this.#waiting.count - this.#queues.gappedCount
  }

  dueBytes(): number {
    const waiting = this.#waiting
    const nowMs = this.#time.nowMs()
    for (let slot = waiting.first; slot !== NO_SLOT; slot = waiting.next(slot))
      if (this.#isSealable(slot) && this.#shares?.isHeldBack(slot, nowMs) !== true)
        return waiting.bytes
    return 0
  }

  nextNonce(account: Address): bigint {
    return this.#queues.nextNonce(account, this.#counterOf(account))
  }

  pending(limit: number = this.#waiting.count): readonly Transaction[] {
    const transactions: Transaction[] = []
    const waiting = this.#waiting
    for (
      let slot = waiting.first;
      slot !== NO_SLOT && transactions.length < limit;
      slot = waiting.next(slot)
    )
      transactions.push(waiting.transaction(slot))
    return transactions
  }

  fetch(
    limit: number,
    except: ReadonlySet<HashText>,
    bytesMax: number = Infinity,
  ): readonly Transaction[] {
    return this.#refusals.cancellations.fill(
      limit,
      this.#refusals.withPostponed(except),
      (...rest) => this.suspects.fill((batch) => this.#choose(...rest, bytesMax, batch)),
    )
  }

  #choose(
    limit: number,
    except: ReadonlySet<HashText>,
    bytesMax: number,
    batch: ReadonlySet<HashText> | undefined,
  ): readonly Transaction[] {
    const waiting = this.#waiting
    // The shares may ask for a slot twice.
    const stale = new Map<Slot, [Transaction, ImportResult]>()
    const counters = new Map<Address, bigint>()
    const height = this.#components.chain.height()
    const nowMs = this.#time.nowMs()
    const take = (slot: Slot): Transaction | undefined => {
      // A block has used the nonce, so the transaction is about to be removed.
      if (waiting.isNonceUsed(slot)) return undefined
      const reason =
        whyStale(this.#expiry, slot, height, nowMs) ?? whyUnable(this.#expiry, slot, nowMs)
      if (reason !== undefined) return void stale.set(slot, [waiting.transaction(slot), reason])
      const queued = waiting.extras(slot)?.queued
      const next = queued
        ? this.#queues.nextInPlaceOf(queued, counters, this.#counterOf)
        : waiting.transaction(slot)
      if (next && batch?.has(next.hashText) === false) return undefined
      return next && except.size > 0 && except.has(next.hashText) ? undefined : next
    }
    const request = { limit, bytesMax, take }
    const chosen = this.#shares?.choose(request) ?? fillInOrder(waiting, request)
    for (const [one, reason] of stale.values()) this.#sweeper.expire(one, reason)
    return chosen
  }

  removeMined(block: Block, blockHash: Uint8Array): void {
    this.suspects.noteBlock(block)
    if (this.#shares === undefined) this.#remove(block, blockHash)
    else this.#shares.settle(block, blockHash, () => this.#remove(block, blockHash))
    this.#refusals.cancellations.settle()
  }

  #useNonces({ header, transactions }: Block): void {
    this.#used.beginBlock(header.number)
    for (const transaction of transactions) {
      if (transaction.ethereum !== undefined) continue
      const slot = this.#waiting.slotOf(transaction)
      const nonce =
        slot === NO_SLOT ? this.#used.fingerprintOf(transaction) : this.#waiting.nonce(slot)
      this.#used.add(nonce)
      this.#waiting.noteUsed(nonce)
    }
  }

  /** Removes the transactions of a block. Returns the hash of a waiting one whose nonce the block used for another account. */
  #remove(block: Block, blockHash: Uint8Array): HashText | undefined {
    let displaced: HashText | undefined
    const used = this.#queues.updateAfter(block, this.#components.suite, this.#counterOf)
    for (let index = 0; index < block.transactions.length; index++) {
      const transaction = block.transactions[index]!
      const slot = this.#waiting.slotOf(transaction)
      if (slot === NO_SLOT) {
        if (transaction.ethereum === undefined)
          displaced = this.#dropRival(transaction, block) ?? displaced
        continue
      }
      const receipt = block.receipts[index]
      assert(receipt !== undefined, 'a committed block has a receipt for each transaction')
      if (!isSkipped(transaction, receipt)) {
        const submitted = this.#waiting.transaction(slot)
        const listener = this.#forget(slot)
        if (listener === undefined) continue
        const outcome = { type: 'mined', transaction, receipt, block, blockHash, index } as const
        tell(listener, outcome, submitted, this.#logger)
      } else if (receipt.status !== TransactionStatus.invalidNonce) {
        // Drops a transaction that the block's execution skipped. One with a wrong nonce is an
        // exception: it waits for the missing nonce, or is dropped below if its nonce is used.
        this.#drop(transaction, { status: receipt.status, reason: 'Skipped' })
      }
    }
    for (const queued of used) this.#drop(queued.transaction)
    this.#dropExcess()
    return displaced
  }

  checkProposal(transactions: readonly Transaction[], anyGroup?: Transaction): string | undefined {
    this.#refusals.cancellations.noteProposal(transactions)
    return this.#validity.checkProposal(transactions, this.#waiting, anyGroup)
  }

  dropForWork(hash: HashText, hazard?: Hazard, isReported = false): void {
    this.#refusals.dropForWork(hash, hazard, isReported)
  }

  dropUnsent(hash: HashText, hazard?: Hazard): void {
    this.#refusals.dropUnsent(hash, hazard)
  }

  /** Drops a transaction with the sender's later Ethereum transactions, which would wait behind its unused nonce. */
  #dropWithLater(transaction: Transaction, refusal: ImportResult): void {
    const dropped = this.#waiting.extras(this.#waiting.slotOf(transaction))?.queued
    this.#drop(transaction, refusal)
    if (dropped === undefined) return
    const later = this.#queues.after(dropped)
    const reason = this.#gaps.open(dropped, later)
    for (const queued of later) this.#drop(queued.transaction, reason)
  }

  onDroppedForWork(listener: (hash: HashText) => void): () => void {
    return this.#refusals.refused.on(listener)
  }

  workRefusalOf(hash: HashText): ImportResult | undefined {
    return this.#refusals.of(hash) ?? (this.has(hash) ? undefined : this.#gaps.reasonOf(hash))
  }

  hasCppMembers(): boolean {
    return this.#components.hasCppMembers?.() === true || this.#refusals.disputes.hasCppMembers
  }

  noteHazard(hash: HashText, hazard: Hazard): void {
    this.#refusals.disputes.note(hash, hazard)
  }

  disputedHazards(transactions: readonly Transaction[]): readonly Hazard[] {
    return this.#refusals.disputes.refusedIn(transactions)
  }

  onAdded(listener: (transaction: Transaction, from: NodeId | undefined) => void): () => void {
    const entry = { listener }
    this.#added = [...this.#added, entry]
    return () => void (this.#added = this.#added.filter((other) => other !== entry))
  }

  #import(
    transaction: Transaction,
    from: NodeId | undefined,
    onOutcome: OutcomeListener,
  ): ImportResult {
    const { ethereum, poolBytes: bytes } = transaction
    const nonce = this.#used.fingerprintOf(transaction)
    const full = this.#refusalOfRoom(bytes)
    const queued = ethereum
      ? this.#admit(transaction, ethereum, full)
      : this.#refusal(transaction, full, nonce)
    if (queued !== undefined && 'status' in queued) return queued
    const sender = transaction.sender(this.#components.suite) ?? ''
    const standing = standingOf(
      this.#components,
      transaction,
      sender,
      this.#shares?.feesOf(sender) ?? 0n,
    )
    if ('status' in standing) return standing
    const nowMs = this.#time.nowMs()
    const share = this.#shares?.admit({
      sender,
      bytes,
      standing,
      isOfClient: from === undefined,
      full,
      nowMs,
    })
    if (share !== undefined && 'status' in share) return share
    const slot = this.#waiting.add(transaction, nonce, nowMs, onOutcome)
    this.#place(slot, share, standing.fee, queued)
    this.suspects.noteAdded(transaction, nowMs)
    for (const { listener } of this.#added) listener(transaction, from)
    return PoolResult.imported
  }

  #place(
    slot: Slot,
    share: Share | undefined,
    fee: bigint | undefined,
    queued: Queued | undefined,
  ): void {
    if (fee !== undefined) this.#waiting.openExtras(slot).fee = fee
    if (share !== undefined) this.#shares?.add(slot, share, fee)
    if (queued === undefined) return
    this.#waiting.openExtras(slot).queued = queued
    const replaced = this.#queues.add(queued, this.#counterOf(queued.sender))
    if (replaced !== undefined) this.#drop(replaced.transaction)
    this.#dropExcess()
  }

  #admit(
    transaction: Transaction,
    fields: EthereumFields,
    full: ImportResult | undefined,
  ): ImportResult | Queued {
    const verdict =
      refusalOfLength(transaction) ??
      this.#refusalOfKnown(transaction, KNOWN) ??
      (full && FULL) ??
      this.#ethereum.admit(transaction, fields, this.#queues)
    if ('status' in verdict) return verdict
    const { sender } = verdict
    return this.#gaps.refusalOf(sender, transaction, () => this.nextNonce(sender)) ?? verdict
  }

  #refusalOfKnown(transaction: Transaction, ofWaiting: ImportResult): ImportResult | undefined {
    if (this.#waiting.slotOf(transaction) !== NO_SLOT) return ofWaiting
    return this.#dropped.isEmpty ? undefined : this.#dropped.refusalOf(transaction.hashText)
  }

  /**
   * The first violated rule, in the order of protocol/transactions §3. Exception: chain and group id are checked before the nonces
   * of pending transactions, so that a foreign transaction cannot reserve a nonce.
   */
  #refusal(
    transaction: Transaction,
    full: ImportResult | undefined,
    nonce: Fingerprint,
  ): ImportResult | undefined {
    return (
      refusalOfLength(transaction) ??
      (full && this.#shares && transaction.to?.startsWith(NATIVE) === true ? undefined : full) ??
      this.#refusalOfKnown(transaction, PoolResult.alreadyKnown) ??
      this.#validity.refusalOfAge(transaction, nonce) ??
      this.#validity.refusalOfSignature(transaction) ??
      this.#validity.refusalOfGroup(transaction) ??
      (this.#waiting.slotOfNonce(nonce) === NO_SLOT ? undefined : PoolResult.nonceWaiting)
    )
  }

  #refusalOfRoom(bytes: number): ImportResult | undefined {
    if (this.#waiting.bytes + bytes > this.#bytesMax) return PoolResult.overMemoryLimit
    return this.#waiting.count >= this.#countMax ? PoolResult.full : undefined
  }

  #isSealable(slot: Slot): boolean {
    const { refusedMs, queued } = this.#waiting.extras(slot) ?? {}
    const transaction = this.#waiting.transaction(slot)
    if (refusedMs !== undefined || isHeartbeat(transaction)) return false
    if (this.suspects.isHeld(transaction)) return false
    if (this.#refusals.cancellations.has(transaction.hashText)) return false
    return queued === undefined || !this.#queues.isGapped(queued)
  }

  #sweep(): void {
    const nowMs = this.#time.nowMs()
    this.#sweeper.sweep(nowMs)
    this.#dropExcess()
    this.#shares?.sweep(nowMs)
  }

  /** Drops the waiting transaction whose nonce the committed `mined` has used. Returns its hash if another account took the nonce. */
  #dropRival(mined: Transaction, block: Block): HashText | undefined {
    const slot = this.#waiting.slotOfNonce(this.#used.fingerprintOf(mined))
    if (slot === NO_SLOT) return undefined
    const rival = this.#waiting.transaction(slot)
    const { refusal, isDisplaced } = this.#refusals.judgeRival(rival, mined, block)
    this.#drop(rival, refusal)
    return isDisplaced ? rival.hashText : undefined
  }

  /** Drops the oldest Ethereum transactions behind nonce gaps while there are too many. Any drop can open a new gap. */
  #dropExcess(): void {
    for (const queued of this.#queues.excess()) this.#drop(queued.transaction)
  }

  /** Removes a transaction without a block and tells its submitter. Does nothing if it has already left the pool. */
  #drop(transaction: Transaction, result: ImportResult = GONE): void {
    const slot = this.#waiting.slotOf(transaction)
    if (slot === NO_SLOT) return
    const submitted = this.#waiting.transaction(slot)
    const listener = this.#forget(slot)
    const { hashText, ethereum } = transaction
    if (isSealerRefusal(result)) this.#dropped.set(hashText, result)
    // Dropped Ethereum transactions are not remembered, because a wallet's retry has the same hash and must be accepted.
    else if (result === GONE && !ethereum) this.#dropped.set(hashText, PoolResult.alreadyInChain)
    const { status, reason } = result
    const outcome = { type: 'dropped', status, ...(result !== GONE && { reason }) } as const
    tell(listener, outcome, submitted, this.#logger)
  }

  #forget(slot: Slot): OutcomeListener {
    const extras = this.#waiting.extras(slot)
    if (extras?.queued !== undefined) this.#queues.remove(extras.queued)
    this.#shares?.remove(slot, extras?.fee)
    this.suspects.noteRemoved(this.#waiting.transaction(slot))
    return this.#waiting.remove(slot)
  }
}
