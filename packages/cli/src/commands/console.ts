import { globSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import { type ConsoleOptions, runConsole } from '@bcos-ts/console/internal'
import { ownKeysHere, ownKeysOf } from '@bcos-ts/provision/internal/keys'
import {
  connectAgent,
  knownGroups,
  nodeFolderOf,
  organisationAt,
  registerOwnAccount,
  resolveGroup,
  urlOfNode,
  votingAgent,
} from '@bcos-ts/provision/internal/organisation'
import { CONTRACT_FOLDER } from '@bcos-ts/relay/internal'
import { presentLabel } from '@bcos-ts/sdk/internal'
import { ACCOUNT_FOLDER_DEFAULT, isTty, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import type { CommandContext } from './context.ts'
import { append, CA_FILE, ENCODING, TOKEN_FILE } from './options.ts'
import { tokenPin } from './token-pin.ts'

interface Flags extends Omit<ConsoleOptions, 'group'> {
  readonly group: string | number
  /** The organisation that the command line names, or beside which it runs. */
  readonly memberFolder?: string
  readonly spendReserved?: boolean
}

type Signer = Parameters<NonNullable<ConsoleOptions['beforeFirstWrite']>>[0]

const LINK_KEY_FILE = /[/\\]service[/\\]transfers(?:\.group[\d-]+)?\.pem$/

export function addConsole({ program, terminal, clock, action }: CommandContext): void {
  program
    .command('console')
    .argument('[folder]', 'folder of a node or of an organisation, instead of its address')
    .option('--url <url>', 'JSON-RPC address of a node (default: "http://127.0.0.1:8545")')
    .option('--channel <host:port>', 'connect with the Channel protocol instead')
    .option(
      '--certs <folder>',
      'folder with the certificates for --channel, such as nodes/127.0.0.1/sdk',
    )
    .option('--websocket <url>', 'connect with WebSocket instead')
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
    .option(
      '-g, --group <id>',
      'group at the start; in an alliance also its name',
      (text: string): string | number => text,
      1,
    )
    .option(
      '--account <file>',
      'account that signs: a file, an address in the accounts folder, or a PKCS#11 address of a key',
    )
    .option(
      '--password-file <file>',
      'read the password of the account, or the PIN of its token, from the first line of this file',
    )
    .option(...ENCODING)
    .option(
      '--accounts <folder>',
      'folder with the accounts; by default, those of an organisation are used too',
      ACCOUNT_FOLDER_DEFAULT,
    )
    .option('--contracts <folder>', 'folder with Solidity contracts', 'contracts')
    .option(
      '--chains <file>',
      'settings of other chains, as written by relay connect',
      'relay.json',
    )
    .option('--state <folder>', 'folder for history and deployed contracts', '.bcos-ts-console')
    .option('-c, --command <commands>', 'run these commands and exit (repeatable)', append)
    .option('--keep-going', 'with -c or a script: continue after an error')
    .option('-y, --yes', 'do not ask for confirmation')
    .option('--spend-reserved', 'sign with the account transfers, which holds reserved money')
    .option('--json', 'print one line of JSON per command')
    .action(
      action(async (folder: string | undefined, options: Flags, self: Command) => {
        assertOneTarget(folder, options)
        const { memberFolder } = options
        const member = memberFolder ?? folder
        const isChosen = self.getOptionValueSource('group') !== 'default'
        return runConsole(terminal, clock, {
          ...options,
          group: isChosen ? groupOf(options.group) : await defaultGroup(terminal, options),
          organisationKeys: await organisationKeysOf(member, options, self),
          ...(folder !== undefined && (await nodeAt(folder))),
          ownerKeys: ownerKeysOf(folder, options),
          includedContracts: [CONTRACT_FOLDER],
          ...pinOption(),
          ...(memberFolder !== undefined && {
            organisations: () => organisationsOf(memberFolder),
            resolveGroup: (name) => resolveGroup(memberFolder, name, 'group'),
          }),
          votingAgent: votingAgent(member),
          beforeFirstWrite: (signer) => prepareSigner(terminal, signer, member, options),
        })
      }),
    )
}

async function prepareSigner(
  terminal: Terminal,
  signer: Signer,
  folder: string | undefined,
  { spendReserved }: Flags,
) {
  if (spendReserved !== true) await refuseLinkAccount(signer, folder)
  return registerOwnAccount(signer, (line) => terminal.say(line), folder)
}

/**
 * Throws `CLI_USAGE` if the signer is the account with which an issuer carries transfers between groups, because only the service knows how
 * much of that account's balance belongs to the payers of open transfers. The account is recognised by its key file or by its label: after
 * its key was replaced, only the label identifies the successor.
 */
async function refuseLinkAccount(
  { address, file = '', endpoint }: Signer,
  given: string | undefined,
): Promise<void> {
  const account = `0x${bareHex(address)}`
  const folder = given ?? organisationAt(endpoint)
  const members = folder === undefined ? [] : await organisationsOf(folder)
  const hasLabel = members.some(
    ({ isSelf, accounts }) =>
      isSelf &&
      accounts.some((one) => one.address === account && presentLabel(one) === 'transfers'),
  )
  if (hasLabel || LINK_KEY_FILE.test(resolve(file)))
    throw new UsageError(
      account,
      'nothing was sent, because this is the account transfers, which holds the money of open transfers between groups. Pay from it with "bcos-ts pay --account transfers", choose another account with loadAccount, or start the console with --spend-reserved',
    )
}

function assertOneTarget(folder: string | undefined, { url, channel, websocket }: Flags): void {
  if (folder !== undefined && (url ?? channel ?? websocket) !== undefined)
    throw new UsageError(folder, 'name a folder or an address')
}

/**
 * Where the console keeps new keys: with the organisation whose node it uses. If the user has named a folder for accounts, new accounts go
 * there instead.
 */
async function organisationKeysOf(
  folder: string | undefined,
  flags: Flags,
  command: Command,
): Promise<ConsoleOptions['organisationKeys']> {
  const own = folder === undefined ? ownKeysHere(endpointOf(flags)) : ownKeysOf(folder)
  await own?.includeLegacyAccounts()
  const isUsual = command.getOptionValueSource('accounts') === 'default'
  return own && { keep: own.keep, accounts: isUsual ? own.accounts : undefined }
}

/**
 * Finds the key files of the chain's owner. A key that lies nearby signs only for a node on this machine, because another node could pose
 * as the chain of that key.
 */
function ownerKeysOf(folder: string | undefined, flags: Flags): ConsoleOptions['ownerKeys'] {
  const isHere = /^(?:127\.0\.0\.1|localhost|\[::1\]):/.test(endpointOf(flags))
  return async (suite) => {
    const { OWNER_FILE, ownerFileOf } = await import('@bcos-ts/chain-builder/internal')
    if (folder !== undefined) return [ownerFileOf(join(folder, '../..')) ?? []].flat()
    const { devOwnerKeys } = await import('@bcos-ts/dev-chain/internal')
    return [...devOwnerKeys(suite), ...(isHere ? globSync([OWNER_FILE, `*/${OWNER_FILE}`]) : [])]
  }
}

function endpointOf({ url, websocket, channel }: Flags): string {
  const address = url ?? websocket ?? 'http://127.0.0.1:8545'
  return channel ?? (URL.canParse(address) ? new URL(address).host : '')
}

function pinOption(): Pick<ConsoleOptions, 'pin'> {
  const pin = tokenPin()
  return pin === undefined ? {} : { pin }
}

/** The organisations of the alliance, for their names. Without an agent there are none, and commands show addresses. */
async function organisationsOf(folder: string) {
  try {
    return (await connectAgent(folder).directory()).organisations
  } catch (error) {
    if (!isBcosError(error)) throw error
    return []
  }
}

/** The JSON-RPC address and the folder of a node. The node's package is imported only here, because it takes long to load. */
async function nodeAt(folder: string): Promise<{ url: string; nodeFolder: string }> {
  const { readNodeFiles } = await import('@bcos-ts/node')
  const nodeFolder = nodeFolderOf(folder)
  return { url: urlOfNode(readNodeFiles(join(nodeFolder, 'config.ini'))), nodeFolder }
}

function groupOf(text: string | number): number {
  const group = Number(text)
  if (Number.isSafeInteger(group) && group >= 1 && group <= 32_767) return group
  throw new UsageError(
    '--group',
    'it is a number from 1 to 32767; a name needs the folder of an organisation',
  )
}

/**
 * The group in which the console starts. A person starts in the first business group of an organisation. Scripts were written for group 1,
 * so they stay there.
 */
async function defaultGroup(terminal: Terminal, { memberFolder, command }: Flags): Promise<number> {
  const groups = memberFolder === undefined ? [] : await knownGroups(memberFolder)
  const first = groups.find(({ isOwn }) => isOwn)
  if (first === undefined) return 1
  if (command === undefined && isTty(terminal.input)) {
    terminal.say(`This is the group ${first.name} (${first.number}); switch selects another one.`)
    return first.number
  }
  if (!/^\s*s(?:witch)?\s/i.test(command?.[0] ?? '')) {
    terminal.say(
      `Note: a script starts in group 1, which contains only the list of members. Add --group ${first.name}, or --group 1.`,
    )
  }
  return 1
}
