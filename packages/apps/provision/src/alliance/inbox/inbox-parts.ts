import { existsSync } from 'node:fs'
import type { InboxMemory, InboxParts } from '@bcos-ts/alliance/internal'
import { toHex } from '@bcos-ts/common'
import type { NodeSuites } from '@bcos-ts/crypto/node'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { filesOf, readJson } from '../settings.ts'
import { ChainExtensions, type ChainExtensionsInit } from './chain-extensions.ts'
import { ClosedGroupVotes } from './closed-group-votes.ts'
import type { Voter } from './group-votes.ts'

/**
 * Builds the parts that the inbox of the organisation in `init.folder` needs: votes, extensions and its stored state.
 */
export function inboxPartsOf(
  init: Omit<ChainExtensionsInit, 'nodeFolder'> & Voter & { readonly folder: string },
  suites: NodeSuites,
): InboxParts {
  const { node } = filesOf(init.folder)
  const file = memberPath(init.folder, 'inbox')
  return {
    nodeId: toHex(init.nodeKeys.publicKey),
    votes: new ClosedGroupVotes(init, suites),
    extensions: new ChainExtensions({ ...init, nodeFolder: node }),
    memory: {
      load: () => (existsSync(file) ? readJson<InboxMemory>(file) : undefined),
      save: (memory) => writeMemberFile(init.folder, 'inbox', `${JSON.stringify(memory)}\n`),
    },
  }
}
