/**
 * Integers modulo an odd number in WebAssembly. Never for keys: the time depends on the numbers, and they stay in memory.
 * @module
 */
import type { PrimeField } from '../arithmetic/field.ts'
import { Residues } from '../arithmetic/residues.ts'
import { WORD_BYTES } from './encoding.ts'
import { type LimbLayout, layoutFor, limbsOf, valueOfLimbs } from './limbs.ts'
import { type MontgomeryExports, montgomeryModule } from './montgomery-code.ts'

declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object
  readonly Instance: new (module: object) => { readonly exports: MontgomeryExports }
}

const PAGE_BYTES = 2 ** 16
/** A group signature with the sizes of 2.x needs a few megabytes. */
const MEMORY_MAX = 2 ** 25

/** `undefined` where the platform has no WebAssembly or forbids it. */
export function wasmField(modulus: bigint): PrimeField<number> | undefined {
  try {
    const module = new WebAssembly.Module(montgomeryModule(modulus))
    return new WasmField(modulus, new WebAssembly.Instance(module).exports)
  } catch {
    return undefined
  }
}

/** The result of `fast`, or that of `portable` if a field in WebAssembly gets no more memory. */
export function unlessFull<T>(fast: () => T, portable: () => T): T {
  try {
    return fast()
  } catch (error) {
    if (error instanceof RangeError) return portable()
    throw error
  }
}

/** An element x is the address of the limbs of x·R. Each result gets the next free address, and never changes. */
class WasmField implements PrimeField<number> {
  readonly modulus: bigint
  readonly digits: number
  readonly zero: number
  readonly one: number
  readonly #integers: Residues
  readonly #layout: LimbLayout
  readonly #code: MontgomeryExports
  /** Products with these two lead from x to x·R and back. */
  readonly #squareOfR: number
  readonly #plainOne: number
  #words: Int32Array
  #free = 0
  #end = PAGE_BYTES

  constructor(modulus: bigint, code: MontgomeryExports) {
    this.modulus = modulus
    this.#integers = new Residues(modulus)
    this.digits = this.#integers.digits
    this.#layout = layoutFor(modulus)
    // Properties of an ordinary object are read faster than exports.
    this.#code = { ...code }
    this.#words = new Int32Array(code.memory.buffer)
    this.#squareOfR = this.#write(4n ** BigInt(this.#layout.bits * this.#layout.count))
    this.#plainOne = this.#write(1n)
    this.zero = this.of(0n)
    this.one = this.of(1n)
  }

  mark(): number {
    return this.#free
  }

  release(mark: number): void {
    this.#free = mark
  }

  of(value: bigint): number {
    return this.multiply(this.#write(value), this.#squareOfR)
  }

  normal(a: number): bigint {
    const at = this.multiply(a, this.#plainOne) / WORD_BYTES
    return valueOfLimbs(this.#words.subarray(at, at + this.#layout.count), this.#layout)
  }

  fingerprint(a: number): number {
    const at = a / WORD_BYTES
    const high = this.#layout.count > 1 ? (this.#words[at + 1] ?? 0) : 0
    return (this.#words[at] ?? 0) + 2 ** 29 * (high & (2 ** 23 - 1))
  }

  add(a: number, b: number): number {
    const result = this.#allocate()
    this.#code.add(result, a, b)
    return result
  }

  subtract(a: number, b: number): number {
    const result = this.#allocate()
    this.#code.subtract(result, a, b)
    return result
  }

  multiply(a: number, b: number): number {
    const result = this.#allocate()
    this.#code.multiply(result, a, b)
    return result
  }

  square(a: number): number {
    return this.multiply(a, a)
  }

  sumOfProducts(a: number, b: number, c: number, d: number): number {
    const result = this.#allocate()
    this.#code.sumOfProducts(result, a, b, c, d)
    return result
  }

  invert(a: number): number {
    return this.of(this.#integers.invert(this.normal(a)))
  }

  isZero(a: number): boolean {
    for (let i = 0; i < this.#layout.count; i++) {
      if (this.#words[a / WORD_BYTES + i] !== 0) return false
    }
    return true
  }

  toHex(a: number): string {
    return this.#integers.toHex(this.normal(a))
  }

  fromHex(text: string): number {
    return this.of(this.#integers.fromHex(text))
  }

  #write(value: bigint): number {
    const result = this.#allocate()
    this.#words.set(limbsOf(this.#integers.normal(value), this.#layout), result / WORD_BYTES)
    return result
  }

  #allocate(): number {
    const address = this.#free
    const next = address + WORD_BYTES * this.#layout.count
    if (next > this.#end) this.#grow()
    this.#free = next
    return address
  }

  /** Throws `RangeError` at the limit, as the platform does when it has no memory. */
  #grow(): void {
    if (this.#end >= MEMORY_MAX) throw new RangeError('the memory of the field is full')
    const { memory } = this.#code
    memory.grow(this.#end / PAGE_BYTES)
    this.#end *= 2
    this.#words = new Int32Array(memory.buffer)
  }
}
