import { Buffer } from 'node:buffer'
import { createPrivateKey, createPublicKey, getCurves } from 'node:crypto'
import { bigIntToBytes, equalBytes, fromHex } from '@bcos-ts/common'
import * as der from '../der/write.ts'
import type { Sm2Multiplier } from '../sm2-encryption.ts'
import { plainSm2Key, sm2SecretArgument } from '../sm2-forms.ts'
import { Sm2Point } from '../sm2.ts'
import { sm3 } from '../sm3.ts'
import { opensslSm2PublicKey } from './openssl-sm2.ts'
import { opensslSm3 } from './openssl-sm3.ts'

const PRIME_FIELD = '1.2.840.10045.1.1'
const POINT_BYTES = 64

/**
 * Multiplication by Node's OpenSSL, five times as fast as portable code; `undefined` if it was built without SM2.
 *
 * OpenSSL computes the public key of a secret key as a multiple of the generator. Here the parameters of the curve name
 * the given point as their generator, so that the public key is the product. It takes the same steps for every secret.
 */
export function opensslSm2Multiplier(): Sm2Multiplier | undefined {
  if (!getCurves().includes('SM2')) return undefined
  const { p, a, b, n } = Sm2Point.CURVE()
  const field = der.sequence(der.oid(PRIME_FIELD), der.integer(p))
  const equation = der.sequence(
    der.octetString(bigIntToBytes(a, 32)),
    der.octetString(bigIntToBytes(b, 32)),
  )
  const order = [der.integer(n), der.integer(1)]

  const multiplier: Sm2Multiplier = {
    publicKey: opensslSm2PublicKey,
    hash: opensslSm3()?.hash ?? sm3,
    multiply(publicKey, secretKey) {
      secretKey = sm2SecretArgument(secretKey)
      const point = plainSm2Key(publicKey)
      if (point === undefined) return undefined
      const generator = der.octetString(Uint8Array.of(4, ...point))
      const parameters = der.sequence(der.integer(1), field, equation, generator, ...order)
      const key = der.sequence(
        der.integer(1),
        der.octetString(secretKey),
        der.explicit(0, parameters),
      )
      try {
        // OpenSSL reads SEC 1 in half the time of PKCS#8.
        const secret = createPrivateKey({ key: Buffer.from(key), format: 'der', type: 'sec1' })
        const info = createPublicKey(secret).export({ format: 'der', type: 'spki' })
        return new Uint8Array(info.subarray(-POINT_BYTES))
      } catch {
        // OpenSSL refuses a point that is not on the curve.
        return undefined
      }
    },
  }
  return isRight(multiplier) ? multiplier : undefined
}

/** Known answers for the self-test: the public key of the secret with 32 bytes of 3, and its product with 32 bytes of 5. */
const KNOWN = {
  point: fromHex(
    '40780b260056d01aabd6b99c5e38f7308c978dc3ce6abae71491653fdf2415176da5b6041cc3df86138e44587649a9fac2d02ee107eb7e238e9de08ab936a76f',
  ),
  product: fromHex(
    '88b0102d762a532cdb4fc281f80a9c9d52f1223eab7716005079cc0f0536334ea417a68fa752564ecb08ac6bb76e614915c9951e9b3339d126f8972ad4990386',
  ),
}

/** Whether a multiplier gives the known answers. Some builds of OpenSSL refuse parameters of curves. */
function isRight({ publicKey, multiply }: Sm2Multiplier): boolean {
  try {
    const point = publicKey(new Uint8Array(32).fill(3))
    const product = multiply(point, new Uint8Array(32).fill(5))
    return (
      equalBytes(point, KNOWN.point) && product !== undefined && equalBytes(product, KNOWN.product)
    )
  } catch {
    return false
  }
}
