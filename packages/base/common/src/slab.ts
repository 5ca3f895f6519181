import { bytesArgument } from './arguments.ts'

const SLAB_BYTES = 8192
/** Smaller buffers go on the engine's heap, which is cheaper and keeps nothing else alive. */
const PIECE_MIN = 65
/** Larger buffers get their own memory. */
const PIECE_MAX = 1024

/**
 * Allocates small values with similar lifetimes, such as transactions of a pool, in shared `ArrayBuffer`s. That costs a
 * tenth of separate buffers. A shared buffer is freed with its last value. Never transfer or detach the buffer of a
 * value.
 */
export class ByteSlab {
  #slab = new ArrayBuffer(0)
  #used = 0

  /** Returns zeroed memory. */
  alloc(length: number): Uint8Array {
    // A length such as NaN or 70.5 must not move the position in the slab.
    if (length < PIECE_MIN || length > PIECE_MAX || !Number.isInteger(length))
      return new Uint8Array(length)
    if (this.#used + length > this.#slab.byteLength) {
      this.#slab = new ArrayBuffer(SLAB_BYTES)
      this.#used = 0
    }
    const piece = new Uint8Array(this.#slab, this.#used, length)
    this.#used += length
    return piece
  }

  copy(bytes: Uint8Array): Uint8Array {
    bytes = bytesArgument(bytes, 'bytes')
    const copy = this.alloc(bytes.length)
    copy.set(bytes)
    return copy
  }
}

const passing = new ByteSlab()

/** Zeroed memory for a short-lived or rare value. */
export function allocBytes(length: number): Uint8Array {
  return passing.alloc(length)
}
