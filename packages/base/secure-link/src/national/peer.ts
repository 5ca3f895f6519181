/**
 * Checks the certificates of a peer.
 * @module
 */
import { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import {
  type Certificate,
  type CertificateVerifier,
  ecVerifiers,
  parseCertificate,
  verifyChain,
} from '@bcos-ts/crypto/internal/certificate'
import { signatureFromDer } from '@bcos-ts/crypto/sm2'
import { LinkFailedError } from '../failure.ts'
import { Alert, refusal } from './alert.ts'
import { faultOf } from './chain-fault.ts'
import { isForEncryption, isForSignatures } from './credentials.ts'
import { fastestHandshakeEngine } from './engine.ts'

/** The proven identity of a peer. */
export interface NationalPeer {
  /** All received certificates, the signing certificate first. */
  readonly certificates: readonly [Certificate, ...Certificate[]]
  readonly signing: Certificate
  /** The same as `signing` for clients of TLCP that have only one certificate. */
  readonly encryption: Certificate
  /** Public keys, X || Y. */
  readonly signingKey: Uint8Array
  readonly encryptionKey: Uint8Array
  /** Why the certificates are not valid. Only set when this side accepts any. */
  readonly fault?: string
}

export interface PeerTerms {
  readonly trust: readonly Certificate[]
  readonly atMs: number
  readonly role: 'client' | 'server'
  /** Whether the peer needs an encryption certificate. */
  readonly needsEncryption: boolean
  /** Name or address that the signing certificate must contain. Not checked when absent. */
  readonly host?: string | undefined
  /** Accepts invalid certificates, and returns the reason as `fault`. @default false */
  readonly trustsAnybody?: boolean
}

const SM2_WITH_SM3 = '1.2.156.10197.1.501'

const fastSm2Verifier: CertificateVerifier = {
  algorithm: SM2_WITH_SM3,
  verify({ tbs, signature }, issuer) {
    const rs = signatureFromDer(signature)
    if (rs === undefined || issuer.kind !== 'ec' || issuer.curve !== 'sm2') return false
    return fastestHandshakeEngine().verifier.verify(rs, tbs, issuer.publicKey)
  },
}
const VERIFIERS: readonly CertificateVerifier[] = [fastSm2Verifier, ...ecVerifiers]

/** Checks chain, validity, purpose and host of a peer's certificates. Throws `LINK_FAILED`. */
export function peerOf(ders: readonly Uint8Array[], terms: PeerTerms): NationalPeer {
  const [signing, ...others] = ders.map((der) => parsed(der))
  if (signing === undefined) throw refusal('the peer has no certificate', Alert.handshakeFailure)
  const found = others.find((one) => isForEncryption(one))
  if (found === undefined && terms.needsEncryption) {
    throw refusal('the peer has no encryption certificate', Alert.badCertificate)
  }
  const peer = {
    certificates: [signing, ...others],
    signing,
    encryption: found ?? signing,
    signingKey: keyOf(signing),
    encryptionKey: keyOf(found ?? signing),
  } as const
  try {
    check(peer, others, terms)
    return peer
  } catch (error) {
    if (terms.trustsAnybody !== true || !(error instanceof LinkFailedError)) throw error
    return { ...peer, fault: error.details.reason }
  }
}

function check(
  { signing, encryption }: NationalPeer,
  others: readonly Certificate[],
  terms: PeerTerms,
): void {
  checkLeaf(signing, 'signing', others, terms)
  if (encryption !== signing) checkLeaf(encryption, 'encryption', others, terms)
  if (!isForSignatures(signing)) {
    throw refused('signing', `"${signing.subject.oneLine}" does not permit signatures`)
  }
  checkHost(signing, terms.host)
}

function refused(
  use: string,
  reason: string,
  alert: number = Alert.badCertificate,
): LinkFailedError {
  return refusal(`the ${use} certificate of the peer is refused: ${reason}`, alert)
}

function parsed(der: Uint8Array): Certificate {
  try {
    return parseCertificate(der)
  } catch (error) {
    if (!isBcosError(error)) throw error
    const reason = `a certificate of the peer cannot be read: ${messageOf(error)}`
    throw refusal(reason, Alert.badCertificate, error)
  }
}

function checkLeaf(
  leaf: Certificate,
  use: string,
  intermediates: readonly Certificate[],
  { trust, atMs, role, host }: PeerTerms,
): void {
  const name = host !== undefined && isIP(host) === 0 ? { dnsName: host } : {}
  try {
    verifyChain(leaf, { trust, intermediates, atMs, verifiers: VERIFIERS, purpose: role, ...name })
  } catch (error) {
    const fault = faultOf(error, [leaf, ...intermediates, ...trust], role)
    if (fault === undefined) throw error
    throw refused(use, fault.reason, fault.alert)
  }
}

/** OpenSSL refuses some certificates that this package can read. */
function x509Of(der: Uint8Array): X509Certificate {
  try {
    return new X509Certificate(der)
  } catch (error) {
    const reason = `a certificate of the peer cannot be read: ${messageOf(error)}`
    throw refusal(reason, Alert.badCertificate, error)
  }
}

function checkHost(certificate: Certificate, host: string | undefined): void {
  if (host === undefined) return
  const x509 = x509Of(certificate.der)
  const match = isIP(host) === 0 ? x509.checkHost(host) : x509.checkIP(host)
  if (match !== undefined) return
  const names = x509.subjectAltName ?? certificate.subject.oneLine
  throw refused('signing', `it is for ${names} and not for ${host}`)
}

function keyOf({ key, subject }: Certificate): Uint8Array {
  if (key.kind === 'ec' && key.curve === 'sm2') return key.publicKey
  throw refusal(`${subject.oneLine} has no key of SM2`, Alert.badCertificate)
}
