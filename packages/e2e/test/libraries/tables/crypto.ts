import { concatBytes, utf8 } from '@bcos-ts/common'
import { blake2F, decodeBlake2FInput } from '@bcos-ts/crypto/blake2f'
import * as crypto from '@bcos-ts/crypto/internal'
import { portableAes256Cbc } from '@bcos-ts/crypto/internal/aes'
import * as bn254 from '@bcos-ts/crypto/internal/bn254'
import * as x509 from '@bcos-ts/crypto/internal/certificate'
import * as der from '@bcos-ts/crypto/internal/der'
import { createDiskCipher, uniformKey } from '@bcos-ts/crypto/internal/disk-encryption'
import { createEntryCipher, portableBlockEngines } from '@bcos-ts/crypto/internal/entry-cipher'
import * as keyFile from '@bcos-ts/crypto/internal/key-file'
import * as node from '@bcos-ts/crypto/internal/node'
import * as secp256k1 from '@bcos-ts/crypto/internal/secp256k1'
import * as sm2 from '@bcos-ts/crypto/internal/sm2'
import * as encryption from '@bcos-ts/crypto/internal/sm2-encryption'
import * as gcm from '@bcos-ts/crypto/internal/sm4-gcm'
import { vrfText } from '@bcos-ts/crypto/internal/vrf'
import * as wasm from '@bcos-ts/crypto/internal/wasm'
import * as pkcs7 from '@bcos-ts/crypto/pkcs7'
import { sharedSecretOf } from '@bcos-ts/crypto/pkcs11'
import { portablePointSums } from '@bcos-ts/crypto/point-sums'
import { respondToSm2Agreement } from '@bcos-ts/crypto/sm2-agreement'
import { hmacSm3 } from '@bcos-ts/crypto/sm3'
import { portableSm3Kdf } from '@bcos-ts/crypto/sm3-kdf'
import {
  portableSm4Cbc,
  portableSm4CbcNoPadding,
  portableSm4Ctr,
  portableSm4Ecb,
  portableSm4EcbNoPadding,
  sm4,
} from '@bcos-ts/crypto/sm4'
import type { RandomBytes, Row, Table } from '../table.ts'

const rows: Row[] = []
const suites = await node.createNodeSuites()
const fastSm2 = node.nodeSm2()
const ones = (length: number): Uint8Array => new Uint8Array(length).fill(1)
const fixed = { random: { bytes: ones } }

/** `given` makes the arguments, or lists their lengths. Curves are slow, so a row has one input by default. */
function add(
  name: string,
  given: Row['bytes'] | number[],
  call: Row['call'],
  more?: Partial<Row>,
): void {
  const bytes: Row['bytes'] = Array.isArray(given)
    ? (random) => given.map((length) => random(length))
    : given
  rows.push({ name, bytes, call, runs: 1, ...more })
}

/** Adds the named functions of a module, which take the same arguments. */
function addAll<T extends string>(
  module: Record<NoInfer<T>, Row['call']>,
  names: T[],
  given: Row['bytes'] | number[],
): void {
  for (const name of names) add(name, given, module[name])
}

/** Uses an object after the arguments that made it were overwritten. */
const later =
  <T>(made: T, use: (made: T) => unknown) =>
  () =>
    use(made)
const present = <T>(...engines: (T | undefined)[]): T[] =>
  engines.filter((one) => one !== undefined)

/** Makes a signature, its digest and its public key. */
const signed = (name: crypto.SuiteName, length?: number) => (random: RandomBytes) => {
  const [keys, digest] = [suites[name].keyPair(random(32)), random(32)]
  return [suites[name].sign(digest, keys).slice(0, length), digest, keys.publicKey]
}
const signedWithoutKey = (name: crypto.SuiteName) => (random: RandomBytes) =>
  signed(name)(random).slice(0, 2)
const pair = (name: crypto.SuiteName) => (random: RandomBytes) => {
  const { secretKey, publicKey } = suites[name].keyPair(random(32))
  return [secretKey, publicKey]
}
const sm2Key = (random: RandomBytes) => [fastSm2.publicKey(random(32))]

// Hashes choose their engine by the length of the message.
const hashes = present<crypto.HashEngine>(
  wasm.wasmKeccak256(),
  wasm.wasmSm3(),
  node.opensslSm3(),
  node.nodeSm3(),
)
for (const { engine, hash, hashMany } of hashes) {
  for (const length of [0, 9, 3000]) add(`hash of ${length} bytes in ${engine}`, [length], hash)
  if (hashMany) add(`hashMany in ${engine}`, [300], (all) => hashMany(all, Uint32Array.of(1, 299)))
}
const { keccak256, sm3, sha256, ripemd160 } = crypto
for (const [name, hash] of Object.entries({ keccak256, sm3, sha256, ripemd160 })) {
  add(name, (random) => [random(0, 300)], hash, { runs: 4 })
  add(`${name} in parts`, [200], (part) =>
    later(hash.create().update(part), (stream) => stream.digest()),
  )
}
add('hmacSm3', (random) => [random(0, 99), random(0, 99)], hmacSm3, { runs: 4 })

const portable = { standard: crypto.standardSuite, guomi: crypto.guomiSuite }
for (const [kind, both] of Object.entries({
  portable,
  node: suites,
  wasm: await wasm.createWasmSuites(),
})) {
  for (const suite of [both.standard, both.guomi]) {
    const { name } = suite
    const of = `of the ${kind} ${name} suite`
    const batches = crypto.inlineSignatureBatches(suite)
    for (const length of [9, 300]) add(`hash of ${length} bytes ${of}`, [length], suite.hash)
    add(`hashMany ${of}`, [300], (all) => suite.hashMany(all, Uint32Array.of(1, 299)))
    add(`keyPair ${of}`, [32], (key) => suite.keyPair(key))
    add(`address ${of}`, [64], (key) => suite.address(key))
    add(`sign ${of}`, [32], (digest) =>
      suites[name].recover(suite.sign(digest, suites[name].keyPair(ones(32))), digest),
    )
    add(`verify ${of}`, signed(name), suite.verify.bind(suite))
    add(`recover ${of}`, signedWithoutKey(name), suite.recover.bind(suite))
    add(`recoverMany ${of}`, signedWithoutKey(name), (signatures, digests) =>
      batches.recover({ count: 1, signatures, digests }),
    )
    // From twelve signatures on, the fast engines verify them together. The keys are those of another signer.
    const count = kind === 'portable' ? 1 : 12
    add(
      `verifyMany ${of}`,
      (random) =>
        [...signedWithoutKey(name)(random), pair(name)(random)[1]!].map((one) =>
          concatBytes(...Array.from({ length: count }, () => one)),
        ),
      (signatures, digests, publicKeys) =>
        batches.verify({ count, signatures, digests, publicKeys }),
    )
  }
}
const { standard } = suites
add('signerOf', pair('standard'), (secretKey, publicKey) =>
  later(crypto.signerOf({ secretKey, publicKey }, standard), (signer) => signer.sign(ones(32))),
)
add('signWith', [32], (digest) =>
  crypto.signWith(crypto.signerOf(standard.keyPair(ones(32)), standard), digest, standard),
)
add('ecdsaSignatureOf', signed('standard', 64), (made, digest, key) =>
  crypto.ecdsaSignatureOf(made, digest, key, standard),
)
add('addressOf', [64], (key) => crypto.addressOf(crypto.sm3, key))
addAll(crypto, ['nodeIdOf'], [64])
addAll(crypto, ['isValidEcdsaSignature'], [65])
addAll(crypto, ['isValidGuomiSignature'], [128])
addAll(secp256k1, ['assertDigest', 'assertEcdsaSecretKey'], [32])
addAll(secp256k1, ['isSecp256k1PublicKey'], (random) => pair('standard')(random).slice(1))

for (const ecdsa of present(crypto.portableEcdsa, node.nativeEcdsa())) {
  add(`ECDSA key in ${ecdsa.engine}`, [32], ecdsa.publicKey.bind(ecdsa))
  add(`ECDSA signature in ${ecdsa.engine}`, [32, 32], ecdsa.sign.bind(ecdsa))
}
for (const ecdsa of present<crypto.EcdsaVerifier>(
  crypto.portableEcdsa,
  node.nativeEcdsa(),
  wasm.wasmEcdsa(),
))
  add(`ECDSA recovery in ${ecdsa.engine}`, signedWithoutKey('standard'), ecdsa.recover.bind(ecdsa))
for (const sums of present(portablePointSums(), wasm.wasmPointSums())) {
  const point = concatBytes(Uint8Array.of(2), standard.keyPair(ones(32)).publicKey.subarray(0, 32))
  add(
    `sums of points in ${sums.engine}`,
    (random) => [point, random(32)],
    (points, factors) => sums.read(0, points) && sums.sum(0, factors),
  )
}

for (const engine of [sm2.portableSm2, fastSm2]) {
  add(`SM2 key in ${engine.engine}`, [32], engine.publicKey.bind(engine))
  add(
    `SM2 signature in ${engine.engine}`,
    (random) => [random(0, 99), ...pair('guomi')(random)],
    (message, secretKey, publicKey) =>
      fastSm2.verify(engine.sign(message, { secretKey, publicKey }), message, publicKey),
  )
}
for (const engine of present(sm2.portableSm2, node.opensslSm2(), wasm.wasmSm2(), fastSm2))
  add(`SM2 verification in ${engine.engine}`, signed('guomi', 64), (signature, message, key) =>
    engine.verify(signature, message, key),
  )
for (const [i, { multiply }] of present(
  encryption.portableSm2Multiplier,
  node.opensslSm2Multiplier(),
).entries())
  add(`SM2 multiplier ${i}`, (random) => [...sm2Key(random), random(32)], multiply)
add(
  'encryptSm2',
  (random) => [random(1, 99), ...sm2Key(random)],
  (message, key) => fastSm2.encrypt(message, key, fixed),
)
for (const format of ['asn1', 'c1c2c3'] as const)
  add(
    `decryptSm2 of ${format}`,
    (random) => [
      fastSm2.encrypt(random(1, 99), fastSm2.publicKey(ones(32)), { ...fixed, format }),
      ones(32),
    ],
    (text, key) => fastSm2.decrypt(text, key),
  )
add('sm2Kdf', [64], (input) => encryption.sm2Kdf(input, 40))
add('sm2Z', sm2Key, (key) => sm2.sm2Z(key))
add('a user id', [9], (userId) => sm2.sm2Z(ones(64), { userId }), { text: 'utf8', optional: [0] })
addAll(sm2, ['sm2PointOf', 'signatureToDer'], sm2Key)
addAll(sm2, ['signatureFromDer'], (random) => [sm2.signatureToDer(random(64))])
addAll(sm2, ['assertSm2SecretKey'], [32])
addAll(sm2, ['signSm2Digest'], [32, 32])
addAll(sm2, ['verifySm2Digest', 'isSignedWithoutId'], signed('guomi', 64))

for (const cbc of present(
  portableSm4Cbc,
  portableAes256Cbc,
  node.opensslSm4Cbc(),
  node.opensslAes256Cbc(),
)) {
  const [key, iv, name] = [ones(cbc.keyBytes), ones(16), `CBC of ${cbc.keyBytes} in ${cbc.engine}`]
  add(`${name} encrypts`, [cbc.keyBytes, 16, 35], cbc.encrypt.bind(cbc))
  add(
    `${name} decrypts`,
    (random) => [key, iv, cbc.encrypt(key, iv, random(0, 99))],
    cbc.decrypt.bind(cbc),
  )
}
for (const [i, ecb] of present(portableSm4Ecb, node.opensslSm4Ecb()).entries()) {
  add(`ECB ${i} encrypts`, [16, 35], ecb.encrypt.bind(ecb))
  add(
    `ECB ${i} decrypts`,
    (random) => [ones(16), ecb.encrypt(ones(16), random(35))],
    ecb.decrypt.bind(ecb),
  )
}
for (const step of ['encrypt', 'decrypt'] as const) {
  for (const cbc of present(portableSm4CbcNoPadding, node.opensslSm4CbcNoPadding()))
    add(`CBC in ${cbc.engine} ${step}s without padding`, [16, 16, 48], cbc[step].bind(cbc))
  for (const [i, ecb] of present(portableSm4EcbNoPadding, node.opensslSm4EcbNoPadding()).entries())
    add(`ECB ${i} ${step}s without padding`, [16, 48], ecb[step].bind(ecb))
}
for (const ctr of present(portableSm4Ctr, node.opensslSm4Ctr()))
  add(`CTR in ${ctr.engine}`, [16, 16, 35], ctr.encrypt.bind(ctr))
for (const { engine, hmac, hkdf, kdf } of [portableSm3Kdf, node.nodeSm3Kdf()]) {
  add(`HMAC in ${engine}`, [9, 35], hmac)
  add(`HKDF in ${engine}`, [9, 9, 9], (secret, salt, info) => hkdf(secret, salt, info, 40))
  add(`KDF in ${engine}`, [9], (secret) => kdf(secret, 40))
}
for (const withKey of present(wasm.wasmSm4CbcDecryption()))
  add('CBC in WebAssembly', [16, 16, 48], (key, iv, text) => withKey(key)(iv, text))
for (const engine of [gcm.portableSm4Gcm, node.nodeSm4Gcm()]) {
  const [cipher, nonce, name] = [engine.withKey(ones(16)), ones(12), `GCM in ${engine.engine}`]
  add(`${name} keeps its key`, [16], (key) =>
    later(engine.withKey(key), (made) => made.seal(nonce, nonce, nonce)),
  )
  for (const length of [5, 40]) {
    add(`${name} seals with ${length} associated bytes`, [12, 35, length], cipher.seal.bind(cipher))
    add(
      `${name} opens with ${length} associated bytes`,
      (random) => [nonce, cipher.seal(nonce, random(35), ones(length)), ones(length)],
      cipher.open.bind(cipher),
    )
  }
}
add('messageOf', [20], gcm.messageOf, { view: 'Its comment says that the result is a view.' })
addAll(gcm, ['firstCounter'], [12])
addAll(gcm, ['assertGcmKey'], [16])
add('sm4', [16, 20], (key, input) => {
  const [cipher, output] = [sm4(key), ones(16)]
  cipher.encryptBlock(input, 3, output)
  return () => [cipher.encryptBlock(output, 0, output), output]
})
for (const [kind, engines] of Object.entries({
  portable: portableBlockEngines,
  node: node.nodeBlockEngines(),
})) {
  for (const [name, length] of [
    ['sm4', 16],
    ['aes256', 32],
  ] as const) {
    add(`${kind} blocks of ${name}`, [length, 32], (key, blocks) => {
      const encrypt = engines[name](key)
      return later(encrypt(blocks), encrypt)
    })
  }
}
for (const suite of [standard, suites.guomi]) {
  const cipher = createEntryCipher(suite, ones(9))
  add(`uniformKey of ${suite.name}`, [9], (secret) => uniformKey(suite.name, secret))
  add(`createDiskCipher of ${suite.name}`, [9, 35], (key, plain) =>
    createDiskCipher(suite.name, key).encrypt(plain),
  )
  add(`createEntryCipher of ${suite.name}`, [9, 9], (key, name) =>
    createEntryCipher(suite, key).hide(name),
  )
  add(`a sealed entry of ${suite.name}`, [9, 35], (name, value) => cipher.seal({ name, value }))
  add(
    `an opened entry of ${suite.name}`,
    (random) => [cipher.seal({ name: random(9), value: random(35) })],
    cipher.open.bind(cipher),
  )
}

add('blake2F', [64, 128, 16], (h, m, t) => blake2F({ rounds: 2, h, m, t, isFinal: true }))
add('decodeBlake2FInput', (random) => [random(213).with(212, 1)], decodeBlake2FInput)
add('bn254Coordinates', [64], (input) => bn254.bn254Coordinates(input, 0, 2))
addAll(bn254, ['bn254Add', 'bn254Multiply', 'bn254Scalar', 'bn254Pairing'], () => [
  new Uint8Array(96).with(31, 1).with(63, 2).with(95, 5),
])
addAll(node.osakaCurves(), ['verifyKzg', 'verifyP256', 'blsSumG1'], [160])
addAll(node.osakaCurves(), ['blsAddG1'], () => [new Uint8Array(256)])
add('vrfText', () => [utf8('input\0rest')], vrfText)

const keys = keyFile.ecKeyPair('sm2', ones(32))
const validity = { ...fixed, fromMs: 0 }
const authority = x509.issueChainCa('chain', keys, validity)
const spki = () => [keyFile.encodeSpki(keys)]
add('ecKeyPair', [32], (key) => keyFile.ecKeyPair('sm2', key))
add('encodePkcs8', pair('guomi'), (secretKey, publicKey) =>
  keyFile.encodePkcs8({ ...keys, secretKey, publicKey }),
)
add(
  'decodeSec1',
  () => [keyFile.encodeSec1(keys)],
  (bytes) => keyFile.decodeSec1(bytes),
)
add(
  'decodePkcs12',
  () => [keyFile.encodePkcs12(keys, 'word', fixed)],
  (bytes) => keyFile.decodePkcs12(bytes, 'word'),
)
add(
  'openKeyFile',
  () => [keyFile.encodePkcs8(keys)],
  (bytes) => later(keyFile.openKeyFile(bytes), (file) => file.open()),
)
add('sm2PublicKeyOf', sm2Key, (key) => keyFile.sm2PublicKeyOf(key))
add('sharedSecretOf', sm2Key, (key) => sharedSecretOf(keys, key))
addAll(keyFile, ['isNodeKey', 'sm2KeyPairOf'], [32])
addAll(keyFile, ['decodePkcs8'], () => [keyFile.encodePkcs8(keys)])
addAll(keyFile, ['decodeSpki'], spki)
addAll(x509, ['parseCertificate', 'certificatesOfFile', 'pemOfFile'], () => [
  authority.certificate.der,
])
addAll(x509, ['subjectKeyIdentifier', 'authorityKeyIdentifier'], spki)
add('issueChannelLeaf', spki, (key) => x509.issueChannelLeaf(key, authority, validity))
add('ecSigner', pair('guomi'), (secretKey, publicKey) =>
  later(x509.ecSigner({ ...keys, secretKey, publicKey }), (signer) => signer.sign(ones(9))),
)
const party = {
  keys,
  certificate: x509.issueLeaf({ name: 'a', role: 'sdk' }, keys, authority, validity),
}
const recipient = {
  keys,
  certificate: x509.issueLeaf({ name: 'a', role: 'ensdk' }, keys, authority, validity),
}
const fastEngines = node.nodePkcs7Engines()
const signMessage = (content: Uint8Array) =>
  pkcs7.signMessage(content, { signers: [party], atMs: 0 })
const sealEnvelope = (content: Uint8Array) =>
  pkcs7.sealEnvelope(content, {
    ...fixed,
    engines: fastEngines,
    recipients: [recipient.certificate],
  })
add('signMessage', [35], signMessage)
add('sealEnvelope', [35], sealEnvelope)
add(
  'verifyMessage',
  (random) => [signMessage(random(35))],
  (message) =>
    pkcs7.verifyMessage(message, { engines: fastEngines, trustedSigners: [party.certificate] })
      .content,
)
add(
  'openEnvelope',
  (random) => [sealEnvelope(random(35))],
  (message) => pkcs7.openEnvelope(message, { engines: fastEngines, recipient }),
)
addAll(pkcs7, ['messageToPem'], [99])
add(
  'respondToSm2Agreement',
  (random) => [...sm2Key(random), ...sm2Key(random)],
  (ephemeralKey, peerPublicKey) =>
    later(
      respondToSm2Agreement(ephemeralKey, {
        ...fixed,
        keys,
        peerPublicKey,
        multiplier: fastEngines.multiplier,
      }),
      (side) => side.finishUnconfirmed(),
    ),
)
addAll(der, ['sequence', 'octetString'], [200])
add('bitString', [9], (bytes) => der.bitString(bytes))
add('algorithm', [9], (bytes) => der.algorithm(der.OID.sm2, bytes), { optional: [0] })
add('encodePem', [99], (bytes) => der.encodePem('KEY', bytes))
add('DerReader', spki, (bytes) => new der.DerReader(bytes, 'key').element(), {
  view: 'The comment of DerElement says that it consists of views.',
})

export const table: Table = {
  rows,
  withoutRow: {
    'Each call builds a table for half a second. Its own test passes text, and overwrites the key.':
      ['precomputedSm2Multiplier'],
  },
}
