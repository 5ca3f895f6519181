/**
 * Key stores of Ethereum tools: JSON of version 3 ("Web3 Secret Storage"), as geth, web3.py and the Python SDK write them.
 * @module
 */
import { concatBytes, equalBytes, fromHex, isHex, utf8 } from '@bcos-ts/common/internal'
import { ctr } from '@noble/ciphers/aes.js'
import { pbkdf2 } from '@noble/hashes/pbkdf2.js'
import { sha256 } from '@noble/hashes/sha2.js'
import type { Curve } from '../curve.ts'
import { InvalidKeyError, UnsupportedError, WrongPasswordError } from '../errors.ts'
import { keccak256 } from '../keccak256.ts'
import { bareKeyPair } from './bare-key.ts'
import type { EcKeyPair } from './ec-key.ts'
import { assertIterations } from './pbe.ts'
import { deriveByScrypt } from './scrypt.ts'

type Fields = Readonly<Record<string, unknown>>

const DERIVED_BYTES = 32
const BLOCK_BYTES = 16

/**
 * The encrypted part of a key store, or `undefined` for other JSON. Old files of geth have a capital letter in its
 * name.
 */
export function cryptoOf(json: Fields): Fields | undefined {
  const found = json['crypto'] ?? json['Crypto']
  return isFields(found) ? found : undefined
}

/**
 * Decrypts the key. Throws `CRYPTO_WRONG_PASSWORD`, `CRYPTO_UNSUPPORTED`, or `CRYPTO_INVALID_KEY` for an incomplete
 * store.
 */
export function openWeb3KeyStore(json: Fields, password: string, curve?: Curve): EcKeyPair {
  const body = cryptoOf(json) ?? {}
  const cipher = textOf(body, 'cipher')
  if (cipher !== 'aes-128-ctr') throw new UnsupportedError('the cipher of the key store', cipher)
  const derived = derive(body, utf8(password))
  const cipherText = bytesOf(body, 'ciphertext')
  const mac = keccak256(concatBytes(derived.subarray(BLOCK_BYTES), cipherText))
  if (!equalBytes(mac, bytesOf(body, 'mac'))) throw new WrongPasswordError('web3 key store')
  const iv = bytesOf(fieldsOf(body, 'cipherparams'), 'iv')
  const secretKey = aesCtr(derived.subarray(0, BLOCK_BYTES), iv, cipherText)
  const { address } = json
  return bareKeyPair(secretKey, {
    // Some tools omit the address, so that a lost file does not reveal its owner.
    address: typeof address === 'string' && address !== '' ? address : undefined,
    curve,
  })
}

function derive(body: Fields, password: Uint8Array): Uint8Array {
  const kdf = textOf(body, 'kdf')
  const parameters = fieldsOf(body, 'kdfparams')
  const salt = bytesOf(parameters, 'salt')
  const dkLen = numberOf(parameters, 'dklen')
  if (dkLen !== DERIVED_BYTES)
    throw new UnsupportedError('the length of the derived key', `${dkLen}`)
  if (kdf === 'scrypt') {
    const [N, r, p] = ['n', 'r', 'p'].map((name) => numberOf(parameters, name))
    return deriveByScrypt(password, salt, { N: N ?? 0, r: r ?? 0, p: p ?? 0, dkLen })
  }
  const prf = kdf === 'pbkdf2' ? textOf(parameters, 'prf') : kdf
  if (prf !== 'hmac-sha256') throw new UnsupportedError('the key derivation', prf)
  const c = numberOf(parameters, 'c')
  assertIterations(c)
  return pbkdf2(sha256, password, salt, { c, dkLen })
}

/** AES in counter mode (NIST SP 800-38A §6.5). The counter uses the whole IV. */
function aesCtr(key: Uint8Array, iv: Uint8Array, input: Uint8Array): Uint8Array {
  if (iv.length !== BLOCK_BYTES) throw incomplete('iv')
  return ctr(key, iv).encrypt(input)
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function incomplete(name: string): InvalidKeyError {
  return new InvalidKeyError(
    'web3 keystore',
    `${name} is missing in the file, or has another form; export it again`,
  )
}

function fieldsOf(json: Fields, name: string): Fields {
  const value = json[name]
  if (isFields(value)) return value
  throw incomplete(name)
}

function textOf(json: Fields, name: string): string {
  const value = json[name]
  if (typeof value === 'string') return value.toLowerCase()
  throw incomplete(name)
}

function numberOf(json: Fields, name: string): number {
  const value = json[name]
  if (typeof value === 'number') return value
  throw incomplete(name)
}

function bytesOf(json: Fields, name: string): Uint8Array {
  const text = textOf(json, name).replace(/^0x/, '')
  if (isHex(text)) return fromHex(text)
  throw incomplete(name)
}
