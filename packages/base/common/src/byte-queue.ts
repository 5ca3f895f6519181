import { bytesArgument, integerArgument } from './arguments.ts'
import { EMPTY_BYTES } from './bytes.ts'

const CAPACITY_MIN = 4096

/**
 * Buffers a byte stream until a complete message has arrived. Small pieces are appended to one buffer, so memory does
 * not grow with their number. A piece that contains complete messages is not copied until they are taken.
 */
export class ByteQueue {
  #bytes: Uint8Array = EMPTY_BYTES
  #start = 0
  #end = 0
  /** Whether this queue owns `#bytes` and may write to it. */
  #isOwned = false

  get length(): number {
    return this.#end - this.#start
  }

  /** The queue may keep `piece`, so do not change it afterwards. */
  push(piece: Uint8Array): void {
    piece = bytesArgument(piece, 'piece')
    if (piece.length === 0) return
    if (this.length === 0) {
      this.#bytes = piece
      this.#start = 0
      this.#end = piece.length
      this.#isOwned = false
      return
    }
    this.#makeRoom(piece.length)
    this.#bytes.set(piece, this.#end)
    this.#end += piece.length
  }

  /** Big-endian unsigned 32-bit number at `offset`, or `undefined` when its bytes are not complete. */
  peekUint32(offset: number): number | undefined {
    if (offset + 4 > this.length) return undefined
    const at = this.#start + offset
    let value = 0
    for (let i = at; i < at + 4; i++) value = 256 * value + (this.#bytes[i] ?? 0)
    return value
  }

  /** Takes the first `count` bytes as a copy. A RangeError when there are fewer. */
  take(count: number): Uint8Array {
    count = integerArgument(count, 'count')
    if (count > this.length) throw new RangeError(`${count} bytes of ${this.length}`)
    return this.takeInto(new Uint8Array(count))
  }

  /** Takes as many bytes as fill `taken`, and returns it. A RangeError when there are fewer. */
  takeInto(taken: Uint8Array): Uint8Array {
    const count = taken.length
    if (count > this.length) throw new RangeError(`${count} bytes of ${this.length}`)
    taken.set(this.#bytes.subarray(this.#start, this.#start + count))
    this.#start += count
    if (this.#start === this.#end) this.clear()
    return taken
  }

  clear(): void {
    this.#bytes = EMPTY_BYTES
    this.#start = 0
    this.#end = 0
    this.#isOwned = false
  }

  #makeRoom(more: number): void {
    const { length } = this
    if (this.#isOwned && this.#end + more <= this.#bytes.length) return
    const isRoomy = this.#isOwned && 2 * (length + more) <= this.#bytes.length
    const target = isRoomy
      ? this.#bytes
      : new Uint8Array(Math.max(CAPACITY_MIN, 2 * (length + more)))
    target.set(this.#bytes.subarray(this.#start, this.#end))
    this.#bytes = target
    this.#start = 0
    this.#end = length
    this.#isOwned = true
  }
}
