/**
 * Writes SignedData (GB/T 35275-2017 §8, RFC 5652 §5).
 * @module
 */
import {
  bytesArgument,
  compareBytes,
  concatBytes,
  EMPTY_BYTES,
  integerArgument,
  InvalidArgumentError,
  systemClock,
  toHex,
} from '@bcos-ts/common/internal'
import { assertChoice, assertKnownOptions } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'
import type { Certificate } from '../certificate/certificate.ts'
import { OID } from '../der/oid.ts'
import { signatureToDer } from '../der/signature.ts'
import { contextTag } from '../der/tag.ts'
import * as der from '../der/write.ts'
import { sm2Z } from '../sm2.ts'
import {
  ATTRIBUTE,
  type MessageOids,
  SM2_SIGNATURE,
  SM3_ALGORITHM,
  typeOid,
  writeContentInfo,
} from './content-info.ts'
import { type Pkcs7Engines, portablePkcs7Engines } from './engines.ts'
import {
  assertCertifiedKeys,
  certificatesArgument,
  type CertifiedKeys,
  writeIdentifier,
} from './party.ts'
import { areSignedAttributes } from './signed-data.ts'

/** The signers, and the form of the message. */
export interface SignMessageOptions {
  /** The keys and certificates of one or more signers. */
  readonly signers: readonly CertifiedKeys[]
  /** The authorities between the signers and the root. The message carries them, beside the signers' certificates. */
  readonly intermediates?: readonly Certificate[]
  /** Whether the content is left out, so that the verifier must get it otherwise. @default false */
  readonly isDetached?: boolean
  /** Whether the type and digest of the content and the time are signed, instead of the content itself. @default true */
  readonly hasAttributes?: boolean
  /** Whether the message carries the signers' certificates. Without them, the verifier must have them. @default true */
  readonly hasSignerCertificates?: boolean
  /** The SM2 id of the signers, as bytes or as text in UTF-8. OpenSSL 3 verifies with `''`. @default '1234567812345678' */
  readonly userId?: Uint8Array | string | undefined
  /** The time in the attributes, in milliseconds since 1970. By default, it is the present time. */
  readonly atMs?: number
  /** @default 'national' */
  readonly oids?: MessageOids
  /** The implementations of the algorithms. Portable code by default. */
  readonly engines?: Pkcs7Engines
}

const OPTIONS = [
  'signers',
  'intermediates',
  'isDetached',
  'hasAttributes',
  'hasSignerCertificates',
  'userId',
  'atMs',
  'oids',
  'engines',
]
/** The end of the year 9999, the last that DER can write. */
const TIME_MS_MAX = 253_402_300_799_999

const attribute = (type: string, value: Uint8Array) => der.sequence(der.oid(type), der.setOf(value))

/** Signs content, and returns the message in DER. Throws `CRYPTO_INVALID_KEY`. */
export function signMessage(content: Uint8Array, options: SignMessageOptions): Bytes {
  content = bytesArgument(content, 'content')
  assertKnownOptions(options, OPTIONS)
  const { signers, isDetached = false, hasAttributes = true } = options
  const { userId, oids = 'national', engines = portablePkcs7Engines } = options
  assertChoice(isDetached, 'isDetached', [true, false])
  assertChoice(hasAttributes, 'hasAttributes', [true, false])
  const atMs = integerArgument(
    options.atMs ?? Math.floor(systemClock.nowMs()),
    'atMs',
    0,
    TIME_MS_MAX,
  )
  const given: unknown = signers
  if (!Array.isArray(given) || given.length === 0)
    throw new InvalidArgumentError(
      'signers',
      'must be an array of at least one { keys, certificate }',
    )
  for (const signer of signers) assertCertifiedKeys(signer, 'signing')

  // A signature over bytes in the form of signed attributes would also be valid for the content whose digest they name.
  if (!hasAttributes && areSignedAttributes(content))
    throw new InvalidArgumentError(
      'content',
      'has the form of signed attributes, so it needs hasAttributes: true',
    )

  const dataType = typeOid('data', oids)
  const attributes = hasAttributes
    ? der.setOf(
        attribute(ATTRIBUTE.contentType, dataType),
        attribute(ATTRIBUTE.signingTime, der.time(atMs)),
        attribute(ATTRIBUTE.messageDigest, der.octetString(engines.sm3(content))),
      )
    : undefined
  const signed = attributes ?? content
  const signerInfos = signers.map(({ keys, certificate }) =>
    der.sequence(
      der.integer(1),
      writeIdentifier(certificate),
      SM3_ALGORITHM,
      // The attributes are signed as a SET, and stored under another tag.
      ...(attributes ? [attributes.with(0, contextTag(0))] : []),
      der.algorithm(oids === 'national' ? SM2_SIGNATURE : OID.sm2WithSm3),
      der.octetString(signatureToDer(signatureOf(signed, keys, userId, engines))),
    ),
  )
  const body = der.sequence(
    der.integer(1),
    der.setOf(SM3_ALGORITHM),
    der.sequence(dataType, ...(isDetached ? [] : [der.explicit(0, der.octetString(content))])),
    writeCertificates(options),
    der.setOf(...signerInfos),
  )
  return writeContentInfo('signed', oids, body)
}

/** Writes the field with the certificates of a signed message. A message that carries no certificate has no such field. */
function writeCertificates(options: SignMessageOptions): Uint8Array {
  const { signers, intermediates = [], hasSignerCertificates = true } = options
  assertChoice(hasSignerCertificates, 'hasSignerCertificates', [true, false])
  const certificates = [
    ...(hasSignerCertificates ? signers.map((one) => one.certificate) : []),
    ...certificatesArgument(intermediates, 'intermediates'),
  ]
  if (certificates.length === 0) return EMPTY_BYTES
  const distinct = new Map(certificates.map((one) => [toHex(one.der), one.der]))
  return der.element(contextTag(0), ...[...distinct.values()].toSorted(compareBytes))
}

function signatureOf(
  signed: Uint8Array,
  keys: CertifiedKeys['keys'],
  userId: SignMessageOptions['userId'],
  { sm2, sm3 }: Pkcs7Engines,
): Uint8Array {
  if (userId === undefined) return keys.token?.sign(signed) ?? sm2.sign(signed, keys)
  if (keys.token === undefined) return sm2.sign(signed, keys, { userId })
  // `sign` of a token knows only the standard id.
  return keys.token.signDigest(sm3(concatBytes(sm2Z(keys.publicKey, { userId }), signed)))
}
