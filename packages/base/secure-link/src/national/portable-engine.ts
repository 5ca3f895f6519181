/**
 * Algorithms of a link in portable code: the reference for other engines, and the fallback.
 * @module
 */
import { portableSm2, signSm2Digest, verifySm2Digest } from '@bcos-ts/crypto/internal/sm2'
import { portableSm2Multiplier } from '@bcos-ts/crypto/sm2-encryption'
import { sm3 } from '@bcos-ts/crypto/sm3'
import { sm4 } from '@bcos-ts/crypto/sm4'
import { portableSm4Gcm } from '@bcos-ts/crypto/sm4-gcm'
import { hmac } from '@noble/hashes/hmac.js'
import { BLOCK_BYTES, type HandshakeEngine, type RecordEngine } from './engine-ports.ts'

export const portableEngine: RecordEngine = {
  hash: sm3,
  hmac(key, ...parts) {
    const mac = hmac.create(sm3, key)
    for (const part of parts) mac.update(part)
    return mac.digest()
  },
  encryptCbc(key, iv, plain) {
    const cipher = sm4(key)
    const text = new Uint8Array(plain.length)
    const block = new Uint8Array(iv)
    for (let at = 0; at < text.length; at += BLOCK_BYTES) {
      for (let i = 0; i < BLOCK_BYTES; i++) block[i]! ^= plain[at + i]!
      cipher.encryptBlock(block, 0, block)
      text.set(block, at)
    }
    return text
  },
  decryptCbc(key, iv, cipherText) {
    const cipher = sm4(key)
    const plain = new Uint8Array(cipherText.length)
    const block = new Uint8Array(BLOCK_BYTES)
    for (let at = 0; at < plain.length; at += BLOCK_BYTES) {
      cipher.decryptBlock(cipherText, at, block)
      for (let i = 0; i < BLOCK_BYTES; i++) {
        plain[at + i] = block[i]! ^ (at === 0 ? iv[i]! : cipherText[at - BLOCK_BYTES + i]!)
      }
    }
    return plain
  },
  gcm: portableSm4Gcm,
}

export const portableHandshakeEngine: HandshakeEngine = {
  sign: (message, keys) => portableSm2.sign(message, keys),
  verifier: portableSm2,
  signDigest: signSm2Digest,
  verifyDigest: verifySm2Digest,
  multiplier: portableSm2Multiplier,
}
