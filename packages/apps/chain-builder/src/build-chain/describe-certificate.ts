import { createHash } from 'node:crypto'
import { isBcosError } from '@bcos-ts/common'
import { type Certificate, nameText, verifyChain } from '@bcos-ts/crypto/internal/certificate'
import { allVerifiers as verifiers } from '@bcos-ts/crypto/node'
import { sdkKeyOf } from '@bcos-ts/node/internal'
import { utcTime } from '@bcos-ts/shell/internal'

const ALGORITHMS: Readonly<Record<string, string>> = {
  '1.2.840.10045.4.3.2': 'ecdsa-with-SHA256',
  '1.2.156.10197.1.501': 'SM2-with-SM3',
  '1.2.840.113549.1.1.11': 'sha256WithRSAEncryption',
}

/** Lists the fields of a certificate for display, as pairs of label and text. */
export function describeCertificate(
  certificate: Certificate,
): readonly (readonly [string, string])[] {
  const { subject, issuer, serialNumber, version, basicConstraints, keyUsage } = certificate
  const isSelfSigned = subject.oneLine === issuer.oneLine
  const name: readonly (readonly [string, string])[] =
    certificate.key.kind === 'ec'
      ? [['node id', certificate.key.nodeId]]
      : [['SDK key', sdkKeyOf(certificate)]]
  return [
    ['subject', nameText(subject)],
    ['issuer', isSelfSigned ? `${nameText(issuer)} (itself)` : nameText(issuer)],
    ['serial number', `0x${serialNumber.toString(16)}`],
    ['valid from', utcTime(certificate.notBeforeMs)],
    ['valid to', utcTime(certificate.notAfterMs)],
    ['version', String(version)],
    ['key', keyText(certificate)],
    ...name,
    ['authority', basicConstraints === undefined ? 'not said' : yesNo(basicConstraints.isCa)],
    ['key usage', keyUsage?.join(', ') ?? 'not said'],
    ['signed with', ALGORITHMS[certificate.signatureAlgorithm] ?? certificate.signatureAlgorithm],
    ['SHA-256', createHash('sha256').update(certificate.der).digest('hex')],
  ]
}

/** Returns a sentence that says whether `leaf` and its issuers `above` form a valid chain at `nowMs`. */
export function describeChain(
  leaf: Certificate,
  above: readonly Certificate[],
  nowMs: number,
): string {
  const top = above.at(-1)
  if (top === undefined) return 'One certificate, without its issuer.'
  const all = [leaf, ...above]
  const names = new Set(all.map(({ subject }) => subject.oneLine))
  if (names.size > 1 && all.every(({ subject, issuer }) => subject.oneLine === issuer.oneLine))
    return `A list of ${all.length} separate authorities.`
  try {
    const options = { intermediates: above, trust: [top], atMs: nowMs, verifiers }
    return `A good chain of ${verifyChain(leaf, options).length} certificates.`
  } catch (error) {
    if (!isBcosError(error)) throw error
    return `Not a good chain: ${error.message}`
  }
}

function keyText({ key }: Certificate): string {
  switch (key.kind) {
    case 'ec':
      return key.curve
    case 'rsa':
      return `RSA, ${key.bits} bits`
    case 'other':
      return key.algorithm
  }
}

function yesNo(is: boolean): string {
  return is ? 'yes' : 'no'
}
