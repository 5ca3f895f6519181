import { bytesArgument } from '@bcos-ts/common/internal'
import { outputArgument, sizeError } from '../arguments.ts'
import {
  ECDSA_SIGNATURE_BYTES,
  type EcdsaBatchVerifier,
  type EcdsaKnownSigners,
  type EcdsaVerifier,
} from '../secp256k1.ts'
import { batchArgument, signedBatchArgument } from '../signature-batch.ts'
import { SECP256K1_WASM } from './binaries/secp256k1.ts'
import { wasmSource } from './load.ts'

/** Exports of `wasm/secp256k1.ts`. The memory never grows. */
interface EcdsaExports {
  readonly memory: { readonly buffer: ArrayBuffer }
  digestsAt(): number
  signaturesAt(): number
  keysAt(): number
  statusAt(): number
  randomAt(): number
  prepare(): void
  readonly recover: (count: number) => void
  readonly verifyKnown: (count: number) => void
  readonly note: () => void
  readonly verifyTogether: (count: number) => number
}

/** Number of signatures that the module recovers in one call. */
const CHUNK = 32
/** Maximum number of signatures that the module verifies together. */
const TOGETHER = 256
/** Random bytes per signature. A forged batch passes with a probability of 2^-128. */
const RANDOM_BYTES = 16
/** The module's result for a signer without a precomputed table. */
const UNKNOWN = 2

/** The ECDSA engine in WebAssembly. It only recovers and verifies: WebAssembly never receives secret keys. */
export type WasmEcdsa = EcdsaVerifier & EcdsaKnownSigners & EcdsaBatchVerifier

function engineOf(exports: EcdsaExports): WasmEcdsa {
  exports.prepare()
  const memory = new Uint8Array(exports.memory.buffer)
  const digests = exports.digestsAt()
  const signatures = exports.signaturesAt()
  const keys = exports.keysAt()
  const status = exports.statusAt()
  const random = new Uint8Array(exports.memory.buffer, exports.randomAt(), RANDOM_BYTES * TOGETHER)
  const { recover, verifyKnown, note, verifyTogether } = exports

  function put(signature: Uint8Array, digest: Uint8Array): boolean {
    signature = bytesArgument(signature, 'signature')
    digest = bytesArgument(digest, 'digest')
    if (signature.length !== ECDSA_SIGNATURE_BYTES || digest.length !== 32) return false
    memory.set(digest, digests)
    memory.set(signature, signatures)
    return true
  }

  return {
    engine: 'wasm',
    recover(signature, digest) {
      if (!put(signature, digest)) return undefined
      recover(1)
      return memory[status] === 1 ? memory.slice(keys, keys + 64) : undefined
    },
    recoverMany(batch, signers) {
      batch = batchArgument(batch, ECDSA_SIGNATURE_BYTES)
      const publicKeys = outputArgument(signers.publicKeys, 'publicKeys', 64 * batch.count)
      const valid = outputArgument(signers.valid, 'valid', batch.count)
      for (let from = 0; from < batch.count; from += CHUNK) {
        const to = Math.min(from + CHUNK, batch.count)
        const count = to - from
        memory.set(batch.digests.subarray(32 * from, 32 * to), digests)
        const part = [ECDSA_SIGNATURE_BYTES * from, ECDSA_SIGNATURE_BYTES * to] as const
        memory.set(batch.signatures.subarray(...part), signatures)
        recover(count)
        publicKeys.set(memory.subarray(keys, keys + 64 * count), 64 * from)
        valid.set(memory.subarray(status, status + count), from)
      }
    },
    verifyKnown(signature, digest, publicKey) {
      publicKey = bytesArgument(publicKey, 'publicKey')
      if (publicKey.length !== 64 || !put(signature, digest)) return false
      memory.set(publicKey, keys)
      verifyKnown(1)
      return memory[status] === UNKNOWN ? undefined : memory[status] === 1
    },
    noteSigner(publicKey) {
      publicKey = bytesArgument(publicKey, 'publicKey')
      if (publicKey.length !== 64) return
      memory.set(publicKey, keys)
      note()
    },
    together: TOGETHER,
    verifyTogether(batch, valid) {
      const { count } = batch
      batch = signedBatchArgument(batch, ECDSA_SIGNATURE_BYTES)
      valid = outputArgument(valid, 'valid', count)
      if (count > TOGETHER) throw sizeError('count', `must be at most ${TOGETHER}`)
      memory.set(batch.digests, digests)
      memory.set(batch.signatures, signatures)
      memory.set(batch.publicKeys, keys)
      crypto.getRandomValues(random.subarray(0, RANDOM_BYTES * count))
      const areGood = verifyTogether(count) === 1
      valid.set(memory.subarray(status, status + count))
      return areGood
    },
  }
}

const source = /* @__PURE__ */ wasmSource<EcdsaExports>(SECP256K1_WASM)

/**
 * Recovery on secp256k1 in WebAssembly; `undefined` where the platform has none or refuses to compile 24 KB
 * synchronously.
 */
export function wasmEcdsa(): WasmEcdsa | undefined {
  const exports = source.instance()
  return exports && engineOf(exports)
}

/** Recovery on secp256k1 in WebAssembly, compiled asynchronously for the main thread of a browser. */
export async function loadWasmEcdsa(): Promise<WasmEcdsa | undefined> {
  const exports = await source.load()
  return exports && engineOf(exports)
}
