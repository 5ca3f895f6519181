import { assertFitsEthereum } from '@bcos-ts/chain-builder/internal'
import { previewEthereum } from '@bcos-ts/chain-data/internal'
import { executionOf } from '@bcos-ts/node/internal'
import { groupToVoteIn, proposeToMembers, withOrganisation } from '@bcos-ts/provision/internal'
import {
  type AdoptOptions,
  adoptProtections,
  applyGovernors,
  applyProposal,
  namesGovernors,
  proposeExtension,
  type ProposeOptions,
  type ReplaceOptions,
  replaceOwner,
  signGovernors,
  signProposal,
  type VoteOptions,
} from '@bcos-ts/provision/internal/extension'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import {
  EXIT_FAILURE,
  EXIT_OK,
  type Terminal,
  UsageError,
  wholeNumber,
} from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { openRows } from '../node-data/open-rows.ts'
import { countText } from './approve/decide.ts'
import type { CommandContext } from './context.ts'
import { append, CA_FILE, ENCODING, TOKEN_FILE } from './options.ts'

const RPC = ['--rpc <url>', 'JSON-RPC of a node', 'http://127.0.0.1:8545'] as const
const FOLDER = [
  '-d, --folder <folder>',
  'in an alliance: folder of the organisation, in place of --rpc',
] as const
const YES = ['-y, --yes', 'agree that a group gets another owner or committee'] as const
const PASSWORD = ['--password-file <file>', 'password of the account'] as const

export function addExtension(context: CommandContext): void {
  const { program, terminal, action } = context
  const extension = program.command('extension')
  extension
    .command('propose <extension> [others...]')
    .description('ask the members of an alliance, or write the file that all nodes sign')
    .option(
      '-o, --output <file>',
      'file to create; with it, the members are not asked',
      'proposal.json',
    )
    .option('-g, --group <id>', 'number, or name in an alliance', '1')
    .option(...FOLDER)
    .option('--chain-id <number>', 'for ethereum: an id that no other chain has')
    .option('--member <account:node id>', 'for closed_group: once for each node', append)
    .option('--first-block <number>', 'first block that may contain it (default: the next)')
    .option(
      '--last-block <number>',
      'last block that may contain it (default: any within seven days)',
    )
    .option(...RPC)
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
    .action((name: string, others: readonly string[], flags: ProposeOptions, self: Command) =>
      propose(
        terminal,
        [name, ...others],
        flags,
        self.getOptionValueSource('output') !== 'default',
      ),
    )
  addSign({ ...context, program: extension })
  addPreview({ ...context, program: extension })
  addAdopt({ ...context, program: extension })
  for (const isSent of [false, true]) {
    const command = extension
      .command(`${isSent ? 'apply' : 'status'} <files...>`)
      .option(...FOLDER)
      .option(...RPC)
      .option(...TOKEN_FILE)
      .option(...CA_FILE)
    if (isSent)
      command
        .option('--account <file>', 'sender, in a closed group')
        .option(...PASSWORD)
        .option(...ENCODING)
    command.description(`${isSent ? 'send' : 'show'} the signatures in these copies of a proposal`)
    command.action(
      action(async (files: readonly string[], options: VoteOptions) => {
        const apply = (await namesGovernors(files[0]!)) ? applyGovernors : applyProposal
        const isComplete = await apply(files, { ...withOrganisation(options), isSent }, terminal)
        return isComplete ? EXIT_OK : EXIT_FAILURE
      }),
    )
  }
}

async function propose(
  terminal: Terminal,
  names: readonly string[],
  flags: ProposeOptions,
  isFileWanted: boolean,
): Promise<void> {
  const group = await groupToVoteIn(flags, (text) => terminal.say(text))
  const options = { ...withOrganisation(flags), group }
  const proposed = isFileWanted ? undefined : await proposeToMembers(names, options)
  if (proposed !== undefined) {
    terminal.print(`You have proposed ${proposed.names.join(', ')} for ${proposed.group}.`)
    terminal.print(countText(proposed))
    if (proposed.hasFile)
      terminal.say(`Nobody needs ${options.output}, unless a node signs by hand.`)
    return
  }
  const [name = '', second] = names
  if (second !== undefined) {
    throw new UsageError(
      second,
      'a file has one extension; several need a closed group, the --folder of an organisation, and no --output',
    )
  }
  await proposeExtension(name, options)
  terminal.print(`Made ${options.output}. Next: bcos-ts extension sign`)
}

function addSign({ program: extension, terminal }: CommandContext): void {
  extension
    .command('sign <file>')
    .description('add the signature of a running node, or of a member of the committee')
    .option('--node <folder>', 'folder of the node')
    .option('--account <file>', 'key of the member')
    .option(...PASSWORD)
    .option(...ENCODING)
    .option(...RPC)
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
    .option(...YES)
    .action(async (file: string, options: VoteOptions) =>
      ((await namesGovernors(file)) ? signGovernors : signProposal)(
        file,
        { ...options, ...(options.node !== undefined && { node: nodeFolderOf(options.node) }) },
        terminal,
      ),
    )
}

function addAdopt({ program: extension, terminal, action }: CommandContext): void {
  extension
    .command('adopt <folder>')
    .description('give the running chain in this folder the protections of a new one, and an owner')
    .option('--account <file>', 'key of a member of the committee (repeatable)', append)
    .option(...PASSWORD)
    .option(...ENCODING)
    .option(...YES)
    .action(
      action(async (folder: string, options: AdoptOptions) =>
        (await adoptProtections(folder, options, terminal)) ? EXIT_OK : EXIT_FAILURE,
      ),
    )
  extension
    .command('replace-owner <folder>')
    .description(
      'replace a lost or stolen key of the owner, or the committee, with the keys of all sealers',
    )
    .option(
      '--owner <account>',
      'the new owner; repeat it for a committee (default: a new owner.pem)',
      append,
    )
    .option(...YES)
    .action(
      action(async (folder: string, options: ReplaceOptions) =>
        (await replaceOwner(folder, options, terminal)) ? EXIT_OK : EXIT_FAILURE,
      ),
    )
}

function addPreview({ program: extension, terminal }: CommandContext): void {
  extension
    .command('preview <folder>')
    .description('list the recent transactions of a node that ethereum would have changed')
    .option('-g, --group <id>', 'number, or name in an alliance', '1')
    .option('--blocks <number>', 'how many of the latest blocks', '1000')
    .action(
      async (folder: string, options: { readonly group: string; readonly blocks: string }) => {
        const blocks = wholeNumber('--blocks', options.blocks)
        const rows = await openRows('verify', folder, options)
        assertFitsEthereum({
          ...rows.genesis,
          isGuomi: rows.suite.name === 'guomi',
          supportedVersion: rows.rules.supported,
        })
        const { height } = rows.header
        const firstBlock = Math.max(1, height - blocks + 1)
        const progress = (block: number): void => {
          if (block % 1000 === 0) terminal.status(`${block} of ${height} blocks executed`)
        }
        const execution = await executionOf(rows.node, rows.groupId)
        const changed = await previewEthereum({
          ...rows,
          ...execution,
          height,
          firstBlock,
          progress,
        })
        terminal.clearStatus()
        for (const { block, hash, change } of changed)
          terminal.print(`${block} 0x${hash}: ${change}`)
        terminal.print(`${changed.length} results differ in blocks ${firstBlock} to ${height}`)
      },
    )
}
