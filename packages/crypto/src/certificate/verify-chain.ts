import { equalBytes, isBcosError } from '@bcos-ts/common'
import { OID } from '../der/oid.ts'
import { type ChainFailure, CertificateChainError } from '../errors.ts'
import type { Certificate } from './certificate.ts'
import { readPurposes } from './extension.ts'
import { permitsNames } from './name-constraints.ts'
import { nameText } from './name.ts'
import { type CertificateVerifier, ecVerifiers, signatureAdvice } from './signer.ts'

/** Maximum length. Chains of 2.x have three levels. */
const CHAIN_LENGTH_MAX = 8
/** Issuers that are tried for one leaf. Certificates with equal names can form very many paths. */
const ATTEMPTS_MAX = 64

/** Supported extensions, and those that are irrelevant between nodes. */
const KNOWN_EXTENSIONS: ReadonlySet<string> = /* @__PURE__ */ new Set([
  OID.basicConstraints,
  OID.keyUsage,
  OID.subjectKeyIdentifier,
  OID.authorityKeyIdentifier,
  OID.subjectAltName,
  OID.extendedKeyUsage,
  OID.nameConstraints,
])

const PURPOSES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const
const ANY_PURPOSE = '2.5.29.37.0'

/** Whom to trust, at what time, and with which algorithms. */
export interface ChainOptions {
  /** Certificates that the peer sent with the leaf, in any order. */
  readonly intermediates?: readonly Certificate[]
  /** Trusted certificates, usually `ca.crt`. */
  readonly trust: readonly Certificate[]
  /** Time at which the chain must be valid, in milliseconds since 1970. Not checked when absent. */
  readonly atMs?: number
  /**
   * Signature algorithms to accept. `allVerifiers` of `@bcos-ts/crypto/node` has RSA and other curves too.
   * @default ecVerifiers
   */
  readonly verifiers?: readonly CertificateVerifier[]
  /** The role in TLS that the extended key usage of each certificate must permit. Not checked when absent. */
  readonly purpose?: 'client' | 'server'
  /** A DNS name for which the caller will accept the leaf. The name constraints of the authorities must permit it. */
  readonly dnsName?: string
}

/**
 * Returns a chain from a leaf to a trusted certificate, including both. Checks signatures, validity, whether issuers
 * are certificate authorities at a permitted depth, their name constraints, and unknown critical extensions. It tries
 * each certificate with the name of an issuer, such as an expired one and its renewal. As in 2.x, it checks neither host
 * names nor revocation. A trusted certificate may have version 1 and does not have to be self-signed. Throws
 * `CRYPTO_CERTIFICATE_CHAIN` with the reason in its details.
 */
export function verifyChain(leaf: Certificate, options: ChainOptions): readonly Certificate[] {
  return complete([], leaf, { ...options, attempts: 0 })
}

interface Search extends ChainOptions {
  attempts: number
}

/** Throws the fault of the first path when none is valid. Trusted issuers come first. */
function complete(
  below: readonly Certificate[],
  current: Certificate,
  search: Search,
): readonly Certificate[] {
  const chain = [...below, current]
  checkAlone(current, search)
  if (isTrusted(current, search.trust)) return chain
  if (chain.length === CHAIN_LENGTH_MAX) fail('path-too-long', current)
  let fault: CertificateChainError | undefined
  for (const issuer of issuersOf(current, chain, search)) {
    try {
      checkMayIssue(issuer, below.length, search.trust)
      checkNames(issuer, chain, search.dnsName)
      return complete(chain, issuer, search)
    } catch (error) {
      if (!(error instanceof CertificateChainError)) throw error
      fault ??= error
    }
  }
  if (fault !== undefined) throw fault
  const named = [...search.trust, ...(search.intermediates ?? [])].find((one) =>
    equalBytes(one.subject.der, current.issuer.der),
  )
  return fail('bad-signature', current, named && signatureAdvice(current, named))
}

function fail(reason: ChainFailure, { subject }: Certificate, advice?: string): never {
  throw new CertificateChainError(reason, subject.oneLine, { name: nameText(subject), advice })
}

function isSame(a: Certificate, b: Certificate): boolean {
  return equalBytes(a.der, b.der)
}

function isTrusted(certificate: Certificate, trust: readonly Certificate[]): boolean {
  return trust.some((one) => isSame(one, certificate))
}

function checkAlone(certificate: Certificate, { atMs, purpose }: ChainOptions): void {
  if (atMs !== undefined && atMs < certificate.notBeforeMs) fail('not-yet-valid', certificate)
  if (atMs !== undefined && atMs > certificate.notAfterMs) fail('expired', certificate)
  const isKnown = certificate.extensions.every(
    ({ isCritical, oid }) => !isCritical || KNOWN_EXTENSIONS.has(oid),
  )
  if (!isKnown) fail('unknown-critical-extension', certificate)
  if (purpose === undefined) return
  const isFor = (one: string): boolean => one === PURPOSES[purpose] || one === ANY_PURPOSE
  if (!holds(() => readPurposes(certificate.extensions)?.some(isFor) ?? true)) {
    fail('wrong-purpose', certificate)
  }
}

/** Constraints apply to all certificates below the issuer, except for the renewals of an authority by itself. */
function checkNames(issuer: Certificate, below: readonly Certificate[], dnsName?: string): void {
  for (const [depth, certificate] of below.entries()) {
    if (depth > 0 && equalBytes(certificate.subject.der, certificate.issuer.der)) continue
    const leaf = depth === 0 ? { dnsName } : undefined
    if (!holds(() => permitsNames(issuer, certificate, leaf))) {
      fail('name-not-permitted', certificate)
    }
  }
}

/** An extension that cannot be read permits nothing. */
function holds(check: () => boolean): boolean {
  try {
    return check()
  } catch (error) {
    if (isBcosError(error, 'CRYPTO_INVALID_DER')) return false
    throw error
  }
}

/** The certificates outside of the chain that have the issuer's name and a matching key. */
function* issuersOf(
  certificate: Certificate,
  chain: readonly Certificate[],
  search: Search,
): Generator<Certificate> {
  const { trust, intermediates = [], verifiers = ecVerifiers } = search
  const named = [...trust, ...intermediates].filter(
    (one) =>
      equalBytes(one.subject.der, certificate.issuer.der) &&
      !chain.some((other) => isSame(one, other)),
  )
  if (named.length === 0) fail('unknown-issuer', certificate)
  const verifier = verifiers.find((one) => one.algorithm === certificate.signatureAlgorithm)
  if (verifier === undefined) fail('unsupported-algorithm', certificate)
  for (const one of named) {
    // The number of trusted authorities is not the choice of the peer.
    if (!trust.includes(one) && ++search.attempts > ATTEMPTS_MAX) fail('path-too-long', certificate)
    if (verifier.verify(certificate, one.key, one.publicKeyInfo)) yield one
  }
}

/** `below` is the number of certificate authorities between the issuer and the leaf. */
function checkMayIssue(issuer: Certificate, below: number, trust: readonly Certificate[]): void {
  const { basicConstraints, keyUsage } = issuer
  // The chain CA of 2.x has version 1 and no extensions. It is accepted because it is trusted.
  const isAuthority = basicConstraints?.isCa ?? isTrusted(issuer, trust)
  const maySign = keyUsage?.includes('keyCertSign') ?? true
  if (!isAuthority || !maySign) fail('not-a-ca', issuer)
  if (basicConstraints?.pathLength !== undefined && below > basicConstraints.pathLength) {
    fail('path-too-long', issuer)
  }
}
