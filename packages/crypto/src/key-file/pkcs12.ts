/**
 * Encrypted accounts: PKCS#12 (RFC 7292) with one EC key, the exchange format of the SDKs and scripts of 2.x.
 * @module
 */
import { concatBytes, equalBytes, type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument, textArgument } from '@bcos-ts/common/internal'
import { sha1 } from '@noble/hashes/legacy.js'
import type { Bytes } from '../bytes.ts'
import { OID } from '../der/oid.ts'
import { DerReader } from '../der/read.ts'
import { contextTag, implicitTag, TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'
import { isCryptoError, UnsupportedError, WrongPasswordError } from '../errors.ts'
import { berToDer } from './ber.ts'
import { decodePkcs8, type EcKeyPair, encodePkcs8 } from './ec-key.ts'
import {
  decryptByPassword,
  encryptTripleDes,
  hashOfOid,
  macForPkcs12,
  type Password,
  readIterations,
} from './pbe.ts'

const WHAT = 'PKCS#12 key store'

/** The iterations and the salt length of the PKCS#12 files of 2.x (protocol/key-files §1). */
const ITERATIONS = 2048
const SALT_BYTES = 8
const DEFAULT_NAME = 'key'

/** Maximum number of safes. An account has one for its key and one for its certificate. */
const SAFES_MAX = 16

/** A key from a store, and its alias there. */
export interface Pkcs12Entry {
  readonly key: EcKeyPair
  readonly name: string | undefined
}

/** Choices for writing a `.p12` file. */
export interface Pkcs12Options {
  /**
   * Alias of the key.
   * @default 'key'
   */
  readonly name?: string
  /**
   * Source of salts.
   * @default systemRandom
   */
  readonly random?: RandomSource
}

/**
 * Creates a store with one key: pbeWithSHAAnd3-KeyTripleDES-CBC and a SHA-1 MAC, 2,048 rounds each. All tools of 2.x
 * read this format. Choose a long password: the scheme is weak against guessing.
 */
export function encodePkcs12(key: EcKeyPair, password: string, options: Pkcs12Options = {}): Bytes {
  password = textArgument(password, 'password')
  const { name = DEFAULT_NAME, random = systemRandom } = options
  const salts = { key: random.bytes(SALT_BYTES), mac: random.bytes(SALT_BYTES) }
  const shrouded = encryptTripleDes(encodePkcs8(key), password, {
    salt: salts.key,
    iterations: ITERATIONS,
  })
  const bag = der.sequence(
    der.oid(OID.shroudedKeyBag),
    der.explicit(0, der.sequence(shrouded.algorithm, der.octetString(shrouded.cipherText))),
    // Java keeps the alias only for keys with an identifier.
    der.setOf(
      der.sequence(der.oid(OID.friendlyName), der.setOf(der.bmpString(name))),
      der.sequence(der.oid(OID.localKeyId), der.setOf(der.octetString(sha1(key.publicKey)))),
    ),
  )
  const safes = der.sequence(contentInfo(der.sequence(bag)))
  const derivation = { hash: sha1, salt: salts.mac, iterations: ITERATIONS }
  const mac = der.sequence(
    der.sequence(
      der.algorithm(OID.sha1, der.nothing()),
      der.octetString(macForPkcs12(derivation, password, safes)),
    ),
    der.octetString(salts.mac),
    der.integer(ITERATIONS),
  )
  return der.sequence(der.integer(3), contentInfo(safes), mac)
}

function contentInfo(content: Uint8Array): Uint8Array {
  return der.sequence(der.oid(OID.data), der.explicit(0, der.octetString(content)))
}

/**
 * The first key of a store. Ignores certificates. Reads the formats of OpenSSL (1.0 to 3), Java and Bouncy Castle.
 * Throws `CRYPTO_WRONG_PASSWORD`, `CRYPTO_INVALID_DER`, `CRYPTO_UNSUPPORTED` or `CRYPTO_INVALID_KEY`.
 */
export function decodePkcs12(bytes: Uint8Array, password: string): Pkcs12Entry {
  bytes = bytesArgument(bytes, 'bytes')
  password = textArgument(password, 'password')
  try {
    return openStore(bytes, password)
  } catch (error) {
    // For an empty password, OpenSSL hashes the terminating zero, while Bouncy Castle and Java hash nothing.
    if (password !== '' || !isCryptoError(error, 'CRYPTO_WRONG_PASSWORD')) throw error
    return openStore(bytes, undefined)
  }
}

function openStore(bytes: Uint8Array, password: Password): Pkcs12Entry {
  const file = new DerReader(berToDer(bytes), WHAT).sequence()
  const version = file.count()
  if (version !== 3) file.fail(`version ${version}`)
  const outer = file.sequence()
  if (outer.oid() !== OID.data)
    throw new UnsupportedError('integrity of a key store', 'by public key')
  const safes = (outer.optional(0) ?? outer.fail('the content is missing')).octets()
  if (!file.isAtEnd) checkMac(file.sequence(), safes, password)
  return findKey(safes, password)
}

function checkMac(mac: DerReader, message: Uint8Array, password: Password): void {
  const digestInfo = mac.sequence()
  const hash = hashOfOid(digestInfo.sequence().oid())
  const expected = digestInfo.octets()
  const salt = mac.octets()
  const iterations = mac.isAtEnd ? 1 : readIterations(mac)
  const actual = macForPkcs12({ hash, salt, iterations }, password, message)
  if (!equalBytes(actual, expected)) throw new WrongPasswordError(WHAT)
}

function findKey(safes: Uint8Array, password: Password): Pkcs12Entry {
  const infos = new DerReader(berToDer(safes), WHAT).sequence()
  for (let i = 0; !infos.isAtEnd; i++) {
    if (i === SAFES_MAX) infos.fail(`more than ${SAFES_MAX} safes`)
    const contents = openSafe(infos.sequence(), password)
    const entry = contents && findKeyBag(contents, password)
    if (entry !== undefined) return entry
  }
  return infos.fail('there is no private key in it')
}

/** Opens a safe of a key store and returns its SafeContents; `undefined` for an unknown encryption scheme, which is common for certificates. */
function openSafe(info: DerReader, password: Password): Uint8Array | undefined {
  const type = info.oid()
  const content = info.optional(0) ?? info.fail('a safe has no content')
  if (type === OID.data) return content.octets()
  if (type !== OID.encryptedData) return undefined
  const encrypted = content.sequence()
  encrypted.count()
  const body = encrypted.sequence()
  body.oid()
  const algorithm = body.sequence()
  const cipherText = readPieces(body)
  try {
    return decrypt(algorithm, password, cipherText)
  } catch (error) {
    if (isCryptoError(error, 'CRYPTO_UNSUPPORTED')) return undefined
    throw error
  }
}

/** Reads an `[0] IMPLICIT OCTET STRING`, whole or in pieces. */
function readPieces(body: DerReader): Uint8Array {
  if (body.nextTag !== contextTag(0)) return body.element(implicitTag(0)).content
  const pieces = body.inside(contextTag(0))
  const parts: Uint8Array[] = []
  while (!pieces.isAtEnd) parts.push(pieces.octets())
  return concatBytes(...parts)
}

function decrypt(
  algorithm: DerReader,
  password: Password,
  cipherText: Uint8Array,
  what = WHAT,
): Uint8Array {
  try {
    return decryptByPassword(algorithm, password, cipherText)
  } catch (error) {
    if (isCryptoError(error, 'CRYPTO_CIPHER')) throw new WrongPasswordError(what)
    throw error
  }
}

function findKeyBag(contents: Uint8Array, password: Password): Pkcs12Entry | undefined {
  const bags = new DerReader(berToDer(contents), WHAT).sequence()
  while (!bags.isAtEnd) {
    const bag = bags.sequence()
    const type = bag.oid()
    const value = bag.optional(0) ?? bag.fail('a bag is empty')
    if (type !== OID.keyBag && type !== OID.shroudedKeyBag) continue
    const { whole } = value.element()
    const pkcs8 = type === OID.keyBag ? whole : decryptPrivateKeyInfo(whole, password, WHAT)
    return { key: decodePkcs8(pkcs8), name: bag.isAtEnd ? undefined : readName(bag.set()) }
  }
  return undefined
}

function readName(attributes: DerReader): string | undefined {
  while (!attributes.isAtEnd) {
    const attribute = attributes.sequence()
    if (attribute.oid() !== OID.friendlyName) continue
    const { content } = attribute.set().element(TAG.bmpString)
    let name = ''
    for (let i = 0; i + 1 < content.length; i += 2) {
      name += String.fromCharCode(((content[i] ?? 0) << 8) | (content[i + 1] ?? 0))
    }
    return name
  }
  return undefined
}

/** Decrypts EncryptedPrivateKeyInfo (PKCS#8) to PrivateKeyInfo. Throws `CRYPTO_WRONG_PASSWORD`. */
export function decryptPrivateKeyInfo(
  bytes: Uint8Array,
  password: Password,
  what = 'encrypted private key',
): Uint8Array {
  const body = new DerReader(bytes, 'encrypted private key').sequence()
  const algorithm = body.sequence()
  return decrypt(algorithm, password, body.octets(), what)
}
