import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { type NodeConfig, parseNodeConfig } from '@bcos-ts/node/internal'
import { readText, systemReasonOf, UnreadableFileError } from '@bcos-ts/shell/internal'
import type { Ports } from '../build-chain/host-list.ts'

/** An existing node in a chain's folder. A new node copies its settings from one of them, the "model". */
export interface Neighbour {
  readonly host: string
  /** The name of the node's folder: `node0`, or `node_10.0.0.1_30300` after `build-chain -D`. */
  readonly name: string
  readonly folder: string
  /** The text of the node's `config.ini`. */
  readonly text: string
  readonly config: NodeConfig
  readonly ports: Ports
}

const NODE_FOLDER = /^node(?:\d+|_.+_\d+)$/

/** Reads all nodes of all hosts in a chain's folder, sorted by name. Throws `CLI_FILE_UNREADABLE` and `CONFIG_…`. */
export async function neighboursIn(chain: string): Promise<readonly Neighbour[]> {
  const found: Neighbour[] = []
  for (const host of await namesIn(chain)) {
    // The chain's folder also holds plain files, which cannot be listed. Skip them.
    for (const name of await namesIn(join(chain, host)).catch(() => [])) {
      const folder = join(chain, host, name)
      const file = join(folder, 'config.ini')
      if (!NODE_FOLDER.test(name) || !existsSync(file)) continue
      const text = await readText(file)
      const config = parseNodeConfig(text, file, existsSync(join(folder, 'conf', 'gmnode.key')))
      const { p2p, rpc } = config
      const ports = { p2p: p2p.listen.port, channel: rpc.channel.port, rpc: rpc.http.port }
      found.push({ host, name, folder, text, config, ports })
    }
  }
  return found
}

/** The names of the entries of a folder, with numbers in their natural order. */
export async function namesIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch((error: unknown) => {
    throw new UnreadableFileError(folder, systemReasonOf(error), error)
  })
  return names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
}

/** Whether a host name or an address always means this machine. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'))
}

/** Whether a host is the loopback, or an address of a network interface of this machine. */
export function isThisMachine(host: string): boolean {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? [])
  return isLoopback(host) || addresses.some(({ address }) => address === host)
}

/**
 * Chooses ports for a new node: the next unused ones after those of the nodes `beside` it on the same machine. On a
 * machine without nodes, it takes the ports of `model`.
 */
export function nextPorts(beside: readonly Neighbour[], model: Neighbour): Ports {
  if (beside.length === 0) return model.ports
  const used = new Set(beside.flatMap(({ ports }) => Object.values(ports)))
  const next = (kind: keyof Ports): number => {
    let port = Math.max(...beside.map(({ ports }) => ports[kind]))
    while (used.has(port)) port++
    used.add(port)
    return port
  }
  return { p2p: next('p2p'), channel: next('channel'), rpc: next('rpc') }
}
