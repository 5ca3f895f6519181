import { LinkFailedError, type LinkFailureKind } from '../failure.ts'

/** Alert codes of TLS (RFC 5246 §7.2), which TLCP shares. */
export const Alert = {
  closeNotify: 0,
  unexpectedMessage: 10,
  badRecordMac: 20,
  recordOverflow: 22,
  handshakeFailure: 40,
  badCertificate: 42,
  unsupportedCertificate: 43,
  certificateRevoked: 44,
  certificateExpired: 45,
  certificateUnknown: 46,
  illegalParameter: 47,
  unknownCa: 48,
  accessDenied: 49,
  decodeError: 50,
  decryptError: 51,
  protocolVersion: 70,
  insufficientSecurity: 71,
  internalError: 80,
  noRenegotiation: 100,
  unsupportedExtension: 110,
} as const

const NAMES: ReadonlyMap<number, string> = new Map(
  Object.entries(Alert).map(([name, code]) => [code, name]),
)

/** An error that this side detected, with the alert for the peer. */
export function refusal(reason: string, alert: number, cause?: unknown): LinkFailedError {
  return new LinkFailedError(reason, { kind: FAULT_OF_PEER[alert] ?? 'broken', alert, cause })
}

export function illegal(reason: string): LinkFailedError {
  return refusal(reason, Alert.illegalParameter)
}

export function unexpected(what: string): LinkFailedError {
  return refusal(`unexpected message: ${what}`, Alert.unexpectedMessage)
}

/** An error that the peer reported. `explanation` is what this side knows about the cause. */
export function alertOfPeer(alert: number, explanation?: string): LinkFailedError {
  const name = NAMES.get(alert)
  const report = `the peer sent the alert ${name === undefined ? alert : `${name} (${alert})`}`
  const reason = explanation === undefined ? report : `${report}: ${explanation}`
  return new LinkFailedError(reason, { kind: FAULT_OF_THIS_SIDE[alert] ?? 'broken', alert })
}

/** Whether an alert is about the certificates of this side. */
export function isAboutCertificates(alert: number): boolean {
  return alert >= Alert.badCertificate && alert <= Alert.accessDenied && alert !== 47
}

const FAULT_OF_PEER: Readonly<Record<number, LinkFailureKind>> = {
  [Alert.certificateExpired]: 'peer-expired',
  [Alert.unknownCa]: 'peer-untrusted',
  [Alert.badCertificate]: 'peer-untrusted',
  [Alert.protocolVersion]: 'not-tls',
  [Alert.handshakeFailure]: 'no-common-cipher',
}

const FAULT_OF_THIS_SIDE: Readonly<Record<number, LinkFailureKind>> = {
  [Alert.certificateExpired]: 'own-expired',
  [Alert.unknownCa]: 'own-unknown',
  [Alert.badCertificate]: 'own-refused',
  [Alert.unsupportedCertificate]: 'own-refused',
  [Alert.certificateRevoked]: 'own-refused',
  [Alert.certificateUnknown]: 'own-refused',
  [Alert.accessDenied]: 'own-refused',
  [Alert.internalError]: 'own-refused',
  [Alert.protocolVersion]: 'no-common-cipher',
  [Alert.handshakeFailure]: 'no-common-cipher',
  [Alert.insufficientSecurity]: 'no-common-cipher',
}
