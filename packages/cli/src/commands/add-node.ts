import { join } from 'node:path'
import {
  assertMayJoin,
  joinGroups,
  planNode,
  startScript,
  suiteOfNode,
  writeNode,
} from '@bcos-ts/chain-builder/internal'
import { addFurtherNode, addTwin, type FurtherNodeRequest } from '@bcos-ts/provision/internal'
import { withSigner } from '@bcos-ts/provision/internal/extension'
import { filesOf, isOrganisation } from '@bcos-ts/provision/internal/organisation'
import { accountOfSigner, type SigningAccount } from '@bcos-ts/sdk'
import { type Terminal, UsageError } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { MAIN_FILE } from '../main-file.ts'
import type { CommandContext } from './context.ts'
import { daysOf, ENCODING } from './options.ts'

interface AddNodeFlags {
  readonly host: string
  readonly agency?: string
  readonly role: string
  readonly output?: string
  readonly ports?: string
  readonly start: boolean
  readonly standby?: boolean
  readonly twin?: boolean
  readonly nodeKey?: string
  readonly days: string
  readonly account?: string
  readonly passwordFile?: string
  readonly encoding?: string
}

export function addAddNode({ program, terminal, clock }: CommandContext): void {
  program
    .command('add-node')
    .argument(
      '<folder>',
      'folder of the chain, created by build-chain, or of an organisation in an alliance',
    )
    .option('--host <address>', 'host of the new node', '127.0.0.1')
    .option('-a, --agency <name>', 'agency that signs, if the chain has several')
    .option('-r, --role <sealer|observer>', 'role in the groups of the existing node', 'sealer')
    .option('-o, --output <folder>', 'in an alliance: folder to create (default: FOLDER-2)')
    .option('-p, --ports <p2p,channel,rpc,reception>', 'in an alliance: its ports')
    .option('--standby', 'in an alliance: it seals when the first node fails')
    .option(
      '--twin',
      'in an alliance: the same, also in small groups; it shares keys and databases',
    )
    .option(
      '--node-key <pkcs11:…>',
      'in an alliance: its key in a PKCS#11 token (default: a new file)',
    )
    .option('--account <file>', 'key that may add nodes (default: FOLDER/owner.pem)')
    .option('--password-file <file>', 'password of that key')
    .option(...ENCODING)
    .option('--no-start', 'only create the files')
    .option('-X, --days <number>', 'validity of its certificates in days', '36500')
    .action(async (chain: string, flags: AddNodeFlags, self: Command) => {
      const request = memberRequest(chain, flags, self)
      if (request !== undefined)
        return (flags.twin === true ? addTwinOf : addToMember)(request, { terminal, clock })
      const { host, agency, role } = flags
      if (role !== 'sealer' && role !== 'observer') {
        throw new UsageError('--role', `"${role}" is neither sealer nor observer`)
      }
      const days = daysOf('--days', flags.days)
      const command = [process.execPath, MAIN_FILE]
      const node = await planNode({ chain, host, agency, days, command })
      if (flags.start && (node.steps ?? []).length === 0)
        return startAndJoin(node, { ...flags, role, chain }, terminal)
      const folder = await writeAndReport(node, chain, terminal)
      terminal.print(
        `Start it with ${folder}/start.sh; the owner then calls addObserver and addSealer.`,
      )
    })
}

type NewNode = Awaited<ReturnType<typeof planNode>>

/** Writes the files of a new node, and prints what to do next. Resolves with the folder of the node. */
async function writeAndReport(node: NewNode, chain: string, terminal: Terminal): Promise<string> {
  const folder = join(chain, node.folder)
  await writeNode(node, chain)
  terminal.print(`Made ${folder}, node id ${node.nodeId}`)
  for (const note of node.notes ?? []) terminal.print(note)
  for (const step of node.steps ?? []) terminal.print(`Before its first start, ${step}.`)
  return folder
}

/** Creates and starts a node, and adds it to its groups. Creates nothing if a group would refuse the account. */
async function startAndJoin(
  node: NewNode,
  flags: AddNodeFlags & { readonly role: 'sealer' | 'observer'; readonly chain: string },
  terminal: Terminal,
): Promise<void> {
  const { role, chain, account = node.ownerFile } = flags
  const suite = await suiteOfNode(node.tokenFolders?.[1] ?? '')
  const progress = (text: string): void => terminal.status(text)
  const request = { ...node, url: node.url ?? '', member: node.neighbour, role, suite, progress }
  const add = async (signer?: SigningAccount): Promise<void> => {
    await assertMayJoin({ ...request, account: signer })
    const folder = await writeAndReport(node, chain, terminal)
    progress('starting the node')
    startScript(join(folder, 'start.sh'))
    await joinGroups({ ...request, account: signer })
  }
  await (account === undefined
    ? add()
    : withSigner({ ...flags, account }, { suite, terminal }, (one) =>
        add(accountOfSigner(one, suite)),
      ))
  terminal.clearStatus()
  const groups = `${node.groups.length === 1 ? 'group' : 'groups'} ${node.groups.join(', ')}`
  terminal.print(`It runs, and is ${role} of ${groups}.`)
}

/** The request for an additional node of a member; `undefined` for the folder of a chain. Throws for an option that does not fit the folder. */
function memberRequest(
  folder: string,
  flags: AddNodeFlags,
  command: Command,
): FurtherNodeRequest | undefined {
  const isGiven = (name: string): boolean => command.getOptionValueSource(name) === 'cli'
  const isMember = isOrganisation(folder)
  const foreign = (
    isMember ? ['agency', 'days', 'account'] : ['output', 'ports', 'standby', 'twin', 'nodeKey']
  ).find(isGiven)
  if (foreign !== undefined)
    throw new UsageError(
      `--${foreign.replace('Key', '-key')}`,
      `it is ${isMember ? 'not' : 'only'} for a member of an alliance`,
    )
  if (!isMember) return undefined
  if (isGiven('role') && flags.twin === true)
    throw new UsageError('--role', 'a twin has the roles of the first node')
  if (isGiven('role') && flags.role !== 'observer') {
    throw new UsageError('--role', 'a member has one vote, so its further nodes are observers')
  }
  return {
    ...flags,
    folder,
    isStandby: flags.standby,
    host: isGiven('host') ? flags.host : undefined,
  }
}

async function addToMember(
  request: FurtherNodeRequest,
  { terminal, clock }: Pick<CommandContext, 'terminal' | 'clock'>,
): Promise<void> {
  const command = [process.execPath, MAIN_FILE]
  const onProgress = (text: string): void => terminal.status(text)
  const { folder, nodeId, settings, isStarted, keyManager } = await addFurtherNode(request, {
    command,
    clock,
    onProgress,
  })
  const { host, ports } = settings
  terminal.clearStatus()
  terminal.print(`Made ${folder}, node id ${nodeId}`)
  if (keyManager !== undefined)
    terminal.print(
      `It is encrypted with a data key of its own. Its machine must reach the key manager at ${keyManager}, which ${filesOf(folder).config} names.`,
    )
  if (!isStarted)
    terminal.print(
      `On ${host}, with a copy of that folder, start it with: sh ${filesOf(folder).startAll}`,
    )
  terminal.print(
    `It observes all groups of ${settings.name}. Other members reach it on the port ${ports.p2p}. JSON-RPC: http://127.0.0.1:${ports.rpc}`,
  )
  terminal.print(
    request.isStandby === true
      ? 'It takes over by itself in closed groups with four or more sealers. Before planned work, run "bcos-ts alliance hand-over standby". Keep a backup of this folder.'
      : 'It does not vote: when the first node fails, the groups lose that sealer as before.',
  )
}

async function addTwinOf(
  request: FurtherNodeRequest,
  { terminal }: Pick<CommandContext, 'terminal' | 'clock'>,
): Promise<void> {
  const { folder, settings, isStarted, outside } = await addTwin(request, {
    onProgress: (text) => terminal.status(text),
  })
  terminal.clearStatus()
  terminal.print(`Made ${folder}. It has all keys of ${settings.name}, also the root key.`)
  if (!isStarted)
    terminal.print(`Move it to ${settings.host}, and start it with: sh ${filesOf(folder).startAll}`)
  for (const file of outside) terminal.print(`It also needs ${file}`)
  terminal.print(
    `It takes over when the databases are free. JSON-RPC then: http://127.0.0.1:${settings.ports.rpc}`,
  )
}
