/**
 * Explains failures of TLS connections, with advice. Node only.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import type { LinkFailedError, LinkFailureKind } from '@bcos-ts/secure-link/internal'
import { DialError } from './frames/wire.ts'

const OTHER_CERTIFICATES =
  'use ca.crt, sdk.crt and sdk.key of the same chain and agency as the node; bcos-ts cert issue makes them'
const RENEWAL = 'renew it, for example with bcos-ts cert renew'
const OTHER_PORT = 'is the port the channel_listen_port of the node?'
const PORT_OR_FILES =
  'is the port the channel_listen_port of the node, and are ca.crt, sdk.crt and sdk.key of its chain and agency?'

const ADVICE: Readonly<
  Partial<Record<LinkFailureKind, readonly [reason: string, advice: string]>>
> = {
  'not-tls': ['what answers does not speak TLS', OTHER_PORT],
  'no-common-cipher': [
    'the node accepts none of the ciphers of this client',
    'nodes with national TLS need the files of sdk/gm, others those of sdk',
  ],
  'own-expired': ['the node says that this certificate has expired', RENEWAL],
  'own-unknown': ['the node does not know the authority of this certificate', OTHER_CERTIFICATES],
  'peer-expired': ['the certificate of the node has expired', RENEWAL],
  'peer-early': [
    'the certificate of the node is not valid yet',
    'is the clock of this machine right?',
  ],
  slow: ['it does not finish the TLS handshake', PORT_OR_FILES],
  closed: ['it closed the connection during the TLS handshake', PORT_OR_FILES],
}

/** Turns a failed TLS connection into an error with advice. `certificate` is that of this client, in PEM. */
export function explainFailure(error: unknown, certificate: string): Error {
  if (!isBcosError<LinkFailedError>(error, 'LINK_FAILED')) {
    return error instanceof Error ? error : new Error(messageOf(error))
  }
  const { kind, reason } = error.details
  if (kind === 'unreachable') return error.cause instanceof Error ? error.cause : error
  if (kind === 'own-invalid') {
    const text = `the certificate and key of this client cannot be used: ${reason}`
    return new DialError(text, 'are they sdk.crt and sdk.key of one folder?', error)
  }
  if (kind === 'own-refused') {
    return new DialError(refusalOf(error, certificate), OTHER_CERTIFICATES, error)
  }
  const [text, advice] = ADVICE[kind] ?? [
    `the certificate of the node does not lead to the authority that was given (${reason})`,
    OTHER_CERTIFICATES,
  ]
  return new DialError(text, advice, error)
}

/** Explains why a node refused this client's certificate, if its own certificate is known. */
function refusalOf({ certificates: [node] }: LinkFailedError, certificate: string): string {
  const refused = 'the node refused the certificate of this client'
  const [own] = certificatesFromPem(certificate)
  if (node === undefined || node.issuer.oneLine === own.issuer.oneLine) return refused
  const [ownIssuer, nodeIssuer] = [own, node].map(
    ({ issuer }) => issuer.commonName ?? issuer.oneLine,
  )
  return `${refused}: it was issued by ${ownIssuer}, and that of the node by ${nodeIssuer}`
}
