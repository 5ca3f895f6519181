/**
 * The hash and the cipher of recovery files, backups and readings, in both suites (protocol/recovery §1).
 * @module
 */
import { createCipheriv, createDecipheriv, createHash, createHmac } from 'node:crypto'
import { concatBytes, EMPTY_BYTES, utf8 } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { nodeSm4Gcm } from '@bcos-ts/crypto/node'

const HASHES: Readonly<Record<SuiteName, string>> = { standard: 'sha256', guomi: 'sm3' }
const TAG_BYTES = 16
const SM4_KEY_BYTES = 16
/** Each key encrypts one message, so the nonce is constant. */
const NONCE = new Uint8Array(12)

let sm4Gcm: ReturnType<typeof nodeSm4Gcm> | undefined
const sm4With = (key: Uint8Array) => (sm4Gcm ??= nodeSm4Gcm()).withKey(key.slice(0, SM4_KEY_BYTES))

/** In hexadecimal digits. */
export function hashOf(suite: SuiteName, bytes: Uint8Array): string {
  return createHash(HASHES[suite]).update(bytes).digest('hex')
}

/** The HMAC of a label, a zero byte and some bytes. It serves as a key or as a tag. */
export function derive(
  suite: SuiteName,
  secret: Uint8Array,
  label: string,
  bytes: Uint8Array = EMPTY_BYTES,
): Uint8Array {
  return new Uint8Array(
    createHmac(HASHES[suite], secret)
      .update(utf8(`${label}\0`))
      .update(bytes)
      .digest(),
  )
}

/** Never use a key for two messages. */
export function seal(suite: SuiteName, key: Uint8Array, plain: Uint8Array): Uint8Array {
  if (suite === 'guomi') return sm4With(key).seal(NONCE, plain, EMPTY_BYTES)
  const cipher = createCipheriv('aes-256-gcm', key, NONCE)
  return concatBytes(cipher.update(plain), cipher.final(), cipher.getAuthTag())
}

/** Returns `undefined` for another key, and for changed bytes. */
export function unseal(
  suite: SuiteName,
  key: Uint8Array,
  sealed: Uint8Array,
): Uint8Array | undefined {
  try {
    if (suite === 'guomi') return sm4With(key).open(NONCE, sealed, EMPTY_BYTES)
    const cipher = createDecipheriv('aes-256-gcm', key, NONCE, { authTagLength: TAG_BYTES })
    cipher.setAuthTag(sealed.subarray(-TAG_BYTES))
    return concatBytes(cipher.update(sealed.subarray(0, -TAG_BYTES)), cipher.final())
  } catch {
    return undefined
  }
}
