/**
 * Packs data for other threads into one buffer: integers in little-endian base 128, texts and bytes after their
 * lengths. Only threads of the same process use this format, so it may change.
 * @module
 */
import { bigIntToMinimalBytes, bytesToBigInt, type ByteText } from '@bcos-ts/common/internal'
import { textAt } from './text-at.ts'

const SMALL_MAX = 2n ** 52n
/** The length of a part has a fixed width, because it is known last. */
const PART_DIGITS = 5

/** Writes values one after the other. */
export class Packer {
  #bytes: Uint8Array<ArrayBuffer>
  #at = 0
  readonly #names = new Map<ByteText, number>()

  constructor(expectedBytes = 4096) {
    this.#bytes = new Uint8Array(expectedBytes)
  }

  /** An integer from 0 to 2^53 - 1. */
  integer(value: number): void {
    this.#reserve(8)
    let rest = value
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.#bytes[this.#at++] = rest | 128
    this.#bytes[this.#at++] = rest
  }

  flag(value: boolean): void {
    this.integer(value ? 1 : 0)
  }

  /** At most 256 bits. */
  big(value: bigint): void {
    if (value <= SMALL_MAX) return this.integer(Number(value) + 1)
    this.integer(0)
    this.bytes(bigIntToMinimalBytes(value))
  }

  bytes(value: Uint8Array): void {
    this.integer(value.length)
    this.#reserve(value.length)
    this.#bytes.set(value, this.#at)
    this.#at += value.length
  }

  text(value: ByteText): void {
    this.integer(value.length)
    this.#reserve(value.length)
    for (let i = 0; i < value.length; i++) this.#bytes[this.#at++] = value.charCodeAt(i)
  }

  /** A text that often repeats. It is written once, and the reader gets one string. */
  name(value: ByteText): void {
    const known = this.#names.get(value)
    this.integer(known ?? this.#names.size)
    if (known !== undefined) return
    this.#names.set(value, this.#names.size)
    this.text(value)
  }

  numbers({ buffer, byteOffset, byteLength }: Int32Array | Float64Array): void {
    this.bytes(new Uint8Array(buffer, byteOffset, byteLength))
  }

  /** Writes a part that is read as bytes, and needs nothing before it. Parts are not nested, and no name is outside of them. */
  part(pack: () => void): void {
    const start = this.#at
    this.#reserve(PART_DIGITS)
    this.#at += PART_DIGITS
    this.#names.clear()
    pack()
    const length = this.#at - start - PART_DIGITS
    for (let i = 0; i < PART_DIGITS; i++) this.#bytes[start + i] = (length >>> (7 * i)) | 128
    this.#bytes[start + PART_DIGITS - 1]! &= 127
  }

  list<T>(items: readonly T[], pack: (item: T) => void): void {
    this.integer(items.length)
    for (const item of items) pack(item)
  }

  /** The packed data. Nothing else uses their buffer. */
  finish(): Uint8Array<ArrayBuffer> {
    return this.#bytes.subarray(0, this.#at)
  }

  #reserve(length: number): void {
    if (this.#at + length <= this.#bytes.length) return
    const larger = new Uint8Array(Math.max(2 * this.#bytes.length, this.#at + length))
    larger.set(this.#bytes.subarray(0, this.#at))
    this.#bytes = larger
  }
}

/** Reads the data of a {@link Packer} in the same order. */
export class Unpacker {
  readonly #bytes: Uint8Array
  readonly #names: ByteText[] = []
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  integer(): number {
    let result = 0
    for (let factor = 1; ; factor *= 128) {
      const byte = this.#bytes[this.#at++]
      if (byte === undefined) throw new RangeError('the packed bytes are truncated')
      result += (byte & 127) * factor
      if (byte < 128) return result
    }
  }

  flag(): boolean {
    return this.integer() === 1
  }

  big(): bigint {
    const small = this.integer()
    return small === 0 ? bytesToBigInt(this.bytes()) : BigInt(small - 1)
  }

  bytes(): Uint8Array {
    return this.#bytes.subarray(this.#skip(), this.#at)
  }

  text(): ByteText {
    return textAt(this.#bytes, this.#skip(), this.#at)
  }

  name(): ByteText {
    return (this.#names[this.integer()] ??= this.text())
  }

  /** A copy, for an array of the type that was packed. */
  numbers(): ArrayBuffer {
    return new Uint8Array(this.bytes()).buffer
  }

  list<T>(unpack: () => T): T[] {
    const items: T[] = []
    for (let left = this.integer(); left > 0; left--) items.push(unpack())
    return items
  }

  /** Passes the next bytes, and returns their start. */
  #skip(): number {
    const length = this.integer()
    this.#at += length
    if (this.#at > this.#bytes.length) throw new RangeError('the packed bytes are truncated')
    return this.#at - length
  }
}
