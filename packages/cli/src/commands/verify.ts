import { executeAgain, verifyRows } from '@bcos-ts/chain-data'
import { executionOf } from '@bcos-ts/node/internal'
import { isOrganisation } from '@bcos-ts/provision/internal/organisation'
import type { Terminal } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { executedGroupIds, openNode } from '../node-data/node-folder.ts'
import { openRows } from '../node-data/open-rows.ts'
import type { CommandContext } from './context.ts'

interface VerifyOptions {
  readonly group: string
  readonly backups?: string
  readonly execute?: boolean
}

const PROGRESS_BLOCKS = 1000

export function addVerify({ program, terminal }: CommandContext): void {
  program
    .command('verify')
    .argument('<folder>', 'folder of the node, running or stopped')
    .option(
      '-g, --group <id>',
      'group; of an organisation, all are checked without this option',
      '1',
    )
    .option('-b, --backups <folder>', 'check the backups in this folder instead')
    .option('--execute', 'also execute all blocks again, and compare the state')
    .action(async (folder: string, options: VerifyOptions, self: Command) => {
      const isAll = isOrganisation(folder) && self.getOptionValueSource('group') === 'default'
      await (isAll ? verifyAll(terminal, folder, options) : verifyGroup(terminal, folder, options))
    })
}

/** Checks every group of a node. */
export async function verifyAll(
  terminal: Terminal,
  folder: string,
  options: Omit<VerifyOptions, 'group'>,
): Promise<void> {
  for (const groupId of executedGroupIds(await openNode(folder), terminal)) {
    await verifyGroup(terminal, folder, { ...options, group: String(groupId) })
  }
}

async function verifyGroup(
  terminal: Terminal,
  folder: string,
  options: VerifyOptions,
): Promise<void> {
  const opened = await openRows('verify', folder, options)
  const { groupId, header, genesis, node } = opened
  const engine = node.parts?.engine?.name
  const { first, transactions, areSignaturesChecked } = await verifyRows({
    ...opened,
    genesis: engine === genesis.consensusType ? { ...genesis, engine } : genesis,
    reopen: async () => {
      terminal.status('reading the rows again, to compare the places of transactions')
      return (await openRows('verify', folder, options)).rows
    },
    progress: (read) => {
      if (read % PROGRESS_BLOCKS === 0) terminal.status(`${read} of ${header.height + 1} blocks`)
    },
  }).finally(() => terminal.clearStatus())
  terminal.print(
    `group ${groupId}: blocks ${first} to ${header.height} with ${transactions} transactions are valid`,
  )
  if (!areSignaturesChecked && header.height > 0) {
    terminal.print('signatures were not checked: the blocks have none of PBFT or rPBFT')
  }
  if (first > 0) terminal.print('the node still downloads the blocks before them')
  if (options.execute !== true) return
  const again = await openRows('verify', folder, options)
  const { height } = again.header
  const progress = (block: number): void => {
    if (block % PROGRESS_BLOCKS === 0) terminal.status(`${block} of ${height} blocks executed`)
  }
  await executeAgain({
    ...again,
    ...(await executionOf(again.node, groupId)),
    height,
    progress,
  })
  terminal.clearStatus()
  terminal.print(`group ${groupId}: executing blocks 1 to ${height} gives the stored state`)
}
