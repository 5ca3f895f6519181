/**
 * A {@link Transport} inside one process, for examples, tests and the simulator. Identities are given, not
 * proven; everything else behaves as over TLS.
 *
 * @example
 * ```ts
 * import { createMemoryHub, memoryTransport } from '@bcos-ts/network/memory'
 *
 * const hub = createMemoryHub()
 * const transport = memoryTransport({ hub, endpoint: 'n0:30300', self: { nodeId, agency, nodeName } })
 * ```
 * @module
 */
import {
  ACCEPT_LIMITS_DEFAULT,
  type AcceptLimits,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import type { PeerIdentity, Transport } from '../transport.ts'
import { MemoryHub } from './hub.ts'
import { MemoryTransport } from './transport.ts'

export { MemoryHub, type MemoryListener } from './hub.ts'

/** How messages between the transports of a hub are delayed. */
export interface MemoryHubInit {
  /** Latency in ms. @default 0 */
  readonly latencyMs?: number
  /** The timers that delay messages. A simulator passes its own. @default the platform's */
  readonly timers?: Timers
}

/**
 * Registry of the transports in one process. An object instead of a module variable, so that one process can contain
 * several chains.
 */
export function createMemoryHub(init: MemoryHubInit = {}): MemoryHub {
  return new MemoryHub(init.timers ?? systemTimers, init.latencyMs ?? 0)
}

/** Options of the caller. */
export interface MemoryTransportInit {
  readonly hub: MemoryHub
  /** The address of this transport, `name:port`. */
  readonly endpoint: string
  readonly self: PeerIdentity
  readonly limits?: Partial<AcceptLimits>
}

/** Connects nodes of one process through a hub, without sockets or TLS. For tests and simulations. */
export function memoryTransport(init: MemoryTransportInit): Transport {
  return new MemoryTransport({ ...init, limits: { ...ACCEPT_LIMITS_DEFAULT, ...init.limits } })
}
