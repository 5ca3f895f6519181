import { isFree } from '@bcos-ts/chain-builder/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import type { AlliancePorts } from '../settings.ts'

export const USUAL_PORTS: AlliancePorts = {
  p2p: 30_300,
  channel: 20_200,
  rpc: 8545,
  reception: 30_400,
}
const TRIES = 100
const PORT = /^\d{4,5}$/
const PORT_MAX = 65_535

/** Chooses an organisation's four ports: the usual ones, or else the next set that is free on this machine. */
export async function choosePorts(host: string): Promise<AlliancePorts> {
  for (let shift = 0; shift < TRIES; shift++) {
    const ports = {
      p2p: USUAL_PORTS.p2p + shift,
      channel: USUAL_PORTS.channel + shift,
      rpc: USUAL_PORTS.rpc + shift,
      reception: USUAL_PORTS.reception + shift,
    }
    const free = await Promise.all(Object.values(ports).map((port) => isFreeFor(host, port)))
    if (free.every(Boolean)) return ports
  }
  throw new UsageError('--ports', `none of ${TRIES} ranges is free; name four free ports`)
}

/** Parses the value of `--ports`, which has the form `p2p,channel,rpc,reception`. Throws `CLI_USAGE`. */
export function parseAlliancePorts(text: string): AlliancePorts {
  const parts = text.split(',').map((part) => part.trim())
  const [p2p = 0, channel = 0, rpc = 0, reception = 0] = parts.map(Number)
  const isValid =
    parts.length === 4 &&
    new Set(parts).size === 4 &&
    parts.every((part) => PORT.test(part) && Number(part) <= PORT_MAX)
  if (isValid) return { p2p, channel, rpc, reception }
  throw new UsageError(
    '--ports',
    `"${text}" is not four different ports p2p,channel,rpc,reception such as 30300,20200,8545,30400`,
  )
}

/**
 * Whether `port` is free wherever the organisation may listen. For a loopback host, JSON-RPC listens on 127.0.0.1 and
 * the rest on `host`. Otherwise all interfaces are checked.
 */
async function isFreeFor(host: string, port: number): Promise<boolean> {
  // Two probes of one address would take the port from each other.
  const hosts = new Set(host.startsWith('127.') ? [host, '127.0.0.1'] : ['0.0.0.0'])
  const free = await Promise.all(Array.from(hosts, (one) => isFree(one, port)))
  return free.every(Boolean)
}
