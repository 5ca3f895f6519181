import { equalBytes, isBcosError, systemClock } from '@bcos-ts/common'
import { InvalidArgumentError, textArgument, typeNameOf } from '@bcos-ts/common/internal'
import type { CertificateChainError } from '@bcos-ts/crypto/internal'
import {
  type Certificate,
  certificatesFromPem,
  nameText,
  verifyChain,
} from '@bcos-ts/crypto/internal/certificate'
import { type EcKeyPair, type EcPublicKey, privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { allVerifiers } from '@bcos-ts/crypto/node'
import { InvalidCertificateError } from '../errors.ts'

/** The public part of an identity, as PEM texts. */
export interface PeerCertificates {
  /** The certificates of the authorities that this peer trusts, one after the other. Its own authority is one of them. */
  readonly ca: string
  /** The certificate of this peer, then those above it. */
  readonly certificate: string
  /** The certificate for encryption, which the suite `guomi` needs as a second certificate. */
  readonly encryptionCertificate?: string
}

/** The secret part of an identity, as PEM texts. */
export interface PeerSecretKeys {
  readonly key: string
  /** The secret key for encryption, which the suite `guomi` needs as a second key. */
  readonly encryptionKey?: string
}

/** All that a peer needs to prove who it is. It can be stored as JSON, and contains secret keys. */
export interface Identity extends PeerCertificates, PeerSecretKeys {}

export function objectArgument<T>(value: T, argument: string): T {
  if (typeNameOf(value) === 'Object') return value
  throw new InvalidArgumentError(
    argument,
    `must be an object, but its type is ${typeNameOf(value)}`,
  )
}

/** Reads a PEM text, and names the field in every error. */
export function readPem<T>(text: unknown, field: string, read: (pem: string) => T): T {
  const pem = textArgument(text, field)
  try {
    return read(pem)
  } catch (error) {
    if (!isBcosError(error)) throw error
    const reason = `${field} cannot be read: ${error.message}; give the whole PEM text, not a file name`
    throw new InvalidCertificateError(reason, error)
  }
}

function keyOf({ key }: Certificate, field: string): EcPublicKey {
  if (key.kind === 'ec') return key
  throw new InvalidCertificateError(
    `${field} has no key on secp256k1 or SM2; make one with issueIdentity`,
  )
}

/** The 64 bytes that name the peer of a certificate. Does not check who has issued the certificate. */
export function publicKeyOf(identity: Pick<PeerCertificates, 'certificate'>): Uint8Array {
  const field = 'identity.certificate'
  const { certificate } = objectArgument(identity, 'identity')
  return keyOf(readPem(certificate, field, certificatesFromPem)[0], field).publicKey
}

/** Reads a certificate and its key, which must belong together. */
export function readPair(
  texts: { readonly certificate?: string | undefined; readonly key?: string | undefined },
  fields: readonly [certificate: string, key: string],
): { readonly chain: readonly [Certificate, ...Certificate[]]; readonly keys: EcKeyPair } {
  const chain = readPem(texts.certificate, fields[0], certificatesFromPem)
  const keys = readPem(texts.key, fields[1], privateKeyFromPem)
  if (equalBytes(keyOf(chain[0], fields[0]).publicKey, keys.publicKey)) {
    return { chain, keys }
  }
  throw new InvalidCertificateError(
    `${fields[1]} does not belong to ${fields[0]}; use the key for which the certificate was issued`,
  )
}

/** Checks an identity at the start for what other peers would refuse later. Returns the signing key. */
export function checkIdentity(identity: Identity): EcKeyPair {
  const { ca, encryptionCertificate, encryptionKey } = objectArgument(identity, 'identity')
  const trust = readPem(ca, 'identity.ca', certificatesFromPem)
  const { chain, keys } = readPair(identity, ['identity.certificate', 'identity.key'])
  const isGuomi = keys.curve === 'sm2'
  if ([encryptionCertificate, encryptionKey].some((text) => (text !== undefined) !== isGuomi)) {
    const rule = isGuomi ? 'guomi needs both' : 'standard has neither of'
    throw new InvalidCertificateError(
      `an identity of the suite ${rule} encryptionCertificate and encryptionKey; keep the fields of one identity together`,
    )
  }
  checkChain(chain, trust, 'identity.certificate')
  if (isGuomi) {
    const fields = ['identity.encryptionCertificate', 'identity.encryptionKey'] as const
    const second = readPair({ certificate: encryptionCertificate, key: encryptionKey }, fields)
    checkChain([second.chain[0], ...chain], trust, fields[0])
  }
  return keys
}

export function checkChain(
  [leaf, ...intermediates]: readonly [Certificate, ...Certificate[]],
  trust: readonly Certificate[],
  field: string,
): void {
  try {
    verifyChain(leaf, { trust, intermediates, verifiers: allVerifiers, atMs: systemClock.nowMs() })
  } catch (error) {
    if (!isBcosError<CertificateChainError>(error, 'CRYPTO_CERTIFICATE_CHAIN')) throw error
    const { reason, subject } = error.details
    const all = [leaf, ...intermediates, ...trust]
    const found = all.find((one) => one.subject.oneLine === subject) ?? leaf
    const name = `"${nameText(found.subject)}"`
    const [from, to] = [found.notBeforeMs, found.notAfterMs].map((ms) => new Date(ms).toISOString())
    const faults: Partial<Record<typeof reason, string>> = {
      expired: `${name} expired at ${to}; get a new certificate, or correct this machine's clock`,
      'not-yet-valid': `${name} is not valid before ${from}; correct the clock of this machine or of the authority`,
    }
    const untrusted = `it does not lead to an authority in identity.ca (${error.message}); add the certificate of its authority to identity.ca`
    throw new InvalidCertificateError(`${field}: ${faults[reason] ?? untrusted}`, error)
  }
}
