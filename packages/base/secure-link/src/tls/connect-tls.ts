import { connect, type ConnectionOptions, type TLSSocket } from 'node:tls'

/**
 * The same as `tls.connect`, for peers whose certificates name a node and not a host. Read the peer's certificate with
 * `getPeerX509Certificate`.
 */
export function connectTls(options: ConnectionOptions): TLSSocket {
  const socket = connect({ ...options, checkServerIdentity: () => undefined })
  // `tls.connect` requests the certificate in its old form before it calls checkServerIdentity.
  // That crashes the process when the certificate's key is on secp256k1.
  Object.defineProperty(socket, 'getPeerCertificate', { value: () => ({}) })
  // With Nagle's algorithm, a vote would wait up to a round trip for the acknowledgement of the message before it.
  return socket.setNoDelay(true)
}
