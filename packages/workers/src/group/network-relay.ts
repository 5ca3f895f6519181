import type { Thread } from '@bcos-ts/common/threads'
import type { P2pNetwork } from '@bcos-ts/protocol/ports'
import { type GroupThread, movable } from './messages.ts'

/** Passes messages and connections of a node's network on to a group on another thread. */
export class NetworkRelay {
  readonly #network: P2pNetwork
  readonly #thread: Thread<GroupThread>
  readonly #handlers = new Map<number, () => void>()
  readonly #stopWatching: () => void

  constructor(network: P2pNetwork, thread: Thread<GroupThread>) {
    this.#network = network
    this.#thread = thread
    this.#stopWatching = network.onConnection((change) =>
      thread.send('connection', change, network.peers()),
    )
  }

  register(protocolId: number): void {
    this.unregister(protocolId)
    const stop = this.#network.register(protocolId, (message, from) =>
      this.#thread.send('receive', movable(message), from),
    )
    this.#handlers.set(protocolId, stop)
  }

  unregister(protocolId: number): void {
    this.#handlers.get(protocolId)?.()
    this.#handlers.delete(protocolId)
  }

  close(): void {
    this.#stopWatching()
    for (const protocolId of this.#handlers.keys()) this.unregister(protocolId)
  }
}
