const START_SLOTS = 1024
/** Size of a slot in the hash table. Its fields are adjacent, so that a lookup reads one cache line. */
const SLOT_BYTES = 10
const LOW_AT = 4
/**
 * Offset, within a slot of the hash table, of the field that says which block of the segment used
 * the nonce. Blocks count from 1 there, and 0 marks an empty slot.
 */
const PLACE_AT = 8

/**
 * A 64-bit hash of a transaction's nonce, as two 32-bit halves. Both are signed, because V8
 * allocates larger integers on the heap.
 */
export interface Fingerprint {
  readonly high: number
  readonly low: number
}

/**
 * Maximum number of consecutive blocks whose nonces one segment stores, so that a block's position
 * in the segment fits in a byte.
 */
const SEGMENT_BLOCKS = 256

/** Nonces of a few consecutive blocks. A segment is removed as a whole. */
export interface NonceSegment {
  /** Number of the segment's last block. */
  readonly last: number
  /**
   * The number of the last block in this segment that used the nonce with this fingerprint, or -1.
   */
  blockOf(print: Fingerprint): number
}

/**
 * The segment that receives the nonces of new blocks. It is a hash table of their 64-bit
 * fingerprints, with ten bytes per slot and at least half of the slots empty.
 */
export class OpenSegment implements NonceSegment {
  /** Number of the segment's first block. */
  readonly first: number
  last: number
  #slots = new DataView(new ArrayBuffer(SLOT_BYTES * START_SLOTS))
  #mask = START_SLOTS - 1
  #count = 0

  constructor(first: number) {
    this.first = first
    this.last = first
  }

  blockOf(print: Fingerprint): number {
    const place = this.#slots.getUint16(this.#find(print.high, print.low) + PLACE_AT, true)
    return place === 0 ? -1 : this.first + place - 1
  }

  add(print: Fingerprint, block: number): void {
    this.last = block
    if (2 * this.#count > this.#mask) this.#grow()
    this.#put(print.high, print.low, block)
  }

  takes(block: number): boolean {
    return block - this.first < SEGMENT_BLOCKS
  }

  /** Returns a read-only copy of this segment, which needs a third of the memory. */
  close(): NonceSegment {
    return new ClosedSegment(this)
  }

  /** Calls the function for each nonce, in any order. */
  forEach(
    visit: (high: number, low: number, block: number) => void,
    slots: DataView = this.#slots,
  ): void {
    for (let at = 0, end = slots.byteLength; at < end; at += SLOT_BYTES) {
      const place = slots.getUint16(at + PLACE_AT, true)
      if (place === 0) continue
      visit(slots.getInt32(at, true), slots.getInt32(at + LOW_AT, true), this.first + place - 1)
    }
  }

  get count(): number {
    return this.#count
  }

  /** The byte offset of the slot with this fingerprint, or of the empty slot where it belongs. */
  #find(high: number, low: number): number {
    const slots = this.#slots
    for (let slot = low & this.#mask; ; slot = (slot + 1) & this.#mask) {
      const at = SLOT_BYTES * slot
      if (slots.getUint16(at + PLACE_AT, true) === 0) return at
      if (slots.getInt32(at + LOW_AT, true) === low && slots.getInt32(at, true) === high) return at
    }
  }

  #put(high: number, low: number, block: number): void {
    const slots = this.#slots
    const at = this.#find(high, low)
    if (slots.getUint16(at + PLACE_AT, true) === 0) this.#count += 1
    slots.setInt32(at, high, true)
    slots.setInt32(at + LOW_AT, low, true)
    slots.setUint16(at + PLACE_AT, block - this.first + 1, true)
  }

  #grow(): void {
    const previous = this.#slots
    this.#slots = new DataView(new ArrayBuffer(2 * previous.byteLength))
    this.#mask = 2 * this.#mask + 1
    this.#count = 0
    this.forEach((high, low, block) => this.#put(high, low, block), previous)
  }
}

/**
 * The target number of nonces per hash bucket in a read-only segment. The actual average is between
 * half of this number and this number.
 */
const BUCKET_LOAD = 4

/**
 * A read-only set of the nonces of some blocks. Their 64-bit fingerprints are grouped into buckets,
 * and take eight to nine bytes each. The high bits of a fingerprint determine its bucket, so the
 * upper half of `high` is not stored.
 */
class ClosedSegment implements NonceSegment {
  readonly last: number
  readonly #first: number
  /** Shifting the high half of a fingerprint right by this many bits gives its bucket. */
  readonly #shift: number
  /**
   * For each hash bucket, the index at which its nonces start in the arrays below. A last entry
   * marks the end of the last bucket.
   */
  readonly #starts: Uint32Array
  readonly #middle: Uint16Array
  readonly #low: Int32Array
  /** Position of the nonce's block within the segment, starting at 0. */
  readonly #place: Uint8Array

  constructor(open: OpenSegment) {
    this.last = open.last
    this.#first = open.first
    const bucketBits = Math.max(1, Math.ceil(Math.log2(open.count / BUCKET_LOAD)))
    this.#shift = 32 - bucketBits
    this.#middle = new Uint16Array(open.count)
    this.#low = new Int32Array(open.count)
    this.#place = new Uint8Array(open.count)

    // Counting sort: turns the bucket sizes into end offsets, which decrease to the start offsets as nonces are inserted.
    const starts = new Uint32Array(2 ** bucketBits + 1)
    open.forEach((high) => (starts[high >>> this.#shift]! += 1))
    for (let bucket = 1; bucket < starts.length; bucket++) starts[bucket]! += starts[bucket - 1]!
    open.forEach((high, low, block) => {
      const at = (starts[high >>> this.#shift]! -= 1)
      this.#middle[at] = high & 0xffff
      this.#low[at] = low
      this.#place[at] = block - this.#first
    })
    this.#starts = starts
  }

  blockOf({ high, low }: Fingerprint): number {
    const bucket = high >>> this.#shift
    const end = this.#starts[bucket + 1] ?? 0
    for (let at = this.#starts[bucket] ?? 0; at < end; at++) {
      if (this.#low[at] === low && this.#middle[at] === (high & 0xffff)) {
        return this.#first + (this.#place[at] ?? 0)
      }
    }
    return -1
  }
}
