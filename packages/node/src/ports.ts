import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'
import type { NodeFiles } from './node-files.ts'

const PORT_MAX = 65_535

/** The ports on which a node listens. */
export interface NodePorts {
  /** JSON-RPC over HTTP and WebSocket. */
  readonly http: number
  readonly channel: number
  readonly p2p: number
}

/** Replaces ports of `config.ini`. Throws `PROTOCOL_INVALID_OPTION`. */
export function withPorts({ config, ...files }: NodeFiles, ports: Partial<NodePorts>): NodeFiles {
  const replace = (name: keyof NodePorts, { host, port }: { host: string; port: number }) => {
    const chosen = ports[name] ?? port
    if (Number.isInteger(chosen) && chosen >= 0 && chosen <= PORT_MAX) return { host, port: chosen }
    throw new InvalidOptionError(`ports.${name}`, `a whole number from 0 to ${PORT_MAX}`, chosen)
  }
  const rpc = {
    ...config.rpc,
    http: replace('http', config.rpc.http),
    channel: replace('channel', config.rpc.channel),
  }
  const p2p = { ...config.p2p, listen: replace('p2p', config.p2p.listen) }
  return { ...files, config: { ...config, rpc, p2p } }
}
