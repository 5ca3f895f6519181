import { accessSync, constants, existsSync, readdirSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { STAY_YOUNG, YOUNG_ALONE } from '@bcos-ts/chain-builder/internal/process-options'
import { type Clock, isBcosError } from '@bcos-ts/common'
import { readNodeFiles } from '@bcos-ts/node'
import {
  dropConsole,
  keepConsole,
  managedConsoleOf,
  linkOfConsole,
} from '@bcos-ts/provision/internal/autostart'
import { ownKeysOf } from '@bcos-ts/provision/internal/keys'
import {
  connectAgent,
  filesOf,
  FOLDER_DEFAULT,
  serviceInitOf,
  urlOfNode,
} from '@bcos-ts/provision/internal/organisation'
import { isAddressRange } from '@bcos-ts/secure-link/internal'
import {
  localTokenOf,
  memberPath,
  newPassword,
  readAccess,
  shownUrl,
  type Terminal,
  UsageError,
  writeMemberFile,
} from '@bcos-ts/shell/internal'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import {
  addWebToken,
  listWebUsers,
  removeWebToken,
  removeWebUser,
  setWebPassword,
  startWebConsole,
  WEB_ROLES,
  type WebConsoleInit,
  type WebRole,
} from '@bcos-ts/web/internal'
import { type Command, Option } from 'commander'
import { examineWithConditions } from '../examine-folder.ts'
import { organisationOf } from '../organisation-of.ts'
import { keepRelease } from '../own-program.ts'
import { stopSignal } from '../stop-signal.ts'
import { memberBackupsOf } from './alliance/backups.ts'
import { SetupProcess } from './alliance/setup-process.ts'
import type { CommandContext } from './context.ts'
import { append, CA_FILE, ENCODING, helpList, portOf, TOKEN_FILE } from './options.ts'
import { requireOrganisation } from './organisation-folder.ts'
import { printLogger } from './print-logger.ts'
import { addressOf, assertHasUsers, assertLoginsHold, type LoginOptions } from './web-logins.ts'

/** The V8 flag that lets the heap grow slowly. The console and its service have little live data, so frequent collections are cheap. */
const HEAP_GROWTH = '--heap-growing-percent=40'

interface WebOptions extends LoginOptions {
  readonly keep?: boolean
  /** The file of settings, with which `web/start.sh` starts a kept console. */
  readonly kept?: string
  readonly addUser?: string
  readonly role?: string
  readonly removeUser?: string
  readonly addToken?: string
  readonly removeToken?: string
  readonly passwordFile?: string
  readonly encoding?: string
}

const ROLE_HELP: Readonly<Record<WebRole, string>> = {
  viewer: 'changes nothing',
  developer: 'reads documents, and sends transactions with own keys',
  administrator: 'does everything, and manages users, tokens and alerts',
  clerk: "pays with the organisation's money, trades receivables, sends documents",
  auditor: "reads the organisation's amounts and documents",
  operator: 'sees the backups, and decides in the inbox',
  application: 'does what a clerk does, issues assets, deploys and calls contracts',
}

export function addWeb({ program, terminal, clock }: CommandContext): void {
  withKeepOptions(program.command('web'))
    .argument('[folder]', 'folder of a node or of an organisation (default: the current one)')
    .option('--url <url>', 'JSON-RPC address of a node, instead of a folder')
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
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
    .option(
      '--trusted-proxy <address>',
      'address or range of a web server in front, which reports the addresses of users; can be repeated',
      append,
    )
    .option('--users <file>', 'file with users, who log in with a password')
    .option(
      '--oidc <file>',
      "JSON file that describes the company's OpenID Connect provider, for logins",
    )
    .option(
      '--open-node',
      'start with users although the node serves clients without a login, whom no role limits',
    )
    .option(
      '--plain-http',
      'listen on a network without a web server in front, so that logins cross it unencrypted',
    )
    .option('--add-user <name>', 'add a user to the file, or change the password, and exit')
    .option(
      '--role <role>',
      `with --add-user: ${WEB_ROLES.join(', ')} (needed for each new user but the first, who is an administrator); with --add-token: application, clerk, auditor (needed for each new token)`,
    )
    .option('--remove-user <name>', 'remove a user from the file, and exit')
    .option('--add-token <name>', 'print a new API token for a back end, and exit')
    .option('--remove-token <name>', 'remove an API token, and exit')
    .option(
      '--data <folder>',
      'folder for the log of actions, the alerts and the API tokens (default: web-console in the folder)',
    )
    .option('--index <folder>', 'keep an index in this folder, for a node without one (C++)')
    .option('--password-file <file>', 'with --add-user: read the password from its first line')
    .option(...ENCODING)
    .addHelpText(
      'after',
      `\nRoles, each of which reads the chain:\n${helpList(WEB_ROLES.map((role) => [role, ROLE_HELP[role]]))}`,
    )
    .action((folder: string | undefined, options: WebOptions, command: Command) =>
      chooseConsole({ terminal, clock }, folder, options, command),
    )
}

function withKeepOptions(command: Command): Command {
  const others = ['url', 'new', 'addUser', 'removeUser', 'role', 'addToken', 'removeToken']
  const keep = 'run it in the background with these options, whenever the organisation runs'
  return command
    .addOption(new Option('--keep', keep).conflicts(others))
    .option('--no-keep', 'stop the console of --keep, and do not start it again')
    .addOption(new Option('--kept <settings>').hideHelp())
}

/** Decides which web console the command runs or changes. Without options, it opens the console that the organisation keeps. */
async function chooseConsole(
  parts: Pick<CommandContext, 'terminal' | 'clock'>,
  folder: string | undefined,
  options: WebOptions,
  command: Command,
): Promise<void> {
  const { keep, kept } = options
  const given = Object.entries(options).filter(
    ([name]) => command.getOptionValueSource(name) === 'cli',
  )
  if (keep !== undefined)
    return changeKept(
      parts.terminal,
      requireOrganisation(folder ?? '.'),
      options,
      Object.fromEntries(given),
    )
  if (kept !== undefined) {
    // SIGHUP is ignored so that the console outlives its terminal. nohup is not enough, because Node.js resets its effect.
    process.on('SIGHUP', () => {})
    const own = dirname(dirname(kept))
    const settings = managedConsoleOf(own)
    if (settings === undefined)
      throw new UsageError(kept, 'it has no options; repeat "bcos-ts web --keep"')
    return serve(parts, own, { ...settings, kept })
  }
  const member = given.length === 0 ? organisationOf(folder ?? '.') : undefined
  const link = member === undefined ? undefined : await linkOfConsole(member)
  if (link === undefined) return runWeb(parts, folder, options)
  return parts.terminal.print(`The web console runs already. This link logs you in:\n\n${link}`)
}

/** Sets up, changes or removes the web console that runs with the organisation. `given` has the options of the command line, without the defaults. */
async function changeKept(
  terminal: Terminal,
  folder: string,
  options: WebOptions,
  given: Partial<WebOptions>,
): Promise<void> {
  if (options.keep === false) {
    await dropConsole(folder)
    return terminal.print('The web console no longer runs with the organisation.')
  }
  portOf('--port', options.port)
  const earlier = managedConsoleOf(folder)
  const settings = { ...options, ...earlier, ...given }
  assertLoginsHold(folder, settings)
  keepRelease(folder, (text) => terminal.print(text))
  await keepConsole(folder, settings)
  if (earlier !== undefined)
    terminal.print(
      'Earlier options stay unless you have changed them. To remove one, use --no-keep first.',
    )
  terminal.print(
    `The web console now runs with the organisation. For a link that logs you in, run: bcos-ts web ${folder}`,
  )
}

async function runWeb(
  { terminal, clock }: Pick<CommandContext, 'terminal' | 'clock'>,
  folder: string | undefined,
  options: WebOptions,
): Promise<void> {
  if ((options.addToken ?? options.removeToken) !== undefined)
    return changeToken(
      terminal,
      options.data ?? targetOf(folder, options, clock).dataFolder,
      options,
    )
  if ((options.addUser ?? options.removeUser ?? options.role) !== undefined)
    return changeUser(terminal, options)
  await assertHasUsers(options.users)
  assertLoginsHold(folder, options)
  return serve({ terminal, clock }, folder, options)
}

async function serve(
  { terminal, clock }: Pick<CommandContext, 'terminal' | 'clock'>,
  folder: string | undefined,
  options: WebOptions,
): Promise<void> {
  const { users } = options
  await assertHasUsers(users)
  setFlagsFromString(`${HEAP_GROWTH} ${STAY_YOUNG} ${YOUNG_ALONE}`)
  const others = options.otherUrl.map((url) => addressOf('--other-url', url))
  const { title, release, ...target } = targetOf(folder, options, clock)
  const dataFolder = options.data ?? target.dataFolder ?? (users && `${users}.data`)
  if (options.kept === undefined && dataFolder !== undefined)
    await assertNotKept(folder ?? '.', dataFolder)
  const member = options.url === undefined ? organisationOf(folder ?? '.') : undefined
  if (member !== undefined)
    await unlockMember(member, { logger: printLogger(terminal, clock), waitMs: Infinity })
  const web = await startWebConsole({
    ...target,
    nodeAccess: { ...target.nodeAccess, ...(await readAccess(options)) },
    otherNodeUrls: others,
    trustedProxies: (options.trustedProxy ?? []).map(proxyOf),
    host: options.host,
    port: portOf('--port', options.port),
    allowedHosts: options.allowHost,
    passwordFile: users,
    oidcFile: options.oidc,
    indexFolder: options.index,
    dataFolder,
  })
  // The login link of a kept console goes into a file, because the link is a secret and that console's output is a log.
  if (options.kept === undefined) printLink(terminal, title, web.loginUrl, dataFolder)
  else writeMemberFile(dirname(dirname(options.kept)), 'consoleLink', `${web.loginUrl}\n`)
  await stopSignal()
  await web.stop()
  release?.()
}

/**
 * Throws if the organisation's running console uses this data folder. Two consoles with one folder would overwrite each other's webhooks,
 * and send each message twice.
 */
async function assertNotKept(folder: string, dataFolder: string): Promise<void> {
  const member = organisationOf(folder)
  if (member === undefined || (await linkOfConsole(member)) === undefined) return
  const used = managedConsoleOf(member)?.data ?? dataFolderOf(member)
  if (used === undefined || resolve(used) !== resolve(dataFolder)) return
  throw new UsageError(
    dataFolder,
    'the web console of the organisation uses this folder; add --keep to give it these options, or give a second console its own --data and --port',
  )
}

function printLink(terminal: Terminal, title: string, link: string, dataFolder?: string): void {
  terminal.print(`Web console of ${title}. This link logs you in:\n`)
  terminal.print(`${link}\n`)
  terminal.print(
    dataFolder === undefined
      ? 'The log of actions and the alerts end with it; --data keeps them.'
      : `The log of actions and the alerts are in ${dataFolder}.`,
  )
  terminal.print('Press Ctrl-C to end it.')
}

/** Adds or removes an API token. A new token is the only output, so that a script can take it. */
async function changeToken(
  terminal: Terminal,
  dataFolder: string | undefined,
  { addToken, removeToken, role, addUser, removeUser, users }: WebOptions,
): Promise<void> {
  const option = addToken === undefined ? '--remove-token' : '--add-token'
  const other = addToken === undefined ? role : removeToken
  if ((other ?? addUser ?? removeUser) !== undefined)
    throw new UsageError(option, 'use either --add-token NAME [--role ROLE] or --remove-token NAME')
  const folder = dataFolder ?? (users && `${users}.data`)
  if (folder === undefined)
    throw new UsageError(option, 'name the folder of the organisation, or that of --data')
  if (addToken === undefined) {
    await removeWebToken(folder, removeToken ?? '')
    return terminal.print(`The token ${removeToken} is removed.`)
  }
  terminal.print(await addWebToken(folder, { name: addToken, role }))
  terminal.say(`This token is not shown again. It replaces any other with the name ${addToken}.`)
}

function userRoleOf(typed: string | undefined): (typeof WEB_ROLES)[number] | undefined {
  const role = WEB_ROLES.find((one) => one === typed?.toLowerCase())
  if (role !== undefined || typed === undefined) return role
  throw new UsageError('--role', `choose one of ${WEB_ROLES.join(', ')}`)
}

async function changeUser(terminal: Terminal, options: WebOptions): Promise<void> {
  const { users, addUser, removeUser } = options
  const option = removeUser === undefined ? '--add-user' : '--remove-user'
  if (users === undefined) throw new UsageError(option, 'name the file with --users')
  if (removeUser !== undefined && (addUser ?? options.role) === undefined) {
    await removeWebUser(users, removeUser)
    return terminal.print(`${removeUser} is removed and logged out.`)
  }
  if (addUser === undefined || removeUser !== undefined) {
    throw new UsageError(option, 'use either --add-user NAME [--role ROLE] or --remove-user NAME')
  }
  const role = userRoleOf(options.role)
  const before = existsSync(users) ? await listWebUsers(users) : []
  const isKnown = before.some(({ name }) => name === addUser)
  if (role === undefined && !isKnown && before.length > 0)
    throw new UsageError('--role', `a further user needs one: ${WEB_ROLES.join(', ')}`)
  const password = await newPassword(terminal, addUser, options)
  await setWebPassword(users, { name: addUser, password, role })
  const user = (await listWebUsers(users)).find(({ name }) => name === addUser)
  terminal.print(`${addUser} can log in with this password.`)
  terminal.say(`Role: ${user?.role}`)
  if (isKnown)
    terminal.say(
      `If this password is new, approval rules count ${addUser} only after "bcos-ts operations reset-rule".`,
    )
}

interface Target extends Pick<
  WebConsoleInit,
  | 'nodeUrl'
  | 'nodeAccess'
  | 'otherNodes'
  | 'examine'
  | 'alliance'
  | 'setup'
  | 'dataFolder'
  | 'backups'
  | 'keyBackups'
  | 'service'
> {
  readonly title: string
  /** Called when the web console ends. */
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
    return { title: shownUrl(url), nodeUrl: addressOf('--url', url) }
  }
  return isNew ? newOrganisation(folder ?? FOLDER_DEFAULT, clock) : nodeIn(folder ?? '.', clock)
}

function proxyOf(text: string): string {
  if (isAddressRange(text)) return text
  throw new UsageError(
    '--trusted-proxy',
    `${text} is no IP address, and no range such as 10.0.0.0/8`,
  )
}

function newOrganisation(folder: string, clock: Clock): Target {
  const setup = new SetupProcess(folder)
  return {
    title: `the organisation in ${folder}`,
    setup,
    nodeUrl: '',
    nodeAccess: { getToken: localTokenOf(filesOf(folder).node) },
    dataFolder: dataFolderOf(folder),
    examine: (options) => examineWithConditions(folder, { clock, ...options }),
    alliance: () => connectAgent(folder),
    backups: memberBackupsOf(folder, clock),
    keyBackups: keyBackupsOf(folder),
    service: () => serviceOf(folder),
    release: () => setup.release(),
  }
}

/** The node of a folder, or that of the organisation in it. */
export function nodeIn(folder: string, clock: Clock): Target {
  const place = existsSync(filesOf(folder).settings) ? filesOf(folder).node : folder
  const file = join(place, 'config.ini')
  if (!existsSync(file)) {
    const advice = 'name the folder of a node, or its address with --url'
    throw new UsageError(place, `there is no config.ini; ${advice}`)
  }
  const url = urlOfNode(readNodeFiles(file))
  const organisation = dirname(resolve(place))
  const isOrganisation = existsSync(filesOf(organisation).settings)
  return {
    title: url,
    nodeUrl: url,
    dataFolder: dataFolderOf(isOrganisation ? organisation : place),
    nodeAccess: { getToken: localTokenOf(place) },
    otherNodes: neighboursOf(place),
    examine: (options) =>
      examineWithConditions(isOrganisation ? organisation : place, { clock, ...options }),
    alliance: isOrganisation ? () => connectAgent(organisation) : undefined,
    backups: isOrganisation ? memberBackupsOf(organisation, clock) : undefined,
    keyBackups: keyBackupsOf(place),
    service: () => serviceOf(organisation),
  }
}

/** The service of the member in a folder. It needs the keys of the organisation, so the console of another user has none. */
function serviceOf(folder: string): ReturnType<typeof serviceInitOf> {
  const isOwn = existsSync(filesOf(folder).settings) && ownKeysOf(folder) !== undefined
  return isOwn ? serviceInitOf(folder) : undefined
}

/**
 * The backups of the keys that browsers create. They are looked up on each use, because the folder of a new organisation appears while the
 * console runs.
 */
function keyBackupsOf(folder: string): WebConsoleInit['keyBackups'] {
  return {
    hasBackups: () => ownKeysOf(folder)?.hasBackups() === true,
    keepText: async (name, text) => ownKeysOf(folder)?.keepText(name, text),
  }
}

/** The default data folder of the web console. The folder of a new organisation must not exist yet, so its console keeps data next to it. */
function dataFolderOf(folder: string): string | undefined {
  const beside = `${resolve(folder)}-web-console`
  if (existsSync(beside) || !existsSync(folder)) return beside
  try {
    accessSync(folder, constants.W_OK)
    return memberPath(folder, 'webConsole')
  } catch {
    // The folder is not writable. The command says where the data are instead.
    return undefined
  }
}

/** Nodes whose folders are next to that of this node, as `build-chain` creates them. */
function neighboursOf(place: string): Required<WebConsoleInit>['otherNodes'] {
  const own = resolve(place)
  return readdirSync(dirname(own), { withFileTypes: true }).flatMap((entry) => {
    const folder = join(dirname(own), entry.name)
    const file = join(folder, 'config.ini')
    if (folder === own || !entry.isDirectory() || !existsSync(file)) return []
    try {
      return [{ url: urlOfNode(readNodeFiles(file)), getToken: localTokenOf(folder) }]
    } catch (error) {
      // A node whose files cannot be read is left out: it cannot start, so it has no address.
      if (!isBcosError(error)) throw error
      return []
    }
  })
}
