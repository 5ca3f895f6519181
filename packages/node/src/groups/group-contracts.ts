/**
 * Connects the versions of a node's custom native contracts with the data and the members of a group.
 * @module
 */
import {
  type ContractHistory,
  followContracts,
  keepContracts,
  recordParts,
} from '@bcos-ts/chain-data/internal'
import { messageOf, type Startable } from '@bcos-ts/common/internal'
import { VersionExchange } from '@bcos-ts/ledger/internal'
import { versionsOf } from '@bcos-ts/precompiled/internal'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import type { GroupContext } from './group-components.ts'

/** Throws `NODE_OTHER_PARTS` if the contracts would execute the blocks up to `height` differently. */
export function checkContracts(context: GroupContext, height: number): void {
  const history = historyOf(context)
  // A storage of a program may have no folder.
  if (context.parts.storageKind !== 'function' || history.versions.length > 0)
    keepContracts(history, height)
}

export const contractUpkeep = (context: GroupContext, chain: BlockStore): Startable =>
  followContracts(historyOf(context), chain)

export function createVersionExchange(context: GroupContext, chain: BlockStore): VersionExchange {
  const { dataFolder, versions: own } = historyOf(context)
  const { network, timers, logger } = context.components
  return new VersionExchange({
    groupId: context.settings.genesis.groupId,
    own,
    chain,
    network,
    timers,
    logger,
    onVersionsOfGroup(contractsOfGroup) {
      try {
        recordParts(dataFolder, { contractsOfGroup })
      } catch (error) {
        logger.warn('The contracts of the group were not recorded', { reason: messageOf(error) })
      }
    },
  })
}

function historyOf({ settings, components, parts }: GroupContext): ContractHistory {
  return {
    dataFolder: settings.dataFolder,
    versions: versionsOf(components.contracts.extensions ?? []),
    isShared: parts.storageKind === 'server',
  }
}
