import { createRequire } from 'node:module'
import { ECDSA_SIGNATURE_BYTES, type EcdsaBatchVerifier, type EcdsaVerifier } from '../secp256k1.ts'

type Buffers = [valid: Uint8Array, digests: Uint8Array, signatures: Uint8Array, keys: Uint8Array]

/** The functions of `native/addon.c`. They throw a RangeError for buffers of other lengths. */
interface Addon {
  recover(...buffers: Buffers): void
  verifyTogether(...buffers: [...Buffers, random: Uint8Array]): boolean
}

const TOGETHER = 256
/** Random bytes per signature. A forged batch passes with a probability of 2^-128. */
const RANDOM_BYTES = 16

function loadAddon(): Addon | undefined {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined
  try {
    return createRequire(import.meta.url)('../../prebuilds/linux-x64.node')
  } catch {
    // The processor is too old, or a bundler has left the binary out.
    return undefined
  }
}

/** Recovery and joint verification in this package's native code; `undefined` where it does not run. It cannot sign. */
export function x64Ecdsa(): (Required<EcdsaVerifier> & EcdsaBatchVerifier) | undefined {
  const addon = loadAddon()
  if (addon === undefined) return undefined
  const random = new Uint8Array(RANDOM_BYTES * TOGETHER)
  // Node.js moves each new small array out of its heap before native code sees it. A copy is cheaper.
  const one = { valid: new Uint8Array(1), digest: new Uint8Array(32), key: new Uint8Array(64) }
  return {
    engine: 'x64 (native)',
    recover(signature, digest) {
      if (signature.length !== ECDSA_SIGNATURE_BYTES || digest.length !== 32) return undefined
      one.digest.set(digest)
      addon.recover(one.valid, one.digest, signature, one.key)
      return one.valid[0] === 1 ? one.key.slice() : undefined
    },
    recoverMany({ count, digests, signatures }, { valid, publicKeys }) {
      addon.recover(
        valid.subarray(0, count),
        digests,
        signatures,
        publicKeys.subarray(0, 64 * count),
      )
    },
    together: TOGETHER,
    verifyTogether({ count, digests, signatures, publicKeys }, valid) {
      const factors = crypto.getRandomValues(random.subarray(0, RANDOM_BYTES * count))
      return addon.verifyTogether(
        valid.subarray(0, count),
        digests,
        signatures,
        publicKeys,
        factors,
      )
    },
  }
}
