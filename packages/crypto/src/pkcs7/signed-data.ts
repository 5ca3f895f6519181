/**
 * Reads SignedData (GB/T 35275-2017 §8, RFC 5652 §5). Nothing here is verified, so no entry exports it.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { type Certificate, parseCertificate } from '../certificate/certificate.ts'
import { OID } from '../der/oid.ts'
import { DerReader } from '../der/read.ts'
import { contextTag, TAG } from '../der/tag.ts'
import { CryptoError, isCryptoError } from '../errors.ts'
import {
  ATTRIBUTE,
  readAlgorithm,
  readContentInfo,
  readDataType,
  SM2_SIGNATURE,
} from './content-info.ts'
import { type CertificateFinder, readIdentifier } from './party.ts'

/** The accepted identifiers of SM3 and of SM2 signatures. Libraries disagree about the identifiers of the same algorithms. */
const DIGESTS = [OID.sm3, `${OID.sm3}.1`]
const SIGNATURES = [SM2_SIGNATURE, OID.sm2WithSm3, OID.sm2]

interface SignedAttributes {
  /** The bytes that the signature covers. */
  readonly signed: Uint8Array
  readonly digest: Uint8Array
  readonly hasContentType: boolean
  readonly timeMs: number | undefined
}

export interface SignerInfo {
  readonly findSigner: CertificateFinder
  readonly attributes: SignedAttributes | undefined
  readonly signature: Uint8Array
}

interface SignedData {
  /** The signed content; `undefined` for a detached signature. */
  readonly content: Uint8Array | undefined
  readonly certificates: readonly Certificate[]
  /** The error of the first carried certificate that cannot be read. It matters only if a certificate is missing. */
  readonly unreadable: CryptoError | undefined
  readonly signerInfos: readonly SignerInfo[]
}

export function readSignedData(message: Uint8Array | string): SignedData {
  const body = readContentInfo(message, 'signed')
  body.count()
  body.set()
  const inner = body.sequence()
  readDataType(inner)
  const wrapper = inner.optional(0)
  const content = wrapper?.octets()
  wrapper?.end()
  inner.end()
  const carried = readCertificates(
    body.optional(0) ?? new DerReader(EMPTY_BYTES, 'list of certificates'),
  )
  // Revocation lists are not checked.
  body.optional(1)
  const signerInfos: SignerInfo[] = []
  for (const list = body.set(); !list.isAtEnd;) signerInfos.push(readSignerInfo(list.sequence()))
  body.end()
  return { content, ...carried, signerInfos }
}

function readCertificates(list: DerReader): Pick<SignedData, 'certificates' | 'unreadable'> {
  const certificates: Certificate[] = []
  let unreadable: CryptoError | undefined
  while (!list.isAtEnd) {
    const { tag, whole } = list.element()
    // Other tags mark attribute certificates, which have no key.
    if (tag !== TAG.sequence) continue
    try {
      certificates.push(parseCertificate(whole))
    } catch (error) {
      if (!(error instanceof CryptoError)) throw error
      unreadable ??= error
    }
  }
  return { certificates, unreadable }
}

function readSignerInfo(info: DerReader): SignerInfo {
  info.count()
  const findSigner = readIdentifier(info)
  readAlgorithm(info, 'the digest algorithm', DIGESTS)
  const attributes =
    info.nextTag === contextTag(0)
      ? readAttributes(info.element().whole.with(0, TAG.set))
      : undefined
  readAlgorithm(info, 'the signature algorithm', SIGNATURES)
  const signature = info.octets()
  // Unsigned attributes prove nothing.
  info.optional(1)
  info.end()
  return { findSigner, attributes, signature }
}

function readAttributes(signed: Uint8Array): SignedAttributes {
  const file = new DerReader(signed, 'list of signed attributes')
  const values = new Map<string, DerReader[]>()
  for (const list = file.set(); !list.isAtEnd;) {
    const attribute = list.sequence()
    const type = attribute.oid()
    const others = values.get(type) ?? []
    others.push(attribute.set())
    values.set(type, others)
  }
  file.end()
  function only<T>(type: string, read: (value: DerReader) => T): T | undefined {
    const [set, surplus] = values.get(type) ?? []
    if (surplus !== undefined) file.fail(`the attribute ${type} comes twice`)
    const value = set && read(set)
    set?.end()
    return value
  }
  const hasContentType = only(ATTRIBUTE.contentType, readDataType) !== undefined
  const digest = only(ATTRIBUTE.messageDigest, (value) => value.octets())
  return {
    signed,
    hasContentType,
    digest: digest ?? file.fail('the digest of the content is missing'),
    timeMs: only(ATTRIBUTE.signingTime, (value) => value.time()),
  }
}

/** Whether bytes have the form of signed attributes, of any type of content. */
export function areSignedAttributes(bytes: Uint8Array): boolean {
  try {
    for (const list = new DerReader(bytes, 'content').set(); !list.isAtEnd;)
      if (list.sequence().oid() === ATTRIBUTE.messageDigest) return true
  } catch (error) {
    if (!isCryptoError(error, 'CRYPTO_INVALID_DER')) throw error
  }
  return false
}
