import { join } from 'node:path'
import { joinGroups, planNode, startScript, suiteOfNode, writeNode } from '@bcos-ts/provision'
import { UsageError } from '@bcos-ts/shell'
import { MAIN_FILE } from '../main-file.ts'
import type { CommandContext } from './context.ts'
import { daysOf } from './options.ts'

interface AddNodeFlags {
  readonly host: string
  readonly agency?: string
  readonly role: string
  readonly start: boolean
  readonly days: string
}

export function addAddNode({ program, terminal }: CommandContext): void {
  program
    .command('add-node')
    .description('create a node for a chain, start it and add it to the groups')
    .argument('<folder>', 'folder of the chain, created by build-chain')
    .option('--host <address>', 'host of the new node', '127.0.0.1')
    .option('-a, --agency <name>', 'agency that signs, if the chain has several')
    .option('-r, --role <sealer|observer>', 'role in the groups of the existing node', 'sealer')
    .option('--no-start', 'only create the files')
    .option('-X, --days <number>', 'validity of its certificates in days', '36500')
    .action(async (chain: string, flags: AddNodeFlags) => {
      const { host, agency, role } = flags
      if (role !== 'sealer' && role !== 'observer') {
        throw new UsageError('--role', `"${role}" is neither sealer nor observer`)
      }
      const days = daysOf('--days', flags.days)
      const command = [process.execPath, MAIN_FILE]
      const node = await planNode({ chain, host, agency, days, command })
      const folder = join(chain, node.folder)
      await writeNode(node, chain)
      terminal.print(`Made ${folder}, node id ${node.nodeId}`)
      const { notes = [], steps = [], url = '' } = node
      for (const note of notes) terminal.print(note)
      for (const step of steps) terminal.print(`Before its first start, ${step}.`)
      if (!flags.start || steps.length > 0) {
        return terminal.print(
          `Start it with ${folder}/start.sh; a member then calls addObserver and addSealer.`,
        )
      }
      terminal.status('starting the node')
      startScript(join(folder, 'start.sh'))
      await joinGroups({
        ...node,
        url,
        member: node.neighbour,
        role,
        suite: await suiteOfNode(folder),
        progress: (text) => terminal.status(text),
      })
      terminal.clearStatus()
      const groups = `${node.groups.length === 1 ? 'group' : 'groups'} ${node.groups.join(', ')}`
      terminal.print(`It runs, and is ${role} of ${groups}.`)
    })
}
