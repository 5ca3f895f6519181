import type { ByteText } from '@bcos-ts/common'
import type { Scratch } from './scratch.ts'

const INTEGER_BYTES = 8
/** The length from which a call into native code is used. For fewer bytes a loop is faster. */
const NATIVE_FROM = 128

/** Writes what a `ByteCursor` reads, into reused memory. */
export class ByteWriter {
  at = 0
  readonly #scratch: Scratch

  constructor(scratch: Scratch) {
    this.#scratch = scratch
  }

  /** All bytes before {@link at}. Valid until the next change. */
  written(): Uint8Array {
    return this.#scratch.first(this.at)
  }

  /** Writes a variable-length integer: base 128, lowest digits first. */
  integer(value: number): void {
    let { at } = this
    const into = this.#scratch.reserve(at + INTEGER_BYTES)
    let rest = value
    for (; rest >= 128; rest = Math.floor(rest / 128)) into[at++] = (rest & 127) | 128
    into[at] = rest
    this.at = at + 1
  }

  /** Writes a text with a length prefix. */
  text(text: ByteText): void {
    const { length } = text
    this.integer(length)
    const { at } = this
    const into = this.#scratch.reserve((this.at += length))
    if (length < NATIVE_FROM) for (let i = 0; i < length; i++) into[at + i] = text.charCodeAt(i)
    // oxlint-disable-next-line no-restricted-globals -- native latin1 writing
    else Buffer.from(into.buffer).write(text, at, length, 'latin1')
  }

  /** Writes a range of bytes with a length prefix. */
  slice(bytes: Uint8Array, from: number, to: number): void {
    this.integer(to - from)
    this.copy(bytes, from, to)
  }

  copy(bytes: Uint8Array, from: number, to: number): void {
    const { at } = this
    const length = to - from
    const into = this.#scratch.reserve((this.at += length))
    if (length < NATIVE_FROM) for (let i = 0; i < length; i++) into[at + i] = bytes[from + i]!
    else into.set(bytes.subarray(from, to), at)
  }

  /** Reserves the next bytes, which the caller fills before it writes anything else. */
  room(length: number): Uint8Array {
    return this.#scratch.reserve((this.at += length)).subarray(this.at - length, this.at)
  }
}
