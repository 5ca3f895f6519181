import { Buffer } from 'node:buffer'
import { utf8 } from '@bcos-ts/common'

const DIGITS = utf8('0123456789abcdef')

/** Writes text into memory that has room for it. */
export class TextWriter {
  memory: Buffer
  at = 0

  constructor(capacity: number) {
    this.memory = Buffer.allocUnsafe(capacity)
  }

  resize(capacity: number): void {
    const old = this.memory
    this.memory = Buffer.allocUnsafe(capacity)
    old.copy(this.memory, 0, 0, this.at)
  }

  raw(bytes: Uint8Array): this {
    this.memory.set(bytes, this.at)
    this.at += bytes.length
    return this
  }

  utf8(text: string): void {
    this.at += this.memory.write(text, this.at)
  }

  ascii(text: string): void {
    const { memory, at } = this
    for (let i = 0; i < text.length; i++) memory[at + i] = text.charCodeAt(i)
    this.at += text.length
  }

  hex(bytes: Uint8Array, start = 0, end: number = bytes.length): void {
    const { memory } = this
    // Most bytes of blooms and of arguments are zero.
    Uint8Array.prototype.fill.call(memory, DIGITS[0]!, this.at, this.at + 2 * (end - start))
    for (let i = start, { at } = this; i < end; i++, at += 2) {
      const byte = bytes[i]!
      if (byte === 0) continue
      memory[at] = DIGITS[byte >> 4]!
      memory[at + 1] = DIGITS[byte & 15]!
    }
    this.at += 2 * (end - start)
  }

  /** Writes a number in hexadecimal digits, without leading zeros. */
  quantity(value: number | bigint): void {
    const small = Number(value)
    if (small > 0xffff_ffff) return this.ascii(value.toString(16))
    for (let shift = (31 - Math.clz32(small | 1)) & ~3; shift >= 0; shift -= 4)
      this.memory[this.at++] = DIGITS[(small >>> shift) & 15]!
  }
}
