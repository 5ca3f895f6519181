import { bytesToBigInt, type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import {
  BASE,
  ORDER,
  pointBytes,
  randomScalar,
  SCALAR_BYTES,
  scalarBytes,
  times,
} from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'

/** A new viewing key, 32 bytes. It reads and proves balances; the account's own key signs transactions. */
export function createViewingKey(random: RandomSource = systemRandom): Uint8Array {
  return scalarBytes(randomScalar(random))
}

/** The public key to a viewing key, 33 bytes. Throws `PRIVACY_INVALID_INPUT`. */
export function publicViewingKey(viewingKey: Uint8Array): Uint8Array {
  return pointBytes(times(BASE, secretOf(viewingKey)))
}

/** Throws `PRIVACY_INVALID_INPUT`. */
export function secretOf(viewingKey: Uint8Array): bigint {
  viewingKey = bytesArgument(viewingKey, 'viewingKey')
  const secret = bytesToBigInt(viewingKey)
  if (viewingKey.length === SCALAR_BYTES && secret > 0n && secret < ORDER) return secret
  throw new InvalidPrivacyInputError('viewing key', 'it is not a private key of 32 bytes')
}
