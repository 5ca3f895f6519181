/**
 * Lets OpenSSL judge the certificates of a server, in a handshake that never leaves the process.
 * @module
 */
import type { X509Certificate } from 'node:crypto'
import { duplexPair } from 'node:stream'
import { connect, createServer, type SecureContextOptions } from 'node:tls'

/** Why a client that trusts only `anchor` refuses the server. OpenSSL takes the time from the system. */
export function flawOfHandshake(
  pair: SecureContextOptions,
  anchor: X509Certificate,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    const [near, far] = duplexPair()
    const end = (error?: Error & { readonly reason?: string }): void => {
      resolve(error && `a trial handshake fails with "${error.reason ?? error.message}"`)
      // Node.js can crash when a stream is destroyed during a callback of the TLS socket on top of it.
      setImmediate(() => [near, far].map((side) => side.destroy()))
    }
    createServer(pair, (socket) => socket.on('error', end))
      .on('tlsClientError', end)
      .emit('connection', far)
    connect({
      socket: near,
      ca: anchor.toString(),
      // The file of a server need not contain its root.
      allowPartialTrustChain: true,
      // This overrides NODE_TLS_REJECT_UNAUTHORIZED.
      rejectUnauthorized: true,
      // The node does not know by which name its clients call it.
      checkServerIdentity: () => undefined,
    })
      .on('secureConnect', end)
      .on('error', end)
  })
}
