import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { InboxMemory, InboxParts } from '@bcos-ts/alliance/internal'
import { toHex } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { NodeSuites } from '@bcos-ts/crypto/node'
import { filesOf, readJson } from '../settings.ts'
import { ChainExtensions, type ChainExtensionsInit } from './chain-extensions.ts'
import { ClosedGroupVotes } from './closed-group-votes.ts'
import type { Voter } from './group-votes.ts'

const SECRET_MODE = 0o600

/** The parts of the inbox of the organisation in a folder. */
export function inboxPartsOf(
  init: Omit<ChainExtensionsInit, 'nodeFolder'> & Voter & { readonly folder: string },
  suites: NodeSuites,
): InboxParts {
  const { node, settings } = filesOf(init.folder)
  const file = join(dirname(settings), 'inbox.json')
  return {
    nodeId: toHex(init.nodeKeys.publicKey),
    votes: new ClosedGroupVotes(init, suites),
    extensions: new ChainExtensions({ ...init, nodeFolder: node }),
    memory: {
      load: () => (existsSync(file) ? readJson<InboxMemory>(file) : undefined),
      save: (memory) => replaceFile(file, `${JSON.stringify(memory)}\n`, SECRET_MODE),
    },
  }
}
