import { createRequire } from 'node:module'
import type * as Library from 'tiny-secp256k1'
import { digestArgument, ecdsaSecretArgument } from '../key-arguments.ts'
import { ECDSA_SIGNATURE_BYTES, type EcdsaEngine, portableEcdsa } from '../secp256k1.ts'

/**
 * Signs with libsecp256k1 as tiny-secp256k1 ships it, compiled to WebAssembly, for platforms without its native binary.
 * Throws where it does not load.
 */
export function wasmSigningEcdsa(): EcdsaEngine {
  // Loading compiles a module of 1 MB, so it happens only here.
  const library: typeof Library = createRequire(import.meta.url)('tiny-secp256k1')
  return {
    engine: 'libsecp256k1 (wasm)',
    publicKey(secretKey) {
      secretKey = ecdsaSecretArgument(secretKey)
      return library.pointFromScalar(secretKey, false)!.slice(1)
    },
    sign(digest, secretKey) {
      digest = digestArgument(digest)
      secretKey = ecdsaSecretArgument(secretKey)
      const { signature, recoveryId } = library.signRecoverable(digest, secretKey)
      const whole = new Uint8Array(ECDSA_SIGNATURE_BYTES)
      whole.set(signature)
      whole[64] = recoveryId
      return whole
    },
    // Portable code is enough here, because suites recover with another, faster engine.
    recover: (signature, digest) => portableEcdsa.recover(signature, digest),
  }
}
