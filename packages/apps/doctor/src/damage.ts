import {
  damageOfGroup,
  damageOfStoppedVotes,
  databaseOf,
  type GroupDamage,
} from '@bcos-ts/chain-data/internal'
import type { StoredGroup } from '@bcos-ts/node/internal'
import { type Finding, wrong } from './finding.ts'
import { say } from './messages.ts'

const TEXTS = {
  database: ['fileDamaged', 'databaseDamagedRemedy'],
  server: ['serverDamaged', 'serverDamagedRemedy'],
  archive: ['archiveDamaged', 'archiveLostRemedy'],
  votes: ['fileDamaged', 'votesDamagedRemedy'],
} as const

/** Names the damage that the node or a command has found, and that is not repaired yet. */
export function checkDamage(groups: readonly StoredGroup[]): Finding[] {
  return findingsOf(groups, damageOfGroup)
}

/** Names the damaged vote files of a stopped node. */
export function checkStoppedVotes(groups: readonly StoredGroup[]): Finding[] {
  return findingsOf(groups, damageOfStoppedVotes)
}

function findingsOf(
  groups: readonly StoredGroup[],
  damageOf: (dataFolder: string) => readonly GroupDamage[],
): Finding[] {
  return groups.flatMap(({ dataFolder, genesis: { groupId: group } }) =>
    damageOf(dataFolder).map(({ kind, file, reason }) => {
      const [detail, remedy] = TEXTS[kind]
      const values = { file, reason, group, folder: databaseOf(dataFolder) }
      return wrong(say('groupData', { group }), say(detail, values), say(remedy, values))
    }),
  )
}
