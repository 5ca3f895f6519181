/**
 * Signers and recipients: their certificates, and how a message names them (RFC 5652 §5.3, §6.2.1).
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { objectArgument } from '../arguments.ts'
import type { Certificate } from '../certificate/certificate.ts'
import { keyIdentifierOf, type KeyUse, valueOf } from '../certificate/extension.ts'
import { nameText } from '../certificate/name.ts'
import { OID } from '../der/oid.ts'
import type { DerReader } from '../der/read.ts'
import { implicitTag, TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'
import { InvalidKeyError } from '../errors.ts'
import { sm2PublicArgument } from '../sm2-forms.ts'
import type { KeyPair } from '../suite.ts'

/** An SM2 key pair and its certificate. */
export interface CertifiedKeys {
  readonly keys: KeyPair
  readonly certificate: Certificate
}

const USES: Readonly<Record<'signing' | 'encryption', readonly KeyUse[]>> = {
  signing: ['digitalSignature', 'nonRepudiation'],
  encryption: ['keyEncipherment', 'dataEncipherment', 'keyAgreement'],
}

/** Returns a list of certificates, or throws `COMMON_INVALID_ARGUMENT`. */
export function certificatesArgument(
  list: readonly Certificate[],
  argument: string,
): readonly Certificate[] {
  const given: unknown = list
  if (Array.isArray(given) && given.every((one) => one?.tbs instanceof Uint8Array)) return list
  throw new InvalidArgumentError(
    argument,
    'must be an array of certificates, as certificatesFromPem and certificatesOfFile return it',
  )
}

/** Returns X || Y of a certificate. Throws `CRYPTO_INVALID_KEY` unless it has an SM2 key that may serve the purpose. */
export function publicKeyFor(certificate: Certificate, purpose?: keyof typeof USES): Uint8Array {
  const { key, keyUsage, subject } = certificate
  const name = `the certificate "${nameText(subject)}"`
  if (key.kind !== 'ec' || key.curve !== 'sm2')
    throw new InvalidKeyError('SM2', `${name} has a key of another algorithm`)
  if (purpose === undefined || (keyUsage?.some((use) => USES[purpose].includes(use)) ?? true))
    return key.publicKey
  throw new InvalidKeyError(
    'SM2',
    `${name} is not for ${purpose}: use its owner's ${purpose} certificate`,
  )
}

/** Throws `CRYPTO_INVALID_KEY` unless the certificate is that of the keys. */
export function assertCertifiedKeys(party: CertifiedKeys, purpose?: keyof typeof USES): void {
  const { keys, certificate } = objectArgument(party, 'a signer or recipient')
  if (!(certificate?.tbs instanceof Uint8Array))
    throw new InvalidArgumentError('certificate', 'must be one result of certificatesFromPem')
  const publicKey = sm2PublicArgument(objectArgument(keys, 'keys').publicKey)
  if (!equalBytes(publicKeyFor(certificate, purpose), publicKey))
    throw new InvalidKeyError('SM2', 'the certificate belongs to another key')
}

/** Writes the IssuerAndSerialNumber that names a certificate. */
export function writeIdentifier({ issuer, serialNumber }: Certificate): Uint8Array {
  return der.sequence(issuer.der, der.integer(serialNumber))
}

/** The key identifier that a certificate states, or else the SHA-1 of its key (RFC 5280 §4.2.1.2). */
export function writeKeyIdentifier({ extensions, publicKeyInfo }: Certificate): Uint8Array {
  const stated = valueOf(extensions, OID.subjectKeyIdentifier)?.octets()
  return der.element(implicitTag(0), stated ?? keyIdentifierOf(publicKeyInfo))
}

/** Returns the certificate that a message names. */
export type CertificateFinder = (certificates: readonly Certificate[]) => Certificate | undefined

/** Reads an issuer with a serial number, or a key identifier. */
export function readIdentifier(reader: DerReader): CertificateFinder {
  if (reader.nextTag !== implicitTag(0)) {
    const { whole } = reader.element(TAG.sequence)
    return (certificates) => certificates.find((one) => equalBytes(writeIdentifier(one), whole))
  }
  const { content } = reader.element()
  // The extension is compared as DER, without decoding it, so that a damaged one in an unused certificate causes no error.
  const stated = der.octetString(content)
  const statesIt = ({ extensions }: Certificate): boolean =>
    extensions.some(
      ({ oid, value }) => oid === OID.subjectKeyIdentifier && equalBytes(value, stated),
    )
  // CFCA can compute the identifier from the key, whatever the certificate states.
  const hasKey = ({ key, publicKeyInfo }: Certificate): boolean =>
    key.kind === 'ec' && equalBytes(keyIdentifierOf(publicKeyInfo), content)
  return (certificates) => certificates.find(statesIt) ?? certificates.find(hasKey)
}
