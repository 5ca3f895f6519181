/**
 * Reading certificates (X.509 v1 and v3, RFC 5280 §4.1).
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { copyOfArgument } from '@bcos-ts/common/internal'
import type { Certificate, CertificateKey } from '@bcos-ts/common/internal/crypto'
import { nodeIdOf } from '../address.ts'
import { curveOfOid } from '../curve.ts'
import { OID } from '../der/oid.ts'
import { decodePem, encodePem } from '../der/pem.ts'
import { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import { InvalidPemError } from '../errors.ts'
import { decodeSpki } from '../key-file/ec-key.ts'
import { readBasicConstraints, readExtensions, readKeyUsage } from './extension.ts'
import { readName } from './name.ts'

export type { Certificate, CertificateKey }

/** Maximum size of a certificate. All certificates of a chain are far smaller. */
const CERTIFICATE_BYTES_MAX = 65_536

/** Reads one certificate. Throws `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_KEY` or `CRYPTO_UNSUPPORTED`. */
export function parseCertificate(bytes: Uint8Array): Certificate {
  bytes = copyOfArgument(bytes, 'bytes')
  const file = new DerReader(bytes, 'certificate')
  if (bytes.length > CERTIFICATE_BYTES_MAX) {
    file.fail(`${bytes.length} bytes, more than ${CERTIFICATE_BYTES_MAX}`)
  }
  const body = file.sequence()
  file.end()
  const signed = body.element(TAG.sequence)
  const outerAlgorithm = body.element(TAG.sequence)
  const signature = body.bytesOfBits()
  body.end()
  const { algorithm, ...rest } = readTbs(new DerReader(signed.content, 'certificate'))
  if (toHex(outerAlgorithm.content) !== toHex(algorithm)) {
    file.fail('two different signature algorithms are named')
  }
  return {
    der: bytes,
    tbs: signed.whole,
    ...rest,
    signatureAlgorithm: new DerReader(algorithm, 'signature algorithm').oid(),
    signature,
  }
}

type SignedPart = Omit<Certificate, 'der' | 'tbs' | 'signature' | 'signatureAlgorithm'> & {
  readonly algorithm: Uint8Array
}

/** Reads TBSCertificate, the signed part of a certificate. */
function readTbs(tbs: DerReader): SignedPart {
  const version = readVersion(tbs)
  const serialNumber = tbs.integer()
  const { content: algorithm } = tbs.element(TAG.sequence)
  const issuer = readName(tbs)
  const validity = tbs.sequence()
  const notBeforeMs = validity.time()
  const notAfterMs = validity.time()
  validity.end()
  const subject = readName(tbs)
  const { whole: publicKeyInfo } = tbs.element(TAG.sequence)
  // Unique identifiers of issuer and subject ([1] and [2]) are obsolete since version 2.
  while (tbs.nextTag === 0x81 || tbs.nextTag === 0x82) tbs.element()
  const list = version === 3 ? tbs.optional(3) : undefined
  const extensions = list === undefined ? [] : readExtensions(list)
  tbs.end()
  const constraints = readBasicConstraints(extensions)
  return {
    version,
    serialNumber,
    algorithm,
    issuer,
    subject,
    notBeforeMs,
    notAfterMs,
    publicKeyInfo,
    extensions,
    key: readKey(publicKeyInfo),
    basicConstraints: constraints,
    keyUsage: readKeyUsage(extensions),
    isCa: constraints?.isCa === true,
  }
}

function readVersion(tbs: DerReader): 1 | 2 | 3 {
  const version = tbs.optional(0)?.count() ?? 0
  if (version === 0) return 1
  if (version === 1) return 2
  return version === 2 ? 3 : tbs.fail(`unknown version ${version + 1}`)
}

function readKey(publicKeyInfo: Uint8Array): CertificateKey {
  const spki = new DerReader(publicKeyInfo, 'public key').sequence()
  const identifier = spki.sequence()
  const algorithm = identifier.oid()
  if (algorithm === OID.rsaEncryption) {
    const modulus = new DerReader(spki.bytesOfBits(), 'RSA public key').sequence().integer()
    return { kind: 'rsa', bits: modulus.toString(2).length }
  }
  const isOurs =
    algorithm === OID.ecPublicKey &&
    identifier.nextTag === TAG.oid &&
    curveOfOid(identifier.oid()) !== undefined
  if (!isOurs) return { kind: 'other', algorithm }
  const { curve, publicKey } = decodeSpki(publicKeyInfo)
  return { kind: 'ec', curve, publicKey, nodeId: nodeIdOf(publicKey) }
}

/** All certificates of a PEM text in order. `node.crt` contains those of node, agency and chain. At least one. */
export function certificatesFromPem(text: string): readonly [Certificate, ...Certificate[]] {
  const [first, ...rest] = decodePem(text)
    .filter(({ label }) => label === 'CERTIFICATE')
    .map(({ der }) => parseCertificate(der))
  if (first === undefined) throw new InvalidPemError('no certificate found')
  return [first, ...rest]
}

/** PEM text of certificates, one block after the other. */
export function certificatesToPem(...certificates: readonly Certificate[]): string {
  return certificates.map(({ der }) => encodePem('CERTIFICATE', der)).join('')
}
