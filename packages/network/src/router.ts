import { assert, isBcosError, type Logger } from '@bcos-ts/common'
import type { P2pFrame } from './frame.ts'
import type { Session } from './session.ts'

export type RequestHandler = (frame: P2pFrame, session: Session) => void

/** Delivers requests to the module with their protocol id (protocol/p2p §11). */
export class Router {
  readonly #log: Logger
  readonly #handlers = new Map<number, RequestHandler>()

  constructor(log: Logger) {
    this.#log = log
  }

  register(protocolId: number, handler: RequestHandler): () => void {
    assert(!this.#handlers.has(protocolId), `protocol id ${protocolId} has one handler`)
    this.#handlers.set(protocolId, handler)
    return () => {
      if (this.#handlers.get(protocolId) === handler) this.#handlers.delete(protocolId)
    }
  }

  has(protocolId: number): boolean {
    return this.#handlers.has(protocolId)
  }

  dispatch(frame: P2pFrame, session: Session): void {
    const handler = this.#handlers.get(frame.protocolId)
    if (handler === undefined) {
      this.#log.trace('No handler', { protocolID: frame.protocolId, nodeID: session.peer.nodeId })
      return
    }
    try {
      handler(frame, session)
    } catch (error) {
      // Errors caused by a peer's data affect only this message. Bugs are rethrown.
      if (!isBcosError(error)) throw error
      this.#log.warn('Message refused', {
        nodeID: session.peer.nodeId,
        protocolID: frame.protocolId,
        code: error.code,
        reason: error.message,
      })
    }
  }
}
