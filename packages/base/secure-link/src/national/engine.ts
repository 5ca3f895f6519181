/**
 * The fastest algorithms that work here: OpenSSL and WebAssembly, otherwise portable code. Each is created at its first use,
 * so that programs without national TLS do not pay for it.
 * @module
 */
import {
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  getCiphers,
  getHashes,
} from 'node:crypto'
import { nodeSm4Gcm, opensslSm2, opensslSm2Multiplier } from '@bcos-ts/crypto/internal/node'
import { type Sm4CbcDecryption, wasmSm2, wasmSm4CbcDecryption } from '@bcos-ts/crypto/internal/wasm'
import type { HandshakeEngine, RecordEngine } from './engine-ports.ts'
import { portableEngine, portableHandshakeEngine } from './portable-engine.ts'

function once<T>(create: () => T): () => T {
  let created: { readonly value: T } | undefined
  return () => (created ??= { value: create() }).value
}

/** A plain view: slices of a Buffer share memory, those of Uint8Array are copies. */
function plainly(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
}

const gcm = once(nodeSm4Gcm)
const cbcDecryption = once(wasmSm4CbcDecryption)
const decryptions = new WeakMap<Uint8Array, Sm4CbcDecryption>()

/** Decryption in WebAssembly, which processes many blocks at once. A connection has one key for all records. */
function decryptionOf(key: Uint8Array): Sm4CbcDecryption | undefined {
  const kept = decryptions.get(key)
  if (kept !== undefined) return kept
  const created = cbcDecryption()?.(key)
  if (created !== undefined) decryptions.set(key, created)
  return created
}

const openssl: RecordEngine = {
  hash: (bytes) => plainly(createHash('sm3').update(bytes).digest()),
  hmac(key, ...parts) {
    const mac = createHmac('sm3', key)
    for (const part of parts) mac.update(part)
    return plainly(mac.digest())
  },
  encryptCbc: (key, iv, plain) =>
    plainly(createCipheriv('sm4-cbc', key, iv).setAutoPadding(false).update(plain)),
  decryptCbc: (key, iv, cipherText) =>
    decryptionOf(key)?.(iv, cipherText) ??
    plainly(createDecipheriv('sm4-cbc', key, iv).setAutoPadding(false).update(cipherText)),
  get gcm() {
    return gcm()
  },
}

export const fastestEngine: RecordEngine =
  getHashes().includes('sm3') && getCiphers().includes('sm4-cbc') ? openssl : portableEngine

export const fastestHandshakeEngine: () => HandshakeEngine = once(() => {
  const native = opensslSm2()
  const { verifier, multiplier } = portableHandshakeEngine
  return {
    ...portableHandshakeEngine,
    ...(native && { sign: (message, keys) => native.sign(message, keys) }),
    verifier: wasmSm2() ?? native ?? verifier,
    multiplier: opensslSm2Multiplier() ?? multiplier,
  }
})
