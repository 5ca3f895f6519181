import type { Amop, GroupService, NodeService, P2pNetwork } from '@bcos-ts/protocol/ports'
import type { AboutNode } from './messages.ts'

const NO_NETWORK: P2pNetwork = {
  self: '',
  start: () => {},
  stop: () => {},
  peers: () => [],
  isConnected: () => false,
  isReceiving: () => false,
  register: () => () => {},
  send: () => {},
  multicast: () => {},
  configuredPeers: () => [],
  configurePeers: () => {},
  onConnection: () => () => {},
}

const NO_AMOP: Amop = {
  topics: () => [],
  publish: () => {},
  attach: () => () => {},
  countSubscribers: () => 0,
  unicast: async () => undefined,
  multicast: () => {},
  setVerified: () => {},
}

/** A node for JSON-RPC that only answers requests about these groups. */
export function serviceOfGroups(
  about: AboutNode,
  groups: readonly GroupService[],
  network: P2pNetwork = NO_NETWORK,
): NodeService {
  return {
    ...about,
    network,
    amop: NO_AMOP,
    groups: () => groups,
    group: (id) => groups.find((group) => group.id === id),
    onGroupChange: () => () => {},
  }
}
