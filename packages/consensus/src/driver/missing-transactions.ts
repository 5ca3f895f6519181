import type { Clock } from '@bcos-ts/common'
import type { HashText, NodeId, Transaction, VersionRules } from '@bcos-ts/protocol'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import { TransferWait } from '@bcos-ts/protocol/internal/parts'
import type { CryptoSuite, P2pNetwork, TxPool } from '@bcos-ts/protocol/ports'
import { decodeTransactionsAnswer, encodeTransactionsRequest } from '../pbft/codec.ts'
import { PbftPacketType, type Proposal } from '../pbft/messages.ts'
import type { CompleteProposal } from '../pbft/proposal.ts'
import type { PbftEvent, PbftState } from '../pbft/state.ts'
import { type HashedLock, withProposal } from './lock-proofs.ts'
import { countWellSigned, lookInPool } from './transactions.ts'
import type { Spreading } from './variant.ts'

/** A sealer that sends nothing for this time after a request will not answer it. */
const ANSWER_MS = 3000
/** The most requests for transactions that stay open when a new height begins. */
const KEPT_REQUESTS_MAX = 20_000

export interface MissingTransactionsInit {
  readonly network: Pick<P2pNetwork, 'isConnected' | 'isReceiving'>
  readonly clock: Clock
  readonly pool: Pick<TxPool, 'get' | 'import'>
  readonly suite: CryptoSuite
  readonly rules?: VersionRules | undefined
  readonly outgoing: Pick<Spreading, 'send'>
}

/**
 * Transactions that this node has requested from other sealers (protocol/pbft §6). An answer is used for
 * every proposal that contains its transactions, even when it arrives in a later view.
 */
export class MissingTransactions {
  readonly #init: MissingTransactionsInit
  readonly #wait: TransferWait
  /** The requested transactions, each with the sealer that was asked last. */
  readonly #requested = new Map<HashText, NodeId>()
  /** Until when the answer of each asked sealer is expected. */
  readonly #answerDueMs = new Map<NodeId, number>()
  /** The transactions that have arrived in answers. They are kept here, because the pool may refuse one that is valid in a block. */
  readonly #received = new Map<HashText, Transaction>()
  /** The transactions of the last request that are not in the pool yet. */
  #awaited = new Set<HashText>()
  /**
   * Valid lock proofs that wait for their transactions, one for each sender. A sealer that never sends the transactions thus cannot
   * displace the proof of another sealer.
   */
  readonly #locks = new Map<number, HashedLock>()

  constructor(init: MissingTransactionsInit) {
    this.#init = init
    this.#wait = new TransferWait(init.network, init.clock)
  }

  /**
   * Requests the missing transactions of a proposal. Leaves out those for which an answer is still expected, even if they were requested
   * from the leader of an earlier view.
   */
  request(proposal: Proposal, to: NodeId): void {
    const { network, clock, outgoing } = this.#init
    const lacking = lookInPool(proposal, this).missing
    this.#awaited = new Set(lacking.map(({ hash }) => hash))
    const answering = this.#answering()
    const missing = lacking.filter(({ hash }) => !answering.has(this.#requested.get(hash)))
    if (missing.length === 0 || !network.isConnected(to)) return
    for (const { hash } of missing) this.#requested.set(hash, to)
    this.#answerDueMs.set(to, clock.nowMs() + ANSWER_MS)
    const { hash, header } = proposal
    const request = encodeTransactionsRequest({ height: header.number, hash, missing })
    outgoing.send(to, PbftPacketType.requestTransactions, request)
  }

  #answering(): ReadonlySet<NodeId | undefined> {
    const { network, clock } = this.#init
    for (const [sealer, dueMs] of this.#answerDueMs) {
      const isComing = clock.nowMs() < dueMs || this.#wait.waitsFor(sealer)
      if (!isComing || !network.isConnected(sealer)) this.#answerDueMs.delete(sealer)
    }
    return new Set(this.#answerDueMs.keys())
  }

  requestForLock(lock: HashedLock, from: number, to: NodeId): void {
    this.#locks.set(from, lock)
    this.request(lock.proposal, to)
  }

  /**
   * Notes a new transaction in the pool, and returns `true` if it was the last missing one. Gossip is often faster than the answer, which
   * needs a round trip.
   */
  onAdded({ hashText }: Transaction): boolean {
    return this.#awaited.size > 0 && this.#awaited.delete(hashText) && this.#awaited.size === 0
  }

  /** Takes the transactions from a sealer's answer, up to the first invalid one. Throws a typed error for malformed bytes. */
  receive(payload: Uint8Array, from: NodeId): void {
    const { pool, suite } = this.#init
    // This sealer has answered, so stop waiting for it. If it has another request to answer, the network shows that by the bytes that are
    // arriving.
    if (this.#answerDueMs.has(from)) this.#answerDueMs.set(from, 0)
    const wanted = new Map<HashText, Transaction>()
    for (const raw of decodeTransactionsAnswer(payload).transactions) {
      const decoded = decodeAnyTransaction(raw, suite)
      const { hashText } = decoded
      // Only requested transactions are worth a signature check, and each only once.
      if (!this.#requested.has(hashText) || wanted.has(hashText)) break
      // Prefers the copy in the pool, whose signature has been checked.
      wanted.set(hashText, pool.get(hashText) ?? decoded)
    }
    const transactions = [...wanted.values()]
    for (const transaction of transactions.slice(0, countWellSigned(transactions, suite))) {
      this.#requested.delete(transaction.hashText)
      this.#received.set(transaction.hashText, transaction)
      // The import saves a second check of the signature when gossip brings the transaction.
      pool.import(transaction, from)
    }
  }

  get(hash: HashText): Transaction | undefined {
    return this.#init.pool.get(hash) ?? this.#received.get(hash)
  }

  /** The complete proposal, or `undefined` while transactions are missing. */
  complete(proposal: Proposal): CompleteProposal | undefined {
    return lookInPool(proposal, this).whole
  }

  /** The events for the waiting lock proofs whose transactions have all arrived. */
  takeLocks(nowMs: number): PbftEvent[] {
    const events: PbftEvent[] = []
    for (const [from, waiting] of this.#locks) {
      const proposal = this.complete(waiting.proposal)
      if (proposal === undefined) continue
      this.#locks.delete(from)
      const lock = withProposal(waiting, proposal, this.#init)
      if (lock !== undefined) events.push({ type: 'lockProof', lock, from, nowMs })
    }
    return events
  }

  /** The `filled` event for the proposal of the current round, once all its transactions have arrived. */
  filled({ round }: PbftState, nowMs: number): PbftEvent | undefined {
    const proposal = round?.stage === 'fetching' ? this.complete(round.proposal) : undefined
    return proposal && { type: 'filled', proposal, nowMs }
  }

  /** Begins a new height. Requests whose answer is arriving stay open, because a later block may contain those transactions. */
  clear(): void {
    this.#locks.clear()
    this.#awaited.clear()
    this.#received.clear()
    const mayKeep = this.#requested.size <= KEPT_REQUESTS_MAX
    for (const sealer of this.#answerDueMs.keys()) {
      if (mayKeep && this.#init.network.isReceiving(sealer)) this.#answerDueMs.set(sealer, 0)
      else this.#answerDueMs.delete(sealer)
    }
    for (const [hash, sealer] of this.#requested) {
      if (!this.#answerDueMs.has(sealer)) this.#requested.delete(hash)
    }
  }
}
