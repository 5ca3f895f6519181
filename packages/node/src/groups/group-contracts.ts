/**
 * Connects the versions of a node's custom native contracts with the data and the members of a group.
 * @module
 */
import {
  type ContractHistory,
  followContracts,
  keepContracts,
  noteContracts,
} from '@bcos-ts/chain-data/internal'
import type { Startable } from '@bcos-ts/common'
import { VersionExchange } from '@bcos-ts/ledger/internal'
import { versionsOf } from '@bcos-ts/precompiled/internal/versions'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import type { GroupContext } from './group-components.ts'

/** Throws `NODE_OTHER_PARTS` if the contracts would execute the blocks up to `height` differently. */
export function checkContracts(context: GroupContext, height: number): void {
  const history = historyOf(context)
  // A storage that a program gives as a function may have no folder, so its contracts are recorded only if there are custom ones.
  if (context.parts.storageKind !== 'function' || history.versions.length > 0)
    keepContracts(history, height)
}

export const contractUpkeep = (context: GroupContext, chain: BlockStore): Startable =>
  followContracts(historyOf(context), chain)

export function createVersionExchange(context: GroupContext, chain: BlockStore): VersionExchange {
  const history = historyOf(context)
  const { network, timers, logger } = context.components
  return new VersionExchange({
    groupId: context.settings.genesis.groupId,
    own: history.versions,
    chain,
    network,
    timers,
    logger,
    onVersionsOfGroup: (contractsOfGroup) => noteContracts(history, { contractsOfGroup }),
  })
}

function historyOf({ settings, components, parts }: GroupContext): ContractHistory {
  return {
    dataFolder: settings.dataFolder,
    versions: versionsOf(components.contracts.custom ?? []),
    isShared: parts.storageKind === 'server',
    logger: components.logger,
  }
}
