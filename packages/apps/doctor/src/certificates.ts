/**
 * Checks a key, its certificate and its certificate chain.
 * @module
 */
import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto'
import { type Clock, isBcosError, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  type Certificate,
  certificatesFromPem,
  nameText,
  verifyChain,
} from '@bcos-ts/crypto/internal/certificate'
import { allVerifiers as verifiers } from '@bcos-ts/crypto/node'
import { tokenKeyOf } from '@bcos-ts/crypto/pkcs11'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { failed, type Finding, ok, type Text, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

const DAY_MS = 86_400_000
/** Warning period before a certificate expires. */
const SOON_MS = 30 * DAY_MS

/** Checks one certificate set. `name` is its owner, such as `node`. */
export function checkCertificates(name: string, set: Credentials, clock: Clock): Finding[] {
  const key = checkKey(say('keyCheck', { name }), set)
  if (key.state === 'wrong') return [key]
  return [key, checkChain(say('chainCheck', { name }), set, clock), ...checkDates(name, set, clock)]
}

function checkKey(check: Text, { key, certificate }: Credentials): Finding {
  try {
    const leaf = new X509Certificate(certificate)
    const inToken = tokenKeyOf(key)
    // A token may show a key that it does not let sign.
    inToken?.token?.sign(randomBytes(32))
    const isOwn =
      inToken === undefined
        ? leaf.checkPrivateKey(createPrivateKey(key))
        : toHex(inToken.publicKey) === nodeIdOfPem(certificate)
    if (!isOwn) {
      return wrong(check, say('keyForeign'), say('keyForeignRemedy'))
    }
    return ok(check, say('keyFits', { subject: leaf.subject.replaceAll('\n', ', ') }))
  } catch (error) {
    if (isBcosError(error)) return failed(check, error)
    return wrong(check, messageOf(error), say('damagedRemedy'))
  }
}

/** The set with its key opened, if that is in a token. `undefined` for a failure, which {@link checkCertificates} reports. */
export function withTokenKey(set: Credentials): Credentials | undefined {
  try {
    return { ...set, tokenKey: tokenKeyOf(set.key) }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

function checkChain(check: Text, set: Credentials, clock: Clock): Finding {
  try {
    const [leaf, ...intermediates] = certificatesFromPem(set.certificate)
    const trust = certificatesFromPem(set.ca)
    const chain = verifyChain(leaf, { intermediates, trust, verifiers, atMs: clock.nowMs() })
    const root = nameText((chain.at(-1) ?? leaf).subject)
    return ok(check, say('chainValid', { count: chain.length, root }))
  } catch (error) {
    if (!isBcosError(error, 'CRYPTO_CERTIFICATE_CHAIN')) return failed(check, error)
    return wrong(check, error.message, say('chainRemedy'))
  }
}

function checkDates(name: string, set: Credentials, clock: Clock): Finding[] {
  const nowMs = clock.nowMs()
  const certificates = [...certificatesFromPem(set.certificate), ...certificatesFromPem(set.ca)]
  const first = certificates.reduce((a, b) => (b.notAfterMs < a.notAfterMs ? b : a))
  const check = say('validityCheck', { name })
  const leftMs = first.notAfterMs - nowMs
  if (leftMs < 0)
    return [
      wrong(check, say('expired', { subject: nameText(first.subject), day: day(first) }), RENEW),
    ]
  if (leftMs < SOON_MS)
    return [
      warning(check, say('expires', { subject: nameText(first.subject), day: day(first) }), RENEW),
    ]
  return [ok(check, say('validUntil', { day: day(first) }))]
}

const RENEW = say('renewRemedy')

function day({ notAfterMs }: Certificate): string {
  return new Date(notAfterMs).toISOString().slice(0, 10)
}

/** The node id of a certificate; `undefined` for other certificates. */
export function nodeIdOfCertificate({ key, isCa }: Certificate): string | undefined {
  return key.kind === 'ec' && !isCa ? key.nodeId : undefined
}

/** The node id of the first certificate in PEM text; `undefined` for other text. */
export function nodeIdOfPem(pem: string): string | undefined {
  try {
    return nodeIdOfCertificate(certificatesFromPem(pem)[0])
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}
