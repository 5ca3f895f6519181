import { createRequire } from 'node:module'
import { bytesArgument } from '@bcos-ts/common/internal'
import { digestArgument, ecdsaSecretArgument } from '../key-arguments.ts'
import { ECDSA_SIGNATURE_BYTES, type EcdsaEngine } from '../secp256k1.ts'

/** The functions of the native part of `secp256k1` that are used. All of them throw for invalid input. */
interface Bindings {
  publicKeyCreate(secretKey: Uint8Array, compressed: boolean): Uint8Array
  publicKeyConvert(publicKey: Uint8Array, compressed: boolean): Uint8Array
  ecdh(
    publicKey: Uint8Array,
    secretKey: Uint8Array,
    options: { readonly hashfn: (x: Uint8Array, y: Uint8Array) => Uint8Array },
    output: Uint8Array,
  ): Uint8Array
  ecdsaSign(
    digest: Uint8Array,
    secretKey: Uint8Array,
  ): { readonly signature: Uint8Array; readonly recid: number }
  ecdsaRecover(
    signature: Uint8Array,
    recoveryId: number,
    digest: Uint8Array,
    compressed: boolean,
    output: Uint8Array,
  ): Uint8Array
}

/** Loads the native part directly: the main entry silently falls back to JavaScript, which is thirty times slower. */
export function loadBindings(): Bindings | undefined {
  try {
    const require = createRequire(import.meta.url)
    const bindings: Bindings = require('secp256k1/bindings')
    return bindings
  } catch {
    // There is no binary for this platform, or in this bundle. The caller falls back, and the start-up log names the engine in use.
    return undefined
  }
}

/**
 * Reused input and output buffers of a recovery. V8 moves each new small array out of its heap before native code sees it, which costs more
 * than a copy into these buffers.
 */
const memory = new Uint8Array(256)
const signatureIn = memory.subarray(0, 64)
const digestIn = memory.subarray(64, 96)
const publicKeyOut = memory.subarray(96, 161)

/** libsecp256k1 through its native binding; `undefined` on platforms without a binary. */
export function nativeEcdsa(): EcdsaEngine | undefined {
  const native = loadBindings()
  if (native === undefined) return undefined
  return {
    engine: 'secp256k1 (native)',
    publicKey(secretKey) {
      secretKey = ecdsaSecretArgument(secretKey)
      return native.publicKeyCreate(secretKey, false).slice(1)
    },
    sign(digest, secretKey) {
      digest = digestArgument(digest)
      secretKey = ecdsaSecretArgument(secretKey)
      const { signature, recid } = native.ecdsaSign(digest, secretKey)
      const whole = new Uint8Array(ECDSA_SIGNATURE_BYTES)
      whole.set(signature)
      whole[64] = recid
      return whole
    },
    recover(signature, digest) {
      signature = bytesArgument(signature, 'signature')
      digest = bytesArgument(digest, 'digest')
      if (signature.length !== ECDSA_SIGNATURE_BYTES || digest.length !== 32) return undefined
      const v = signature[64] ?? 4
      if (v > 3) return undefined
      for (let i = 0; i < 64; i++) signatureIn[i] = signature[i] ?? 0
      digestIn.set(digest)
      try {
        native.ecdsaRecover(signatureIn, v, digestIn, false, publicKeyOut)
        return publicKeyOut.slice(1)
      } catch {
        return undefined
      }
    },
  }
}
