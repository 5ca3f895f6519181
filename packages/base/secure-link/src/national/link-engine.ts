import { connect, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { type Clock, messageOf, systemClock } from '@bcos-ts/common/internal'
import type { Certificate } from '@bcos-ts/crypto/certificate'
import type { LinkParameters, LinkTarget } from '@bcos-ts/protocol/internal/ports'
import type { HandshakeHandler, LinkEngine, LinkRole } from '../engine.ts'
import { LinkFailedError } from '../failure.ts'
import { type NationalCredentials, type ReadCredentials, readCredentials } from './credentials.ts'
import { type Carrier, NationalSocket } from './socket.ts'

const PARAMETERS: LinkParameters = {
  protocol: 'national TLS 1.2',
  cipher: 'ECDHE-SM4-SM3',
  curve: 'SM2',
}

export interface NationalEngineOptions {
  readonly trustsAnybody: boolean
  readonly clock: Clock | undefined
}

/** National TLS as a {@link LinkEngine}. */
export class NationalEngine implements LinkEngine {
  readonly own: Certificate
  readonly #credentials: ReadCredentials
  readonly #options: { readonly clock: Clock; readonly trustsAnybody: boolean }

  constructor(
    credentials: NationalCredentials,
    { clock = systemClock, trustsAnybody }: NationalEngineOptions,
  ) {
    try {
      this.#credentials = readCredentials(credentials)
    } catch (error) {
      if (error instanceof LinkFailedError) throw error
      throw new LinkFailedError(messageOf(error), { kind: 'own-invalid', cause: error })
    }
    this.own = this.#credentials.certificates[0]
    this.#options = { clock, trustsAnybody }
  }

  connect(target: LinkTarget, handler: HandshakeHandler): NationalSocket {
    const tcp = connect(target)
    tcp.setNoDelay(true)
    return this.#shakeHands(tcp, 'client', handler)
  }

  accept(socket: Socket, handler: HandshakeHandler): void {
    this.#shakeHands(socket, 'server', handler)
  }

  secure(stream: Duplex, role: LinkRole, handler: HandshakeHandler): void {
    this.#shakeHands(stream, role, handler)
  }

  #shakeHands(tcp: Carrier, role: LinkRole, handler: HandshakeHandler): NationalSocket {
    const socket = new NationalSocket(tcp, {
      role,
      credentials: this.#credentials,
      ...this.#options,
    })
    let isConnected = tcp.connecting !== true
    let isProven = false
    let reason: Error = new Error('closed during the handshake')
    tcp.once('connect', () => (isConnected = true))
    socket.on('error', (error) => (reason = error))
    socket.once('close', () => {
      if (!isProven) handler.onFailed(failureOf(reason, isConnected))
    })
    socket.once('secureConnect', () => {
      const { peer } = socket
      if (peer === undefined) return
      isProven = true
      handler.onProven(socket, { certificates: peer.certificates, parameters: PARAMETERS })
    })
    return socket
  }
}

function failureOf(error: Error, isConnected: boolean): LinkFailedError {
  if (error instanceof LinkFailedError) return error
  const kind = isConnected ? 'closed' : 'unreachable'
  return new LinkFailedError(error.message, { kind, cause: error })
}
