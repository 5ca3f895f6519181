import { createRequire } from 'node:module'
import { ECDSA_SIGNATURE_BYTES, type EcdsaBatchVerifier, type EcdsaVerifier } from '../secp256k1.ts'
import type { SignatureBatch, Signers } from '../signature-batch.ts'

type Buffers = [valid: Uint8Array, digests: Uint8Array, signatures: Uint8Array, keys: Uint8Array]

/** Writes the digests of packed messages. */
export type NativeHash = (messages: Uint8Array, lengths: Uint32Array, digests: Uint8Array) => void

/** The functions of `native/addon.c`. They throw a RangeError for buffers of other lengths. */
export interface Addon {
  recover(...buffers: Buffers): void
  verifyTogether(...buffers: [...Buffers, random: Uint8Array]): boolean
  /** Verifies SM2 signatures over the digests e. `tables` starts with zeros, and belongs to one thread. */
  verifySm2(
    valid: Uint8Array,
    digests: Uint8Array,
    signatures: Uint8Array,
    tables: BigUint64Array,
  ): void
  readonly sm2TablesBytes: number
  /** Reads points into `slots`, which has one slot for each point or factor. It starts with zeros, and belongs to one thread. */
  readPoints(slots: BigUint64Array, points: Uint8Array): boolean
  readonly sumPoints: (slots: BigUint64Array, factors: Uint8Array, sum: Uint8Array) => boolean
  readonly slotBytes: number
  /** The hashes `keccak256` and `sm3` exist only on processors with AVX2. */
  readonly keccak256?: NativeHash
  readonly sm3?: NativeHash
  /** `recoverWide` and `verifyWide` exist only with AVX-512 IFMA. They return how many signatures needed the complete formulas. */
  readonly recoverWide?: (...buffers: Buffers) => number
  readonly verifyWide?: (...buffers: Buffers) => number
  /** keccak256 on wide vectors. It exists only with AVX-512 IFMA. */
  readonly hashWide?: NativeHash
  /** Computes the result of `sumPoints` on wide vectors. It exists only with AVX-512 IFMA. */
  readonly sumPointsWide?: Addon['sumPoints']
}

export type X64Ecdsa = Required<EcdsaVerifier> & EcdsaBatchVerifier

const TOGETHER = 256
/** Random bytes per signature. A forged batch passes with a probability of 2^-128. */
const RANDOM_BYTES = 16
/** Number of signatures from which the wide engine is faster: eight lanes cost less than two single signatures of known signers. */
const WIDE_PAYS_FROM = 2

export function loadAddon(): Addon | undefined {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined
  try {
    return createRequire(import.meta.url)('../../prebuilds/linux-x64.node')
  } catch {
    // The processor is too old, or a bundler has left the binary out.
    return undefined
  }
}

function buffersOf(
  { count, digests, signatures }: SignatureBatch,
  { valid, publicKeys }: Pick<Signers, 'publicKeys' | 'valid'>,
): Buffers {
  return [valid.subarray(0, count), digests, signatures, publicKeys.subarray(0, 64 * count)]
}

/** Recovery and joint verification in this package's native code; `undefined` where it does not run. It cannot sign. */
export function x64Ecdsa(addon: Addon | undefined = loadAddon()): X64Ecdsa | undefined {
  if (addon === undefined) return undefined
  const random = new Uint8Array(RANDOM_BYTES * TOGETHER)
  // Reused buffers for single calls. A copy through them is cheaper than passing new small arrays, which Node.js moves out of its heap
  // before native code sees them.
  const one = { valid: new Uint8Array(1), digest: new Uint8Array(32), key: new Uint8Array(64) }
  return {
    engine: 'x64 (native)',
    recover(signature, digest) {
      if (signature.length !== ECDSA_SIGNATURE_BYTES || digest.length !== 32) return undefined
      one.digest.set(digest)
      addon.recover(one.valid, one.digest, signature, one.key)
      return one.valid[0] === 1 ? one.key.slice() : undefined
    },
    recoverMany: (batch, signers) => addon.recover(...buffersOf(batch, signers)),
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

/** The engine of `x64Ecdsa` with eight signatures of a batch at once; `undefined` without AVX-512 IFMA. */
export function wideX64Ecdsa(addon: Addon | undefined = loadAddon()): X64Ecdsa | undefined {
  const narrow = x64Ecdsa(addon)
  const { recoverWide, verifyWide } = addon ?? {}
  if (!narrow || !recoverWide || !verifyWide) return undefined
  return {
    ...narrow,
    engine: 'x64 with AVX-512 (native)',
    recoverMany: (batch, signers) => void recoverWide(...buffersOf(batch, signers)),
    paysFrom: WIDE_PAYS_FROM,
    // Recovery costs no more than joint verification here, and it finds the invalid signatures itself.
    verifyTogether({ count, digests, signatures, publicKeys }, valid) {
      if (count > TOGETHER) throw new RangeError(`more than ${TOGETHER} signatures`)
      verifyWide(valid.subarray(0, count), digests, signatures, publicKeys)
      return true
    },
  }
}
