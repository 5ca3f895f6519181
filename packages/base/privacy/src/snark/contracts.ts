/**
 * The contracts at the addresses 6, 7 and 8 (EIP-196, EIP-197), with which verifiers of SNARKs compute.
 * @module
 */
import { bigIntToBytes, bytesToText, fromHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import {
  bn254Add,
  bn254Coordinates,
  bn254Halves,
  bn254Multiply,
  bn254Pairing,
  bn254Scalar,
} from '@bcos-ts/crypto/internal/bn254'
import { type PrimeField, withScratch } from '../arithmetic/field.ts'
import { writePoint } from '../group/elements.ts'
import type { CurvePoint } from '../pairing/curve.ts'
import { unlessFull, wasmField } from '../wasm/wasm-field.ts'
import { AtePairing, type Lines, MODULUS, type Pair } from './ate-pairing.ts'

/** Inputs and results are those of `@bcos-ts/crypto/bn254`. `undefined` is a failure. */
export interface Bn254Contracts {
  readonly add: (input: Uint8Array) => Uint8Array | undefined
  readonly multiply: (input: Uint8Array) => Uint8Array | undefined
  readonly pairing: (input: Uint8Array) => Uint8Array | undefined
}

const PORTABLE: Bn254Contracts = { add: bn254Add, multiply: bn254Multiply, pairing: bn254Pairing }

/** For one thread of a node. The first call compiles WebAssembly, where the platform has it. */
export function createBn254Contracts(): Bn254Contracts {
  let engine: Bn254Contracts | undefined
  const contract = (name: keyof Bn254Contracts) => (given: Uint8Array) => {
    const input = bytesArgument(given, 'input')
    return unlessFull(
      () => (engine ??= createEngine())[name](input),
      () => PORTABLE[name](input),
    )
  }
  return { add: contract('add'), multiply: contract('multiply'), pairing: contract('pairing') }
}

function createEngine(): Bn254Contracts {
  const numbers = wasmField(MODULUS)
  return numbers === undefined ? PORTABLE : new ContractsOver(numbers)
}

const WORD = 32
const FIRST_BYTES = 2 * WORD
const PAIR_BYTES = 6 * WORD
/** Pairs that are in memory at once. Groth16 has four. */
const BATCH = 4
/** Verifiers pass the same points of their keys each time. The lines of a point take 250 KB. */
const LINES_KEPT = 32

export class ContractsOver<T> implements Bn254Contracts {
  readonly #numbers: PrimeField<T>
  readonly #ate: AtePairing<T>
  readonly #beforeLines: number
  readonly #keptLines = new Map<string, Lines<T> | 'invalid'>()

  constructor(numbers: PrimeField<T>) {
    this.#numbers = numbers
    this.#ate = new AtePairing(numbers)
    this.#beforeLines = numbers.mark()
  }

  add(input: Uint8Array): Uint8Array | undefined {
    const { first } = this.#ate
    return withScratch(this.#numbers, () => {
      let sum = first.infinity
      for (const point of [this.#pointAt(input, 0), this.#pointAt(input, FIRST_BYTES)]) {
        if (point === 'invalid') return undefined
        if (point !== undefined) sum = first.addAffine(sum, point, false)
      }
      return fromHex(writePoint(first, first.allAffine([sum])[0]))
    })
  }

  multiply(input: Uint8Array): Uint8Array | undefined {
    const { first } = this.#ate
    const numbers = this.#numbers
    return withScratch(numbers, () => {
      const point = this.#pointAt(input, 0)
      if (point === 'invalid') return undefined
      const { ofPoint, ofImage, beta } = bn254Halves(bn254Scalar(input))
      const image = point && { x: numbers.multiply(point.x, numbers.of(beta)), y: point.y }
      return fromHex(writePoint(first, first.sum([point, ofPoint], [image, ofImage])))
    })
  }

  pairing(input: Uint8Array): Uint8Array | undefined {
    if (input.length % PAIR_BYTES !== 0) return undefined
    const { target } = this.#ate
    const one = withScratch(this.#numbers, () => target.toHex(target.one))
    // As digits, the product outlives the memory of its batch.
    let product = one
    for (let at = 0; at < input.length; at += BATCH * PAIR_BYTES) {
      const next = this.#timesBatch(product, input.subarray(at, at + BATCH * PAIR_BYTES))
      if (next === undefined) return undefined
      product = next
    }
    const result = withScratch(this.#numbers, () =>
      target.toHex(this.#ate.finalPower(target.fromHex(product))),
    )
    return bigIntToBytes(result === one ? 1n : 0n, WORD)
  }

  #timesBatch(product: string, input: Uint8Array): string | undefined {
    const { target } = this.#ate
    if (this.#keptLines.size + BATCH > LINES_KEPT) {
      this.#keptLines.clear()
      this.#numbers.release(this.#beforeLines)
    }
    const allLines = Array.from({ length: input.length / PAIR_BYTES }, (_, i) =>
      this.#linesOf(input.subarray(i * PAIR_BYTES + FIRST_BYTES, (i + 1) * PAIR_BYTES)),
    )
    return withScratch(this.#numbers, () => {
      const pairs: Pair<T>[] = []
      for (const [i, lines] of allLines.entries()) {
        const point = this.#pointAt(input, i * PAIR_BYTES)
        if (point === 'invalid' || lines === 'invalid') return undefined
        // A pairing with infinity is one.
        if (point !== undefined && lines !== undefined) pairs.push({ point, lines })
      }
      return target.toHex(target.multiply(target.fromHex(product), this.#ate.millerProduct(pairs)))
    })
  }

  /** A point of the first group. */
  #pointAt(input: Uint8Array, at: number): CurvePoint<T> | 'invalid' {
    const parts = bn254Coordinates(input, at, 2)
    if (typeof parts === 'string') return parts === 'infinity' ? undefined : parts
    const point = { x: this.#numbers.of(parts[0]!), y: this.#numbers.of(parts[1]!) }
    return this.#ate.first.has(point) ? point : 'invalid'
  }

  /** For a point of the second group; `undefined` for infinity. */
  #linesOf(bytes: Uint8Array): Lines<T> | 'invalid' | undefined {
    const key = bytesToText(bytes)
    const lines = this.#keptLines.get(key) ?? this.#computeLines(bytes)
    if (lines !== undefined) this.#keptLines.set(key, lines)
    return lines
  }

  #computeLines(bytes: Uint8Array): Lines<T> | 'invalid' | undefined {
    const parts = bn254Coordinates(bytes, 0, 4)
    if (typeof parts === 'string') return parts === 'infinity' ? undefined : parts
    const part = (i: number): T => this.#numbers.of(parts[i]!)
    const point = { x: { re: part(1), im: part(0) }, y: { re: part(3), im: part(2) } }
    if (!this.#ate.second.has(point)) return 'invalid'
    return this.#ate.linesOf(point) ?? 'invalid'
  }
}
