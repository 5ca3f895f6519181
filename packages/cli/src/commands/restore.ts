import { existsSync } from 'node:fs'
import { join } from 'node:path'
import {
  lastBlockIn,
  type LaterBlocks,
  restoreGroup,
  settleLaterBlocks,
} from '@bcos-ts/chain-data/internal'
import { nodeIdOfPem } from '@bcos-ts/doctor/internal'
import { archivePlaceOf, type StoredGroup } from '@bcos-ts/node/internal'
import { messengerIn } from '@bcos-ts/relay'
import { managedRelayFiles } from '@bcos-ts/relay/internal/partners'
import {
  hasLinkAccount,
  LINK_ADVICE,
  type Terminal,
  UsageError,
  wholeNumber,
} from '@bcos-ts/shell/internal'
import { copyDocuments } from '../node-data/copy-documents.ts'
import { isLinkCode } from '../node-data/link-code.ts'
import { assertNotServed, backupSeries, groupsFor, openNode } from '../node-data/node-folder.ts'
import { organisationOf } from '../organisation-of.ts'
import type { CommandContext } from './context.ts'

interface RestoreOptions {
  readonly from: string
  readonly group?: string
  readonly height?: string
  readonly abandonLaterBlocks?: boolean
}

const CHANNEL_ADVICE =
  'If blocks are abandoned, tokens that have crossed in them exist twice or are lost. Before you start the node, let the guardians of the other chains run "bcos-ts relay pause". See: bcos-ts explain RELAY_CONTRADICTION'

export function addRestore({ program, terminal }: CommandContext): void {
  program
    .command('restore')
    .argument('<folder>', 'folder of the node')
    .requiredOption('-f, --from <folder>', 'folder with the backups')
    .option('-g, --group <id>', 'only this group')
    .option('-n, --height <number>', 'the backup that ends with this block (default: the latest)')
    .option(
      '--abandon-later-blocks',
      'undo the blocks after the backup; only when all members do this',
    )
    .action(async (folder: string, options: RestoreOptions) => {
      const { from, group, height, abandonLaterBlocks: isAbandoning = false } = options
      const node = await openNode(folder)
      const self = nodeIdOfPem(node.files.node.certificate) ?? ''
      const last = height === undefined ? undefined : wholeNumber('--height', height, { min: 0 })
      // The command also looks for a relay's settings, because the backup does not show the channels that were opened after it was made.
      const kept = await managedRelayFiles(organisationOf(folder) ?? folder)
      const settings = [...kept, join(folder, 'relay.json'), 'relay.json'].find((one) =>
        existsSync(one),
      )
      if (settings !== undefined)
        terminal.say(`Warning: ${settings} names channels between chains. ${CHANNEL_ADVICE}`)
      if (hasLinkAccount(organisationOf(folder) ?? folder))
        terminal.say(`Warning: this member has links between groups. ${LINK_ADVICE}`)
      for (const data of groupsFor('restore', node, group, terminal)) {
        const { groupId } = data.genesis
        await assertNotServed(node, data)
        let hasChannels = false
        let hasLinks = false
        const restored = await restoreGroup({
          ...data,
          series: backupSeries(from, groupId, last),
          progress: (keys) => terminal.status(`group ${groupId}: ${keys} keys`),
          onRows: (rows) => {
            hasLinks ||= isLinkCode(rows, data.suite)
            const messenger = messengerIn(rows, data.suite)
            if (messenger === undefined) return
            hasChannels = true
            terminal.clearStatus()
            terminal.say(
              `Warning: group ${groupId} has channels to other chains, with the messenger ${messenger}. ${CHANNEL_ADVICE}`,
            )
          },
        })
        terminal.clearStatus()
        if (hasLinks)
          terminal.say(`Warning: group ${groupId} has links to other groups. ${LINK_ADVICE}`)
        terminal.print(`group ${groupId}: restored up to block ${restored}, all blocks are valid`)
        const later = await settleLaterBlocks({ ...data, self, isAbandoning, needsDecision: true })
        assertDecided(groupId, restored, later)
        terminal.print(`group ${groupId}: ${whatFollows(restored, later)}`)
        if (later.isAbandoned && hasChannels)
          terminal.print(`group ${groupId}: check its channels with "bcos-ts relay status"`)
        for (const path of later.movedTo ?? [])
          terminal.print(`group ${groupId}: data with abandoned blocks are now in ${path}`)
        if (later.isAbandoned) await warnOfArchive(terminal, data, restored)
        await copyDocuments(
          terminal,
          'restore',
          { group: data, nodeKey: node.files.node.key },
          from,
        )
      }
    })
}

function assertDecided(groupId: number, restored: number, later: LaterBlocks): void {
  if (later.isUndecided !== true) return
  throw new UsageError(
    `group ${groupId}`,
    `no other node has blocks ${restored + 1} to ${later.votedUpTo}, so this one makes no block. To undo their transactions, repeat this with --abandon-later-blocks. To keep them, put the former database back, which is not deleted`,
  )
}

async function warnOfArchive(
  terminal: Terminal,
  group: StoredGroup,
  restored: number,
): Promise<void> {
  const [place, { groupId }] = [archivePlaceOf(group), group.genesis]
  // The restored database needs no archive, so one that does not answer is no error here.
  if (place === undefined || (await lastBlockIn(place, groupId).catch(() => 0)) <= restored) return
  terminal.say(
    `Warning: ${place} has abandoned blocks of group ${groupId}. Set storage.archive to a new, empty place before you start the node.`,
  )
}

function whatFollows(restored: number, { votedUpTo, isAbandoned }: LaterBlocks): string {
  if (!isAbandoned) {
    return (
      'the node downloads later blocks from its peers. ' +
      'If no member has them, restore every member with --abandon-later-blocks'
    )
  }
  const next = `it continues with a new block ${restored + 1}`
  return votedUpTo > restored
    ? `blocks ${restored + 1} to ${votedUpTo} are abandoned; ${next}`
    : next
}
