/**
 * Verifies a signed message: its signatures, and whether its signers are trusted.
 * @module
 */
import { equalBytes, systemClock, toHex } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { assertKnownOptions } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'
import type { Certificate } from '../certificate/certificate.ts'
import { nameText } from '../certificate/name.ts'
import { type CertificateVerifier, ecVerifiers } from '../certificate/signer.ts'
import { verifyChain } from '../certificate/verify-chain.ts'
import { MessageSignatureError } from '../errors.ts'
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
  /** The algorithms with which authorities may sign certificates. @default ecVerifiers */
  readonly verifiers?: readonly CertificateVerifier[]
  /** Portable code by default. */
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
  /** Each key appears once. Anybody can remove a signature from a message, so check for all that you require. */
  readonly signers: readonly [VerifiedSigner, ...VerifiedSigner[]]
}

const OPTIONS = [
  'trustedSigners',
  'trustedAuthorities',
  'intermediates',
  'content',
  'atMs',
  'verifiers',
  'engines',
]

/**
 * Returns the content of a message in DER, BER, PEM or base64, if it has a signature, and each of its signatures is valid
 * and trusted. Throws `CRYPTO_MESSAGE_SIGNATURE`, `CRYPTO_CERTIFICATE_CHAIN`, `CRYPTO_INVALID_KEY`, `CRYPTO_INVALID_DER`,
 * `CRYPTO_INVALID_PEM` or `CRYPTO_UNSUPPORTED`.
 */
export function verifyMessage(
  message: Uint8Array | string,
  options: VerifyMessageOptions &
    ({ readonly trustedSigners: object } | { readonly trustedAuthorities: object }),
): VerifiedMessage {
  const { pinned, authorities, atMs } = trustOf(options)
  const { verifiers = ecVerifiers, engines = portablePkcs7Engines } = options
  const known = certificatesArgument(options.intermediates ?? [], 'intermediates')
  const data = readSignedData(message)
  const content = contentOf(data.content, options.content)
  const intermediates = [...known, ...data.certificates]
  const candidates = [...pinned, ...intermediates, ...authorities]

  function chainOf(certificate: Certificate): readonly Certificate[] {
    if (pinned.includes(certificate))
      return verifyChain(certificate, { trust: [certificate], atMs })
    if (authorities.length === 0) throw refusal(certificate, 'is not among trustedSigners')
    return verifyChain(certificate, { trust: authorities, intermediates, atMs, verifiers })
  }

  let digest: Uint8Array | undefined
  const signers = new Map<string, VerifiedSigner>()
  const chains = new Map<Certificate, readonly Certificate[]>()
  for (const info of data.signerInfos) {
    const certificate = candidates.find(info.isSigner)
    if (certificate === undefined)
      throw new MessageSignatureError("it lacks a signer's certificate: pass it in intermediates")
    const chain = chains.get(certificate) ?? chainOf(certificate)
    chains.set(certificate, chain)
    const publicKey = publicKeyFor(certificate, 'signing')
    const signed = signedBytesOf(info, content, () => (digest ??= engines.sm3(content)))
    if (signed === undefined || !engines.sm2.verify(info.signature, signed, publicKey))
      throw refusal(certificate, 'has not signed this content')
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
  // No certificate expires at NaN.
  if (!Number.isFinite(atMs))
    throw new InvalidArgumentError('atMs', 'must be a number of milliseconds')
  return { pinned, authorities, atMs }
}

function refusal({ subject }: Certificate, problem: string): MessageSignatureError {
  return new MessageSignatureError(`"${nameText(subject)}" ${problem}`)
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
  // Anybody can move the attributes of a genuine message into the place of its content. The signature stays valid.
  return areSignedAttributes(content) ? undefined : content
}
