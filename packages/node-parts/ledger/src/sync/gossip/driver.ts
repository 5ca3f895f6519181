import {
  every,
  isBcosError,
  messageOf,
  type RandomSource,
  randomBelow,
  unreachable,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type HashText,
  type NodeId,
  recoverSenders,
  type SignatureBatches,
  type Transaction,
  TransactionStatus,
} from '@bcos-ts/protocol/internal'
import {
  encodedBytesOf,
  hasSignerAt,
  openTransactionList,
  recoverSendersNow,
  type TransactionBatch,
} from '@bcos-ts/protocol/internal/codecs'
import { isSkipped } from '@bcos-ts/protocol/internal/ethereum'
import { TransferWait } from '@bcos-ts/protocol/internal/parts'
import type { P2pNetwork, TxPool } from '@bcos-ts/protocol/ports'
import type { EventWithout } from '../event.ts'
import { type GroupView, isMember, type Moment } from '../group-view.ts'
import { encodeSyncPacket } from '../packet.ts'
import { claimantOf, type DecodedPiece, SignerClaims } from './claims.ts'
import { DeferredAnnouncements } from './deferred-announcements.ts'
import { EarlyTransactions, mayBeEarly } from './early-transactions.ts'
import { Gathering } from './gathering.ts'
import { GENESIS_REQUEST, HeadCheck } from './head-check.ts'
import { Holders } from './holders.ts'
import { type Piece, type SliceTerms, TransactionInbox } from './inbox.ts'
import {
  FIRST_HOP,
  ORDINARY,
  type OutboxHost,
  TransactionOutbox,
  type TransactionsPacket,
  withoutSigners,
} from './outbox.ts'
import { RecentHashes } from './recent-hashes.ts'
import { Screening, type ScreeningHost } from './screening.ts'
import {
  type GossipEffect,
  type GossipEvent,
  type GossipOptions,
  type GossipState,
  nextDueMs,
  ROUND_MAX,
  startGossip,
  stepGossip,
} from './step.ts'

/** Time in which transactions of clients are collected before they are sent together. */
const GATHER_MS = 10
/**
 * With this many transactions in the pool, a new one must wait for a later block in any case. The
 * node then collects transactions for longer before sending them, because larger packets and
 * signature batches cost less per transaction.
 */
const BACKLOG = 1000
const BACKLOG_GATHER_MS = 80
/** Maximum number of transactions per packet. */
const PACKET_TRANSACTIONS_MAX = 10_000
/** Transactions per batch when other threads verify signatures. */
const SHARED_SLICE = 512
/**
 * Transactions per batch when this thread verifies them with known signers: a few milliseconds. Larger batches are
 * cheaper per signature.
 */
const SLICE = 256
/** Cost of recovering a public key from a signature, as a multiple of the cost of verifying the signature with a known key. */
const RECOVERY_COST = 4
/**
 * Interval at which transactions that stay in the pool are announced again. Otherwise a transaction that only this node
 * has would wait for as long as another node leads.
 */
const REMIND_MS = 5000
/**
 * Maximum delay of the announcement timer. The timer is not restarted when a new announcement is
 * due earlier, so this bounds how late that one can be.
 */
const TICK_MAX_MS = 1000

const { alreadyKnown, txPoolIsFull, overGroupMemoryLimit, blockLimitCheckFail } = TransactionStatus
/** The statuses with which the pool refuses a transaction only for now. It is checked again if it arrives again. */
const TEMPORARY_REFUSALS: ReadonlySet<number> = new Set([
  alreadyKnown,
  txPoolIsFull,
  overGroupMemoryLimit,
  blockLimitCheckFail,
  TransactionStatus.invalidFormat,
])

export interface GossipHost
  extends OutboxHost, Omit<ScreeningHost, 'head' | 'isVoting' | 'isNeeded'> {
  /** Whether a member that has sent no status yet could turn out to be a C++ node. The pool counts only known C++ members. */
  readonly mayMeetCpp: () => boolean
  /** Verifies signatures on other cores. If absent, this thread verifies them. */
  readonly signatures?: SignatureBatches | undefined
  readonly pool: ScreeningHost['pool'] & Pick<TxPool, 'size'>
  readonly random: RandomSource
  readonly network: Pick<P2pNetwork, 'isReceiving'>
}

type DriverEvent = EventWithout<GossipEvent, 'moment'>

/** Holds the state of transaction gossip and executes the effects of its steps. Contains no decisions. */
export class GossipDriver {
  /** Checks that this node has the latest blocks. The caller must pass it the members' statuses and block packets. */
  readonly head: HeadCheck
  readonly #host: GossipHost
  readonly #inbox: TransactionInbox
  readonly #outbox: TransactionOutbox
  readonly #claims: SignerClaims
  readonly #gathering: Gathering
  readonly #holders: Holders
  readonly #mentions: DeferredAnnouncements
  readonly #screening: Screening
  /** Recent transactions that were mined or refused permanently. Copies that arrive later are ignored. */
  readonly #settled = new RecentHashes()
  readonly #early = new EarlyTransactions()
  #state: GossipState
  #cancelTick: (() => void) | undefined
  /** The pool's transactions at the last periodic check. Those still there at the next check are announced to peers again. */
  #waiting: ReadonlySet<HashText> = new Set()
  /** True while gossip adds a transaction to the pool. Any other peer's transaction that enters the pool came in a proposal. */
  #isImporting = false
  #subscriptions: readonly (() => void)[] = []

  constructor(self: NodeId, options: GossipOptions, host: GossipHost) {
    this.#host = host
    this.#state = startGossip(self, options)
    this.#outbox = new TransactionOutbox(host)
    this.#claims = new SignerClaims(host)
    this.head = new HeadCheck({
      ...host,
      view: () => this.#state.view,
      ask: (to) => host.send([to], encodeSyncPacket(GENESIS_REQUEST), ORDINARY),
    })
    this.#screening = new Screening(
      {
        ...host,
        head: this.head,
        isVoting: () => this.#state.view.consensusNodes.includes(self),
        isNeeded: () =>
          host.pool.hasCppMembers() || (host.mayMeetCpp() && this.head.isMeetingMembers()),
      },
      (transaction) => this.#gathering.add(transaction),
    )
    this.#gathering = new Gathering({
      timers: host.timers,
      delayMs: () => (this.#hasBacklog() ? BACKLOG_GATHER_MS : GATHER_MS),
      send: (transactions) => this.#sendGathered(transactions),
    })
    this.#holders = new Holders({
      timers: host.timers,
      view: () => this.#state.view,
      seed: () => this.#moment().seed,
      request: (to, hashes) => this.#runEffect({ type: 'request', to, hashes }),
    })
    const wait = new TransferWait(host.network, host.clock)
    this.#mentions = new DeferredAnnouncements({
      timers: host.timers,
      isWaiting: () => wait.waitsForAny(this.#state.view.members),
      handle: (from, hashes) =>
        this.#submit({ type: 'mentioned', from, unknown: this.#unknownAmong(hashes) }),
    })
    this.#inbox = new TransactionInbox(host.timers, {
      terms: () => this.#sliceTerms(),
      delayMs: (queued) => (queued < SLICE && this.#hasBacklog() ? BACKLOG_GATHER_MS : 0),
      read: (slice) => this.#read(slice),
      readNow: (slice) => this.#readNow(slice),
    })
  }

  start(): void {
    const { pool, chain } = this.#host
    this.#subscriptions = [
      every(this.#host.timers, REMIND_MS, () => this.#remind()),
      pool.onAdded((transaction, from) => this.#onAdded(transaction, from)),
      chain.onCommit(({ block }) => this.#onCommit(block)),
    ]
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe()
    this.#subscriptions = []
    this.#gathering.stop()
    this.#cancelTick?.()
    this.#screening.stop()
    this.#inbox.stop()
    this.#holders.stop()
    this.#mentions.stop()
  }

  onView(view: GroupView): void {
    this.head.onView(view)
    this.#submit({ type: 'view', view })
  }

  /**
   * Forwards a peer's packet of transactions along the tree, and queues the new ones for the pool. `payload` is the
   * encoded packet, which is forwarded unchanged, except that C++ nodes do not receive the signers. Throws
   * `PROTOCOL_INVALID_BLOCK`.
   */
  onTransactions(
    from: NodeId,
    packet: TransactionsPacket,
    { payload, packetType }: { readonly payload: Uint8Array; readonly packetType: number },
  ): void {
    const { view } = this.#state
    // A node outside of the group ignores transactions of peers (protocol/synchronisation §1).
    if (!isMember(view)) return
    const startIndex = packetType === FIRST_HOP ? packet.startIndex : undefined
    const claimant = claimantOf(from, startIndex)
    const isValidStart = startIndex === undefined || startIndex < view.consensusNodes.length
    // Strips the signers' public keys from the packet if their source has sent wrong ones.
    const isUnchanged =
      packet.type === 'transactions' || (isValidStart && this.#claims.believes(claimant))
    const forwarded = isUnchanged ? packet : withoutSigners(packet)
    const batch = openTransactionList(forwarded.list, this.#host.suite, PACKET_TRANSACTIONS_MAX)
    const { hashes, positions } = this.#selectUnknown(
      batch,
      packetType === FIRST_HOP ? undefined : from,
    )
    if (positions.length === 0) return
    const signers = forwarded.type === 'signedTransactions' ? forwarded.signers : undefined
    const whole = { packetType, payload: isUnchanged ? payload : undefined }
    for (const effect of this.#stepped({ type: 'packet', from, startIndex })) {
      if (effect.type !== 'accept') continue
      this.#outbox.spread(effect.forwardTo, forwarded, whole)
      const isByTree = startIndex !== undefined
      const received = { from, batch, hashes, signers, holders: effect.holders, claimant, isByTree }
      this.#take({ received, positions })
    }
  }

  /** Resolves with whether enough sealers get the transaction in time, so that a failure of this node does not lose it. */
  whenHeld(hash: HashText, timeoutMs: number): Promise<boolean> {
    return this.#settled.has(hash) ? Promise.resolve(true) : this.#holders.wait(hash, timeoutMs)
  }

  onMentioned(from: NodeId, hashes: readonly HashText[]): void {
    if (!isMember(this.#state.view)) return
    this.#holders.note(from, hashes)
    this.#mentions.add(from, this.#unknownAmong(hashes))
  }

  onRequested(from: NodeId, hashes: readonly HashText[]): void {
    const allowed = [...new Set(hashes)].filter((hash) => {
      const transaction = this.#host.pool.get(hash)
      return transaction !== undefined && this.#screening.allows(transaction)
    })
    this.#outbox.answer(from, allowed)
  }

  /** Whether this node may lack a block that a pending transaction depends on. Always `false` without C++ members. */
  mayLackBlockFor(hash: HashText): boolean {
    const { pool } = this.#host
    const transaction = pool.hasCppMembers() ? pool.get(hash) : undefined
    if (transaction === undefined) return false
    return this.#screening.awaitsHead(transaction) || this.head.isBehind()
  }

  /** Sends and imports these transactions without the usual delay, because consensus needs them now. */
  prioritize(hashes: readonly HashText[]): void {
    this.#gathering.prioritize(hashes)
    this.#inbox.readFirst(hashes)
  }

  #onAdded(transaction: Transaction, from: NodeId | undefined): void {
    // `from` is this node when it restores its own pool after a storage outage. That counts as a client's submission.
    if (from === undefined || from === this.#state.view.self)
      return this.#screening.add(transaction)
    // Frees the signer's public key. This node adds such keys only to the packets with its own clients' transactions.
    transaction.dropSigner()
    if (!this.#isImporting) this.#screening.addProposed(transaction)
  }

  #onCommit({ transactions, receipts }: Block): void {
    this.#holders.committed(transactions)
    for (let index = 0; index < transactions.length; index++) {
      const transaction = transactions[index]!
      const receipt = receipts[index]
      transaction.dropSigner()
      if (receipt === undefined || !isSkipped(transaction, receipt))
        this.#settled.addHashOf(transaction)
    }
    this.#early.offerTo(this.#host.pool)
  }

  #hasBacklog(): boolean {
    return this.#host.pool.size() >= BACKLOG
  }

  #unknownAmong(hashes: readonly HashText[]): HashText[] {
    const isKnown = (hash: HashText): boolean =>
      this.#host.pool.has(hash) || this.#inbox.has(hash) || this.#settled.has(hash)
    return [...new Set(hashes.filter((hash) => !isKnown(hash)))]
  }

  /**
   * Finds the transactions of a packet that this node does not know. Hashes their raw bytes, which gives the
   * transaction hash unless the encoding is non-canonical.
   */
  #selectUnknown(batch: TransactionBatch, holder: NodeId | undefined) {
    const hashes: HashText[] = []
    const positions: number[] = []
    for (let i = 0; i < batch.count; i++) hashes.push(batch.hashText(i))
    if (holder !== undefined) this.#holders.note(holder, hashes)
    hashes.forEach((hash, i) => {
      if (this.#isProcessed(batch, i, hash) || this.#inbox.hasAt(batch, i, hash)) hashes[i] = ''
      else positions.push(i)
    })
    return { hashes, positions }
  }

  #isProcessed(batch: TransactionBatch, position: number, hash: HashText): boolean {
    return this.#host.pool.has(hash) || this.#settled.hasAt(batch, position)
  }

  #take(piece: Piece): void {
    if (this.#inbox.add(piece)) return
    this.#host.logger.warn('transactions dropped: too many are waiting', {
      from: piece.received.from,
      dropped: piece.positions.length,
    })
  }

  #sliceTerms(): SliceTerms {
    if (this.#host.signatures?.isSharing === true)
      return { budget: SHARED_SLICE, costsOf: () => () => 1 }
    const costsOf: SliceTerms['costsOf'] = ({ signers, claimant }) => {
      const isBelieved = signers !== undefined && this.#claims.believes(claimant)
      return (position) => (isBelieved && hasSignerAt(signers, position) ? 1 : RECOVERY_COST)
    }
    return { budget: SLICE, costsOf }
  }

  #read(slice: readonly Piece[]): void | Promise<void> {
    const { signatures } = this.#host
    if (signatures?.isSharing !== true) return this.#readNow(slice)
    return this.#readShared(slice, signatures)
  }

  #readNow(slice: readonly Piece[]): void {
    const pieces = slice.map((piece) => this.#decoded(piece))
    this.#claims.checkNow(pieces)
    recoverSendersNow(this.#withoutSender(pieces), this.#host.suite)
    for (const piece of pieces) this.#import(piece)
  }

  async #readShared(slice: readonly Piece[], signatures: SignatureBatches): Promise<void> {
    const pieces = slice.map((piece) => this.#decoded(piece))
    await this.#claims.check(pieces)
    await recoverSenders(this.#withoutSender(pieces), signatures)
    for (const piece of pieces) this.#import(piece)
  }

  /** The transactions whose sender must still be recovered. Skips malformed signatures, which the pool refuses anyway. */
  #withoutSender(pieces: readonly DecodedPiece[]): Transaction[] {
    return pieces.flatMap(({ transactions }) =>
      transactions.filter((one) => !one.isSenderKnown && one.isWellFormed(this.#host.suite)),
    )
  }

  #decoded({ received, positions: all }: Piece): DecodedPiece {
    const { from, batch, hashes } = received
    const transactions: Transaction[] = []
    const positions: number[] = []
    for (const position of all) {
      const hashText = hashes[position]!
      // The transaction may have arrived in a proposal or a block in the meantime.
      if (this.#isProcessed(batch, position, hashText)) continue
      try {
        transactions.push(batch.decode(position, hashText))
        positions.push(position)
      } catch (error) {
        if (!isBcosError(error)) throw error
        this.#settled.add(hashText)
        this.#host.logger.debug('invalid transaction', { from, reason: messageOf(error) })
      }
    }
    return { received, positions, transactions }
  }

  /** Adds decoded transactions to the pool. Synchronous, so that a transaction costs little more than its signature check. */
  #import({ received: { from, holders, isByTree }, transactions }: DecodedPiece): void {
    this.#host.pool.prefetch(transactions)
    const isBacklog = this.#hasBacklog()
    const hashes: HashText[] = []
    for (const transaction of transactions) {
      this.#isImporting = true
      const result = this.#host.pool.import(transaction, from)
      this.#isImporting = false
      const { status } = result
      if (status === 0) hashes.push(transaction.hashText)
      else if (mayBeEarly(result)) this.#early.keep(transaction, from)
      // Balances, nonces and prices change, so no refusal of an Ethereum transaction is permanent.
      else if (!TEMPORARY_REFUSALS.has(status) && !transaction.ethereum)
        this.#settled.addHashOf(transaction)
    }
    const bytes = encodedBytesOf(transactions)
    this.#submit({ type: 'imported', hashes, holders, isBacklog, isByTree, bytes })
  }

  #remind(): void {
    const { pool, suite } = this.#host
    this.#screening.screenProposed()
    // Skips transactions behind a nonce gap. Nodes would keep sending them to each other, so they would never expire.
    const isSealable = (one: Transaction): boolean =>
      !one.ethereum || one.nonce < pool.nextNonce(one.sender(suite) ?? '')
    const first = this.#pending(ROUND_MAX)
      .filter(isSealable)
      .map(({ hashText }) => hashText)
    const hashes = first.filter((hash) => this.#waiting.has(hash))
    this.#waiting = new Set(first)
    if (hashes.length > 0) this.#submit({ type: 'waiting', hashes })
  }

  /** The transactions of the pool that peers may get. */
  #pending(limit?: number): readonly Transaction[] {
    return this.#host.pool.pending(limit).filter((one) => this.#screening.allows(one))
  }

  #sendGathered(gathered: readonly Transaction[]): void {
    const hashes = gathered.map(({ hashText }) => hashText)
    const { lagging } = this.head
    this.#submit({ type: 'submitted', hashes, bytes: encodedBytesOf(gathered), lagging })
    // Frees the signers' public keys, which only the first transmission includes.
    for (const transaction of gathered) transaction.dropSigner()
  }

  #submit(event: DriverEvent): void {
    for (const effect of this.#stepped(event)) this.#runEffect(effect)
  }

  #stepped(event: DriverEvent): readonly GossipEffect[] {
    const { state, effects } = stepGossip(this.#state, { ...event, moment: this.#moment() })
    this.#state = state
    this.#scheduleTick()
    return effects
  }

  #moment(): Moment {
    const { clock, random } = this.#host
    return { nowMs: clock.nowMs(), seed: randomBelow(random, 2 ** 32) }
  }

  #scheduleTick(): void {
    const dueMs = nextDueMs(this.#state)
    if (dueMs === undefined) return
    const { clock, timers } = this.#host
    const delayMs = Math.min(Math.max(1, dueMs - clock.nowMs()), TICK_MAX_MS)
    this.#cancelTick ??= timers.after(delayMs, () => {
      this.#cancelTick = undefined
      this.#submit({ type: 'tick' })
    })
  }

  #runEffect(effect: GossipEffect): void {
    const { pool, chain, send } = this.#host
    switch (effect.type) {
      case 'send': {
        const { to, hashes, startIndex } = effect
        const kind = { startIndex, packetType: FIRST_HOP, bytesMax: Number.POSITIVE_INFINITY }
        return this.#outbox.sendWhole(to, hashes, kind)
      }
      case 'mention': {
        const hashes = effect.hashes.filter((hash) => pool.has(hash))
        if (hashes.length === 0) return undefined
        const packet = { type: 'transactionsStatus', blockNumber: chain.height(), hashes } as const
        return send([effect.to], encodeSyncPacket(packet), ORDINARY)
      }
      case 'request': {
        const packet = { type: 'transactionsRequest', hashes: effect.hashes } as const
        return send([effect.to], encodeSyncPacket(packet), ORDINARY)
      }
      case 'handOver': {
        return this.#outbox.answer(
          effect.to,
          this.#pending().map(({ hashText }) => hashText),
        )
      }
      case 'submitPool':
        return this.#gathering.addAll(this.#pending())
      case 'accept':
        return undefined
      default:
        return unreachable(effect)
    }
  }
}
