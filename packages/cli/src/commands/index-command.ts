import { basename } from 'node:path'
import { isLoopback } from '@bcos-ts/chain-builder/internal/neighbours'
import { assertStopped, executeAgain, indexOf } from '@bcos-ts/chain-data/internal'
import { IndexDraft } from '@bcos-ts/indexer/internal'
import { FollowedNode, serveIndex } from '@bcos-ts/indexer/server'
import { executionOf, parseGroupConfig, reportsIn } from '@bcos-ts/node/internal'
import type { ReportDatabase } from '@bcos-ts/protocol/internal/ports'
import { Client, httpTransport } from '@bcos-ts/sdk'
import {
  type AccessFiles,
  readAccess,
  readText,
  shownUrl,
  type Terminal,
  UsageError,
} from '@bcos-ts/shell/internal'
import { assertNotServed, groupsFor, openNode } from '../node-data/node-folder.ts'
import { openRows } from '../node-data/open-rows.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { addIndexQueries } from './index/queries.ts'
import { append, CA_FILE, portOf, TOKEN_FILE } from './options.ts'
import { printLogger } from './print-logger.ts'

interface ServeOptions extends AccessFiles {
  readonly url: string
  readonly host: string
  readonly port: string
  readonly tables?: readonly string[]
  readonly withoutLogin?: boolean
}

/** Refuses an `index serve` that would show more than the node shows to everybody on this machine, because that server has no login. */
function assertLoginNotNeeded({ url, host, tokenFile, withoutLogin }: ServeOptions): void {
  const hasLogin = tokenFile !== undefined || /^\w+:\/\/[^/]*@|[?&]token=/.test(url)
  if (withoutLogin === true || (isLoopback(host) && !hasLogin)) return
  throw new UsageError(
    'index serve',
    `it has no login, so every client that reaches ${host} could read the chain${hasLogin ? ' with your credentials' : ''}; to accept that, add --without-login`,
  )
}

export function addIndex(context: CommandContext): void {
  const { program, terminal, clock } = context
  const index = program.command('index')
  addIndexQueries(index, context)
  index
    .command('serve')
    .description('keep and serve the index of a node that has none, such as a C++ node')
    .argument('<folder>', 'folder for the index')
    .option('--url <url>', 'JSON-RPC address of the node', 'http://127.0.0.1:8545')
    .option(...TOKEN_FILE)
    .option(...CA_FILE)
    .option('--host <address>', 'address to listen on', '127.0.0.1')
    .option('-p, --port <number>', 'port of JSON-RPC; 0: any free port', '8745')
    .option(
      '--tables <file>',
      'a group.N.ini: writes tables for reports into its database; can be repeated',
      append,
    )
    .option('--without-login', 'let every client that reaches the port read the chain')
    .action(async (folder: string, options: ServeOptions) => {
      const { url, host, port, tables = [], ...files } = options
      assertLoginNotNeeded(options)
      const reports = new Map(await Promise.all(tables.map((file) => reportsOfFile(file))))
      const address = { host, port: portOf('--port', port) }
      const node = new FollowedNode({
        client: new Client({ transport: httpTransport({ url, ...(await readAccess(files)) }) }),
        folder,
        reportsOf: (id) => reports.get(id),
        logger: printLogger(terminal, clock),
      })
      try {
        await node.start()
        const server = await serveIndex(node, address)
        terminal.print(
          `Index of ${shownUrl(url)}: http://${host}:${server.port}. Press Ctrl-C to end it.`,
        )
        await stopSignal()
        await server.stop()
      } finally {
        await node.stop()
      }
    })
  index
    .command('rebuild')
    .description('execute all blocks again, for an index with the whole history of rows')
    .argument('<folder>', 'folder of the stopped node, or of its organisation')
    .option('-g, --group <id>', 'group (default: all)')
    .action((folder: string, { group }: { readonly group?: string }) =>
      rebuild(terminal, folder, group),
    )
}

async function reportsOfFile(file: string): Promise<readonly [number, ReportDatabase]> {
  const [, groupId] = /^group\.(\d+)\.ini$/i.exec(basename(file)) ?? []
  const { database } = parseGroupConfig(await readText(file), file).storage
  if (groupId !== undefined && database !== undefined) return [Number(groupId), reportsIn(database)]
  throw new UsageError(
    '--tables',
    `${file} must be named group.N.ini, and name a database server in [storage]`,
  )
}

async function rebuild(
  terminal: Terminal,
  folder: string,
  group: string | undefined,
): Promise<void> {
  const node = await openNode(folder)
  for (const stored of groupsFor('verify', node, group, terminal)) {
    await assertStopped(stored.dataFolder)
    await assertNotServed(node, stored)
    const rows = await openRows('verify', folder, { group: String(stored.genesis.groupId) })
    const {
      groupId,
      suite,
      header: { height },
    } = rows
    const draft = new IndexDraft(indexOf(stored.dataFolder), node.encryption?.entries)
    try {
      await executeAgain({
        ...rows,
        ...(await executionOf(node, groupId)),
        height,
        follow: async (chain, executed) => {
          await draft.follow({
            chain,
            store: chain,
            suite,
            rows: executed,
            genesis: stored.genesis,
          })
          return (block) => draft.reached(block)
        },
        progress: (block) => terminal.status(`group ${groupId}: block ${block} of ${height}`),
      })
      // The node is checked again before the new index is published, because it may have been started meanwhile.
      await assertStopped(stored.dataFolder)
      await assertNotServed(node, stored)
      await draft.publish()
    } finally {
      terminal.clearStatus()
      await draft.discard()
    }
    terminal.print(`group ${groupId}: the index has blocks 1 to ${height}`)
  }
}
