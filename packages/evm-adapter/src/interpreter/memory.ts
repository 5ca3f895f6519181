import { allocBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { loadWord, storeWord, type Word } from './words.ts'

const WORD = 32
const INITIAL_BYTES = 1024
/** The largest memory that is reused for another frame. */
const REUSED_BYTES_MAX = 64 * 1024
/** The longest range that a loop copies. Up to this length, that is faster than making a view of the bytes. */
const LOOP_BYTES_MAX = 36

/** Byte memory of one frame. Grows in words and is initially zero. */
export class Memory {
  /** Size in bytes, a multiple of 32 (MSIZE). */
  size = 0
  #bytes: Uint8Array = new Uint8Array(INITIAL_BYTES)
  #view: DataView = new DataView(this.#bytes.buffer)

  get words(): number {
    return this.size / WORD
  }

  /** Grows to `words`. The caller has charged the gas. */
  grow(words: number): void {
    const needed = words * WORD
    if (needed <= this.size) return
    this.size = needed
    if (needed <= this.#bytes.length) return
    let capacity = this.#bytes.length
    while (capacity < needed) capacity *= 2
    const larger = new Uint8Array(capacity)
    larger.set(this.#bytes)
    this.#bytes = larger
    this.#view = new DataView(larger.buffer)
  }

  /** Clears the memory for reuse. Returns `false` when it is too large. */
  reset(): boolean {
    if (this.#bytes.length > REUSED_BYTES_MAX) return false
    this.#bytes.fill(0, 0, this.size)
    this.size = 0
    return true
  }

  loadWord(at: number): Word {
    return loadWord(this.#view, at)
  }

  storeWord(at: number, value: Word): void {
    storeWord(this.#view, at, value)
  }

  /** Stores four bytes. */
  storeLimb(at: number, limb: number): void {
    this.#view.setInt32(at, limb)
  }

  storeByte(at: number, value: number): void {
    this.#bytes[at] = value
  }

  /** Four bytes as a signed number. */
  limb(at: number): number {
    return this.#view.getInt32(at)
  }

  /** A view that is valid until the memory grows or its frame ends. */
  read(at: number, length: number): Uint8Array {
    return length === 0 ? EMPTY_BYTES : this.#bytes.subarray(at, at + length)
  }

  copy(at: number, length: number): Uint8Array {
    return length === 0 ? EMPTY_BYTES : this.#bytes.slice(at, at + length)
  }

  /**
   * Copies a range as the call data of an inner call, valid during that call. The copy may lie in a shared buffer, so that the garbage
   * collector does not get a new buffer for each call.
   */
  callData(at: number, length: number): Uint8Array {
    if (length === 0) return EMPTY_BYTES
    const data = allocBytes(length)
    if (length > LOOP_BYTES_MAX) data.set(this.read(at, length))
    else for (let i = 0; i < length; i++) data[i] = this.#bytes[at + i]!
    return data
  }

  /** Copies bytes within the memory. The ranges may overlap. */
  move(to: number, from: number, length: number): void {
    this.#bytes.copyWithin(to, from, from + length)
  }

  /** Like {@link move} for one word, without a call into the engine. */
  moveWord(to: number, from: number): void {
    const view = this.#view
    if (to < from) for (let i = 0; i < WORD; i += 4) view.setInt32(to + i, view.getInt32(from + i))
    else for (let i = WORD - 4; i >= 0; i -= 4) view.setInt32(to + i, view.getInt32(from + i))
  }

  /** Clears the last bytes of a word, or all of it. */
  clearEnd(at: number, count: Word): void {
    const bytes = this.#bytes
    for (let i = count < WORD ? WORD - Number(count) : 0; i < WORD; i++) bytes[at + i] = 0
  }

  /** Writes `length` bytes of `source`, starting at `from`, with zeros after its end. */
  write(
    at: number,
    length: number,
    source: { readonly bytes: Uint8Array; readonly from: number },
  ): void {
    if (length === 0) return
    const { bytes, from } = source
    const available = Math.max(0, Math.min(length, bytes.length - from))
    // A view of a short array would move its bytes from the heap into a buffer of their own.
    if (available === bytes.length) this.#bytes.set(bytes, at)
    else if (available > 0) this.#bytes.set(bytes.subarray(from, from + available), at)
    if (available < length) this.#bytes.fill(0, at + available, at + length)
  }
}
