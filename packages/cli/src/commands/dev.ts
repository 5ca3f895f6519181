import { isIP } from 'node:net'
import { toHex } from '@bcos-ts/common'
import { DEV_CHAIN_ID, startDevChain } from '@bcos-ts/dev-chain/internal'
import { ETHEREUM_CHAIN_ID_MAX } from '@bcos-ts/protocol/internal/ethereum'
import { extensionsOfNewGroup } from '@bcos-ts/protocol/internal/groups'
import {
  EXIT_FAILURE,
  EXIT_OK,
  parseCount,
  reportError,
  type Terminal,
  UsageError,
  visible,
} from '@bcos-ts/shell/internal/process'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { chosenExtensions, withExtensionFlags } from './extension-flags.ts'

interface DevOptions {
  readonly host: string
  readonly chainId?: string
  readonly port: string
  readonly accounts: string
  readonly guomi?: boolean
  readonly ethereum?: boolean
  readonly snapshots?: boolean
  readonly parts?: string
  readonly closedGroup?: boolean
  readonly cppMembers?: boolean
}

const PORT_MAX = 65_535
const ACCOUNTS_MAX = 1000
const CLOSED_HINT =
  '\nThe group is closed. The first account is its only member. Other accounts, also that of the console, write once it has registered them with setAccounts at 0x4010. With documents, it must first vote on the regulators.'
const OWNER_HINT = '\nThe first account owns the group: it changes settings and rights.'
const WITH_TOOLS = 'Or give this address to Hardhat, Foundry, viem, ethers or a wallet.'
const WITHOUT_TOOLS = "For today's Solidity and Ethereum's tools, use: bcos-ts dev --ethereum"
const WITH_SNAPSHOTS =
  'Tests can call dev_snapshot, dev_revert, dev_increaseTime, dev_setNextBlockTime and dev_mine.'
const WITHOUT_SNAPSHOTS = 'For snapshots and time travel in tests, add --snapshots.'

export function addDev({ program, terminal, action }: CommandContext): void {
  const command = program
    .command('dev')
    .option('-p, --port <number>', 'port of JSON-RPC and WebSocket; 0: any free port', '8545')
    .option('--host <address>', 'IP address to listen on; in a container: 0.0.0.0', '127.0.0.1')
    .option('-a, --accounts <count>', 'number of accounts', '10')
    .option('-g, --guomi', 'SM2 and SM3')
    .option(
      '-e, --ethereum',
      "for today's Solidity, Hardhat, Foundry and wallets; includes --snapshots",
    )
    .option('--snapshots', 'for tests: snapshots and time travel, and no index')
    .option('--chain-id <number>', `with --ethereum (default: ${DEV_CHAIN_ID})`)
    .option('--closed-group', 'only the first account writes, and those that it registers')
    .option('--cpp-members', 'the rules of 2.x, as a chain with C++ nodes has them')
  withExtensionFlags(command)
    .option('--parts <module>', 'module with own parts')
    .action(action((options: DevOptions) => run(terminal, options)))
}

function hostOf(text: string): string {
  const host = text === 'localhost' ? '127.0.0.1' : text.replace(/^\[(.*)\]$/, '$1')
  if (isIP(host) === 0) throw new UsageError('--host', `"${text}" is not an IP address`)
  return host
}

function chainIdOf({ chainId, ethereum }: DevOptions): number {
  if (chainId === undefined) return DEV_CHAIN_ID
  if (ethereum !== true) throw new UsageError('--chain-id', 'it needs --ethereum')
  return parseCount(chainId, '--chain-id', { min: 1, max: ETHEREUM_CHAIN_ID_MAX })
}

function extensionsIn(options: DevOptions) {
  const extensions = [
    ...chosenExtensions(options),
    ...(options.closedGroup === true ? (['closed_group'] as const) : []),
  ]
  if (options.cppMembers === true && (options.ethereum === true || extensions.length > 0))
    throw new UsageError('--cpp-members', 'C++ nodes can run no extension')
  // Tables have owners through `safe_rules`, so the flag for `table_owners` alone must not make the group a closed one.
  const others = extensions.filter((name) => name !== 'table_owners')
  return extensionsOfNewGroup(others).has('closed_group') ? extensions : others
}

function printRights(terminal: Terminal, options: DevOptions): void {
  if (extensionsOfNewGroup(extensionsIn(options)).has('closed_group')) terminal.print(CLOSED_HINT)
  else if (options.cppMembers !== true) terminal.print(OWNER_HINT)
}

function furtherUses({ ethereum, snapshots }: DevOptions): string {
  if (ethereum === true) return WITH_TOOLS
  return `${WITHOUT_TOOLS}\n${snapshots === true ? WITH_SNAPSHOTS : WITHOUT_SNAPSHOTS}`
}

async function run(terminal: Terminal, options: DevOptions): Promise<number> {
  const { port, accounts, parts, guomi = false, ethereum = false } = options
  if (guomi && ethereum) throw new UsageError('--ethereum', 'it cannot go with --guomi')
  const [host, chainId] = [hostOf(options.host), chainIdOf(options)]
  const onLog = (text: string): void =>
    terminal.print(
      text
        .split('\n')
        .map((line) => visible(line))
        .join('\n'),
    )
  const extensions = extensionsIn(options)
  const hasSnapshots = ethereum || options.snapshots === true
  const start = hasSnapshots ? startDevChain : (await import('@bcos-ts/node')).startDevNode
  const chain = await start({
    port: parseCount(port, '--port', { min: 0, max: PORT_MAX }),
    accountCount: parseCount(accounts, '--accounts', { min: 0, max: ACCOUNTS_MAX }),
    parts,
    host,
    ...(hasSnapshots && { hasEthereum: ethereum, onLog }),
    ...(ethereum && { chainId }),
    isGuomi: guomi,
    hasCppMembers: options.cppMembers === true,
    extensions,
  })
  const id = ethereum ? `, chain id ${chainId}` : ''
  terminal.print(`JSON-RPC and WebSocket: ${chain.url}, group 1${id}\n`)
  if (!/^(?:127\.|::1$)/.test(host))
    terminal.say(`Warning: whoever reaches this port on ${host} controls the chain.`)
  if (chain.accounts.length > 0) {
    terminal.print('Accounts and private keys. They are public: use them only for tests')
  }
  for (const { address, secretKey } of chain.accounts) {
    terminal.print(`0x${address}  0x${toHex(secretKey)}`)
  }
  printRights(terminal, options)
  terminal.print(`\nNext, in another terminal: bcos-ts console --url ${chain.url}`)
  terminal.print(furtherUses(options))
  terminal.print('\nThe chain writes nothing to the disk. Press Ctrl-C to end it.')
  const failure = await Promise.race([chain.failure, stopSignal()])
  await chain.stop()
  if (failure === undefined) return EXIT_OK
  reportError(terminal, failure, false)
  return EXIT_FAILURE
}
