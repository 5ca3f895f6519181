import {
  bytesArgument,
  concatBytes,
  copyOfArgument,
  EMPTY_BYTES,
  fromUtf8,
} from '@bcos-ts/common/internal'

const NEWLINE = 10

/** Reads exact lengths from a stream. */
export class ByteSource {
  readonly #pieces: AsyncIterator<Uint8Array>
  #bytes: Uint8Array = EMPTY_BYTES

  constructor(pieces: AsyncIterable<Uint8Array>) {
    this.#pieces = pieces[Symbol.asyncIterator]()
  }

  /** Ends the stream, which may hold a database open. */
  async close(): Promise<void> {
    await this.#pieces.return?.()
  }

  /** Reads exactly `length` bytes; `undefined` when the stream ends before. */
  async take(length: number): Promise<Uint8Array | undefined> {
    const pieces = [this.#bytes]
    let total = this.#bytes.length
    while (total < length) {
      const next = await this.#pieces.next()
      if (next.done === true) return undefined
      // A stream may fill the same buffer with its next piece.
      pieces.push(copyOfArgument(next.value, 'a piece'))
      total += next.value.length
    }
    const all = pieces.length === 1 ? this.#bytes : concatBytes(...pieces)
    this.#bytes = all.subarray(length)
    return all.subarray(0, length)
  }

  /** Text up to a line feed; `undefined` when it is longer than `bytesMax`, or the stream ends before. */
  async line(bytesMax: number): Promise<string | undefined> {
    for (let length = 1; length <= bytesMax; length++) {
      if (length > this.#bytes.length) {
        const next = await this.#pieces.next()
        if (next.done === true) return undefined
        this.#bytes = concatBytes(this.#bytes, bytesArgument(next.value, 'a piece'))
      }
      if (this.#bytes[length - 1] !== NEWLINE) continue
      const line = this.#bytes.subarray(0, length - 1)
      this.#bytes = this.#bytes.subarray(length)
      return fromUtf8(line)
    }
    return undefined
  }
}
