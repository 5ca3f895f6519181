import { executeAgain } from '@bcos-ts/chain-data'
import { fromHex } from '@bcos-ts/common'
import { ChainCheck } from '@bcos-ts/ledger'
import { executionOf } from '@bcos-ts/node'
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
    .description('check all blocks, transactions and receipts of a node, or of its backups')
    .argument('<folder>', 'folder of the node, running or stopped')
    .option('-g, --group <id>', 'group', '1')
    .option('-b, --backups <folder>', 'check the backups in this folder instead')
    .option('--execute', 'also execute all blocks again, and compare the state')
    .action(async (folder: string, options: VerifyOptions) => {
      const { groupId, header, rows, ...terms } = await openRows('verify', folder, options)
      const check = new ChainCheck(terms)
      for await (const one of rows) {
        const { blocks } = check
        check.add(one)
        if (check.blocks > blocks && check.blocks % PROGRESS_BLOCKS === 0) {
          terminal.status(`${check.blocks} of ${header.height + 1} blocks`)
        }
      }
      terminal.clearStatus()
      check.finish(header.height, fromHex(header.hash))
      const first = check.first > 1 ? Math.min(check.first, header.height) : 0
      terminal.print(
        `group ${groupId}: blocks ${first} to ${header.height} with ${check.transactions} transactions are valid`,
      )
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
    })
}
