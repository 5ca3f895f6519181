/**
 * Connections for diagnosis: they accept any certificate, and say in plain words where they fail.
 * @module
 */
export { ChannelClient } from './channel-client.ts'
export { attemptTls, type PeerCertificates, type TlsAttempt, type TlsFacts } from './tls-probe.ts'
