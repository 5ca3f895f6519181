/**
 * The channel protocol over TLS, as the official SDKs connect to a node. Node only.
 *
 * @example
 * ```ts
 * import { readFileSync } from 'node:fs'
 * import { Client } from '@bcos-ts/sdk'
 * import { channelTransport } from '@bcos-ts/sdk/channel'
 *
 * const transport = channelTransport({
 *   endpoints: ['127.0.0.1:20200', '127.0.0.1:20201'],
 *   ca: readFileSync('sdk/ca.crt', 'utf8'),
 *   certificate: readFileSync('sdk/sdk.crt', 'utf8'),
 *   key: readFileSync('sdk/sdk.key', 'utf8'),
 * })
 * const client = new Client({ transport })
 * ```
 * @module
 */
import type { LinkTarget, SecureLink } from '@bcos-ts/protocol/internal/ports'
import { secureLinks } from '@bcos-ts/secure-link'
import type { PushingTransport } from './transport.ts'
import { failoverTransport } from './transports/failover.ts'
import { PushLink, type PushLinkOptions } from './transports/frames/push-link.ts'
import type { Dial, Wire, WireHandler } from './transports/frames/wire.ts'
import { explainFailure } from './transports/link-failure.ts'

/** Credentials of an application, PEM text: `sdk/ca.crt`, `sdk/sdk.crt`, `sdk/sdk.key` of a chain. */
export interface ChannelCredentials {
  readonly ca: string
  /** The application's own certificate, then those above it. */
  readonly certificate: string
  readonly key: string
  /**
   * `gmensdk.crt` and `gmensdk.key`, for nodes with national TLS. Use them with `gmca.crt`, `gmsdk.crt` and `gmsdk.key`
   * of `sdk/gm`.
   */
  readonly encryptionCertificate?: string | undefined
  readonly encryptionKey?: string | undefined
}

/** The certificates of an SDK, and the Channel port of one node or of several. */
export type ChannelTransportInit = ChannelCredentials &
  PushLinkOptions &
  (
    | { readonly host: string; readonly port: number }
    /** Nodes, `host:port` or `[v6]:port`, in order of preference. */
    | { readonly endpoints: readonly string[] }
  )

/** A TLS connection to a Channel port, on which the node also pushes receipts, events and messages. */
export type ChannelTransport = PushingTransport

/**
 * Connects to one node, or to several with failover (see `failoverTransport`). Host names are not checked, because
 * certificates of a chain do not contain them: any holder of a certificate of the chain's CA is a node.
 */
export function channelTransport(init: ChannelTransportInit): ChannelTransport {
  if (!('endpoints' in init)) return linkTo(init.host, init.port, init)
  const links = init.endpoints.map((endpoint) => {
    const { host, port } = splitEndpoint(endpoint)
    return linkTo(host, port, init)
  })
  const [only] = links
  return only !== undefined && links.length === 1 ? only : failoverTransport(links, init)
}

function linkTo(
  host: string,
  port: number,
  init: ChannelCredentials & PushLinkOptions,
): PushingTransport {
  const url = `channel://${host.includes(':') ? `[${host}]` : host}:${port}`
  return new PushLink({ ...init, url, dial: tlsDial({ host, port }, init) })
}

function splitEndpoint(endpoint: string): { host: string; port: number } {
  const colon = endpoint.lastIndexOf(':')
  const host = endpoint.slice(0, colon).replaceAll(/[[\]]/g, '')
  return { host, port: Number(endpoint.slice(colon + 1)) }
}

const CONNECT_MS = 10_000

function tlsDial(target: LinkTarget, credentials: ChannelCredentials): Dial {
  return async (handler) => {
    try {
      const links = secureLinks({ credentials, handshakeMs: CONNECT_MS })
      return wireOf(await links.dial(target), handler)
    } catch (error) {
      throw explainFailure(error, credentials.certificate)
    }
  }
}

function wireOf(link: SecureLink, handler: WireHandler): Wire {
  link.open({
    onData: (piece) => handler.onData(piece),
    onClose: (reason) => handler.onClose(reason),
  })
  return { write: (frame) => link.write(frame), close: () => link.close() }
}
export type { PushingTransport, PushTransport, Submission } from './transport.ts'
