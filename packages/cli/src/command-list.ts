/**
 * The list of commands. Only the requested one is loaded, and the general help loads none.
 * @module
 */
import { extensionNames } from '@bcos-ts/protocol/internal/groups'
import type { Command } from 'commander'
import type { CommandContext } from './commands/context.ts'

interface ListedCommand {
  /** The command's arguments, as the general help shows them. */
  readonly operands?: string
  /** The command's line in the help. A command that only bcos-ts itself starts has none, and the help hides it. */
  readonly description?: string
  readonly load: () => Promise<(context: CommandContext) => void>
}

/** The heading in the help of the commands that use only the service of a member. */
const BUSINESS = 'Do business as a member of an alliance:'
/** The last group of the help, which also lists the command `help`. */
const ABOUT = 'About this program:'

/** All commands by the heading of their group and by name, in the order of the help. */
const GROUPS: Readonly<Record<string, Readonly<Record<string, ListedCommand>>>> = {
  'Create and run a chain:': {
    demo: {
      description: 'create and run a chain of four nodes on this machine, and demonstrate it',
      load: async () => (await import('./commands/demo.ts')).addDemo,
    },
    dev: {
      description: 'run a chain of one node in memory, with accounts, for development and tests',
      load: async () => (await import('./commands/dev.ts')).addDev,
    },
    'build-chain': {
      description: 'create the files of a chain: keys, certificates, configuration, scripts',
      load: async () => (await import('./commands/build-chain.ts')).addBuildChain,
    },
    'add-node': {
      operands: '<folder>',
      description: 'create a node for a chain, start it and add it to the groups',
      load: async () => (await import('./commands/add-node.ts')).addAddNode,
    },
    start: {
      description: 'start a node and run until SIGINT or SIGTERM',
      load: async () => (await import('./commands/start.ts')).addStart,
    },
    run: {
      operands: '[folder]',
      description: 'run node, agent and web console of an organisation until SIGINT or SIGTERM',
      load: async () => (await import('./commands/autostart.ts')).addRun,
    },
    autostart: {
      operands: '[folder]',
      description: 'start an organisation with the machine, and again after a crash',
      load: async () => (await import('./commands/autostart.ts')).addAutostart,
    },
    'query-server': {
      operands: '<folder>',
      description: 'answer queries from the database server of a node, without load on the node',
      load: async () => (await import('./commands/query-server.ts')).addQueryServer,
    },
    'memory-chain': {
      load: async () => (await import('./commands/memory-chain.ts')).addMemoryChain,
    },
  },
  'Use a chain:': {
    compile: {
      operands: '[paths...]',
      description: 'compile Solidity into artifacts with TypeScript types, for both suites',
      load: async () => (await import('./commands/compile.ts')).addCompile,
    },
    console: {
      operands: '[folder]',
      description: 'query a chain, deploy and call contracts, manage nodes and groups',
      load: async () => (await import('./commands/console.ts')).addConsole,
    },
    web: {
      operands: '[folder]',
      description: 'open a running node in the browser: blocks, contracts, tables, permissions',
      load: async () => (await import('./commands/web.ts')).addWeb,
    },
    index: {
      description: 'find payments, events and transactions by organisation, contract and time',
      load: async () => (await import('./commands/index-command.ts')).addIndex,
    },
    evidence: {
      description: 'export the proof of a transaction, or verify one without a node',
      load: async () => (await import('./commands/evidence.ts')).addEvidence,
    },
  },
  [BUSINESS]: {
    balance: {
      operands: '[asset]',
      description: 'show the money of this member',
      load: async () => (await import('./commands/money.ts')).addBalance,
    },
    pay: {
      operands: '[receiver] [amount] [asset]',
      description: 'pay a member, or a list of them; an interrupted command can be typed again',
      load: async () => (await import('./commands/money.ts')).addPay,
    },
    lists: {
      description: 'show the progress of paid lists; cancel the rest of one',
      load: async () => (await import('./commands/money.ts')).addLists,
    },
    payments: {
      description: 'list the payments of this member, the newest first',
      load: async () => (await import('./commands/money.ts')).addPayments,
    },
    transfers: {
      description: 'show whether payments to other groups are delivered or returned',
      load: async () => (await import('./commands/transfers.ts')).addTransfers,
    },
    statement: {
      operands: '<asset>',
      description: 'show the balances and movements of a period, also as CSV or camt.053',
      load: async () => (await import('./commands/statement.ts')).addStatement,
    },
    asset: {
      description: 'create, issue and list kinds of money, and link them with other groups',
      load: async () => (await import('./commands/money.ts')).addAsset,
    },
    invoice: {
      description: 'send, confirm and repay invoices, whose receivables can be sold',
      load: async () => (await import('./commands/trade.ts')).addInvoice,
    },
    offer: {
      description: 'buy and sell the receivables of invoices',
      load: async () => (await import('./commands/trade.ts')).addOffer,
    },
    document: {
      description: 'send, list and save private documents',
      load: async () => (await import('./commands/trade.ts')).addDocument,
    },
    redeem: {
      operands: '<amount> <asset>',
      description: 'give money back to its issuer, which then owes you its value',
      load: async () => (await import('./commands/money.ts')).addRedeem,
    },
    operations: {
      description: 'list unfinished payments and other operations; approve or decline one',
      load: async () => (await import('./commands/money.ts')).addOperations,
    },
  },
  'Work with other organisations and chains:': {
    alliance: {
      description: 'run a chain together with other organisations: invite, join, approve',
      load: async () => (await import('./commands/alliance.ts')).addAlliance,
    },
    approve: {
      operands: '[item] [words...]',
      description: 'decide what waits for this member: members, groups, settings and extensions',
      load: async () => (await import('./commands/approve.ts')).addApprove,
    },
    group: {
      description: 'create groups with members of the alliance, and change who takes part',
      load: async () => (await import('./commands/group.ts')).addGroup,
    },
    extension: {
      description: `switch one of these on: ${extensionNames().join(', ')}`,
      load: async () => (await import('./commands/extension.ts')).addExtension,
    },
    relay: {
      description: 'relay messages between chains, whose contracts verify each other',
      load: async () => (await import('./commands/relay.ts')).addRelay,
    },
  },
  'Manage keys and certificates:': {
    account: {
      description: 'create, show, list and register accounts',
      load: async () => (await import('./commands/account.ts')).addAccount,
    },
    cert: {
      description: 'show, issue and renew certificates',
      load: async () => (await import('./commands/cert.ts')).addCert,
    },
    token: {
      description:
        'create, list and revoke the access tokens of JSON-RPC, also while the node runs',
      load: async () => (await import('./commands/token.ts')).addToken,
    },
    'close-ports': {
      operands: '[folder]',
      description: 'let the node of an organisation serve only clients that log in',
      load: async () => (await import('./commands/close-ports.ts')).addClosePorts,
    },
    'node-id': {
      operands: '<file>',
      description: 'print the node id in a key, a certificate or a node.nodeid file',
      load: async () => (await import('./commands/node-id.ts')).addNodeId,
    },
    encrypt: {
      operands: '<folder>',
      description: 'encrypt the data and the private keys of a stopped node or member',
      load: async () => (await import('./commands/encrypt.ts')).addEncrypt,
    },
    'key-manager': {
      description: 'return data keys to the nodes of an organisation, for disk encryption',
      load: async () => (await import('./commands/key-manager.ts')).addKeyManager,
    },
  },
  'Back up and export data:': {
    recover: {
      operands: '<file>',
      description:
        'find out what a member of an alliance has lost, and bring it back from its backups',
      load: async () => (await import('./commands/recover.ts')).addRecover,
    },
    backup: {
      operands: '<folder>',
      description: 'back up the groups of a node, running or stopped; later only the changes',
      load: async () => (await import('./commands/backup.ts')).addBackup,
    },
    restore: {
      operands: '<folder>',
      description: 'restore the groups of a stopped node from backups',
      load: async () => (await import('./commands/restore.ts')).addRestore,
    },
    verify: {
      operands: '<folder>',
      description: 'check all blocks, transactions and receipts of a node, or of its backups',
      load: async () => (await import('./commands/verify.ts')).addVerify,
    },
    export: {
      operands: '<folder>',
      description: 'write the tables of a group as CSV, JSON or Parquet files',
      load: async () => (await import('./commands/export.ts')).addExport,
    },
    archive: {
      operands: '<folder>',
      description: 'move old blocks of a stopped node into files, which the node still reads',
      load: async () => (await import('./commands/archive.ts')).addArchive,
    },
    move: {
      operands: '<folder>',
      description: 'move a group of a stopped node to another storage engine or database',
      load: async () => (await import('./commands/move.ts')).addMove,
    },
  },
  'Find problems:': {
    doctor: {
      operands: '[folder]',
      description: 'check files, process, peers and groups of a node, or the connection of an SDK',
      load: async () => (await import('./commands/doctor.ts')).addDoctor,
    },
    'why-stuck': {
      operands: '[folder]',
      description: 'show why a running node has no new block',
      load: async () => (await import('./commands/why-stuck.ts')).addWhyStuck,
    },
    difference: {
      operands: '[folder]',
      description: 'show where the execution of this node differs from its group',
      load: async () => (await import('./commands/difference.ts')).addDifference,
    },
    explain: {
      operands: '[code]',
      description: 'explain an error code or number; without one, list all errors',
      load: async () => (await import('./commands/explain.ts')).addExplain,
    },
  },
  'Test and measure:': {
    bench: {
      description: 'send load to a new or a running chain, and measure its speed',
      load: async () => (await import('./commands/bench.ts')).addBench,
    },
    simulate: {
      description:
        'simulate groups with faults and dishonest nodes from a seed, and check the consensus rules',
      load: async () => (await import('./commands/simulate.ts')).addSimulate,
    },
    replay: {
      operands: '<folder>',
      description: 'execute a recorded chain and compare blocks, receipts and rows',
      load: async () => (await import('./commands/replay.ts')).addReplay,
    },
    'run-service': {
      load: async () => (await import('./commands/run-service.ts')).addRunService,
    },
    'simulate-seeds': {
      load: async () => (await import('./commands/simulate-seeds.ts')).addSimulateSeeds,
    },
  },
  [ABOUT]: {
    version: {
      description: 'show the release, as -v does',
      load: async () => (await import('./commands/version.ts')).addVersion,
    },
  },
}

/** Whether a command uses only the service of a member. */
export const isBusiness = (command: Command): boolean =>
  [command, command.parent].some((one) => one?.helpGroup() === BUSINESS)

/** Adds the requested command whole. The others get only their lines for the help and for suggestions. */
export async function addCommands(args: readonly string[], context: CommandContext): Promise<void> {
  const { program } = context
  const requested = args.find((arg) => !arg.startsWith('-') && arg !== 'help')
  for (const [heading, commands] of Object.entries(GROUPS)) {
    program.commandsGroup(heading)
    for (const [name, { operands = '', description, load }] of Object.entries(commands)) {
      if (name === requested) (await load())(context)
      else program.command(`${name} ${operands}`, { hidden: description === undefined })
      if (description !== undefined) program.commands.at(-1)?.description(description)
    }
  }
  program.commandsGroup(ABOUT).helpCommand(true)
}
