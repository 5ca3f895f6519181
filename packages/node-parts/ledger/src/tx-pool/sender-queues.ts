/**
 * The waiting Ethereum transactions of each sender, by nonce (protocol/ethereum §3).
 * @module
 */
import type { Address, Block, CryptoSuite, Transaction } from '@bcos-ts/protocol'

/** Default limit for the transactions of one sender that wait after a nonce gap. */
const AHEAD_DEFAULT = 512
/**
 * Maximum number of transactions, of all senders together, that wait for a missing earlier nonce.
 * Accounts cost nothing, so such transactions could otherwise fill the pool.
 */
const GAPPED_MAX = 8192
/** After a block, the nonces of this many senders outside of it are read too, because an EIP-7702 delegation can raise them. */
const OTHER_SENDERS = 256

/** Reads the nonce of an account on the chain. */
export type CounterOf = (sender: Address) => bigint

/** A waiting transaction. */
export interface Queued {
  readonly transaction: Transaction
  readonly sender: Address
  /** The most that the transaction can take from the balance of its sender. */
  readonly cost: bigint
}

interface Queue {
  readonly byNonce: Map<bigint, Queued>
  /** The nonce of the account on the chain at the last update. */
  first: bigint
  /** The lowest nonce from `first` on that no waiting transaction has. */
  next: bigint
  cost: bigint
}

export class SenderQueues {
  readonly #queues = new Map<Address, Queue>()
  /** The transactions that wait after a nonce gap, the oldest first. */
  readonly #gapped = new Set<Queued>()
  #turn: Iterator<Address> | undefined

  readonly aheadMax: number

  constructor(aheadMax: number = AHEAD_DEFAULT) {
    this.aheadMax = aheadMax
  }

  get isEmpty(): boolean {
    return this.#queues.size === 0
  }

  get gappedCount(): number {
    return this.#gapped.size
  }

  has(sender: Address): boolean {
    return this.#queues.has(sender)
  }

  get(sender: Address, nonce: bigint): Queued | undefined {
    return this.#queues.get(sender)?.byNonce.get(nonce)
  }

  /** The waiting transactions of the same sender with higher nonces. */
  after({ sender, transaction: { nonce } }: Queued): readonly Queued[] {
    const all = this.#queues.get(sender)?.byNonce ?? []
    return [...all].flatMap(([later, queued]) => (later > nonce ? queued : []))
  }

  isGapped(queued: Queued): boolean {
    return this.#gapped.has(queued)
  }

  costOf(sender: Address): bigint {
    return this.#queues.get(sender)?.cost ?? 0n
  }

  /** The first nonce of a sender that no waiting transaction has. `counter` is the account's nonce on the chain. */
  nextNonce(sender: Address, counter: bigint): bigint {
    const queue = this.#queues.get(sender)
    if (queue === undefined) return counter
    let next = queue.next > counter ? queue.next : counter
    while (queue.byNonce.has(next)) next += 1n
    return next
  }

  hasRoomAfterGap(sender: Address): boolean {
    const queue = this.#queues.get(sender)
    if (queue === undefined) return true
    return queue.byNonce.size - Number(queue.next - queue.first) < this.aheadMax
  }

  /** Adds a transaction. If it replaces one with the same nonce, returns that one, which the caller must remove from the pool. */
  add(queued: Queued, counter: bigint): Queued | undefined {
    const { sender, transaction, cost } = queued
    const { nonce } = transaction
    let queue = this.#queues.get(sender)
    if (queue === undefined) {
      queue = { byNonce: new Map(), first: counter, next: counter, cost: 0n }
      this.#queues.set(sender, queue)
    }
    const replaced = queue.byNonce.get(nonce)
    queue.byNonce.set(nonce, queued)
    queue.cost += cost - (replaced?.cost ?? 0n)
    if (replaced !== undefined) this.#gapped.delete(replaced)
    if (nonce > queue.next) this.#gapped.add(queued)
    else this.#closeGap(queue)
    return replaced
  }

  /**
   * Yields the oldest transactions after a nonce gap while there are too many. The caller must remove each before
   * reading the next.
   */
  *excess(): Iterable<Queued> {
    if (this.#gapped.size <= GAPPED_MAX) return
    for (const queued of this.#gapped) {
      yield queued
      if (this.#gapped.size <= GAPPED_MAX) return
    }
  }

  /** Removes a transaction. If its nonce is still unused, the sender's later transactions now wait after a gap. */
  remove(queued: Queued): void {
    const { sender, transaction, cost } = queued
    const { nonce } = transaction
    const queue = this.#queues.get(sender)
    if (queue?.byNonce.get(nonce) !== queued) return
    queue.byNonce.delete(nonce)
    queue.cost -= cost
    this.#gapped.delete(queued)
    if (queue.byNonce.size === 0) this.#queues.delete(sender)
    if (nonce < queue.first) return
    for (; queue.next > nonce; queue.next -= 1n) {
      const later = queue.byNonce.get(queue.next - 1n)
      if (later !== undefined) this.#gapped.add(later)
    }
  }

  /**
   * The transaction to seal in the place of `queued`: the one with its sender's next nonce, whenever it arrived. `counters` has the next
   * nonces of the block so far.
   */
  nextInPlaceOf(
    queued: Queued,
    counters: Map<Address, bigint>,
    counterOf: CounterOf,
  ): Transaction | undefined {
    if (this.isGapped(queued)) return undefined
    const { sender } = queued
    const nonce = counters.get(sender) ?? counterOf(sender)
    const next = this.get(sender, nonce)
    counters.set(sender, next === undefined ? nonce : nonce + 1n)
    return next?.transaction
  }

  /** Updates the queues after a block. Returns the transactions whose nonces are now used, which the caller must remove. */
  updateAfter(
    { transactions }: Block,
    suite: CryptoSuite,
    counterOf: CounterOf,
  ): readonly Queued[] {
    if (this.isEmpty) return []
    const senders = new Set(this.someSenders(OTHER_SENDERS))
    for (const transaction of transactions) {
      const sender = transaction.sender(suite)
      if (sender !== undefined && this.has(sender)) senders.add(sender)
    }
    return [...senders].flatMap((sender) => this.update(sender, counterOf(sender)))
  }

  /** Records an account's nonce after a block. Returns its transactions with used nonces, which the caller must remove. */
  update(sender: Address, counter: bigint): readonly Queued[] {
    const queue = this.#queues.get(sender)
    if (queue === undefined || counter <= queue.first) return []
    // Iterates over the used nonces or over the queue, whichever is shorter, because either can be large.
    const steps = Number(counter - queue.first)
    const nonces =
      steps <= queue.byNonce.size
        ? Array.from({ length: steps }, (_, step) => queue.first + BigInt(step))
        : [...queue.byNonce.keys()].filter((nonce) => nonce < counter)
    const used = nonces.flatMap((nonce) => queue.byNonce.get(nonce) ?? [])
    queue.first = counter
    if (queue.next < counter) queue.next = counter
    this.#closeGap(queue)
    return used
  }

  /** Returns up to `count` senders. Successive calls go through all senders in turn. */
  someSenders(count: number): readonly Address[] {
    const senders: Address[] = []
    while (senders.length < Math.min(count, this.#queues.size)) {
      const next = (this.#turn ??= this.#queues.keys()).next()
      if (next.done === true) this.#turn = undefined
      else senders.push(next.value)
    }
    return senders
  }

  #closeGap(queue: Queue): void {
    for (; ; queue.next += 1n) {
      const queued = queue.byNonce.get(queue.next)
      if (queued === undefined) return
      this.#gapped.delete(queued)
    }
  }
}
