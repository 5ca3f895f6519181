import type { Multiplicative } from './power.ts'

/** A field, with its elements as hexadecimal digits of a fixed count. */
export interface Field<T> extends Multiplicative<T> {
  readonly zero: T
  /** Number of hexadecimal digits of an element. */
  readonly digits: number
  add(a: T, b: T): T
  subtract(a: T, b: T): T
  /** a·b + c·d. In the integers modulo a prime, it takes one reduction. */
  sumOfProducts(a: T, b: T, c: T, d: T): T
  /** Zero for zero. */
  invert(a: T): T
  isZero(a: T): boolean
  toHex(a: T): string
  /** Takes `digits` hexadecimal digits of either case. Larger numbers are reduced. */
  fromHex(text: string): T
}

/** The integers modulo a prime, as BigInt or in WebAssembly. Both give the same values. */
export interface PrimeField<T> extends Field<T> {
  readonly modulus: bigint
  of(value: bigint): T
  /** The value from 0 to `modulus - 1`. */
  normal(a: T): bigint
  /** 52 bits that depend only on the value, for hash tables. Each implementation has its own. */
  fingerprint(a: T): number
  mark(): number
  /** Frees the elements that were made since `mark()`. They must not be used again. */
  release(mark: number): void
}

/** Frees the elements that `compute` makes. Its result must not contain any. */
export function withScratch<T, TResult>(field: PrimeField<T>, compute: () => TResult): TResult {
  const mark = field.mark()
  try {
    return compute()
  } finally {
    field.release(mark)
  }
}

export function twice<T>(field: Field<T>, value: T): T {
  return field.add(value, value)
}

export function negative<T>(field: Field<T>, value: T): T {
  return field.subtract(field.zero, value)
}
