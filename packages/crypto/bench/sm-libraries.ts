/**
 * Prints the table of the README. It measures the processor time of this process, and the libraries take turns, so that
 * other programs on the machine disturb all of them alike. Each cell is the median of its rounds.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { cpus } from 'node:os'
import { assert, EMPTY_BYTES, toHex } from '@bcos-ts/common'
import { nodeSm2, nodeSm3, nodeSm4Gcm, opensslSm4Cbc, opensslSm4Ecb } from '@bcos-ts/crypto/node'
import { portableSm2, type Sm2Verifier } from '@bcos-ts/crypto/sm2'
import { decryptSm2, encryptSm2 } from '@bcos-ts/crypto/sm2-encryption'
import { hmacSm3, sm3 } from '@bcos-ts/crypto/sm3'
import { portableSm4Cbc, portableSm4Ecb } from '@bcos-ts/crypto/sm4'
import { portableSm4Gcm } from '@bcos-ts/crypto/sm4-gcm'
import v1 from 'sm-crypto'
import * as v2 from 'sm-crypto-v2'

const ROUNDS = 7
const ROUND_MICROSECONDS = 60_000
/** These are more signers than the engines keep tables for. */
const SIGNERS = 2000

const [sm2, { hash }, gcm] = [nodeSm2(), nodeSm3(), nodeSm4Gcm()]
const [cbc, ecb] = [opensslSm4Cbc()!, opensslSm4Ecb()!]
const [message, data, key, iv] = [
  randomBytes(100),
  randomBytes(16_384),
  randomBytes(16),
  randomBytes(16),
]
const [messageList, dataList, keyHex, ivHex] = [[...message], [...data], toHex(key), toHex(iv)]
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
const cipherText = sm2.encrypt(message, keys.publicKey, { format: 'c1c3c2' })
const cipherHex = toHex(cipherText.subarray(1))
const precomputed = v2.sm2.precomputePublicKey(keys.point)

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
    (one: Signer) =>
      v1.sm2.doVerifySignature(messageList, one.signatureHex, one.point, { hash: true }),
  ].map((verify) => {
    let next = 0
    return () => assert(verify(signers[next++ % count]!), 'the signature is valid')
  })
}

const output = 'array'
const ROWS: Record<string, readonly (Run | undefined)[]> = {
  'SM2 sign': [
    () => sm2.sign(message, keys),
    () => portableSm2.sign(message, keys),
    () => v2.sm2.doSignature(message, secretHex, signing),
    () => v1.sm2.doSignature(messageList, secretHex, signing),
  ],
  'SM2 verify, 2,000 keys in turn': verifications(SIGNERS),
  'SM2 verify, one key': verifications(1),
  'SM2 encrypt': [
    () => sm2.encrypt(message, keys.publicKey),
    () => encryptSm2(message, keys.publicKey),
    () => v2.sm2.doEncrypt(message, keys.point),
    () => v1.sm2.doEncrypt(messageList, keys.point),
  ],
  'SM2 decrypt': [
    () => sm2.decrypt(cipherText, keys.secretKey),
    () => decryptSm2(cipherText, keys.secretKey),
    () => v2.sm2.doDecrypt(cipherHex, secretHex, 1, { output }),
    () => v1.sm2.doDecrypt(cipherHex, secretHex, 1, { output }),
  ],
  'SM3, 16 KiB': [() => hash(data), () => sm3(data), () => v2.sm3(data), () => v1.sm3(dataList)],
  'HMAC-SM3': [
    undefined,
    () => hmacSm3(key, message),
    () => v2.sm3(message, { key }),
    () => v1.sm3(messageList, { key: keyHex }),
  ],
  'SM4-GCM, 16 KiB': [
    () => gcm.withKey(key).seal(nonce, data, EMPTY_BYTES),
    () => portableSm4Gcm.withKey(key).seal(nonce, data, EMPTY_BYTES),
    () => v2.sm4.encrypt(data, key, { mode: 'gcm', iv: nonce, output }),
    undefined,
  ],
  'SM4-CBC, 16 KiB': [
    () => cbc.encrypt(key, iv, data),
    () => portableSm4Cbc.encrypt(key, iv, data),
    () => v2.sm4.encrypt(data, key, { mode: 'cbc', iv, output }),
    () => v1.sm4.encrypt(dataList, keyHex, { mode: 'cbc', iv: ivHex, output }),
  ],
  'SM4-ECB, 16 KiB': [
    () => ecb.encrypt(key, data),
    () => portableSm4Ecb.encrypt(key, data),
    () => v2.sm4.encrypt(data, key, { output }),
    () => v1.sm4.encrypt(dataList, keyHex, { output }),
  ],
}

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
print('calls per second', '`./node`', 'portable', 'sm-crypto-v2', 'sm-crypto')
print('---', '--:', '--:', '--:', '--:')
for (const [name, runs] of Object.entries(ROWS)) {
  const rounds = Array.from({ length: ROUNDS }, () =>
    runs.map((run) => (run ? callsPerSecond(run) : 0)),
  )
  const medians = runs.map(
    (_, i) => rounds.map((round) => round[i]!).toSorted((a, b) => a - b)[ROUNDS >> 1]!,
  )
  print(
    name,
    ...medians.map((rate) => (rate === 0 ? '' : Number(rate.toPrecision(2)).toLocaleString('en'))),
  )
}
