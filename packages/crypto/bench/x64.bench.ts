import { concatBytes } from '@bcos-ts/common'
import { compare } from '@bcos-ts/fixtures/common/compare'
import { sha256 } from '../src/index.ts'
import { createNodeSuites } from '../src/node/index.ts'
import { nativeEcdsa } from '../src/node/native-ecdsa.ts'
import { wideX64Ecdsa, x64Ecdsa } from '../src/node/x64-ecdsa.ts'
import { roomForSigners, type SignedBatch } from '../src/signature-batch.ts'
import { wasmSm2 } from '../src/wasm/index.ts'

const { guomi } = await createNodeSuites()
const engines = [wideX64Ecdsa(), x64Ecdsa()].filter((one) => one !== undefined)
const options = { time: 300, warmupTime: 50 }

function signedBy(signers: number, count: number): SignedBatch {
  const ecdsa = nativeEcdsa()!
  const digests = Array.from({ length: count }, (_, i) => sha256(Uint8Array.of(i, i >> 8)))
  return {
    count,
    digests: concatBytes(...digests),
    signatures: concatBytes(
      ...digests.map((digest, i) => ecdsa.sign(digest, digests[i % signers]!)),
    ),
    publicKeys: concatBytes(...digests.map((_, i) => ecdsa.publicKey(digests[i % signers]!))),
  }
}

for (const count of [50, 1000])
  compare(
    `recover ${count} signatures`,
    (bench) => {
      for (const { engine, recoverMany } of engines) {
        const batch = signedBy(count, count)
        const room = roomForSigners(count)
        bench(engine, () => recoverMany(batch, room))
      }
    },
    options,
  )

for (const [count, signers] of [
  [50, 8],
  [50, 50],
  [256, 8],
  [256, 256],
] as const)
  compare(
    `verify ${count} signatures of ${signers} signers`,
    (bench) => {
      for (const one of engines) {
        const batch = signedBy(signers, count)
        const valid = new Uint8Array(count)
        bench(one.engine, () => void one.verifyTogether(batch, valid))
      }
    },
    options,
  )

compare(
  'verify 50 SM2 signatures of 16 signers',
  (bench) => {
    const digests = Array.from({ length: 50 }, (_, i) => sha256(Uint8Array.of(i)))
    const signatures = digests.map((digest, i) =>
      guomi.sign(digest, guomi.keyPair(digests[i % 16]!)),
    )
    const batch = {
      count: digests.length,
      digests: concatBytes(...digests),
      signatures: concatBytes(...signatures),
    }
    const room = roomForSigners(batch.count)
    const wasm = wasmSm2()
    bench('the suite of a node', () => void guomi.recoverMany(batch, room))
    bench('wasm', () => wasm?.verifyMany?.(batch, room.valid))
  },
  options,
)
