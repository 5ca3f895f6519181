import { isBcosError, systemClock } from '@bcos-ts/common'
import { type Certificate, certificatesFromPem, verifyChain } from '@bcos-ts/crypto/certificate'
import { allVerifiers } from '@bcos-ts/crypto/node'
import type { LinkParameters, LinkTarget, SecureLink } from '@bcos-ts/protocol/internal/ports'
import {
  type Credentials,
  type LinkFailedError,
  type LinkFailureKind,
  secureLinks,
} from '@bcos-ts/secure-link/internal'
import { systemCodeOf } from '../system-code.ts'

const TIMEOUT_MS = 8000

/** Certificates of the peer. */
export interface PeerCertificates {
  /** Its certificates, its own first; empty when it sent none. */
  readonly chain: readonly Certificate[]
  /** Why they do not lead to the authority of these credentials; `undefined` when they do. */
  readonly distrust: string | undefined
}

/** Certificates and parameters of a TLS connection. */
export type TlsFacts = PeerCertificates & LinkParameters

/** An open link, or the step at which it has failed. */
export type TlsAttempt =
  | { readonly type: 'open'; readonly link: SecureLink; readonly facts: TlsFacts }
  /** `shown`: certificates received before the failure. */
  | {
      readonly type: 'failed'
      readonly stage: 'tcp' | 'tls'
      readonly reason: string
      readonly shown: PeerCertificates | undefined
    }

const TCP_REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'nothing listens there',
  EHOSTUNREACH: 'the host cannot be reached',
  ENETUNREACH: 'the network cannot be reached',
  ENOTFOUND: 'the host name is unknown',
  ETIMEDOUT: 'no answer',
  ECONNRESET: 'the other end closed the connection',
}

const TLS_REASONS: Readonly<Partial<Record<LinkFailureKind, string>>> = {
  'own-unknown': 'the other end does not know the authority of this certificate',
  'own-expired': 'the other end says that this certificate has expired',
  'not-tls': 'what answers does not speak TLS',
  'no-common-cipher': 'no curve, cipher or certificate that both ends take',
  'own-refused': 'the other end refuses this certificate: its lists, or its agency rule',
  closed: 'the other end closed the connection during the handshake',
  slow: 'no TLS handshake within 8 s',
}

/** Connects and completes the handshake, whatever certificate the peer has. */
export async function attemptTls(
  target: LinkTarget,
  credentials: Credentials,
): Promise<TlsAttempt> {
  try {
    const links = secureLinks({ credentials, handshakeMs: TIMEOUT_MS, trustsAnybody: true })
    const link = await links.dial(target)
    const shown = peerCertificatesOf(link.certificates, credentials)
    return { type: 'open', link, facts: { ...shown, ...link.parameters } }
  } catch (error) {
    if (!isBcosError<LinkFailedError>(error, 'LINK_FAILED')) throw error
    return failureOf(error, credentials)
  }
}

function failureOf(error: LinkFailedError, credentials: Credentials): TlsAttempt {
  const { kind, reason } = error.details
  if (kind === 'unreachable') {
    const text = TCP_REASONS[systemCodeOf(error.cause) ?? ''] ?? reason
    return { type: 'failed', stage: 'tcp', reason: text, shown: undefined }
  }
  const text = kind === 'own-invalid' ? `own key and certificate: ${reason}` : TLS_REASONS[kind]
  const isShown = error.certificates.length > 0
  return {
    type: 'failed',
    stage: 'tls',
    reason: text ?? reason,
    shown: isShown ? peerCertificatesOf(error.certificates, credentials) : undefined,
  }
}

function peerCertificatesOf(chain: readonly Certificate[], { ca }: Credentials): PeerCertificates {
  const [leaf, ...intermediates] = chain
  if (leaf === undefined) return { chain, distrust: 'it shows no certificate' }
  return { chain, distrust: distrustOf(leaf, intermediates, ca) }
}

function distrustOf(
  leaf: Certificate,
  intermediates: readonly Certificate[],
  ca: string,
): string | undefined {
  try {
    const trust = certificatesFromPem(ca)
    const atMs = systemClock.nowMs()
    verifyChain(leaf, { intermediates, trust, atMs, verifiers: allVerifiers })
    return undefined
  } catch (error) {
    if (!isBcosError(error)) throw error
    return error.message
  }
}
