import { systemRandom } from '@bcos-ts/common'
import { randomInteger } from './integer.ts'
import type { Residues } from './residues.ts'

/**
 * The inverse of a secret, or 0 if it has none. The steps of Euclid's algorithm depend on its input, so it gets the product
 * of the secret and a random number.
 */
export function invertBlinded(residues: Residues, secret: bigint): bigint {
  for (;;) {
    const blinding = randomInteger(systemRandom, residues.modulus)
    const inverse = residues.invert(secret * blinding)
    if (inverse !== 0n) return residues.normal(inverse * blinding)
    if (residues.modulus === 1n || residues.invert(blinding) !== 0n) return 0n
  }
}
