/**
 * Verifies a signed message: its signatures, and whether its signers are trusted.
 * @module
 */
import { equalBytes, systemClock, toHex } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { assertChoice, assertKnownOptions } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'
import type { Certificate } from '../certificate/certificate.ts'
import type { ExtendedKeyUsage } from '../certificate/extension.ts'
import { nameText } from '../certificate/name.ts'
import { type CertificateVerifier, ecVerifiers } from '../certificate/signer.ts'
import { verifyChain } from '../certificate/verify-chain.ts'
import { CertificateChainError, type CryptoError, MessageSignatureError } from '../errors.ts'
import { SM2_USER_ID, verifySm2Digest } from '../sm2.ts'
import { type Pkcs7Engines, portablePkcs7Engines } from './engines.ts'
import { certificatesArgument, publicKeyFor } from './party.ts'
import { areSignedAttributes, readSignedData, type SignerInfo } from './signed-data.ts'

/** Whom you trust. At least one of `trustedSigners` and `trustedAuthorities` must have a certificate. */
export interface VerifyMessageOptions {
  /** Accepts the owners of exactly these certificates, and nobody whom they have certified. */
  readonly trustedSigners?: readonly Certificate[]
  /** Accepts **everybody** with a certificate from these authorities. The result says who has signed. */
  readonly trustedAuthorities?: readonly Certificate[]
  /** Certificates of signers and authorities that the message does not carry. They get no trust from this. */
  readonly intermediates?: readonly Certificate[]
  /** The content of a detached signature. A message with content of its own must have the same. */
  readonly content?: Uint8Array
  /** When the certificates must be valid, in milliseconds since 1970. By default, it is the present time. */
  readonly atMs?: number
  /** The SM2 id of the signers, as bytes or as text in UTF-8. OpenSSL 3 signs with `''`. @default '1234567812345678' */
  readonly userId?: Uint8Array | string | undefined
  /**
   * What the signers' certificates must be for. A signer or authority with an extended key usage must permit one of
   * these.
   * @default ['documentSigning', 'emailProtection']
   */
  readonly extendedKeyUsages?: readonly ExtendedKeyUsage[]
  /** Whether signed attributes must name the type of the content (RFC 5652 §5.3). A signature may still have none. @default true */
  readonly checksContentType?: boolean
  /** The algorithms with which authorities may sign certificates. @default ecVerifiers */
  readonly verifiers?: readonly CertificateVerifier[]
  /** The implementations of the algorithms. Portable code by default. */
  readonly engines?: Pkcs7Engines
}

/** A trusted signer whose signature is valid. */
export interface VerifiedSigner {
  readonly certificate: Certificate
  /** The certificates from the signer's to the trusted one, including both. */
  readonly chain: readonly Certificate[]
  /** The time that the signer has stated, if any. Nobody else vouches for it. */
  readonly claimedTimeMs: number | undefined
}

/** The content of a message, and who has signed it. */
export interface VerifiedMessage {
  readonly content: Bytes
  /** The verified signers, each key once. Anybody can remove a signature from a message, so check for all that you require. */
  readonly signers: readonly [VerifiedSigner, ...VerifiedSigner[]]
}

const USAGES_OF_MESSAGES: readonly ExtendedKeyUsage[] = ['documentSigning', 'emailProtection']

const OPTIONS = [
  'trustedSigners',
  'trustedAuthorities',
  'intermediates',
  'content',
  'atMs',
  'userId',
  'extendedKeyUsages',
  'checksContentType',
  'verifiers',
  'engines',
]

/**
 * Returns the content of a message in DER, BER, PEM, base64 or hexadecimal digits, if it has a signature, and each of its
 * signatures is valid and trusted. Throws `CRYPTO_MESSAGE_SIGNATURE`, `CRYPTO_CERTIFICATE_CHAIN`, `CRYPTO_INVALID_KEY`,
 * `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_PEM` or `CRYPTO_UNSUPPORTED`.
 */
export function verifyMessage(
  message: Uint8Array | string,
  options: VerifyMessageOptions &
    ({ readonly trustedSigners: object } | { readonly trustedAuthorities: object }),
): VerifiedMessage {
  const { pinned, authorities, atMs, checksContentType, extendedKeyUsages } = trustOf(options)
  const { verifiers = ecVerifiers, engines = portablePkcs7Engines } = options
  const { userId } = options
  const known = certificatesArgument(options.intermediates ?? [], 'intermediates')
  const data = readSignedData(message)
  const content = contentOf(data.content, options.content)
  const intermediates = [...known, ...data.certificates]
  const candidates = [...pinned, ...intermediates, ...authorities]

  function chainOf(certificate: Certificate): readonly Certificate[] {
    if (pinned.includes(certificate))
      return verifyChain(certificate, { trust: [certificate], atMs, extendedKeyUsages })
    if (authorities.length === 0) throw refusal(certificate, 'is not among trustedSigners')
    try {
      const trust = authorities
      return verifyChain(certificate, { trust, intermediates, atMs, verifiers, extendedKeyUsages })
    } catch (error) {
      throw withUnreadable(error, certificate, data.unreadable)
    }
  }

  let digest: Uint8Array | undefined
  const signers = new Map<string, VerifiedSigner>()
  const chains = new Map<Certificate, readonly Certificate[]>()
  for (const info of data.signerInfos) {
    const certificate = info.findSigner(candidates)
    if (certificate === undefined) throw missingSigner(data.unreadable)
    const chain = chains.get(certificate) ?? chainOf(certificate)
    chains.set(certificate, chain)
    const publicKey = publicKeyFor(certificate, 'signing')
    const signed = signedBytesOf(info, content, () => (digest ??= engines.sm3(content)))
    if (signed === undefined) throw refusal(certificate, 'has not signed this content')
    const { signature } = info
    if (
      !engines.sm2.verify(
        signature,
        signed,
        publicKey,
        userId === undefined ? undefined : { userId },
      )
    )
      throw refusal(certificate, signatureProblem(signature, signed, publicKey, engines))
    if (checksContentType && info.attributes?.hasContentType === false)
      throw refusal(
        certificate,
        'has signed attributes without the content type: have it signed again, or pass checksContentType: false',
      )
    signers.set(toHex(publicKey), { certificate, chain, claimedTimeMs: info.attributes?.timeMs })
  }
  const [first, ...others] = signers.values()
  if (first === undefined) throw new MessageSignatureError('it has no signature')
  return { content, signers: [first, ...others] }
}

function trustOf(options: VerifyMessageOptions = {}) {
  assertKnownOptions(options, OPTIONS)
  const { trustedSigners = [], trustedAuthorities = [], atMs = systemClock.nowMs() } = options
  const pinned = certificatesArgument(trustedSigners, 'trustedSigners')
  const authorities = certificatesArgument(trustedAuthorities, 'trustedAuthorities')
  if (pinned.length + authorities.length === 0) {
    throw new InvalidArgumentError(
      'trustedSigners or trustedAuthorities',
      'must have a certificate, because anybody can sign with a self-made one',
    )
  }
  // With NaN as the time, no certificate would count as expired.
  if (!Number.isFinite(atMs))
    throw new InvalidArgumentError('atMs', 'must be a number of milliseconds')
  const { checksContentType = true } = options
  assertChoice(checksContentType, 'checksContentType', [true, false])
  const extendedKeyUsages = options.extendedKeyUsages ?? USAGES_OF_MESSAGES
  return { pinned, authorities, atMs, checksContentType, extendedKeyUsages }
}

function refusal({ subject }: Certificate, problem: string): MessageSignatureError {
  return new MessageSignatureError(`"${nameText(subject)}" ${problem}`)
}

const noteOn = ({ message }: CryptoError): string =>
  `the message carries a certificate that cannot be read (${message})`

function missingSigner(unreadable: CryptoError | undefined): MessageSignatureError {
  const reason = "it lacks a signer's certificate: pass it in intermediates"
  return new MessageSignatureError(unreadable ? `${reason}; ${noteOn(unreadable)}` : reason)
}

/** Adds a note about an unreadable certificate of the message to the error for an unknown issuer, which may be that certificate. */
function withUnreadable(
  error: unknown,
  signer: Certificate,
  unreadable: CryptoError | undefined,
): unknown {
  if (unreadable === undefined || !(error instanceof CertificateChainError)) return error
  const { reason, subject } = error.details
  if (reason !== 'unknown-issuer') return error
  return new CertificateChainError(reason, subject, {
    name: nameText(signer.subject),
    advice: noteOn(unreadable),
  })
}

/** Explains a refused signature. A message does not state its SM2 id, so only the usual ones can be recognised. */
function signatureProblem(
  signature: Uint8Array,
  signed: Uint8Array,
  publicKey: Uint8Array,
  { sm2, sm3 }: Pkcs7Engines,
): string {
  if (sm2.verify(signature, signed, publicKey))
    return `has signed with the standard SM2 id ${SM2_USER_ID}: leave out the option userId`
  if (sm2.verify(signature, signed, publicKey, { userId: '' }))
    return `has signed with the empty SM2 id, as OpenSSL 3 does by default: pass userId: '', or have it signed with -keyopt distid:${SM2_USER_ID}`
  if (verifySm2Digest(signature, sm3(signed), publicKey))
    return 'has signed a bare SM3 digest, without the SM2 id and key that GB/T 32918.2 puts before it; openssl cms does that with -noattr, so have it signed with attributes'
  return 'has not signed this content, or has used another SM2 id: if you know of one, pass it as userId'
}

function contentOf(attached: Uint8Array | undefined, given: Uint8Array | undefined): Bytes {
  const content = given === undefined ? attached : bytesArgument(given, 'content')
  if (content === undefined)
    throw new MessageSignatureError('the signature is detached: pass the option content')
  if (attached !== undefined && !equalBytes(attached, content))
    throw new MessageSignatureError('it has other content than the given one')
  return new Uint8Array(content)
}

/** Returns what the signature must cover, or `undefined` if the signer cannot have meant this content. */
function signedBytesOf(
  { attributes }: SignerInfo,
  content: Uint8Array,
  digest: () => Uint8Array,
): Uint8Array | undefined {
  if (attributes !== undefined)
    return equalBytes(attributes.digest, digest()) ? attributes.signed : undefined
  // Content in the form of signed attributes is refused. Anybody could move the attributes of a genuine message into the place of its
  // content, and the signature would stay valid.
  return areSignedAttributes(content) ? undefined : content
}
