import type { Timers } from '@bcos-ts/common'
import { inBackground } from '@bcos-ts/common/internal'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { TransactionBatch } from '@bcos-ts/protocol/internal/codecs'
import { hashWordOf, SlotIndex } from '../../slots/slot-index.ts'
import { NO_SLOT, type Slot, SlotSupply } from '../../slots/slot-list.ts'

/** Maximum size of transactions that wait to be decoded, in total and per peer. */
const BYTES_MAX = 67_108_864
const PEER_BYTES_MAX = 33_554_432
/** A shorter transaction counts as this size, which bounds the number of queued ones. A signature alone is this long. */
const ENTRY_BYTES_MIN = 64

/** The transactions of one packet. */
export interface ReceivedPacket {
  readonly from: NodeId
  readonly batch: TransactionBatch
  /** The hash of each transaction's bytes, or an empty string for a transaction that this node already knew. */
  readonly hashes: readonly HashText[]
  /**
   * The public key of each transaction's signer as claimed by the peer, 64 bytes (X
   *
   * Y) each.
   */
  readonly signers: Uint8Array | undefined
  /** The nodes that have these transactions already. */
  readonly holders: readonly NodeId[]
  /**
   * Identifies who supplied `signers`. Keys from that source are ignored for a while after a wrong
   * one. See `claimantOf`.
   */
  readonly claimant: string
  readonly isByTree: boolean
}

/** Some transactions of a received packet, by their positions in it. */
export interface Piece {
  readonly received: ReceivedPacket
  readonly positions: readonly number[]
}

/**
 * Limits how many received transactions are verified in one batch: their costs, as `costsOf` gives
 * them, add up to about `budget`.
 */
export interface SliceTerms {
  readonly budget: number
  readonly costsOf: (received: ReceivedPacket) => (position: number) => number
}

/** Verifies signatures and adds valid transactions to the pool. */
export interface Reader {
  /** Returns the cost limit of the next batch, and the cost of each transaction. */
  readonly terms: () => SliceTerms
  /** Time to wait for further transactions, ms, when this many are queued. */
  readonly delayMs: (queued: number) => number
  /** Processes a batch of transactions in order. The next batch waits until the result resolves. Never rejects. */
  readonly read: (slice: readonly Piece[]) => void | Promise<void>
  /** Like {@link read}, but synchronous. */
  readonly readNow: (slice: readonly Piece[]) => void
}

/**
 * Queue of received transactions. They are processed in small batches, so that a large packet does not block the node,
 * with a memory limit per peer. Small packets are combined, because verifying signatures together is cheaper.
 */
export class TransactionInbox {
  readonly #timers: Timers
  readonly #reader: Reader
  readonly #queue: Piece[] = []
  /** How many transactions of the first entry of `#queue` have already been taken into batches. */
  #taken = 0
  readonly #slots = new SlotSupply()
  readonly #byHash = new SlotIndex()
  // For each slot (the number of a queued transaction), the packet that contains the transaction,
  // and its position in that packet.
  readonly #packets: (ReceivedPacket | undefined)[] = []
  readonly #positions: number[] = []
  readonly #bytesOf = new Map<NodeId, number>()
  #bytes = 0
  #cancel: (() => void) | undefined
  #isReading = false

  constructor(timers: Timers, reader: Reader) {
    this.#timers = timers
    this.#reader = reader
  }

  has(hash: HashText): boolean {
    return this.#slotOfHash(hash) !== NO_SLOT
  }

  /** Like {@link has}, for the transaction at `position` of a batch, whose hash is `hash`. */
  hasAt(batch: TransactionBatch, position: number, hash: HashText): boolean {
    return this.#slotAt(batch, position, hash) !== NO_SLOT
  }

  /** Queues transactions of a packet. Returns `false` and drops them if the queue or the peer's part of it is full. */
  add(piece: Piece): boolean {
    const { received, positions } = piece
    const { from, batch, hashes } = received
    let bytes = 0
    for (const position of positions) {
      // A packet can repeat a transaction.
      if (this.hasAt(batch, position, hashes[position]!)) continue
      const slot = this.#slots.take()
      this.#packets[slot] = received
      this.#positions[slot] = position
      this.#byHash.add(slot, batch.hashWord(position, 0), batch.hashWord(position, 1))
      bytes += Math.max(ENTRY_BYTES_MIN, batch.length(position))
    }
    if (this.#count(from, bytes) > PEER_BYTES_MAX || this.#bytes > BYTES_MAX) {
      this.#remove(piece)
      return false
    }
    this.#queue.push(piece)
    this.#schedule()
    return true
  }

  /** Processes the given transactions before all others. */
  readFirst(hashes: readonly HashText[]): void {
    if (this.#slots.used === 0) return
    const chosen = new Map<ReceivedPacket, number[]>()
    for (const hash of hashes) {
      const slot = this.#slotOfHash(hash)
      if (slot === NO_SLOT) continue
      const received = this.#packets[slot]!
      if (!chosen.has(received)) chosen.set(received, [])
      chosen.get(received)!.push(this.#positions[slot]!)
      this.#count(received.from, -this.#release(slot))
    }
    const slice = [...chosen].map(([received, positions]) => ({ received, positions }))
    if (slice.length > 0) this.#reader.readNow(slice)
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#queue.length = this.#taken = 0
    for (const [slot, received] of this.#packets.entries()) if (received) this.#release(slot)
    this.#bytesOf.clear()
    this.#bytes = 0
  }

  #schedule(): void {
    if (this.#queue.length === 0 || this.#isReading) return
    this.#cancel ??= this.#timers.after(this.#reader.delayMs(this.#slots.used), () => {
      this.#cancel = undefined
      const slice = this.#nextSlice()
      const reading = slice.length === 0 ? undefined : this.#reader.read(slice)
      if (reading instanceof Promise)
        void inBackground(this.#timers, this.#whenRead(reading, slice))
      else this.#finish(slice)
    })
  }

  async #whenRead(reading: Promise<void>, slice: readonly Piece[]): Promise<void> {
    this.#isReading = true
    await reading
    this.#isReading = false
    this.#finish(slice)
  }

  /** Removes a processed batch. Its transactions stayed in the index until now, so that they were not requested again. */
  #finish(slice: readonly Piece[]): void {
    for (const piece of slice) this.#remove(piece)
    this.#schedule()
  }

  #nextSlice(): readonly Piece[] {
    const slice: Piece[] = []
    const { budget, costsOf } = this.#reader.terms()
    let left = budget
    while (left > 0 && this.#queue.length > 0) {
      const { received, positions: all } = this.#queue[0]!
      const costOf = costsOf(received)
      const positions: number[] = []
      while (left > 0 && this.#taken < all.length) {
        const position = all[this.#taken++]!
        // Skips a duplicate, or a transaction that `readFirst` has already processed.
        if (this.#ownSlot(received, position) === NO_SLOT) continue
        positions.push(position)
        left -= costOf(position)
      }
      if (positions.length > 0) slice.push({ received, positions })
      if (this.#taken < all.length) break
      this.#queue.shift()
      this.#taken = 0
    }
    return slice
  }

  #remove({ received, positions }: Piece): void {
    let bytes = 0
    for (const position of positions) {
      const slot = this.#ownSlot(received, position)
      if (slot !== NO_SLOT) bytes += this.#release(slot)
    }
    this.#count(received.from, -bytes)
  }

  /** Frees a slot, and returns the bytes that its transaction counted towards the limits. */
  #release(slot: Slot): number {
    const { batch } = this.#packets[slot]!
    this.#packets[slot] = undefined
    this.#byHash.remove(slot)
    this.#slots.release(slot)
    return Math.max(ENTRY_BYTES_MIN, batch.length(this.#positions[slot]!))
  }

  /** Adds `bytes`, which can be negative, to the queued bytes of a peer. Returns the peer's new total. */
  #count(from: NodeId, bytes: number): number {
    const ofPeer = (this.#bytesOf.get(from) ?? 0) + bytes
    this.#bytes += bytes
    if (ofPeer > 0) this.#bytesOf.set(from, ofPeer)
    else this.#bytesOf.delete(from)
    return ofPeer
  }

  /**
   * The slot (number in the queue's index) of the transaction at `position` of this packet.
   * `NO_SLOT` if it is not queued, or if the queued copy came from elsewhere.
   */
  #ownSlot(received: ReceivedPacket, position: number): Slot {
    const slot = this.#slotAt(received.batch, position, received.hashes[position]!)
    const isOwn =
      slot !== NO_SLOT && this.#packets[slot] === received && this.#positions[slot] === position
    return isOwn ? slot : NO_SLOT
  }

  #slotAt(batch: TransactionBatch, position: number, hash: HashText): Slot {
    return this.#find(batch.hashWord(position, 0), batch.hashWord(position, 1), hash)
  }

  #slotOfHash(hash: HashText): Slot {
    return this.#find(hashWordOf(hash, 0), hashWordOf(hash, 1), hash)
  }

  #find(high: number, low: number, hash: HashText): Slot {
    let slot = this.#byHash.find(high, low)
    while (slot !== NO_SLOT && this.#packets[slot]!.hashes[this.#positions[slot]!] !== hash)
      slot = this.#byHash.findAfter(slot)
    return slot
  }
}
