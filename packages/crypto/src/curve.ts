import type { Curve } from '@bcos-ts/common/crypto'
import { OID } from './der/oid.ts'
import { portableEcdsa } from './secp256k1.ts'
import { portableSm2 } from './sm2.ts'
import type { SuiteName } from './suite.ts'

export type { Curve }

/** The curve of account and node keys of a suite. */
export function curveOf(suite: SuiteName): Curve {
  return suite === 'standard' ? 'secp256k1' : 'sm2'
}

export function curveOid(curve: Curve): string {
  return OID[curve]
}

export function curveOfOid(oid: string): Curve | undefined {
  if (oid === OID.secp256k1) return 'secp256k1'
  return oid === OID.sm2 ? 'sm2' : undefined
}

/** X || Y of a secret key. Throws `CRYPTO_INVALID_KEY`. */
export function publicKeyOf(curve: Curve, secretKey: Uint8Array): Uint8Array {
  return curve === 'secp256k1'
    ? portableEcdsa.publicKey(secretKey)
    : portableSm2.publicKey(secretKey)
}
