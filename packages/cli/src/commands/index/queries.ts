import type { AllianceDirectory } from '@bcos-ts/alliance/internal'
import { isBcosError, systemTimers } from '@bcos-ts/common'
import {
  connectAgent,
  groupNumber,
  isOrganisation,
  urlOfNode,
} from '@bcos-ts/provision/internal/organisation'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { whyOutdated, withHiddenLimits } from '@bcos-ts/sdk/internal'
import {
  assertComplete,
  Audit,
  accountsOf,
  documentRows,
  eventFilter,
  eventRows,
  GapList,
  type Organisation,
  ownersIn,
  type Question,
  type ReportRow,
  reportRows,
  transactionFilter,
} from '@bcos-ts/sdk/internal/audit'
import {
  type AccessFiles,
  existingPassword,
  fieldsOf,
  keyOfFile,
  localTokenOf,
  openAccountFile,
  ProbeFailedError,
  readAccess,
  type Terminal,
  UsageError,
  visible,
  wholeNumber,
} from '@bcos-ts/shell/internal'
/**
 * The commands that ask the index of a node.
 * @module
 */
import { type Command, Option } from 'commander'
import { openNodeFiles } from '../../node-data/node-folder.ts'
import type { CommandContext } from '../context.ts'
import { append, CA_FILE, ENCODING, TOKEN_FILE } from '../options.ts'
import { decimalsReader, transfersFor } from './hidden.ts'
import { type OutputOptions, writeReport } from './output.ts'

interface PlaceOptions extends AccessFiles {
  readonly url?: string
  readonly group?: string
}

interface QueryOptions extends PlaceOptions, OutputOptions, Question {
  readonly organisation?: string
  readonly account?: readonly string[]
  readonly table?: string
  readonly key?: string
  readonly name?: string
  readonly viewingKey?: string
  readonly passwordFile?: string
  readonly encoding?: string
}

interface Asked {
  readonly client: Client
  readonly organisations: readonly Organisation[]
  readonly index: Client['index']
  readonly audit: Audit
  readonly gaps: GapList
  readonly question: QueryOptions
  readonly page: { readonly order: 'newest' | 'oldest' }
}

interface Query {
  readonly description: string
  readonly options: readonly (keyof typeof OPTIONS)[]
  /** The columns that a terminal shows. Files have all columns. */
  readonly shown: readonly string[]
  readonly rows: (
    asked: Asked,
  ) => AsyncIterable<readonly ReportRow[]> | Promise<AsyncIterable<readonly ReportRow[]>>
}

const OPTIONS = {
  organisation: () =>
    new Option('--organisation <name>', 'member of the alliance, with all its accounts').conflicts(
      'account',
    ),
  account: () => new Option('--account <address>', 'an account; can be repeated').argParser(append),
  part: () =>
    new Option('--part <part>', 'what the accounts did').choices([
      'any',
      'paid',
      'received',
      'signed',
    ]),
  signed: () => new Option('--part <part>', 'what the accounts did').choices(['any', 'signed']),
  contract: () => new Option('--contract <address>', 'a contract or a token'),
  since: () =>
    new Option(
      '--since <time>',
      'first day or time, such as 2027-01-31 or "2027-01-31 14:00+08:00"',
    ),
  until: () =>
    new Option('--until <time>', 'last day or time; without a zone, that of this machine'),
  min: () =>
    new Option('--min <number>', 'least amount in whole tokens, or least value of --argument'),
  max: () => new Option('--max <number>', 'the same for the greatest'),
  event: () => new Option('--event <name>', 'name or signature of an event'),
  argument: () =>
    new Option('--argument <name>', 'its argument to compare, by name or position from 0'),
  equals: () => new Option('--equals <value>', 'value of --argument'),
  method: () => new Option('--method <name>', 'name or signature of a function'),
  outcome: () =>
    new Option('--outcome <outcome>', 'result').choices(['success', 'failed', 'refused']),
  table: () => new Option('--table <name>', 'a table'),
  key: () => new Option('--key <value>', 'a value of its key field'),
  name: () => new Option('--name <text>', 'part of the name'),
  fees: () => new Option('--fees', 'also list the fees for gas'),
  viewingKey: () =>
    new Option('--viewing-key <file>', 'key of the auditor or of a party, for hidden amounts'),
  password: () => new Option('--password-file <file>', 'password of that key'),
  encoding: () => new Option(...ENCODING),
} satisfies Readonly<Record<string, () => Option>>

const WHO_AND_WHEN = ['organisation', 'account', 'contract', 'since', 'until'] as const

const QUERIES: Readonly<Record<string, Query>> = {
  payments: {
    description: 'list payments in the coin, in hidden assets, and in tokens',
    options: [...WHO_AND_WHEN, 'part', 'min', 'max', 'fees', 'viewingKey', 'password', 'encoding'],
    shown: ['time', 'from', 'to', 'amount', 'token', 'sender', 'transaction'],
    rows: async ({ index, audit, question, page, gaps }) =>
      reportRows({
        query: index.transfers,
        filter: { ...(await audit.transferFilter(question)), ...page },
        rowOf: audit.transfer,
        gaps,
      }),
  },
  events: {
    description: 'list decoded events',
    options: [...WHO_AND_WHEN, 'signed', 'event', 'argument', 'equals', 'min', 'max'],
    shown: ['time', 'contract', 'event', 'arguments', 'transaction'],
    rows: ({ index, audit, question, page, gaps }) => {
      const filter = { ...eventFilter(question), ...page }
      return reportRows({ query: index.events, filter, rowOf: eventRows(audit, filter), gaps })
    },
  },
  transactions: {
    description: 'list transactions',
    options: [...WHO_AND_WHEN, 'signed', 'method', 'outcome'],
    shown: ['time', 'sender', 'contract', 'method', 'value', 'outcome', 'transaction'],
    rows: ({ index, audit, question, page, gaps }) =>
      reportRows({
        query: index.transactions,
        filter: { ...transactionFilter(question), ...page },
        rowOf: audit.transaction,
        gaps,
      }),
  },
  documents: {
    description: 'list documents, with a line for each recipient',
    options: ['organisation', 'account', 'since', 'until'],
    shown: ['time', 'from', 'to', 'status', 'erased_block', 'document'],
    rows: ({ client, organisations, question, page }) =>
      documentRows(client, organisations, { ...question, ...page }),
  },
  balances: {
    description: 'list balances of the coin and of tokens',
    options: ['organisation', 'account', 'contract'],
    shown: ['holder', 'amount', 'token'],
    rows: ({ index, audit, question: { accounts: holder, contract: token }, page, gaps }) =>
      reportRows({
        query: index.balances,
        filter: { holder, token, ...page },
        rowOf: audit.balance,
        gaps,
      }),
  },
  contracts: {
    description: 'list registered contracts',
    options: ['name'],
    shown: ['time', 'address', 'name', 'sender', 'by_deployer', 'has_source'],
    rows: ({ index, audit, question: { name }, page, gaps }) =>
      reportRows({
        query: index.contracts,
        filter: { name, ...page },
        rowOf: audit.registration,
        gaps,
      }),
  },
  rows: {
    description: 'list what blocks did to the rows of tables',
    options: ['table', 'key', 'since', 'until'],
    shown: ['time', 'block', 'table', 'key', 'before', 'after'],
    rows: ({ index, audit, question, page, gaps }) => {
      const { fromTime, toTime } = transactionFilter(question)
      const filter = { table: question.table, key: question.key, fromTime, toTime, ...page }
      return reportRows({ query: index.rowChanges, filter, rowOf: audit.rowChange, gaps })
    },
  },
}

export function addIndexQueries(parent: Command, { terminal }: CommandContext): void {
  for (const [name, query] of Object.entries(QUERIES)) {
    const command = withPlace(parent.command(name).description(query.description))
    for (const option of query.options) command.addOption(OPTIONS[option]())
    command
      .option('--csv <file>', 'write all of them into a new file, oldest first')
      .addOption(
        new Option('--json', 'print all of them, one JSON object in each line').conflicts('csv'),
      )
      .option('--limit <number>', 'at most so many (default on the terminal: the latest 20)')
      .action((folder: string | undefined, options: QueryOptions) =>
        withGroup(terminal, folder, options, async (client, organisations) => {
          const status = await client.index.status()
          assertComplete(status)
          if (name === 'rows' && status.rowsFrom === null)
            throw new ProbeFailedError(rowsText(null))
          const owners = ownersIn(organisations, client.groupId)
          const decimalsOf = decimalsReader(client, (text) => terminal.say(visible(text)))
          const audit = new Audit(client, (address) => owners.get(address), decimalsOf)
          const question = {
            ...options,
            accounts: accountsFor(options, organisations, client.groupId),
          }
          const page = {
            order: options.csv === undefined && options.json !== true ? 'newest' : 'oldest',
          } as const
          const index = await withKey(client, terminal, options)
          const gaps = await gapsOfNode(client, options, status.latestBlock + 1)
          const rows = await query.rows({
            client,
            organisations,
            index: { ...index, transfers: withHiddenLimits(index.transfers, question, decimalsOf) },
            audit,
            question,
            page,
            gaps,
          })
          await writeReport(terminal, rows, { ...options, shown: query.shown, gaps })
          for (const line of gaps.lines) terminal.say(visible(line))
        }),
      )
  }
  withPlace(parent.command('status').description('show how far the index has come')).action(
    (folder: string | undefined, options: PlaceOptions) =>
      withGroup(terminal, folder, options, async ({ index, groupId }) => {
        const { indexedBlock, latestBlock, problem, rowsFrom, tablesProblem, ...counts } =
          await index.status()
        if (problem !== null)
          throw new ProbeFailedError(`the index of group ${groupId} does not advance: ${problem}`)
        terminal.print(
          fieldsOf(terminal, [
            [`group ${groupId}`, `block ${indexedBlock} of ${latestBlock}`],
            ...Object.entries(counts).map(([name, count]) => [name, String(count)] as const),
            ['rows', rowsFrom === 1 ? 'complete' : rowsText(rowsFrom)],
            ...(tablesProblem === undefined
              ? []
              : [['tables for reports', tablesProblem] as const]),
          ]),
        )
      }),
  )
}

async function withKey(client: Client, terminal: Terminal, options: QueryOptions) {
  const { index } = client
  const { viewingKey: file } = options
  if (file === undefined) return index
  const opened = await openAccountFile(file, { curve: 'secp256k1' })
  const key = await keyOfFile(opened, () => existingPassword(terminal, file, options))
  return { ...index, transfers: transfersFor(client, key.secretKey) }
}

/**
 * A list of gaps that has a warning if the node is behind its group. With `--url` there is no check: the address can be that of a query
 * server or of "index serve", which has no peers to compare with.
 */
async function gapsOfNode(client: Client, { url }: PlaceOptions, block: number): Promise<GapList> {
  const gaps = new GapList()
  const reason = url === undefined ? await whyOutdated(client, systemTimers) : undefined
  if (reason !== undefined) gaps.add([{ kind: 'behind', fromBlock: block, toBlock: block, reason }])
  return gaps
}

const rowsText = (from: number | null): string =>
  from === null
    ? 'this node reports no changes of rows'
    : `changes of rows are complete from block ${from} on; "bcos-ts index rebuild" adds the earlier ones`

function withPlace(command: Command): Command {
  return command
    .argument(
      '[folder]',
      'folder of a running node or of an organisation (default: the current one)',
    )
    .option('--url <url>', 'JSON-RPC address of a node or of "index serve", instead of a folder')
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
    .option(
      '-g, --group <group>',
      'number, or name in an alliance (default: 1; in an alliance its only group)',
    )
}

async function withGroup(
  terminal: Terminal,
  folder: string | undefined,
  { url, group, ...access }: PlaceOptions,
  work: (client: Client, organisations: readonly Organisation[]) => Promise<void>,
): Promise<void> {
  if (url !== undefined && folder !== undefined)
    throw new UsageError('--url', 'name a folder or an address')
  const place = folder ?? '.'
  const member = url === undefined && isOrganisation(place) ? place : undefined
  const { groupId, organisations } = await groupOf(member, group, terminal)
  const transport = httpTransport({
    ...(url === undefined ? addressIn(place) : { url }),
    ...(await readAccess(access)),
  })
  const client = new Client({ transport, groupId })
  try {
    await work(client, organisations)
  } catch (error) {
    throw explained(error)
  } finally {
    await client.close()
  }
}

async function groupOf(folder: string | undefined, group: string | undefined, terminal: Terminal) {
  if (folder === undefined)
    return { groupId: wholeNumber('--group', group ?? '1'), organisations: [] }
  try {
    const agent = connectAgent(folder)
    const { organisations, groups } = await agent.directory()
    return { groupId: groupNumber(await agent.view(), group ?? onlyGroup(groups)), organisations }
  } catch (error) {
    if (group === undefined || !isBcosError(error, 'ALLIANCE_NO_AGENT')) throw error
    terminal.say('Warning: the agent does not run, so the owners of accounts are not known.')
    return { groupId: wholeNumber('--group', group), organisations: [] }
  }
}

function explained(error: unknown): unknown {
  if (!isBcosError(error, 'SDK_RPC_ERROR') || error.details['rpcCode'] !== -32_601) return error
  return new ProbeFailedError(
    'this node has no index; run "bcos-ts index serve", and name its address with --url',
  )
}

function onlyGroup(groups: AllianceDirectory['groups']): string {
  const business = groups.filter(({ isInternal }) => !isInternal)
  if (business.length <= 1) return String(business[0]?.number ?? 1)
  throw new UsageError('--group', `choose one of ${business.map(({ name }) => name).join(', ')}`)
}

function accountsFor(
  { organisation, account }: QueryOptions,
  all: readonly Organisation[],
  groupId: number,
): readonly string[] | undefined {
  if (organisation === undefined) return account
  const accounts = accountsOf(all, groupId, organisation)
  if (accounts !== undefined) return accounts
  const remedy =
    all.length === 0
      ? 'name the folder of an organisation, or use --account'
      : `there are ${all.map(({ name }) => name).join(', ')}`
  throw new UsageError('--organisation', `${organisation} is unknown; ${remedy}`)
}

function addressIn(place: string) {
  const files = openNodeFiles(place)
  return { url: urlOfNode(files), getToken: localTokenOf(files.folder) }
}
