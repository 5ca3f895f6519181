/** Certificates for TLCP: an authority, and members with two certificates each for localhost. */
import { concatBytes, utf8 } from '@bcos-ts/common'
import {
  basicConstraints,
  type Certificate,
  certificatesToPem,
  type CertificateSigner,
  ecSigner,
  encodeName,
  type Extension,
  keyUsage,
  type KeyUse,
  makeCertificate,
  subjectKeyIdentifier,
} from '@bcos-ts/crypto/internal/certificate'
import { type EcKeyPair, generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'

export const START_MS: number = Date.UTC(2026, 0, 1)
const DAY_MS = 86_400_000
const YEARS_10 = 3650

export interface TestAuthority {
  readonly certificate: Certificate
  readonly signer: CertificateSigner
}

/** PEM texts of a member. */
export interface TestMember {
  readonly ca: string
  readonly certificate: string
  readonly key: string
  readonly encryptionCertificate: string
  readonly encryptionKey: string
}

export interface TestCertificate {
  readonly name: string
  readonly extensions: readonly Extension[]
  readonly days?: number
}

/** GmSSL refuses numbers of less than four bytes. */
let serialNumber = 0x1000000001n

/** A certificate for a key, by an authority or, without one, by the key itself. */
export function certify(
  { name, extensions, days = YEARS_10 }: TestCertificate,
  keys: EcKeyPair,
  authority?: TestAuthority,
): Certificate {
  const signer = authority?.signer ?? ecSigner(keys)
  const subject = encodeName({
    commonName: name,
    organization: 'bcos-ts',
    organizationalUnit: 'test',
  })
  const init = {
    subject,
    issuer: authority?.certificate.subject.der ?? subject,
    publicKeyInfo: ecSigner(keys).publicKeyInfo,
    serialNumber: serialNumber++,
    notBeforeMs: START_MS,
    notAfterMs: START_MS + days * DAY_MS,
    extensions,
  }
  return makeCertificate(init, signer)
}

export function testAuthority(name = 'authority', above?: TestAuthority): TestAuthority {
  const keys = generateNodeKey('sm2')
  const signer = ecSigner(keys)
  const extensions = [
    basicConstraints(true, true),
    { ...keyUsage('keyCertSign', 'cRLSign'), isCritical: true },
    subjectKeyIdentifier(signer.publicKeyInfo),
  ]
  return { certificate: certify({ name, extensions }, keys, above), signer }
}

/** subjectAltName with the DNS name localhost and the address 127.0.0.1. */
function localNames(): Extension {
  const name = utf8('localhost')
  const names = concatBytes(
    Uint8Array.of(0x82, name.length),
    name,
    Uint8Array.of(0x87, 4, 127, 0, 0, 1),
  )
  const value = concatBytes(Uint8Array.of(0x30, names.length), names)
  return { oid: '2.5.29.17', isCritical: false, value }
}

function usage(...uses: readonly KeyUse[]): Extension {
  return { ...keyUsage(...uses), isCritical: true }
}

export const SIGNING_EXTENSIONS: readonly Extension[] = [
  usage('digitalSignature', 'nonRepudiation'),
  localNames(),
]
const ENCRYPTION_EXTENSIONS: readonly Extension[] = [
  usage('keyEncipherment', 'dataEncipherment', 'keyAgreement'),
  localNames(),
]

export function testMember(authority: TestAuthority, name: string, days?: number): TestMember {
  const [signing, encryption] = [generateNodeKey('sm2'), generateNodeKey('sm2')]
  const validity = days === undefined ? {} : { days }
  const first = certify({ name, extensions: SIGNING_EXTENSIONS, ...validity }, signing, authority)
  const second = certify(
    { name, extensions: ENCRYPTION_EXTENSIONS, ...validity },
    encryption,
    authority,
  )
  return {
    ca: certificatesToPem(authority.certificate),
    certificate: certificatesToPem(first),
    key: privateKeyToPem(signing),
    encryptionCertificate: certificatesToPem(second),
    encryptionKey: privateKeyToPem(encryption),
  }
}
