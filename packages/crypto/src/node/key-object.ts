import { Buffer } from 'node:buffer'
import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'

/** The same memory as a Buffer, as the types of `node:crypto` require. */
function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}

/** Imports a public key. Throws the error of OpenSSL for an invalid SubjectPublicKeyInfo. */
export function publicKeyObject(spki: Uint8Array): KeyObject {
  return createPublicKey({ key: asBuffer(spki), format: 'der', type: 'spki' })
}

/** Imports a private key. Throws the error of OpenSSL for an invalid PKCS#8 key. */
export function privateKeyObject(pkcs8: Uint8Array): KeyObject {
  return createPrivateKey({ key: asBuffer(pkcs8), format: 'der', type: 'pkcs8' })
}
