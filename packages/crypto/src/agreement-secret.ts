/**
 * The computation of the SM2 key agreement (GB/T 32918.3-2016 §6.1), for `./sm2-agreement` and for national TLS.
 * @module
 */
import { bigIntToBytes, bytesToBigInt } from '@bcos-ts/common'
import { agreementScalar } from './agreement-scalar.ts'
import type { Sm2Multiplier } from './sm2-encryption.ts'
import { type Sm2KeyPair, sm2PointOf } from './sm2.ts'

/** The two keys of one side. Public keys are X || Y. */
export interface AgreementKeys<TKey> {
  readonly static: TKey
  readonly ephemeral: TKey
}

/** The reduced X of an ephemeral point in the key agreement: 2^127 plus the lower 127 bits of X. */
function reduced(publicKey: Uint8Array): bigint {
  const half = 1n << 127n
  return half + (bytesToBigInt(publicKey.subarray(0, 32)) & (half - 1n))
}

/** X || Y of the point that both sides compute; `undefined` if a key of the peer is no point, or the result is infinity. */
export function agreedPoint(
  own: AgreementKeys<Sm2KeyPair>,
  peer: AgreementKeys<Uint8Array>,
  { multiply }: Pick<Sm2Multiplier, 'multiply'>,
): Uint8Array | undefined {
  const product = multiply(peer.ephemeral, bigIntToBytes(reduced(peer.ephemeral), 32))
  const part = product && sm2PointOf(product)
  const theirs = part && sm2PointOf(peer.static)?.add(part)
  if (theirs === undefined || theirs.is0()) return undefined
  const { secretKey, publicKey } = own.ephemeral
  const scalar = agreementScalar(own.static.secretKey, secretKey, reduced(publicKey))
  return scalar && multiply(theirs.toBytes(false).subarray(1), scalar)
}
