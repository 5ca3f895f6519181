import { existsSync, readdirSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { type Clock, isBcosError } from '@bcos-ts/common'
import { examineNode } from '@bcos-ts/doctor'
import { readNodeFiles } from '@bcos-ts/node'
import { connectAgent, filesOf, FOLDER_DEFAULT, urlOfNode } from '@bcos-ts/provision/organisation'
import { newPassword, type Terminal, UsageError } from '@bcos-ts/shell'
import { hasWebUsers, setWebPassword, startWebConsole, type WebConsoleInit } from '@bcos-ts/web'
import { stopSignal } from '../stop-signal.ts'
import { SetupProcess } from './alliance/setup-process.ts'
import type { CommandContext } from './context.ts'
import { append, portOf } from './options.ts'

interface WebOptions {
  readonly url?: string
  readonly otherUrl: readonly string[]
  readonly new?: boolean
  readonly host: string
  readonly port: string
  readonly allowHost: readonly string[]
  readonly users?: string
  readonly addUser?: string
  readonly passwordFile?: string
}

export function addWeb({ program, terminal, clock }: CommandContext): void {
  program
    .command('web')
    .description('open a running node in the browser: blocks, contracts, tables, permissions')
    .argument('[folder]', 'folder of a node or of an organisation (default: the current one)')
    .option('--url <url>', 'JSON-RPC address of a node, instead of a folder')
    .option(
      '--other-url <url>',
      'JSON-RPC address of another node, to see the way of transactions; can be repeated',
      append,
      [],
    )
    .option('--new', 'create an alliance or join one in the browser (default folder: alliance)')
    .option('--host <address>', 'address to listen on', '127.0.0.1')
    .option('-p, --port <number>', 'port to listen on; 0: any free port', '8600')
    .option(
      '--allow-host <name>',
      'host name under which browsers may open it; can be repeated',
      append,
      [],
    )
    .option('--users <file>', 'file with users, who log in with a password')
    .option('--add-user <name>', 'add a user to the file, or change the password, and exit')
    .option('--password-file <file>', 'with --add-user: read the password from its first line')
    .action(async (folder: string | undefined, options: WebOptions) => {
      const { users, addUser } = options
      if (addUser !== undefined) return addOne(terminal, { ...options, addUser })
      if (users !== undefined && !(await hasWebUsers(users))) {
        throw new UsageError('--users', `${users} has no users; add one with --add-user`)
      }
      const others = options.otherUrl.map((url) => addressOf('--other-url', url))
      const { title, release, neighbours = [], ...target } = targetOf(folder, options, clock)
      const web = await startWebConsole({
        ...target,
        otherNodeUrls: [...new Set([...neighbours, ...others])],
        host: options.host,
        port: portOf('--port', options.port),
        allowedHosts: options.allowHost,
        passwordFile: users,
      })
      terminal.print(`Web console of ${title}. This link logs you in:\n`)
      terminal.print(`${web.loginUrl}\n`)
      terminal.print('Press Ctrl-C to end it.')
      await stopSignal()
      await web.stop()
      release?.()
    })
}

async function addOne(
  terminal: Terminal,
  { users, addUser, passwordFile }: WebOptions & { readonly addUser: string },
): Promise<void> {
  if (users === undefined) throw new UsageError('--add-user', 'name the file with --users')
  const password = await newPassword(terminal, addUser, passwordFile)
  await setWebPassword(users, { name: addUser, password })
  terminal.print(`${addUser} can log in with this password.`)
}

interface Target extends Pick<WebConsoleInit, 'nodeUrl' | 'examine' | 'alliance' | 'setup'> {
  readonly title: string
  /** JSON-RPC addresses of the other nodes of the chain on this machine. */
  readonly neighbours?: readonly string[]
  /** Called at the end. */
  readonly release?: () => void
}

/** What the console shows: a new organisation, the node of a folder, or the one at an address. */
function targetOf(
  folder: string | undefined,
  { url, new: isNew = false }: Pick<WebOptions, 'url' | 'new'>,
  clock: Clock,
): Target {
  if (url !== undefined) {
    if (folder !== undefined || isNew) {
      throw new UsageError('--url', 'name a folder or an address')
    }
    return { title: url, nodeUrl: addressOf('--url', url) }
  }
  return isNew ? newOrganisation(folder ?? FOLDER_DEFAULT, clock) : nodeIn(folder ?? '.', clock)
}

function addressOf(option: string, url: string): string {
  if (/^https?:\/\//.test(url) && URL.canParse(url)) return url
  throw new UsageError(option, `${url} is not an address such as http://127.0.0.1:8545`)
}

function newOrganisation(folder: string, clock: Clock): Target {
  const setup = new SetupProcess(folder)
  return {
    title: `the organisation in ${folder}`,
    setup,
    nodeUrl: '',
    examine: () => examineNode(filesOf(folder).node, clock),
    alliance: () => connectAgent(folder),
    release: () => setup.release(),
  }
}

/** The node of a folder, or that of the organisation in it. */
function nodeIn(folder: string, clock: Clock): Target {
  const place = existsSync(filesOf(folder).settings) ? filesOf(folder).node : folder
  const file = join(place, 'config.ini')
  if (!existsSync(file)) {
    const advice = 'name the folder of a node, or its address with --url'
    throw new UsageError(place, `there is no config.ini; ${advice}`)
  }
  const url = urlOfNode(readNodeFiles(file))
  const organisation = dirname(resolve(place))
  return {
    title: url,
    nodeUrl: url,
    neighbours: neighboursOf(place),
    examine: () => examineNode(place, clock),
    alliance: existsSync(filesOf(organisation).settings)
      ? () => connectAgent(organisation)
      : undefined,
  }
}

/** Nodes whose folders are next to that of this node, as `build-chain` creates them. */
function neighboursOf(place: string): readonly string[] {
  const own = resolve(place)
  return readdirSync(dirname(own), { withFileTypes: true }).flatMap((entry) => {
    const folder = join(dirname(own), entry.name)
    const file = join(folder, 'config.ini')
    if (folder === own || !entry.isDirectory() || !existsSync(file)) return []
    try {
      return [urlOfNode(readNodeFiles(file))]
    } catch (error) {
      // A node that cannot start has no address.
      if (!isBcosError(error)) throw error
      return []
    }
  })
}
