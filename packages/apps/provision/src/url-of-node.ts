import { endpointOf } from '@bcos-ts/alliance/internal'
import type { NodeFiles } from '@bcos-ts/node'

/** Address of the node's JSON-RPC port, from this machine. */
export function urlOfNode({ config }: Pick<NodeFiles, 'config'>): string {
  const { host, port } = config.rpc.http
  const address = host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host
  return `http://${endpointOf({ host: address, port })}`
}
