import { openWebSocket } from '#open-web-socket'
import type { PushingTransport } from './transport.ts'
/**
 * The channel protocol over a WebSocket to the JSON-RPC port of a node, for Node and browsers: one message is one
 * frame. TLS and tokens are those of that port.
 *
 * @example
 * ```ts
 * import { Client } from '@bcos-ts/sdk'
 * import { webSocketTransport } from '@bcos-ts/sdk/websocket'
 *
 * const client = new Client({ transport: webSocketTransport({ url: 'ws://127.0.0.1:8545' }) })
 * client.watchBlocks((number) => console.log(number))
 * ```
 * @module
 */
import { type NodeAddress, shownUrl } from './transports/credentials.ts'
import { PushLink, type PushLinkOptions } from './transports/frames/push-link.ts'

/** The JSON-RPC port of one node, and the timing of the connection. */
export interface WebSocketTransportInit extends PushLinkOptions, NodeAddress {
  /** The URL of the port, such as `ws://127.0.0.1:8545`. */
  readonly url: string
}

/** A WebSocket to a JSON-RPC port, on which the node also pushes blocks and events. */
export type WebSocketTransport = PushingTransport

/** Connects to the JSON-RPC port of a node so that it can push blocks and events. Also runs in browsers. */
export function webSocketTransport(init: WebSocketTransportInit): WebSocketTransport {
  return new PushLink({
    ...init,
    url: shownUrl(init.url),
    dial: (handler) => openWebSocket(init, handler),
  })
}
export type { PushingTransport, PushTransport, Submission } from './transport.ts'
