import type { Timers } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'

/** Maximum size of transactions that wait to be decoded, in total and per peer. */
const BYTES_MAX = 67_108_864
const PEER_BYTES_MAX = 33_554_432

/** A received transaction and the hash of its bytes. */
export interface UnreadTransaction {
  readonly raw: Uint8Array
  readonly hashText: HashText
  /** Public key of its signer according to the sender, X || Y. */
  readonly signer?: Uint8Array | undefined
}

/** New transactions of one packet. */
export interface Parcel {
  readonly from: NodeId
  readonly transactions: readonly UnreadTransaction[]
  /** Nodes that have them. */
  readonly holders: readonly NodeId[]
  /** Source of the claims about their signers. */
  readonly claimant: string
  readonly isByTree: boolean
}

/** Cost limit of one batch. */
export interface SliceTerms {
  readonly budget: number
  readonly cost: (unread: UnreadTransaction, claimant: string) => number
}

/** Verifies signatures and adds valid transactions to the pool. */
export interface Reader {
  /** Cost of a transaction. */
  readonly terms: () => SliceTerms
  /** Time to wait for further transactions, ms, when this many are queued. */
  readonly delayMs: (queued: number) => number
  /** Processes parts of parcels in order. The next batch waits until it resolves. Never rejects. */
  readonly read: (slice: readonly Parcel[]) => void | Promise<void>
  /** The same synchronously. */
  readonly readNow: (slice: readonly Parcel[]) => void
}

/** A partly processed parcel. */
interface OpenParcel extends Parcel {
  next: number
}

interface Waiting {
  readonly unread: UnreadTransaction
  readonly parcel: Parcel
}

/**
 * Queue of received transactions. They are processed in small batches, so that a large packet does not block the node,
 * with a memory limit per peer. Small packets are combined, because verifying signatures together is cheaper.
 */
export class TransactionInbox {
  readonly #timers: Timers
  readonly #reader: Reader
  readonly #queue: OpenParcel[] = []
  readonly #waiting = new Map<HashText, Waiting>()
  readonly #bytesOf = new Map<NodeId, number>()
  #bytes = 0
  #cancel: (() => void) | undefined
  #isReading = false

  constructor(timers: Timers, reader: Reader) {
    this.#timers = timers
    this.#reader = reader
  }

  has(hash: HashText): boolean {
    return this.#waiting.has(hash)
  }

  /** Returns `false` when the queue is full. */
  add(parcel: Parcel): boolean {
    let bytes = 0
    for (const { raw } of parcel.transactions) bytes += raw.length
    const ofPeer = (this.#bytesOf.get(parcel.from) ?? 0) + bytes
    if (this.#bytes + bytes > BYTES_MAX || ofPeer > PEER_BYTES_MAX) return false
    this.#bytes += bytes
    this.#bytesOf.set(parcel.from, ofPeer)
    for (const unread of parcel.transactions) this.#waiting.set(unread.hashText, { unread, parcel })
    this.#queue.push({ next: 0, ...parcel })
    this.#schedule()
    return true
  }

  /** Processes the given transactions before all others. */
  readFirst(hashes: readonly HashText[]): void {
    const chosen = new Map<Parcel, UnreadTransaction[]>()
    for (const hash of hashes) {
      const waiting = this.#waiting.get(hash)
      if (waiting === undefined) continue
      const { unread, parcel } = waiting
      this.#leave(parcel.from, unread)
      const ofParcel = chosen.get(parcel)
      if (ofParcel === undefined) chosen.set(parcel, [unread])
      else ofParcel.push(unread)
    }
    const slice = [...chosen].map(([parcel, transactions]) => pieceOf(parcel, transactions))
    if (slice.length > 0) this.#reader.readNow(slice)
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#queue.length = 0
    this.#waiting.clear()
    this.#bytesOf.clear()
    this.#bytes = 0
  }

  #schedule(): void {
    if (this.#queue.length === 0 || this.#isReading) return
    this.#cancel ??= this.#timers.after(this.#reader.delayMs(this.#waiting.size), () => {
      this.#cancel = undefined
      const slice = this.#nextSlice()
      const reading = slice.length === 0 ? undefined : this.#reader.read(slice)
      if (reading instanceof Promise) void this.#whenRead(reading, slice)
      else this.#finish(slice)
    })
  }

  async #whenRead(reading: Promise<void>, slice: readonly Parcel[]): Promise<void> {
    this.#isReading = true
    await reading
    this.#isReading = false
    this.#finish(slice)
  }

  /** They counted as pending until now, so that nobody requested them again. */
  #finish(slice: readonly Parcel[]): void {
    for (const { from, transactions } of slice) {
      for (const unread of transactions) this.#leave(from, unread)
    }
    this.#schedule()
  }

  #nextSlice(): readonly Parcel[] {
    const slice: Parcel[] = []
    const { budget, cost } = this.#reader.terms()
    let left = budget
    while (left > 0) {
      const [parcel] = this.#queue
      if (parcel === undefined) break
      const transactions: UnreadTransaction[] = []
      while (left > 0 && parcel.next < parcel.transactions.length) {
        const unread = parcel.transactions[parcel.next]
        parcel.next += 1
        // It may have been processed earlier.
        if (unread === undefined || !this.#waiting.has(unread.hashText)) continue
        transactions.push(unread)
        left -= cost(unread, parcel.claimant)
      }
      if (parcel.next === parcel.transactions.length) this.#queue.shift()
      if (transactions.length > 0) slice.push(pieceOf(parcel, transactions))
    }
    return slice
  }

  #leave(from: NodeId, { hashText, raw }: UnreadTransaction): void {
    if (!this.#waiting.delete(hashText)) return
    this.#bytes -= raw.length
    const left = (this.#bytesOf.get(from) ?? 0) - raw.length
    if (left > 0) this.#bytesOf.set(from, left)
    else this.#bytesOf.delete(from)
  }
}

function pieceOf(
  { from, holders, claimant, isByTree }: Parcel,
  transactions: readonly UnreadTransaction[],
): Parcel {
  return { from, transactions, holders, claimant, isByTree }
}
