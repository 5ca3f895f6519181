/** Wrong sizes, options and orders of calls. The tables in `packages/e2e/test/libraries` cover the types of bytes. */
import { expect, it } from 'vitest'
import { blake2F } from '../src/blake2f.ts'
import { guomiSuite, keccak256, sm3, standardSuite } from '../src/index.ts'
import { ecKeyPair, encodeSpki } from '../src/key-file/ec-key.ts'
import {
  encodePkcs12,
  encodePkcs8,
  privateKeyFromPem,
  sm2KeyPairOf,
} from '../src/key-file/index.ts'
import { createSignatureBatches, nodeSm2, osakaCurves } from '../src/node/index.ts'
import { nodeBlockEngines } from '../src/node/openssl-ciphers.ts'
import { roomForSigners } from '../src/signature-batch.ts'
import { portableSm2, signatureToDer, signSm2Digest } from '../src/sm2.ts'
import { sm4 } from '../src/sm4.ts'
import { vrfPublicKey } from '../src/vrf.ts'
import { wasmSm2, wasmSm3 } from '../src/wasm/index.ts'
import { wasmSm4CbcDecryption } from '../src/wasm/sm4-gcm.ts'

const of = (length: number): Uint8Array => new Uint8Array(length).fill(4)
const keys = ecKeyPair('sm2', of(32))
const sm2 = nodeSm2()
const batch = { count: 2, digests: of(64), signatures: of(130) }
const refusal = expect.objectContaining({
  code: expect.stringMatching(/^CRYPTO_|^COMMON_INVALID_ARGUMENT$/),
})

it.each(
  Object.entries({
    'a long key of SM4': () => sm4(of(32)),
    'a block beyond the input': () => sm4(of(16)).encryptBlock(of(16), 1, of(16)),
    'an array as output': () => sm4(of(16)).encryptBlock(of(16), 0, [...of(16)] as never),
    'a part of a block': () => nodeBlockEngines().sm4(of(16))(of(17)),
    'a short IV': () => wasmSm4CbcDecryption()!(of(16))(of(8), of(16)),
    'a short state of BLAKE2': () =>
      blake2F({ rounds: 1, h: of(60), m: of(128), t: of(16), isFinal: true }),
    'the address of a key with a prefix': () => standardSuite.address(of(65)),
    'a file of a key with a prefix': () => encodeSpki({ ...keys, publicKey: of(65) }),
    'a signature of a chain with such a key': () =>
      guomiSuite.sign(of(32), { ...keys, publicKey: of(65) }),
    'a message as a digest': () => signSm2Digest(of(40), of(32)),
    'DER of DER': () => signatureToDer(signatureToDer(of(64))),
    'too little room for signers': () => standardSuite.recoverMany(batch, roomForSigners(1)),
    'a short batch': () => wasmSm2()!.verifyMany!(batch, of(2)),
    'lengths beyond the messages': () => wasmSm3()!.hashMany!(of(4), Uint32Array.of(5)),
    'a negative length': () => guomiSuite.hashMany(of(4), [5, -1] as never),
    'a short point of BLS': () => osakaCurves().blsAddG1(of(0)),
    'an unknown curve': () => ecKeyPair('p256' as never, of(32)),
    'a number as a password': () => encodePkcs12(keys, 123_456 as never),
    'bytes as PEM': () => privateKeyFromPem(of(9) as never),
    'bytes as the secret of the VRF': () => vrfPublicKey(of(32) as never),
    'a key of SM4 for SM2': () => sm2KeyPairOf(of(16)),
    'a key of another curve': () => sm2KeyPairOf(encodePkcs8(ecKeyPair('secp256k1', of(32)))),
    'a user id in the place of the options': () => sm2.sign(of(1), keys, 'alice' as never),
    'a user id that is too long': () => sm2.sign(of(1), keys, { userId: of(8192) }),
    'an unknown format': () => sm2.encrypt(of(1), keys.publicKey, { format: 'C1C3C2' as never }),
  }),
)('refuses %s with a code', (_, call) => {
  expect(call).toThrow(refusal)
})

it('refuses a hash in parts after its digest', () => {
  for (const stream of [sm3.create(), keccak256.create().clone()]) {
    stream.digest()
    expect(() => stream.update(of(1))).toThrow(refusal)
    expect(() => stream.digest()).toThrow(refusal)
  }
})

it('refuses to verify a batch without keys', async () => {
  const batches = createSignatureBatches(standardSuite, { threads: 1 })
  await expect(batches.verify(batch as never)).rejects.toThrow(refusal)
  await batches.close()
})

it('signs with the key that its memory holds now', () => {
  const reused = ecKeyPair('sm2', of(32).fill(9))
  sm2.sign(of(1), reused)
  reused.secretKey.set(keys.secretKey)
  reused.publicKey.set(keys.publicKey)
  expect(sm2.verify(sm2.sign(of(1), reused), of(1), keys.publicKey)).toBe(true)
})

it('refuses the options of sm-crypto for a signature', () => {
  const secretKey = new Uint8Array(32).fill(1)
  const pair = { secretKey, publicKey: portableSm2.publicKey(secretKey) }
  expect(() => portableSm2.sign(secretKey, pair, { der: true } as never)).toThrow(
    'the option der must be one of userId, format',
  )
})
