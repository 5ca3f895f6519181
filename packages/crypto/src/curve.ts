import { bytesToBigInt } from '@bcos-ts/common'
import type { Curve } from '@bcos-ts/common/crypto'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { assertChoice } from './arguments.ts'
import { OID } from './der/oid.ts'
import { assertEcdsaSecretKey } from './secp256k1.ts'
import { assertSm2SecretKey, Sm2Point } from './sm2.ts'
import type { SuiteName } from './suite.ts'

export type { Curve }

export const CURVES: readonly Curve[] = ['secp256k1', 'sm2']

/** The curve of account and node keys of a suite. */
export function curveOf(suite: SuiteName): Curve {
  assertChoice(suite, 'suite', ['standard', 'guomi'])
  return suite === 'standard' ? 'secp256k1' : 'sm2'
}

export function curveOid(curve: Curve): string {
  assertChoice(curve, 'curve', CURVES)
  return OID[curve]
}

export function curveOfOid(oid: string): Curve | undefined {
  if (oid === OID.secp256k1) return 'secp256k1'
  return oid === OID.sm2 ? 'sm2' : undefined
}

/**
 * Number of public keys that are computed without a table of multiples. A table makes keys faster, but building it takes as long as this
 * many keys, and most programs need fewer.
 */
const KEYS_WITHOUT_TABLE = 10
const keyCounts: Record<Curve, number> = { secp256k1: 0, sm2: 0 }

/** The public key X || Y of a secret key. Throws `CRYPTO_INVALID_KEY`. */
export function publicKeyOf(curve: Curve, secretKey: Uint8Array): Uint8Array {
  assertChoice(curve, 'curve', CURVES)
  if (curve === 'secp256k1') assertEcdsaSecretKey(secretKey)
  else assertSm2SecretKey(secretKey)
  const Point = curve === 'secp256k1' ? secp256k1.Point : Sm2Point
  // The first keys use a copy of the generator, which has no table of multiples and builds none.
  const generator =
    keyCounts[curve]++ < KEYS_WITHOUT_TABLE ? Point.fromAffine(Point.BASE.toAffine()) : Point.BASE
  return generator.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
}
