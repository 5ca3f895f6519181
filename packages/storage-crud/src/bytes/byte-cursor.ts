/** Reads numbers and byte strings of LevelDB's files. Throws a RangeError at the end. */
export class ByteCursor {
  readonly bytes: Uint8Array
  #at: number

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes
    this.#at = at
  }

  get at(): number {
    return this.#at
  }

  get isAtEnd(): boolean {
    return this.#at >= this.bytes.length
  }

  byte(): number {
    const byte = this.bytes[this.#at++]
    if (byte === undefined) throw new RangeError('unexpected end of data')
    return byte
  }

  /** Reads a variable-length integer: base 128, lowest digits first. */
  varint(): number {
    let value = 0
    let factor = 1
    for (let digits = 0; digits < 10; digits++) {
      const byte = this.byte()
      value += (byte & 127) * factor
      if (byte < 128) return value
      factor *= 128
    }
    throw new RangeError('a number is too long')
  }

  /** Skips bytes, and returns the position before them. */
  skip(length: number): number {
    const start = this.#at
    if (start + length > this.bytes.length) throw new RangeError('unexpected end of data')
    this.#at += length
    return start
  }

  take(length: number): Uint8Array {
    return this.bytes.subarray(this.skip(length), this.#at)
  }

  /** Reads bytes with a length prefix. */
  slice(): Uint8Array {
    return this.take(this.varint())
  }
}

export function uint32At(bytes: Uint8Array, at: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(at, true)
}
