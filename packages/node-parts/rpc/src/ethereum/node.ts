/**
 * Methods about the node and its chain.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto'
import { quantity } from '../views/format.ts'
import type { Methods } from './context.ts'
import { refused } from './errors.ts'
import { readBytes } from './params.ts'
import { chainIdOf } from './settings.ts'

function withoutKeys(): never {
  throw refused(
    'unknown account: a node has no keys of accounts; sign in the client and use eth_sendRawTransaction',
  )
}

export const nodeMethods: Methods = {
  eth_chainId: {
    access: 'read',
    target: 'group',
    run: ({ group }) => quantity(chainIdOf(group.chain)),
  },
  net_version: {
    access: 'read',
    target: 'group',
    run: ({ group }) => String(chainIdOf(group.chain)),
  },
  net_listening: { access: 'read', target: 'group', run: () => true },
  net_peerCount: {
    access: 'read',
    target: 'group',
    run: ({ node }) => quantity(node.network.peers().length),
  },
  web3_clientVersion: {
    access: 'read',
    target: 'group',
    run: ({ node, options }) =>
      options.clientVersion ?? `bcos-ts/${node.version.gitBranch.split(' ').at(-1)}`,
  },
  web3_sha3: {
    access: 'read',
    target: 'group',
    run: (_context, [data]) => to0x(keccak256(readBytes(data, 'data'))),
  },
  eth_accounts: { access: 'read', target: 'group', run: () => [] },
  eth_sendTransaction: { access: 'send', target: 'group', run: withoutKeys },
  eth_signTransaction: { access: 'send', target: 'group', run: withoutKeys },
  eth_sign: { access: 'send', target: 'group', run: withoutKeys },
  eth_syncing: {
    access: 'read',
    target: 'group',
    run: ({ group: { sync, chain } }) => {
      if (!sync.isFarBehind()) return false
      const current = quantity(chain.height())
      const highestBlock = quantity(sync.status().knownHighestNumber)
      return { startingBlock: current, currentBlock: current, highestBlock }
    },
  },
}
