import { equalBytes, isBcosError, systemClock } from '@bcos-ts/common'
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { OID } from '../der/oid.ts'
import { type ChainFailure, CertificateChainError } from '../errors.ts'
import type { Certificate } from './certificate.ts'
import {
  assertExtendedKeyUsages,
  type ExtendedKeyUsage,
  purposeNameOf,
  readPurposes,
} from './extension.ts'
import { permitsNames } from './name-constraints.ts'
import { nameText } from './name.ts'
import { type CertificateVerifier, ecVerifiers, signatureAdvice } from './signer.ts'

/** Maximum length of a certificate chain. Those of 2.x have three levels. */
const CHAIN_LENGTH_MAX = 8
/** Maximum number of issuers that are tried for one leaf. Certificates with equal names can form very many paths. */
const ATTEMPTS_MAX = 64

/** The extensions that are checked, and those that cannot make a chain invalid here. */
const KNOWN_EXTENSIONS: ReadonlySet<string> = /* @__PURE__ */ new Set([
  OID.basicConstraints,
  OID.keyUsage,
  OID.subjectKeyIdentifier,
  OID.authorityKeyIdentifier,
  OID.subjectAltName,
  OID.extendedKeyUsage,
  OID.nameConstraints,
  // cRLDistributionPoints says only where revocation lists are.
  '2.5.29.31',
  // certificatePolicies, policyMappings and inhibitAnyPolicy decide only if a policy is required (RFC 5280 §6.1.5).
  // policyConstraints can require one, so it is not in this list.
  '2.5.29.32',
  '2.5.29.33',
  '2.5.29.54',
])

/** Names for refusals, of the extensions that authorities are known to mark as critical. */
const UNSUPPORTED_EXTENSIONS: Readonly<Record<string, string>> = {
  '2.5.29.36': 'policyConstraints',
  '1.3.6.1.5.5.7.1.3': 'qcStatements',
  '2.16.840.1.113730.1.1': 'nsCertType',
}

const ANY_PURPOSE = '2.5.29.37.0'

/** Whom to trust, at what time, and with which algorithms. */
export interface ChainOptions {
  /** Certificates that the peer sent with the leaf, in any order. */
  readonly intermediates?: readonly Certificate[]
  /** Trusted certificates, usually `ca.crt`. */
  readonly trust: readonly Certificate[]
  /** Time at which the chain must be valid, in milliseconds since 1970. By default, it is the present time. */
  readonly atMs?: number
  /**
   * Signature algorithms to accept. `allVerifiers` of `@bcos-ts/crypto/node` has RSA and other curves too.
   * @default ecVerifiers
   */
  readonly verifiers?: readonly CertificateVerifier[]
  /** The role in TLS that the extended key usage of each certificate must permit. Not checked when absent. */
  readonly purpose?: 'client' | 'server'
  /** The extended key usage of each certificate that has one must permit one of these. Not checked when absent. */
  readonly extendedKeyUsages?: readonly ExtendedKeyUsage[] | undefined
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
  assertExtendedKeyUsages(options.extendedKeyUsages)
  const { atMs = systemClock.nowMs() } = options
  // With NaN as the time, no certificate would count as expired.
  if (!Number.isFinite(atMs))
    throw new InvalidArgumentError('atMs', 'must be a number of milliseconds')
  return complete([], leaf, { ...options, atMs, attempts: 0 })
}

interface Search extends ChainOptions {
  readonly atMs: number
  attempts: number
}

/** Completes a chain up to a trusted certificate, trying trusted issuers first. Throws the fault of the first path when none is valid. */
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

function checkAlone(certificate: Certificate, options: Search): void {
  const { atMs, purpose, extendedKeyUsages } = options
  if (atMs < certificate.notBeforeMs) fail('not-yet-valid', certificate)
  if (atMs > certificate.notAfterMs) fail('expired', certificate)
  const unknown = certificate.extensions
    .filter(({ isCritical, oid }) => isCritical && !KNOWN_EXTENSIONS.has(oid))
    .map(({ oid }) =>
      oid in UNSUPPORTED_EXTENSIONS ? `${oid} (${UNSUPPORTED_EXTENSIONS[oid]})` : oid,
    )
  if (unknown.length > 0) {
    const advice = `it marks ${unknown.join(' and ')} as critical, which cannot be checked here; ask its issuer for a certificate without that mark`
    fail('unknown-critical-extension', certificate, advice)
  }
  if (purpose !== undefined) checkPurposes(certificate, [`${purpose}Auth`])
  if (extendedKeyUsages !== undefined) checkPurposes(certificate, extendedKeyUsages)
}

function checkPurposes(certificate: Certificate, wanted: readonly string[]): void {
  const isPermitted = holds(() => {
    const stated = readPurposes(certificate.extensions)
    if (stated === undefined || stated.includes(ANY_PURPOSE)) return true
    const names = stated.map(purposeNameOf)
    if (wanted.some((one) => names.includes(purposeNameOf(one)))) return true
    const advice = `its extended key usage permits only [${names.join(', ')}], but it needs one of [${wanted.join(', ')}]`
    return fail('wrong-purpose', certificate, advice)
  })
  if (!isPermitted) fail('wrong-purpose', certificate, 'its extended key usage cannot be read')
}

/** Checks an issuer's name constraints. They apply to all certificates below it, except for the renewals of an authority by itself. */
function checkNames(issuer: Certificate, below: readonly Certificate[], dnsName?: string): void {
  for (const [depth, certificate] of below.entries()) {
    if (depth > 0 && equalBytes(certificate.subject.der, certificate.issuer.der)) continue
    const leaf = depth === 0 ? { dnsName } : undefined
    if (!holds(() => permitsNames(issuer, certificate, leaf))) {
      fail('name-not-permitted', certificate)
    }
  }
}

/** Runs the check of an extension. An extension that cannot be read permits nothing, so the result is then `false`. */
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
    // Trusted authorities do not count as attempts, because the peer does not choose their number.
    if (!trust.includes(one) && ++search.attempts > ATTEMPTS_MAX) fail('path-too-long', certificate)
    if (verifier.verify(certificate, one.key, one.publicKeyInfo)) yield one
  }
}

/** Checks that a certificate may issue others. `below` is the number of certificate authorities between the issuer and the leaf. */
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
