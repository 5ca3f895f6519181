import { isBcosError } from '@bcos-ts/common'
import type { CertificateChainError } from '@bcos-ts/crypto/internal'
import { type Certificate, nameText } from '@bcos-ts/crypto/internal/certificate'
import { Alert } from './alert.ts'

export interface ChainFault {
  /** A sentence with the name of the certificate: `"/CN=node0" expired on 2026-01-31`. */
  readonly reason: string
  /** For the peer whose certificate it is. */
  readonly alert: number
}

const dayOf = (ms: number | undefined): string =>
  ms === undefined ? 'another day' : new Date(ms).toISOString().slice(0, 10)

/** The fault in an error of `verifyChain`; `undefined` for other errors. */
export function faultOf(
  error: unknown,
  certificates: readonly Certificate[],
  role: string = 'such peer',
): ChainFault | undefined {
  if (!isBcosError<CertificateChainError>(error, 'CRYPTO_CERTIFICATE_CHAIN')) return undefined
  const { subject, reason } = error.details
  const found = certificates.find((one) => one.subject.oneLine === subject)
  const name = `"${found === undefined ? subject : nameText(found.subject)}"`
  switch (reason) {
    case 'expired':
      return {
        reason: `${name} expired on ${dayOf(found?.notAfterMs)}`,
        alert: Alert.certificateExpired,
      }
    case 'not-yet-valid':
      return {
        reason: `${name} is not valid before ${dayOf(found?.notBeforeMs)}`,
        alert: Alert.badCertificate,
      }
    case 'unknown-issuer':
      return {
        reason: `${name} was issued by "${found === undefined ? '?' : nameText(found.issuer)}", which is not trusted`,
        alert: Alert.unknownCa,
      }
    case 'bad-signature':
      return {
        reason: [`${name} has an invalid signature`, error.advice].filter(Boolean).join(': '),
        alert: Alert.badCertificate,
      }
    case 'not-a-ca':
      return {
        reason: `${name} issued a certificate, but is not an authority`,
        alert: Alert.badCertificate,
      }
    case 'path-too-long':
      return {
        reason: `there are too many authorities above or below ${name}`,
        alert: Alert.badCertificate,
      }
    case 'name-not-permitted':
      return {
        reason: `${name} has a name that its authority may not certify`,
        alert: Alert.badCertificate,
      }
    case 'wrong-purpose':
      return { reason: `${name} is not for ${role}s`, alert: Alert.badCertificate }
    default:
      return { reason: error.message, alert: Alert.badCertificate }
  }
}
