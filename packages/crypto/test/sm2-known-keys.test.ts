/** Engines keep tables for frequent keys, and replace them. No answer may depend on which tables they have. */
import { bigIntToBytes, concatBytes } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { portableSm2, sm3 } from '../src/index.ts'
import { opensslSm2 } from '../src/node/openssl-sm2.ts'
import { x64Sm2 } from '../src/node/x64-sm2.ts'
import { signSm2Digest, type Sm2KeyPair, Sm2Point, sm2Z } from '../src/sm2.ts'
import { wasmSm2, wasmSm3 } from '../src/wasm/index.ts'

const DIGEST = new Uint8Array(32).fill(7)
/** More keys than a set has places. */
const RIVALS = 10
const SETS = 128
/** Keys that share a counter of their signatures would not become frequent. */
const COUNTERS = 4096

function wasmHashOf(key: DataView): number {
  const word = key.getUint32(0, true) ^ key.getUint32(24, true) ^ key.getUint32(44, true)
  const mixed = Math.imul(word, 0x9e37_79b1)
  return (mixed ^ (mixed >>> 15)) >>> 0
}

const x64HashOf = (key: DataView): number => key.getUint32(28, true)

/** Keys that compete for the places of one set. */
function rivals(hashOf: (key: DataView) => number): readonly Sm2KeyPair[] {
  const sets = Array.from({ length: SETS }, () => new Map<number, Sm2KeyPair>())
  for (let d = 1n, point = Sm2Point.BASE; ; d++, point = point.add(Sm2Point.BASE)) {
    const { x, y } = point.toAffine()
    const publicKey = concatBytes(bigIntToBytes(x, 32), bigIntToBytes(y, 32))
    const hash = hashOf(new DataView(publicKey.buffer, publicKey.byteOffset))
    const set = sets[hash % SETS]!
    set.set(hash % COUNTERS, { secretKey: bigIntToBytes(d, 32), publicKey })
    if (set.size === RIVALS) return [...set.values()]
  }
}

const signer = opensslSm2() ?? portableSm2
const signed = (keys: Sm2KeyPair): Uint8Array =>
  concatBytes(signer.sign(DIGEST, keys), keys.publicKey)

/** Names the key of `owner`, but is made with the secret of `other`. */
function signedByOther(owner: Sm2KeyPair, other: Sm2KeyPair): Uint8Array {
  const e = sm3(concatBytes(sm2Z(owner.publicKey), DIGEST))
  return concatBytes(signSm2Digest(e, other.secretKey), owner.publicKey)
}

describe.each([
  ['WebAssembly', wasmSm2, wasmHashOf],
  ['x64', () => x64Sm2(wasmSm3()!) ?? wasmSm2(), x64HashOf],
])('SM2 in %s', (_, create, hashOf) => {
  it('checks each signature with its own key while a batch replaces tables', () => {
    const engine = create()!
    const verify = (...signatures: readonly Uint8Array[]): number[] => {
      const valid = new Uint8Array(signatures.length)
      const digests = concatBytes(...signatures.map(() => DIGEST))
      const batch = { count: valid.length, digests, signatures: concatBytes(...signatures) }
      engine.verifyMany!(batch, valid)
      return [...valid]
    }
    const keys = rivals(hashOf)
    const good = keys.map(signed)
    const all = good.map(() => 1)
    for (const [i, owner] of keys.entries()) {
      for (let round = 0; round < 3; round++) expect(verify(...good)).toEqual(all)
      for (const [k, other] of keys.entries()) {
        if (k === i) continue
        expect(verify(signedByOther(owner, other), good[k]!)).toEqual([0, 1])
      }
    }
  })
})
