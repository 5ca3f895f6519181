const FIRST_BYTES = 4096
/** Maximum length of the views that are reused. */
const SHORT_BYTES = 512
/** Maximum size of the memory that is kept for the next batch. */
const KEPT_BYTES = 2_097_152

/** Memory for one key or value at a time. */
export class Scratch {
  bytes: Uint8Array = new Uint8Array(FIRST_BYTES)
  readonly #views = Array.from<Uint8Array | undefined>({ length: SHORT_BYTES })

  /** Returns {@link bytes} with at least this length and the same content. */
  reserve(length: number): Uint8Array {
    if (length > this.bytes.length) {
      const larger = new Uint8Array(Math.ceil(1.5 * length))
      larger.set(this.bytes)
      this.bytes = larger
      this.#views.fill(undefined)
    }
    return this.bytes
  }

  /** A reused view of the first bytes. A new view would cost as much as the encoding of a row. */
  first(length: number): Uint8Array {
    if (length >= SHORT_BYTES) return this.bytes.subarray(0, length)
    return (this.#views[length] ??= this.bytes.subarray(0, length))
  }
}

/** Passes memory from one batch to the next, because the system takes long to map new pages for each block. */
export class SpareScratch {
  #spare: Scratch | undefined

  take(): Scratch {
    const scratch = this.#spare ?? new Scratch()
    this.#spare = undefined
    return scratch
  }

  release(scratch: Scratch): void {
    if (scratch.bytes.length <= KEPT_BYTES) this.#spare = scratch
  }
}
