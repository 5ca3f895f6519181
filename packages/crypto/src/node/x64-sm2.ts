import { concatBytes } from '@bcos-ts/common'
import type { HashEngine } from '../hash.ts'
import { hashMany } from '../many.ts'
import { batchArgument } from '../signature-batch.ts'
import { Z_HEAD } from '../sm2-curve.ts'
import { sm2VerifyOf } from '../sm2-forms.ts'
import { SM2_SIGNATURE_BYTES, type Sm2Verifier } from '../sm2.ts'
import { type Addon, loadAddon } from './x64-ecdsa.ts'

const KEY_BYTES = 64
/** Size of one signature in a batch: r, s and the public key. */
const ITEM_BYTES = SM2_SIGNATURE_BYTES + KEY_BYTES
/** Size of the message whose hash is Z, the identity of a signer. */
const IDENTITY_BYTES = Z_HEAD.length + KEY_BYTES
/** Number of signatures whose messages are hashed in one call. */
const CHUNK = 64

/** SM2 verification in this package's native code; `undefined` where it does not run. It cannot sign. */
export function x64Sm2(
  sm3: HashEngine,
  addon: Addon | undefined = loadAddon(),
): Sm2Verifier | undefined {
  if (addon === undefined) return undefined
  // A `SharedArrayBuffer`, although no other thread gets it. The system provides its pages only when keys begin to use them, but V8 would
  // count all of a plain buffer as used, and start full garbage collections for it.
  const tables = new BigUint64Array(new SharedArrayBuffer(addon.sm2TablesBytes))
  const identities = new Uint8Array(IDENTITY_BYTES * CHUNK)
  for (let i = 0; i < CHUNK; i++) identities.set(Z_HEAD, IDENTITY_BYTES * i)
  const pairs = new Uint8Array(64 * CHUNK)

  function hashAll(messages: Uint8Array, bytes: number, count: number): Uint8Array {
    return hashMany(sm3, messages.subarray(0, bytes * count), new Uint32Array(count).fill(bytes))
  }

  /** e of each signature: the hash of Z and the digest (GB/T 32918.2-2016 §7.1 B3, B4). */
  function signedDigests(digests: Uint8Array, signatures: Uint8Array): Uint8Array {
    const count = digests.length / 32
    for (let i = 0, end = ITEM_BYTES; i < count; i++, end += ITEM_BYTES) {
      identities.set(signatures.subarray(end - KEY_BYTES, end), IDENTITY_BYTES * i + Z_HEAD.length)
    }
    const z = hashAll(identities, IDENTITY_BYTES, count)
    for (let i = 0; i < count; i++) {
      pairs.set(z.subarray(32 * i, 32 * i + 32), 64 * i)
      pairs.set(digests.subarray(32 * i, 32 * i + 32), 64 * i + 32)
    }
    return hashAll(pairs, 64, count)
  }

  return {
    engine: 'x64 (native)',
    verify: sm2VerifyOf((signature, message, publicKey, head) => {
      const e = sm3.hash(concatBytes(sm3.hash(concatBytes(head, publicKey)), message))
      const valid = new Uint8Array(1)
      addon.verifySm2(valid, e, concatBytes(signature, publicKey), tables)
      return valid[0] === 1
    }),
    verifyMany(batch, valid) {
      batch = batchArgument(batch, ITEM_BYTES)
      for (let from = 0; from < batch.count; from += CHUNK) {
        const to = Math.min(from + CHUNK, batch.count)
        const signatures = batch.signatures.subarray(ITEM_BYTES * from, ITEM_BYTES * to)
        const digests = signedDigests(batch.digests.subarray(32 * from, 32 * to), signatures)
        addon.verifySm2(valid.subarray(from, to), digests, signatures, tables)
      }
    },
  }
}
