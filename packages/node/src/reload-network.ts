import type { Logger } from '@bcos-ts/common'
import { formatEndpoint } from '@bcos-ts/network/internal'
import type { RenewableTransport } from '@bcos-ts/network/tls'
import { type NodeListHolder, reloadNodeLists } from './access-lists.ts'
import { type NodeFiles, readNodeFiles } from './node-files.ts'

export interface ReloadNetworkParts {
  readonly configFile: string
  readonly transport: RenewableTransport
  readonly network: NodeListHolder & { configurePeers(endpoints: readonly string[]): void }
  /** Decrypts private keys where they are encrypted. */
  readonly unlock: (files: NodeFiles) => Promise<NodeFiles>
  readonly logger: Logger
}

/**
 * Reads the P2P certificates, the peers and the lists of nodes again (protocol/files §6). Returns the files that are now in
 * use. Throws `CONFIG_…` and `NETWORK_…` for invalid files, without any change.
 */
export async function reloadNetwork(parts: ReloadNetworkParts): Promise<NodeFiles> {
  const { configFile, transport, network, unlock, logger } = parts
  const files = await unlock(readNodeFiles(configFile))
  const peers = files.config.p2p.peers.map(({ host, port }) => formatEndpoint(host, port))
  transport.renew(files.node)
  network.configurePeers(peers)
  logger.info('Certificates and peers reloaded', { file: configFile, peers: peers.length })
  reloadNodeLists(configFile, network, logger)
  return files
}
