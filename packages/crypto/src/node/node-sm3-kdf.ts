import { createHmac } from 'node:crypto'
import { type Sm3Kdf, sm3KdfOf } from '../key-derivation.ts'
import { portableSm3Kdf } from '../sm3-kdf.ts'
import { opensslSm3 } from './openssl-sm3.ts'

function hmac(key: Uint8Array, message: Uint8Array): Uint8Array {
  return new Uint8Array(createHmac('sm3', key).update(message).digest())
}

/** HMAC, HKDF and the key derivation of SM2 in OpenSSL, or in portable code if OpenSSL lacks SM3. */
export function nodeSm3Kdf(): Sm3Kdf {
  const sm3 = opensslSm3()
  return sm3 === undefined ? portableSm3Kdf : sm3KdfOf(sm3.engine, sm3.hash, hmac)
}
