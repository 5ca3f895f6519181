import { isBcosError, messageOf, systemTimers } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { LinkFailedError } from '@bcos-ts/secure-link/internal'
import { ConnectionRefusedError, DialFailedError, type NetworkError } from '../errors.ts'
import { tlsTransport } from '../tls/index.ts'
import { LinkConnection } from '../tls/transport.ts'
import type { Connection, ConnectionHandler, Transport } from '../transport.ts'
import type { Identity } from './identity.ts'

const ANSWER_MS = 10_000

const SAME_SUITE = 'both sides must be peers with the same suite, standard or guomi'
const SAME_AUTHORITY = 'identity.ca of each side must contain the authority of the other'
const IN_TIME = 'check both clocks, and replace a certificate that has expired'
const NOT_ALLOWED = 'isAllowed of this peer refuses its public key'
const SAME_IDENTITY = 'another peer there has this identity; give each peer its own'
const NO_ANSWER = `it closed the connection after the handshake; ${SAME_AUTHORITY}, its isAllowed must accept this key, and no other running peer may have this identity`

/** The remedy for each failure that further attempts cannot mend. */
const REMEDIES: Partial<Record<LinkFailedError['details']['kind'], string>> = {
  'not-tls': SAME_SUITE,
  'no-common-cipher': SAME_SUITE,
  'own-expired': IN_TIME,
  'peer-expired': IN_TIME,
  'peer-early': IN_TIME,
  'own-unknown': SAME_AUTHORITY,
  'own-refused': SAME_AUTHORITY,
  'peer-untrusted': SAME_AUTHORITY,
}

/** How an attempt to reach an address has ended. `isRefusal`: the other side runs, but the two do not fit. */
export type DialResult =
  | { readonly nodeId: NodeId }
  | { readonly error: DialFailedError; readonly isRefusal: boolean }

export interface GuardInit {
  readonly identity: Identity
  readonly listen: string
  readonly isAllowed: (nodeId: NodeId) => boolean
  readonly isConnected: (nodeId: NodeId) => boolean
  /** Returns a promise while no connection may read. It resolves when there is room for messages again. */
  readonly room: () => Promise<void> | undefined
  readonly onDialled: (address: string, result: DialResult) => void
  readonly onRefused: (error: NetworkError, reason: string) => void
}

/** TLS that explains its failures, and whose `dial` succeeds only when the other side has accepted this one too. */
export function guardedTransport(init: GuardInit): Transport {
  const { ca, certificate, key, encryptionCertificate, encryptionKey } = init.identity
  const refused = (remote: string, reason: string): void =>
    init.onRefused(new ConnectionRefusedError(remote, reason), reason)
  const tls = tlsTransport({
    ca,
    certificate,
    key,
    encryptionCertificate,
    encryptionKey,
    listen: init.listen,
    onRefused(remote, reason) {
      // A probe of the port, or a peer that stops, closes the connection without a message. That is no refusal.
      if (/hang up|ECONNRESET|closed during/.test(reason)) return
      refused(remote, `${shortReason(reason)}; ${SAME_SUITE}, and ${SAME_AUTHORITY}`)
    },
  })
  const isAllowed = (nodeId: NodeId): boolean =>
    nodeId === tls.self.nodeId || init.isAllowed(nodeId)
  const unanswered = new Set<Connection>()
  let callsOfItself = 0
  const fail = (address: string, reason: string, isRefusal: boolean, cause?: unknown): never => {
    const error = new DialFailedError(address, reason, cause)
    init.onDialled(address, { error, isRefusal })
    throw error
  }
  return {
    self: tls.self,
    listen: (onConnection) =>
      tls.listen((connection) => {
        if (connection.peer.nodeId === tls.self.nodeId) callsOfItself += 1
        if (isAllowed(connection.peer.nodeId))
          return onConnection(paced(connection, init.room, 'inbound'))
        connection.close(NOT_ALLOWED)
        refused(connection.remote, `${NOT_ALLOWED} ${connection.peer.nodeId}`)
      }),
    async dial(address) {
      const callsBefore = callsOfItself
      const connection = await tls.dial(address).catch((error: unknown) => {
        const { reason, isRefusal } = explain(error)
        return fail(address, reason, isRefusal, error)
      })
      const { nodeId } = connection.peer
      if (!isAllowed(nodeId)) {
        connection.close(NOT_ALLOWED)
        fail(address, `${NOT_ALLOWED} ${nodeId}`, true)
      }
      unanswered.add(connection)
      const { held, hasAnswered } = await firstAnswer(paced(connection, init.room, 'outbound'))
      unanswered.delete(connection)
      const isSelf = nodeId === tls.self.nodeId
      if (isSelf && callsOfItself === callsBefore) fail(address, SAME_IDENTITY, true)
      // A missing answer is no failure if the peer is connected already, because it closes a second connection. The dialer must still learn
      // whose address this is.
      if (!hasAnswered && !isSelf && !init.isConnected(nodeId)) {
        fail(address, NO_ANSWER, true)
      }
      init.onDialled(address, { nodeId })
      return held
    },
    close() {
      for (const connection of unanswered) connection.close('the peer is stopping')
      return tls.close()
    },
  }
}

/** Leaves out the source file in a message of OpenSSL, and control characters in the names of a certificate. */
function shortReason(reason: string): string {
  const words = /:SSL routines:[^:]*:([^:]+)/.exec(reason)?.[1] ?? reason
  return words.replaceAll(/\p{Cc}/gu, ' ').trim()
}

function explain(error: unknown): { readonly reason: string; readonly isRefusal: boolean } {
  const cause = error instanceof Error ? error.cause : undefined
  if (!isBcosError<LinkFailedError>(cause, 'LINK_FAILED')) {
    return { reason: messageOf(error), isRefusal: true }
  }
  const { kind, reason } = cause.details
  const remedy = REMEDIES[kind]
  const otherwise =
    kind === 'unreachable' ? 'start the peer, or check the address and the firewall' : SAME_SUITE
  return {
    reason: `${shortReason(reason)}; ${remedy ?? otherwise}`,
    isRefusal: remedy !== undefined,
  }
}

/** A connection that stops reading while there is no room. An outbound one still reads the first answer. */
function paced(
  connection: Connection,
  room: GuardInit['room'],
  direction: 'inbound' | 'outbound',
): Connection {
  const pace = (): void => {
    const end = room()
    if (end !== undefined && connection instanceof LinkConnection) connection.pauseUntil(end)
  }
  return withOpen(connection, (handler) => {
    connection.open({
      onData(piece) {
        handler.onData(piece)
        pace()
      },
      onClose: (reason) => handler.onClose(reason),
    })
    if (direction === 'inbound') pace()
  })
}

function withOpen(connection: Connection, open: Connection['open']): Connection {
  return {
    peer: connection.peer,
    remote: connection.remote,
    get pendingBytes() {
      return connection.pendingBytes
    },
    write: (bytes) => connection.write(bytes),
    close: (reason) => connection.close(reason),
    open,
  }
}

/** Waits for the first data, which a host sends on each connection that it accepts, and keeps them for the next reader. */
function firstAnswer(connection: Connection): Promise<{ held: Connection; hasAnswered: boolean }> {
  return new Promise((resolve) => {
    const early: ((handler: ConnectionHandler) => void)[] = []
    let reader: ConnectionHandler | undefined
    // Early data are passed on in a microtask, because the host announces the connection after `open`, and no message may come before that.
    const held = withOpen(connection, (handler) =>
      queueMicrotask(() => {
        reader = handler
        for (const event of early.splice(0)) event(handler)
      }),
    )
    const cancel = systemTimers.after(ANSWER_MS, () => connection.close('no answer'))
    const keep = (event: (typeof early)[number], hasAnswered: boolean): void => {
      early.push(event)
      cancel()
      resolve({ held, hasAnswered })
    }
    connection.open({
      onData: (piece) => (reader ? reader.onData(piece) : keep((to) => to.onData(piece), true)),
      onClose: (why) => (reader ? reader.onClose(why) : keep((to) => to.onClose(why), false)),
    })
  })
}
