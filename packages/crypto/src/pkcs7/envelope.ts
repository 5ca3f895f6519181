/**
 * EnvelopedData (GB/T 35275-2017 §9, RFC 5652 §6): content under a new SM4 key, and that key under SM2 for each recipient.
 * @module
 */
import { type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { assertChoice, assertKnownOptions } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'
import type { Certificate } from '../certificate/certificate.ts'
import { nameText } from '../certificate/name.ts'
import { OID } from '../der/oid.ts'
import { DerReader } from '../der/read.ts'
import { contextTag, implicitTag, TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'
import { CipherError, CryptoError } from '../errors.ts'
import { joinBytes } from '../key-file/ber.ts'
import { decryptSm2, encryptSm2, type Sm2CipherFormat } from '../sm2-encryption.ts'
import { sm2SecretArgument } from '../sm2-forms.ts'
import {
  type MessageOids,
  readAlgorithm,
  readContentInfo,
  readDataType,
  typeOid,
  writeContentInfo,
} from './content-info.ts'
import { type Pkcs7Engines, portablePkcs7Engines } from './engines.ts'
import {
  assertCertifiedKeys,
  certificatesArgument,
  type CertifiedKeys,
  publicKeyFor,
  readIdentifier,
  writeIdentifier,
  writeKeyIdentifier,
} from './party.ts'

const SM2_ENCRYPTION = '1.2.156.10197.1.301.3'
/** The accepted identifiers of SM2 encryption. Libraries also name it by the curve, by the key agreement, and by its variant with SM3. */
const KEY_CIPHERS = [SM2_ENCRYPTION, OID.sm2, '1.2.156.10197.1.301.2', '1.2.156.10197.1.301.3.2.1']
const SM4 = '1.2.156.10197.1.104'
const SM4_ECB = '1.2.156.10197.1.104.1'
const KEY_BYTES = 16

/** The recipients, and the form of the envelope. */
export interface SealEnvelopeOptions {
  /** One or more encryption certificates. They must come from a source that you trust: their issuers are not checked. */
  readonly recipients: readonly Certificate[]
  /** @default 'national' */
  readonly oids?: MessageOids
  /** The format of the encrypted key. The SM2 cipher of Bouncy Castle reads `c1c2c3`. @default 'asn1' */
  readonly keyFormat?: Sm2CipherFormat
  /**
   * The conventions that the envelope follows. `cfca` writes as the SADK of CFCA does: it names recipients by key id, names the cipher SM4
   * without its mode, and leaves out the first byte 04 of a key in the format `c1c2c3` or `c1c3c2`.
   * @default 'standard'
   */
  readonly profile?: 'standard' | 'cfca'
  /**
   * How the envelope names a recipient. The key id of a certificate without that extension is the SHA-1 of its key.
   * By default, it is `keyId` for the profile `cfca`, and else `issuerAndSerial`.
   */
  readonly recipientId?: 'issuerAndSerial' | 'keyId'
  /** @default systemRandom */
  readonly random?: RandomSource
  /** The implementations of the algorithms. Portable code by default. */
  readonly engines?: Pkcs7Engines
}

const OPTIONS = ['recipients', 'oids', 'keyFormat', 'profile', 'recipientId', 'random', 'engines']

/** The recipient who opens an envelope. */
export interface OpenEnvelopeOptions {
  readonly recipient: CertifiedKeys
  /** The implementations of the algorithms. Portable code by default. */
  readonly engines?: Pkcs7Engines
}

/**
 * Encrypts content with SM4-CBC, and returns the envelope in DER. An envelope neither names its sender nor reveals
 * changes, so sign it with `signMessage`. Throws `CRYPTO_INVALID_KEY`.
 */
export function sealEnvelope(content: Uint8Array, options: SealEnvelopeOptions): Bytes {
  content = bytesArgument(content, 'content')
  assertKnownOptions(options, OPTIONS)
  const { oids = 'national', keyFormat: format = 'asn1', random = systemRandom } = options
  const { multiplier, sm4Cbc } = options.engines ?? portablePkcs7Engines
  const recipients = certificatesArgument(options.recipients, 'recipients')
  if (recipients.length === 0) throw new InvalidArgumentError('recipients', 'must not be empty')
  const { profile = 'standard' } = options
  assertChoice(profile, 'profile', ['standard', 'cfca'])
  const isCfca = profile === 'cfca'
  const { recipientId = isCfca ? 'keyId' : 'issuerAndSerial' } = options
  assertChoice(recipientId, 'recipientId', ['issuerAndSerial', 'keyId'])
  const hasKeyIds = recipientId === 'keyId'
  const usualVersion = oids === 'national' ? 1 : 0
  const version = der.integer(hasKeyIds ? 2 : usualVersion)
  const encryption = { format, hasPrefix: !isCfca, random, multiplier }
  // Key and IV are drawn together. Shorter draws are served from a pool of random bytes, in which the key must not lie.
  const drawn = random.bytes(2 * KEY_BYTES)
  const [key, iv] = [drawn.subarray(0, KEY_BYTES), drawn.subarray(KEY_BYTES)]
  const recipientInfos = recipients.map((one) =>
    der.sequence(
      version,
      hasKeyIds ? writeKeyIdentifier(one) : writeIdentifier(one),
      der.algorithm(SM2_ENCRYPTION, isCfca ? der.nothing() : undefined),
      der.octetString(encryptSm2(key, publicKeyFor(one, 'encryption'), encryption)),
    ),
  )
  const encrypted = der.sequence(
    typeOid('data', oids),
    der.algorithm(isCfca ? SM4 : OID.sm4Cbc, der.octetString(iv)),
    der.element(implicitTag(0), sm4Cbc.encrypt(key, iv, content)),
  )
  const body = der.sequence(version, der.setOf(...recipientInfos), encrypted)
  return writeContentInfo('enveloped', oids, body)
}

/**
 * Returns the content of an envelope in DER, BER, PEM, base64 or hexadecimal digits, with SM4 in CBC or ECB mode. Whether an envelope opens
 * tells something about its content, so verify a signature over it first where strangers can send one.
 *
 * Every failure that depends on a secret throws the same `CRYPTO_CIPHER`. Faults of the visible structure throw
 * `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_PEM` or `CRYPTO_UNSUPPORTED`.
 */
export function openEnvelope(envelope: Uint8Array | string, options: OpenEnvelopeOptions): Bytes {
  assertKnownOptions(options, ['recipient', 'engines'])
  const { recipient, engines = portablePkcs7Engines } = options
  assertCertifiedKeys(recipient)
  const secretKey = sm2SecretArgument(recipient.keys.secretKey)
  const body = readContentInfo(envelope, 'enveloped')
  body.count()
  // The certificates of the originator serve only key agreement.
  body.optional(0)
  const encryptedKey = encryptedKeyOf(body.set(), recipient.certificate)
  const { iv, cipherText } = readEncryptedContent(body.sequence())
  body.optional(1)
  body.end()

  const key = unlessRefused(() => decryptSm2(encryptedKey, secretKey, engines.multiplier))
  const isKey = key?.length === KEY_BYTES
  // If the key could not be decrypted, the content is decrypted with zeros, so that a wrong key and wrong content fail after about the same
  // time.
  const used = isKey ? key : new Uint8Array(KEY_BYTES)
  const content = unlessRefused(() =>
    iv ? engines.sm4Cbc.decrypt(used, iv, cipherText) : engines.sm4Ecb.decrypt(used, cipherText),
  )
  key?.fill(0)
  if (isKey && content !== undefined) return new Uint8Array(content)
  throw new CipherError('the envelope does not open: another key, or changed data')
}

function unlessRefused(decrypt: () => Uint8Array): Uint8Array | undefined {
  try {
    return decrypt()
  } catch (error) {
    if (error instanceof CryptoError) return undefined
    throw error
  }
}

function encryptedKeyOf(list: DerReader, certificate: Certificate): Uint8Array {
  while (!list.isAtEnd) {
    const { tag, content } = list.element()
    // Other tags mark recipients with a password or an agreed key.
    if (tag !== TAG.sequence) continue
    const info = new DerReader(content, 'recipient of an envelope')
    info.count()
    if (readIdentifier(info)([certificate]) === undefined) continue
    readAlgorithm(info, 'the encryption of the key', KEY_CIPHERS)
    return info.octets()
  }
  throw new CipherError(
    `the envelope is not for the certificate "${nameText(certificate.subject)}"`,
  )
}

/** Reads the encrypted content of an envelope and its IV, which is `undefined` for ECB. */
function readEncryptedContent(info: DerReader) {
  readDataType(info)
  const { oid, parameters } = readAlgorithm(info, 'the cipher', [OID.sm4Cbc, SM4_ECB, SM4])
  // The identifier of SM4 itself names no mode, so the presence of an IV decides.
  const hasIv = oid === OID.sm4Cbc || (oid === SM4 && parameters.nextTag === TAG.octetString)
  const iv = hasIv ? parameters.octets() : undefined
  const pieces: Uint8Array[] = []
  if (info.nextTag === contextTag(0))
    for (const list = info.inside(contextTag(0)); !list.isAtEnd;) pieces.push(list.octets())
  else pieces.push(info.element(implicitTag(0)).content)
  info.end()
  return { iv, cipherText: joinBytes(pieces) }
}
