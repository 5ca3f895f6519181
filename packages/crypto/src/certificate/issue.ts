/**
 * Issues the certificates of a 2.x chain in the form of its official tools (protocol/files §10).
 * @module
 */
import { bytesToBigInt, type RandomSource, systemRandom } from '@bcos-ts/common'
import { type EcKeyPair, type EcPublicKey, encodeSpki } from '../key-file/ec-key.ts'
import type { Certificate } from './certificate.ts'
import {
  authorityKeyIdentifier,
  basicConstraints,
  type Extension,
  keyUsage,
  subjectKeyIdentifier,
} from './extension.ts'
import { makeCertificate } from './make.ts'
import { encodeName } from './name.ts'
import { type CertificateSigner, ecSigner } from './signer.ts'

const ORGANIZATION = 'fisco-bcos'
const DAYS = 36_500
const DAY_MS = 86_400_000
const SERIAL_BYTES = 20

/** Validity of a certificate. */
export interface IssueOptions {
  /** Start of validity, milliseconds since 1970. Usually the present time. */
  readonly fromMs: number
  /**
   * The lifetime of the certificate in days.
   * @default 36_500
   */
  readonly days?: number
  /**
   * Source of serial numbers.
   * @default systemRandom
   */
  readonly random?: RandomSource
}

/** A certificate authority: a certificate and its key. */
export interface Authority {
  readonly certificate: Certificate
  readonly signer: CertificateSigner
}

/** Role of an EC certificate. `ennode` and `ensdk` are the encryption certificates of guomi pairs. */
export type LeafRole = 'node' | 'sdk' | 'ennode' | 'ensdk'

interface Contents {
  readonly commonName: string
  readonly organizationalUnit: string
  readonly publicKeyInfo: Uint8Array
  readonly extensions: readonly Extension[]
}

/** A random serial number that always has 20 bytes, like those of OpenSSL: scripts of 2.x cut fixed lines from the text form of a certificate. */
function positiveSerial(random: RandomSource): bigint {
  const bits = 8 * SERIAL_BYTES - 2
  return (1n << BigInt(bits)) | BigInt.asUintN(bits, bytesToBigInt(random.bytes(SERIAL_BYTES)))
}

function issue(
  contents: Contents,
  issuer: Authority | CertificateSigner,
  options: IssueOptions,
): Certificate {
  const { fromMs, days = DAYS, random = systemRandom } = options
  const { commonName, organizationalUnit, publicKeyInfo, extensions } = contents
  const subject = encodeName({ commonName, organization: ORGANIZATION, organizationalUnit })
  const isSelfSigned = !('certificate' in issuer)
  const init = {
    subject,
    issuer: isSelfSigned ? subject : issuer.certificate.subject.der,
    publicKeyInfo,
    serialNumber: positiveSerial(random),
    notBeforeMs: fromMs,
    notAfterMs: fromMs + days * DAY_MS,
    extensions,
  }
  return makeCertificate(init, isSelfSigned ? issuer : issuer.signer)
}

/** Extensions of authority certificates from the guomi tools. */
function guomiAuthorityExtensions(key: Uint8Array, issuerKey: Uint8Array): readonly Extension[] {
  return [
    subjectKeyIdentifier(key),
    authorityKeyIdentifier(issuerKey),
    basicConstraints(true),
    keyUsage('cRLSign', 'keyCertSign'),
  ]
}

/** Self-signed chain CA: version 1 without extensions on secp256k1, version 3 on SM2. */
export function issueChainCa(name: string, keys: EcKeyPair, options: IssueOptions): Authority {
  const signer = ecSigner(keys)
  const key = signer.publicKeyInfo
  const extensions = keys.curve === 'sm2' ? guomiAuthorityExtensions(key, key) : []
  const contents = { commonName: name, organizationalUnit: 'chain', publicKeyInfo: key, extensions }
  return { certificate: issue(contents, signer, options), signer }
}

/** Issues the certificate of an agency, signed by the chain CA. The curve is that of `keys`. */
export function issueAgency(
  name: string,
  keys: EcKeyPair,
  chainCa: Authority,
  options: IssueOptions,
): Authority {
  const signer = ecSigner(keys)
  const key = signer.publicKeyInfo
  const extensions =
    keys.curve === 'sm2'
      ? guomiAuthorityExtensions(key, chainCa.signer.publicKeyInfo)
      : [basicConstraints(true)]
  const contents = {
    commonName: name,
    organizationalUnit: 'agency',
    publicKeyInfo: key,
    extensions,
  }
  return { certificate: issue(contents, chainCa, options), signer }
}

function leafUsage(curve: EcPublicKey['curve'], role: LeafRole): Extension {
  if (curve === 'secp256k1')
    return keyUsage('nonRepudiation', 'digitalSignature', 'keyEncipherment')
  return role === 'ennode' || role === 'ensdk'
    ? keyUsage('keyAgreement', 'keyEncipherment', 'dataEncipherment')
    : keyUsage('nonRepudiation', 'digitalSignature')
}

/**
 * Certificate of a node or an SDK, signed by an agency, or by the chain CA where there are no agencies. A guomi node
 * needs two with different keys, for the roles `node` and `ennode`.
 */
export function issueLeaf(
  subject: { readonly name: string; readonly role: LeafRole },
  key: EcPublicKey,
  agency: Authority,
  options: IssueOptions,
): Certificate {
  const contents = {
    commonName: subject.name,
    organizationalUnit: subject.role,
    publicKeyInfo: encodeSpki(key),
    extensions: [basicConstraints(false), leafUsage(key.curve, subject.role)],
  }
  return issue(contents, agency, options)
}

/** Self-signed channel CA of an agency, for the RSA certificates of SDKs of 2.9. */
export function issueChannelCa(
  agencyName: string,
  signer: CertificateSigner,
  options: IssueOptions,
): Authority {
  const key = signer.publicKeyInfo
  const contents = {
    commonName: agencyName,
    organizationalUnit: 'chain',
    publicKeyInfo: key,
    extensions: [
      subjectKeyIdentifier(key),
      authorityKeyIdentifier(key),
      basicConstraints(true, true),
    ],
  }
  return { certificate: issue(contents, signer, options), signer }
}

/** Channel certificate of a node or an SDK. It has version 1 and always the same subject. */
export function issueChannelLeaf(
  publicKeyInfo: Uint8Array,
  channelCa: Authority,
  options: IssueOptions,
): Certificate {
  const contents = {
    commonName: 'FISCO-BCOS',
    organizationalUnit: 'agency',
    publicKeyInfo,
    extensions: [],
  }
  return issue(contents, channelCa, options)
}
