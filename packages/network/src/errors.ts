import { BcosError, type ErrorDetails, listenAdvice } from '@bcos-ts/common/internal'
import type { NetworkErrorCode } from './error-guide.ts'

export type { NetworkErrorCode }

/** Base class of the errors of this package. Tell them apart by `code`. */
export class NetworkError<
  TCode extends NetworkErrorCode = NetworkErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'NetworkError'
}

/** Invalid frame from a peer. Only its session is closed. */
export class InvalidFrameError extends NetworkError<
  'NETWORK_INVALID_FRAME',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('NETWORK_INVALID_FRAME', `invalid P2P frame: ${reason}`, { details: { reason } })
  }
}

/** An address that is not `host:port` or `[v6]:port`. */
export class InvalidEndpointError extends NetworkError<
  'NETWORK_INVALID_ENDPOINT',
  { readonly endpoint: string }
> {
  constructor(endpoint: string) {
    super(
      'NETWORK_INVALID_ENDPOINT',
      `"${endpoint}" is not an address; write host:port, or [address]:port for IPv6`,
      { details: { endpoint } },
    )
  }
}

/** An entry of an allow or deny list that is not a node id. */
export class InvalidNodeIdError extends NetworkError<
  'NETWORK_INVALID_NODE_ID',
  { readonly text: string }
> {
  constructor(text: string) {
    super('NETWORK_INVALID_NODE_ID', `"${text}" is not a node id of 128 hex digits`, {
      details: { text },
    })
  }
}

/** Key and certificates cannot be used for a node. */
export class InvalidCertificateError extends NetworkError<
  'NETWORK_INVALID_CERTIFICATE',
  { readonly reason: string }
> {
  constructor(reason: string, cause?: unknown) {
    super(
      'NETWORK_INVALID_CERTIFICATE',
      `key and certificates of the node cannot be used: ${reason}`,
      { details: { reason }, cause },
    )
  }
}

/** The P2P port cannot be opened. */
export class ListenFailedError extends NetworkError<
  'NETWORK_LISTEN_FAILED',
  { readonly endpoint: string; readonly reason: string }
> {
  constructor(endpoint: string, reason: string, cause?: unknown) {
    super(
      'NETWORK_LISTEN_FAILED',
      `cannot listen on ${endpoint}: ${listenAdvice(cause)} (${reason})`,
      { details: { endpoint, reason }, cause },
    )
  }
}

/** Connecting to an address failed. */
export class DialFailedError extends NetworkError<
  'NETWORK_DIAL_FAILED',
  { readonly endpoint: string; readonly reason: string }
> {
  constructor(endpoint: string, reason: string, cause?: unknown) {
    super('NETWORK_DIAL_FAILED', `cannot connect to ${endpoint}: ${reason}`, {
      details: { endpoint, reason },
      cause,
    })
  }
}

/** A request to a peer that was not answered. */
export class RequestFailedError extends NetworkError<
  'NETWORK_REQUEST_FAILED',
  { readonly reason: 'timeout' | 'closed' | 'busy' }
> {
  constructor(reason: 'timeout' | 'closed' | 'busy') {
    super('NETWORK_REQUEST_FAILED', `the peer did not answer: ${reason}`, { details: { reason } })
  }
}

/** This peer has refused a connection that another one dialled. */
export class ConnectionRefusedError extends NetworkError<
  'NETWORK_CONNECTION_REFUSED',
  { readonly remote: string; readonly reason: string }
> {
  constructor(remote: string, reason: string) {
    super('NETWORK_CONNECTION_REFUSED', `no connection from ${remote}: ${reason}`, {
      details: { remote, reason },
    })
  }
}

/** A peer did not connect in time. */
export class NotConnectedError extends NetworkError<
  'NETWORK_NOT_CONNECTED',
  { readonly nodeId: string; readonly reason: string }
> {
  constructor(nodeId: string, reason: string) {
    super('NETWORK_NOT_CONNECTED', `the peer ${nodeId.slice(0, 8)}… is not connected: ${reason}`, {
      details: { nodeId, reason },
    })
  }
}

/** A message was dropped, because too much waits for its receiver. */
export class QueueFullError extends NetworkError<
  'NETWORK_QUEUE_FULL',
  { readonly nodeId: string }
> {
  constructor(nodeId: string, bytesMax: number) {
    super(
      'NETWORK_QUEUE_FULL',
      `messages for the peer ${nodeId.slice(0, 8)}… are dropped, because more than ${bytesMax} bytes wait for it; await drain between messages, or raise queueBytesMax`,
      { details: { nodeId } },
    )
  }
}

/** A peer has stopped reading, because too many messages wait for a listener. */
export class NoListenerError extends NetworkError<
  'NETWORK_NO_LISTENER',
  { readonly bytesMax: number }
> {
  constructor(bytesMax: number) {
    super(
      'NETWORK_NO_LISTENER',
      `more than ${bytesMax} bytes of messages wait for a listener, so this peer reads no further ones; call onMessage`,
      { details: { bytesMax } },
    )
  }
}

/** A function that the program gave to a peer has thrown `cause`. */
export class ListenerFailedError extends NetworkError<
  'NETWORK_LISTENER_FAILED',
  { readonly listener: string }
> {
  constructor(listener: string, reason: string, cause: unknown) {
    super(
      'NETWORK_LISTENER_FAILED',
      `the function given to ${listener} has thrown: ${reason}; catch the error in that function`,
      { details: { listener }, cause },
    )
  }
}
