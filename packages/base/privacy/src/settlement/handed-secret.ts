/**
 * Encrypts a secret of 32 bytes for the holder of a viewing key.
 * @module
 */
import { concatBytes, utf8 } from '@bcos-ts/common'
import { POINT_BYTES } from '@bcos-ts/protocol/internal/hidden'
import { createViewingKey, publicViewingKey } from '../hidden/keys.ts'
import { masked, sharedSecret } from './key-ring.ts'

const PURPOSE = 'handed secret'

/** A new public key, followed by the masked secret. */
export function handSecret(secret: Uint8Array, reader: Uint8Array): Uint8Array {
  const key = createViewingKey()
  const mask = sharedSecret(key, reader, utf8(PURPOSE))
  return concatBytes(publicViewingKey(key), masked(secret, mask))
}

/** Another key gives other bytes, so the caller must check the result. */
export function takeSecret(handed: Uint8Array, viewingKey: Uint8Array): Uint8Array {
  const mask = sharedSecret(viewingKey, handed.subarray(0, POINT_BYTES), utf8(PURPOSE))
  return masked(handed.subarray(POINT_BYTES), mask)
}
