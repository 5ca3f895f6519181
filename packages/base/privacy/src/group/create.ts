import type { RandomSource } from '@bcos-ts/common'
import { isPrime, randomInteger } from '../arithmetic/integer.ts'
import { Residues } from '../arithmetic/residues.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { writeParameters } from '../pairing/parameters.ts'
import { TypeA } from '../pairing/type-a.ts'

/** Sizes of a pairing of type a. */
export interface PairingSize {
  /** Bits of the order of its groups. @default 256 */
  readonly orderBits?: number
  /** Bits of the numbers in its points. @default 1024 */
  readonly fieldBits?: number
}

export interface CreatedPairing {
  readonly pairing: TypeA<bigint>
  /** In the format of the contract. */
  readonly text: string
}

/** Below, a message of 32 characters does not fit, and discrete logarithms are easy. */
const FIELD_BITS_MIN = 512
const FIELD_BITS_MAX = 2048

/** Creates a pairing: a prime order with three binary digits, and the first suitable field for it. */
export function createPairing(
  { orderBits = 256, fieldBits = 1024 }: PairingSize,
  random: RandomSource,
): CreatedPairing {
  if (orderBits < 160 || fieldBits < FIELD_BITS_MIN || fieldBits > FIELD_BITS_MAX) {
    throw new InvalidPrivacyInputError('size of a group', 'use 160 bits or more, and 512 to 2048')
  }
  const { order, ...exponents } = sparsePrime(orderBits)
  const smallest = 2n ** BigInt(fieldBits - 1) / order / 12n + 1n
  let cofactor = 12n * (smallest + randomInteger(random, smallest))
  while (!isPrime(cofactor * order - 1n)) cofactor += 12n
  const q = cofactor * order - 1n
  return {
    pairing: new TypeA(new Residues(q), { order, cofactor, lastDigit: exponents.sign0 }),
    text: writeParameters('a', { q, h: cofactor, r: order, ...exponents }),
  }
}

interface SparsePrime {
  readonly order: bigint
  readonly exp2: bigint
  readonly exp1: bigint
  readonly sign1: bigint
  readonly sign0: bigint
}

/** The first prime of the form 2^exp2 ± 2^exp1 ± 1 with this number of bits. */
function sparsePrime(bits: number): SparsePrime {
  for (let exp1 = 1n; exp1 < BigInt(bits - 1); exp1++) {
    for (const [sign1, sign0] of SIGNS) {
      const exp2 = BigInt(sign1 > 0n ? bits - 1 : bits)
      const order = 2n ** exp2 + sign1 * 2n ** exp1 + sign0
      if (isPrime(order)) return { order, exp2, exp1, sign1, sign0 }
    }
  }
  throw new InvalidPrivacyInputError('size of a group', `there is no order with ${bits} bits`)
}

const SIGNS = [
  [1n, 1n],
  [1n, -1n],
  [-1n, 1n],
  [-1n, -1n],
] as const
