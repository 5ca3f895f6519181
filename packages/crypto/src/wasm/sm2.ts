import { concatBytes } from '@bcos-ts/common'
import { outputArgument } from '../arguments.ts'
import { batchArgument } from '../signature-batch.ts'
import { Z_HEAD } from '../sm2-curve.ts'
import { sm2VerifyOf } from '../sm2-forms.ts'
import { SM2_SIGNATURE_BYTES, type Sm2Verifier } from '../sm2.ts'
import { sm3 } from '../sm3.ts'
import { SM2_WASM } from './binaries/sm2.ts'
import { wasmSource } from './load.ts'

/** Exports of `wasm/sm2.ts`. The memory never grows. */
interface Sm2Exports {
  readonly memory: { readonly buffer: ArrayBuffer }
  digestsAt(): number
  signaturesAt(): number
  statusAt(): number
  prepare(): void
  readonly verify: (count: number, isWhole: number) => void
}

/** Number of signatures per call. */
const CHUNK = 32
/** Size of one signature in a batch: r, s and the public key. */
const ITEM_BYTES = 128

/** The SM2 engine on an instance of the module. It only verifies: WebAssembly never receives secret keys. */
function engineOf(exports: Sm2Exports): Sm2Verifier {
  exports.prepare()
  const memory = new Uint8Array(exports.memory.buffer)
  const digests = exports.digestsAt()
  const signatures = exports.signaturesAt()
  const status = exports.statusAt()
  const { verify } = exports

  return {
    engine: 'wasm',
    verify: sm2VerifyOf((signature, message, publicKey, head) => {
      // For messages of 32 bytes, such as the digests of a chain, the module computes the digest of Z and the message
      // itself. It knows only the default user id.
      const isShort = message.length === 32 && head === Z_HEAD
      memory.set(
        isShort ? message : sm3(concatBytes(sm3(concatBytes(head, publicKey)), message)),
        digests,
      )
      memory.set(signature, signatures)
      memory.set(publicKey, signatures + SM2_SIGNATURE_BYTES)
      verify(1, isShort ? 0 : 1)
      return memory[status] === 1
    }),
    verifyMany(batch, valid) {
      batch = batchArgument(batch, ITEM_BYTES)
      valid = outputArgument(valid, 'valid', batch.count)
      for (let from = 0; from < batch.count; from += CHUNK) {
        const to = Math.min(from + CHUNK, batch.count)
        memory.set(batch.digests.subarray(32 * from, 32 * to), digests)
        memory.set(batch.signatures.subarray(ITEM_BYTES * from, ITEM_BYTES * to), signatures)
        verify(to - from, 0)
        valid.set(memory.subarray(status, status + to - from), from)
      }
    },
  }
}

const source = /* @__PURE__ */ wasmSource<Sm2Exports>(SM2_WASM)

/**
 * SM2 verification in WebAssembly; `undefined` where the platform has none or refuses to compile 16 KB synchronously.
 */
export function wasmSm2(): Sm2Verifier | undefined {
  const exports = source.instance()
  return exports && engineOf(exports)
}

/** SM2 verification in WebAssembly, compiled asynchronously for the main thread of a browser. */
export async function loadWasmSm2(): Promise<Sm2Verifier | undefined> {
  const exports = await source.load()
  return exports && engineOf(exports)
}
