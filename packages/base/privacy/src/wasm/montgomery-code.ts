/**
 * Writes WebAssembly for arithmetic modulo one odd number (Montgomery, Math. Comp. 1985). Each group has a modulus of its own, so
 * the code is made at run time: the limbs of the modulus become constants, and those of a result stay in variables.
 * @module
 */
import { Residues } from '../arithmetic/residues.ts'
import {
  advance,
  and,
  type Code,
  constant,
  doWhile,
  encodeModule,
  get,
  isAtLeast,
  isBelow,
  load,
  minus,
  plus,
  type Procedure,
  set,
  shiftSigned,
  shiftUnsigned,
  store,
  times,
  when,
} from './encoding.ts'
import { type LimbLayout, layoutFor, limbsOf } from './limbs.ts'

/** Arguments are addresses of numbers from 0 to `modulus - 1`. */
export interface MontgomeryExports {
  readonly memory: { readonly buffer: ArrayBuffer; grow(pages: number): number }
  readonly add: (result: number, a: number, b: number) => void
  readonly subtract: (result: number, a: number, b: number) => void
  /** a·b / R */
  readonly multiply: (result: number, a: number, b: number) => void
  /** (a·b + c·d) / R */
  readonly sumOfProducts: (
    ...addresses: [result: number, a: number, b: number, c: number, d: number]
  ) => void
}

/** Parameters. */
const [RESULT, A, B, C, D] = [0, 1, 2, 3, 4]

export function montgomeryModule(modulus: bigint): Uint8Array {
  return encodeModule({
    add: new Writer(modulus, 3).sum(),
    subtract: new Writer(modulus, 3).difference(),
    multiply: new Writer(modulus, 3).products([A, B]),
    sumOfProducts: new Writer(modulus, 5).products([A, B], [C, D]),
  })
}

/** Writes one procedure. The first variables after the parameters are the limbs of its result. */
class Writer {
  readonly #modulus: bigint
  readonly #layout: LimbLayout
  readonly #modulusLimbs: readonly number[]
  readonly #parameters: number
  #variables: number

  constructor(modulus: bigint, parameters: number) {
    this.#modulus = modulus
    this.#layout = layoutFor(modulus)
    this.#modulusLimbs = limbsOf(modulus, this.#layout)
    this.#parameters = parameters
    this.#variables = this.#layout.count
  }

  sum(): Procedure {
    const excess = this.#assign((i) => minus(plus(load(A, i), load(B, i)), this.#ofModulus(i)))
    return this.#procedure(excess, this.#raiseNegative())
  }

  difference(): Procedure {
    const difference = this.#assign((i) => minus(load(A, i), load(B, i)))
    return this.#procedure(difference, this.#raiseNegative())
  }

  /**
   * Each round adds one limb of each left factor times its right factor, adds the multiple of the modulus that clears the lowest
   * limb, and drops that limb. The result is below twice the modulus.
   */
  products(...pairs: readonly (readonly [left: number, right: number])[]): Procedure {
    const { bits, count } = this.#layout
    const inverse = Number(new Residues(2n ** BigInt(bits)).invert(-this.#modulus))
    const [rounds, lowest, multiple] = [this.#variable(), this.#variable(), this.#variable()]
    const factors = pairs.map(([left, right]) => ({ left, right, limb: this.#variable() }))
    const column = (i: number): Code =>
      factors.reduce(
        (sum, { limb, right }) => plus(sum, times(get(limb), load(right, i))),
        this.#limb(i),
      )
    const cleared = (sum: Code, i: number): Code =>
      plus(sum, times(get(multiple), this.#ofModulus(i)))
    const carry = shiftUnsigned(cleared(get(lowest), 0), constant(bits))
    const round = [
      ...factors.flatMap(({ left, limb }) => set(limb, load(left, 0)).concat(advance(left))),
      ...set(lowest, column(0)),
      ...set(multiple, this.#low(times(get(lowest), constant(inverse)))),
      ...this.#each((i) =>
        this.#setLimb(i, i + 1 < count ? cleared(column(i + 1), i + 1) : constant(0)),
      ),
      ...this.#setLimb(0, plus(this.#limb(0), carry)),
      ...set(rounds, plus(get(rounds), constant(1))),
    ]
    return this.#procedure(
      doWhile(round, isBelow(get(rounds), constant(count))),
      this.#assign((i) => this.#limb(i), shiftUnsigned),
      this.#lowerExcess(),
    )
  }

  /** Subtracts the modulus from a result that is not below it. Mostly, the highest limb shows that there is no need. */
  #lowerExcess(): Code {
    const top = this.#layout.count - 1
    return when(isAtLeast(this.#limb(top), this.#ofModulus(top)), [
      ...this.#assign((i) => minus(this.#limb(i), this.#ofModulus(i))),
      ...this.#raiseNegative(),
    ])
  }

  /** Adds the modulus to a negative result. */
  #raiseNegative(): Code {
    const isNegative = isBelow(this.#limb(this.#layout.count - 1), constant(0))
    return when(
      isNegative,
      this.#assign((i) => plus(this.#limb(i), this.#ofModulus(i))),
    )
  }

  /** Sets all limbs, and passes their carries on. The highest limb keeps its carry, and with it the sign. */
  #assign(valueOf: (i: number) => Code, shift = shiftSigned): Code {
    return this.#each((i) => {
      if (i === 0) return this.#setLimb(0, valueOf(0))
      const below = this.#limb(i - 1)
      return [
        ...this.#setLimb(i, plus(valueOf(i), shift(below, constant(this.#layout.bits)))),
        ...this.#setLimb(i - 1, this.#low(below)),
      ]
    })
  }

  #procedure(...steps: readonly Code[]): Procedure {
    const body = [...steps.flat(), ...this.#each((i) => store(RESULT, i, this.#limb(i)))]
    return { parameters: this.#parameters, variables: this.#variables, body }
  }

  #each(statement: (i: number) => Code): Code {
    return this.#modulusLimbs.flatMap((_, i) => statement(i))
  }

  /** A new variable, which starts as 0. */
  #variable(): number {
    return this.#parameters + this.#variables++
  }

  #limb(i: number): Code {
    return get(this.#parameters + i)
  }

  #setLimb(i: number, value: Code): Code {
    return set(this.#parameters + i, value)
  }

  #ofModulus(i: number): Code {
    return constant(this.#modulusLimbs[i] ?? 0)
  }

  #low(value: Code): Code {
    return and(value, constant(2 ** this.#layout.bits - 1))
  }
}
