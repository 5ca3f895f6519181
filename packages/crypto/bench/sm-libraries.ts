/**
 * Prints the table of the README, or the rows whose names contain the first argument.
 * It measures the processor time of this process, and the libraries take turns, so that
 * other programs on the machine disturb all of them alike. Each cell is the median of its rounds, and a ratio also has their range.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { cpus } from 'node:os'
import { assert, EMPTY_BYTES, toHex } from '@bcos-ts/common/internal'
import { generateAccountKey } from '@bcos-ts/crypto/key-file'
import {
  nodeSm2,
  nodeSm3,
  nodeSm3Kdf,
  nodeSm4Gcm,
  opensslSm2Multiplier,
  opensslSm4Cbc,
  opensslSm4Ctr,
  opensslSm4Ecb,
} from '@bcos-ts/crypto/node'
import { portableSm2, type Sm2Verifier } from '@bcos-ts/crypto/sm2'
import { respondToSm2Agreement } from '@bcos-ts/crypto/sm2-agreement'
import {
  decryptSm2,
  encryptSm2,
  portableSm2Multiplier,
  precomputedSm2Multiplier,
} from '@bcos-ts/crypto/sm2-encryption'
import { sm3 } from '@bcos-ts/crypto/sm3'
import { portableSm3Kdf } from '@bcos-ts/crypto/sm3-kdf'
import { portableSm4Cbc, portableSm4Ctr, portableSm4Ecb } from '@bcos-ts/crypto/sm4'
import { portableSm4Gcm } from '@bcos-ts/crypto/sm4-gcm'
import * as v2 from 'sm-crypto-v2'
import { withRange } from '../../../scripts/bench/figures/page.ts'

const ROUNDS = 11
const ROUND_MICROSECONDS = 60_000
/** These are more signers than the engines keep tables for. */
const SIGNERS = 2000

const [sm2, { hash }, gcm] = [nodeSm2(), nodeSm3(), nodeSm4Gcm()]
const kdf = nodeSm3Kdf()
const multiplier = opensslSm2Multiplier()!
const message = randomBytes(100)
const key = randomBytes(16)
const iv = randomBytes(16)
const nonce = iv.subarray(0, 12)

const signers = Array.from({ length: SIGNERS }, () => {
  const secretKey = randomBytes(32)
  const publicKey = sm2.publicKey(secretKey)
  const signature = sm2.sign(message, { secretKey, publicKey })
  return {
    secretKey,
    publicKey,
    signature,
    point: `04${toHex(publicKey)}`,
    signatureHex: toHex(signature),
  }
})
const keys = signers[0]!
const secretHex = toHex(keys.secretKey)
const signing = { hash: true, publicKey: keys.point }
const peer = signers[1]!
const ephemeral = signers[2]!
const agreeing = { keys, peerPublicKey: peer.publicKey }
const pair = { privateKey: secretHex, publicKey: keys.point }
const precomputed = v2.sm2.precomputePublicKey(keys.point)
const withTable = { multiplier: precomputedSm2Multiplier(keys.publicKey, multiplier) }
const portableWithTable = { multiplier: precomputedSm2Multiplier(keys.publicKey) }

type Run = () => unknown
type Signer = typeof keys

const verifyWith = (engine: Sm2Verifier) => (one: Signer) =>
  engine.verify(one.signature, message, one.publicKey)

function verifications(count: number): Run[] {
  return [
    verifyWith(sm2),
    verifyWith(portableSm2),
    (one: Signer) =>
      v2.sm2.doVerifySignature(message, one.signatureHex, count === 1 ? precomputed : one.point, {
        hash: true,
      }),
  ].map((verify) => {
    let next = 0
    return () => assert(verify(signers[next++ % count]!), 'the signature is valid')
  })
}

/** The calls of `./node`, of portable code, and of sm-crypto-v2 if it has the operation. */
type Rows = Record<string, readonly (Run | undefined)[]>
const output = 'array'

const CURVE_ROWS: Rows = {
  'SM2 key pair': [
    () => sm2.generateKeyPair(),
    () => generateAccountKey('sm2'),
    () => v2.sm2.generateKeyPairHex(),
  ],
  'SM2 sign': [
    () => sm2.sign(message, keys),
    () => portableSm2.sign(message, keys),
    () => v2.sm2.doSignature(message, secretHex, signing),
  ],
  'SM2 verify, 2,000 keys in turn': verifications(SIGNERS),
  'SM2 verify, one key': verifications(1),
  'SM2 encrypt, one key': [
    () => sm2.encrypt(message, keys.publicKey, withTable),
    () => encryptSm2(message, keys.publicKey, portableWithTable),
    () => v2.sm2.doEncrypt(message, precomputed),
  ],
  'SM2 key agreement, one side': [
    () => sm2.respondToAgreement(ephemeral.publicKey, agreeing).finishUnconfirmed(),
    () => respondToSm2Agreement(ephemeral.publicKey, agreeing).finishUnconfirmed(),
    () =>
      v2.sm2.calculateSharedKey(
        pair,
        v2.sm2.generateKeyPairHex(),
        peer.point,
        ephemeral.point,
        16,
        true,
      ),
  ],
  ECDH: [
    () => multiplier.multiply(peer.publicKey, keys.secretKey),
    () => portableSm2Multiplier.multiply(peer.publicKey, keys.secretKey),
    () => v2.sm2.ecdh(secretHex, peer.point),
  ],
  'HKDF-SM3, 32 B': [
    () => kdf.hkdf(key, iv, nonce, 32),
    () => portableSm3Kdf.hkdf(key, iv, nonce, 32),
    () => v2.hkdf(key, iv, nonce, 32),
  ],
}

const cbc = [opensslSm4Cbc()!, portableSm4Cbc]
const ecb = [opensslSm4Ecb()!, portableSm4Ecb]
const ctr = [opensslSm4Ctr()!, portableSm4Ctr]
const gcms = [gcm, portableSm4Gcm]

/** Each call of SM4 expands its key, because sm-crypto-v2 keeps none. */
function rowsFor(data: Uint8Array): Rows {
  const ofSm2 = sm2.encrypt(data, keys.publicKey, { format: 'c1c3c2' })
  const ofSm2Hex = toHex(ofSm2.subarray(1))
  const ofCbc = portableSm4Cbc.encrypt(key, iv, data)
  const ofEcb = portableSm4Ecb.encrypt(key, data)
  const ofGcm = gcm.withKey(key).seal(nonce, data, EMPTY_BYTES)
  const [untagged, tag] = [ofGcm.subarray(0, -16), ofGcm.subarray(-16)]
  const secret = keys.publicKey
  return {
    'SM2 encrypt': [
      () => sm2.encrypt(data, keys.publicKey),
      () => encryptSm2(data, keys.publicKey),
      () => v2.sm2.doEncrypt(data, keys.point),
    ],
    'SM2 decrypt': [
      () => sm2.decrypt(ofSm2, keys.secretKey),
      () => decryptSm2(ofSm2, keys.secretKey),
      () => v2.sm2.doDecrypt(ofSm2Hex, secretHex, 1, { output }),
    ],
    SM3: [() => hash(data), () => sm3(data), () => v2.sm3(data)],
    'HMAC-SM3': [
      () => kdf.hmac(key, data),
      () => portableSm3Kdf.hmac(key, data),
      () => v2.sm3(data, { key }),
    ],
    'KDF of SM2': [
      () => kdf.kdf(secret, data.length),
      () => portableSm3Kdf.kdf(secret, data.length),
      () => v2.kdf(secret, data.length),
    ],
    'SM4-GCM encrypt': [
      ...gcms.map((one) => () => one.withKey(key).seal(nonce, data, EMPTY_BYTES)),
      () => v2.sm4.encrypt(data, key, { mode: 'gcm', iv: nonce, output }),
    ],
    'SM4-GCM decrypt': [
      ...gcms.map((one) => () => one.withKey(key).open(nonce, ofGcm, EMPTY_BYTES)),
      () => v2.sm4.decrypt(untagged, key, { mode: 'gcm', iv: nonce, tag, output }),
    ],
    'SM4-CBC encrypt': [
      ...cbc.map((one) => () => one.encrypt(key, iv, data)),
      () => v2.sm4.encrypt(data, key, { mode: 'cbc', iv, output }),
    ],
    'SM4-CBC decrypt': [
      ...cbc.map((one) => () => one.decrypt(key, iv, ofCbc)),
      () => v2.sm4.decrypt(ofCbc, key, { mode: 'cbc', iv, output }),
    ],
    'SM4-ECB encrypt': [
      ...ecb.map((one) => () => one.encrypt(key, data)),
      () => v2.sm4.encrypt(data, key, { output }),
    ],
    'SM4-ECB decrypt': [
      ...ecb.map((one) => () => one.decrypt(key, ofEcb)),
      () => v2.sm4.decrypt(ofEcb, key, { output }),
    ],
    'SM4-CTR': [...ctr.map((one) => () => one.encrypt(key, iv, data)), undefined],
  }
}

const short = rowsFor(randomBytes(16))
const long = rowsFor(randomBytes(16_384))
const ROWS = [
  ...Object.entries(CURVE_ROWS),
  ...Object.entries(short).flatMap(([name, runs]) => [
    [`${name}, 16 B`, runs] as const,
    [`${name}, 16 KiB`, long[name]!] as const,
  ]),
].filter(([name]) => name.includes(process.argv[2] ?? ''))

function callsPerSecond(run: Run): number {
  const start = process.cpuUsage()
  for (let calls = 0; ;) {
    // Reading the clock costs as much as a short hash, so the steps between two readings grow.
    for (const end = calls * 1.2; calls <= end; calls++) run()
    const { user, system } = process.cpuUsage(start)
    if (user + system >= ROUND_MICROSECONDS) return (1e6 * calls) / (user + system)
  }
}

const print = (...cells: string[]) => process.stdout.write(`| ${cells.join(' | ')} |\n`)
process.stdout.write(`${cpus()[0]?.model}, Node.js ${process.version}, ${sm2.engine}\n\n`)
print(
  'calls per second',
  '`./node`',
  'portable',
  'sm-crypto-v2',
  'our faster engine ÷ sm-crypto-v2',
)
print('---', '--:', '--:', '--:', '--:')
for (const [name, runs] of ROWS) {
  const rounds = Array.from({ length: ROUNDS }, () =>
    runs.map((run) => (run ? callsPerSecond(run) : 0)),
  )
  const medians = runs.map(
    (_, i) => rounds.map((round) => round[i]!).toSorted((a, b) => a - b)[ROUNDS >> 1]!,
  )
  const [node = 0, portable = 0, theirs = 0] = medians
  print(
    name,
    ...medians.map((rate) => (rate === 0 ? '' : Number(rate.toPrecision(2)).toLocaleString('en'))),
    theirs === 0
      ? ''
      : withRange(rounds.map((round) => round[node > portable ? 0 : 1]! / round[2]!)),
  )
}
