import type { Logger } from '@bcos-ts/common'
import { createThrottle } from '@bcos-ts/common/internal'
import { shareOf } from '@bcos-ts/secure-link/internal'

export interface ConnectionShareInit {
  /** Limit for all clients together. */
  readonly connectionsMax: number
  /** Limit per address. @default `connectionsMax` */
  readonly connectionsPerAddressMax?: number | undefined
}

/** Minimum interval of the warnings that the limit of connections is reached. */
const WARNING_MS = 60_000

/** The place of one connection. */
export interface ConnectionSlot {
  /** Marks the connection as active, because the client has sent data. */
  readonly touch: () => void
  /** Whether the client waits for an answer. Such connections are closed last. */
  isBusy: boolean
  readonly leave: () => void
}

/**
 * Gives every new client a place. When none is free, the address with the most connections loses the one that was idle
 * for the longest time. An address with many connections therefore only affects itself.
 */
export class ConnectionShare {
  readonly #init: ConnectionShareInit
  readonly #log: Logger
  /** Connections per address, longest idle first. */
  readonly #byAddress = new Map<string, Set<Connection>>()
  /** The connection that was active last. Most reads are of the same one. */
  #latest: Connection | undefined
  #total = 0
  readonly #isWarningDue = createThrottle(WARNING_MS)

  constructor(init: ConnectionShareInit, logger: Logger) {
    this.#init = init
    this.#log = logger
  }

  enter(remoteAddress: string | undefined, close: () => void): ConnectionSlot {
    const address = shareOf(remoteAddress ?? '')
    const { connectionsMax, connectionsPerAddressMax = connectionsMax } = this.#init
    const own = this.#byAddress.get(address)
    if (own !== undefined && own.size >= connectionsPerAddressMax) this.#closeOne(address, own)
    else if (this.#total >= connectionsMax) this.#closeOne(...this.#busiest(address))
    const connection: Connection = { close, isBusy: false }
    this.#add(address, connection)
    return {
      touch: () => {
        if (this.#latest !== connection && this.#remove(address, connection))
          this.#add(address, connection)
      },
      get isBusy() {
        return connection.isBusy
      },
      set isBusy(isBusy) {
        connection.isBusy = isBusy
      },
      leave: () => void this.#remove(address, connection),
    }
  }

  /** The address with the most connections, counting the new connection from the address `newcomer`. In a tie, `newcomer` is chosen. */
  #busiest(newcomer: string): [string, Set<Connection>] {
    let busiest: [string, Set<Connection>] | undefined
    let most = 0
    for (const [address, connections] of this.#byAddress) {
      const count = connections.size + (address === newcomer ? 1 : 0)
      if (count < most || (count === most && address !== newcomer)) continue
      busiest = [address, connections]
      most = count
    }
    return busiest ?? [newcomer, new Set()]
  }

  #closeOne(address: string, connections: Set<Connection>): void {
    let [victim] = connections
    for (const connection of connections) {
      if (connection.isBusy) continue
      victim = connection
      break
    }
    if (victim === undefined) return
    this.#warn(address, connections.size)
    this.#remove(address, victim)
    victim.close()
  }

  #warn(address: string, connections: number): void {
    if (!this.#isWarningDue()) return
    this.#log.warn('All places for clients are taken: idle connections are closed for new ones', {
      busiest: address,
      connections,
    })
  }

  #add(address: string, connection: Connection): void {
    const connections = this.#byAddress.get(address)
    if (connections === undefined) this.#byAddress.set(address, new Set([connection]))
    else connections.add(connection)
    this.#total += 1
    this.#latest = connection
  }

  #remove(address: string, connection: Connection): boolean {
    const connections = this.#byAddress.get(address)
    if (connections?.delete(connection) !== true) return false
    this.#total -= 1
    if (connections.size === 0) this.#byAddress.delete(address)
    return true
  }
}

interface Connection {
  readonly close: () => void
  isBusy: boolean
}
