import { join } from 'node:path'
import { isLoopback } from '@bcos-ts/chain-builder/internal/neighbours'
import { createLogger } from '@bcos-ts/common'
import { readNodeFolder, startQueryServer } from '@bcos-ts/node/internal'
import { nodeFolderOf } from '@bcos-ts/provision/internal/organisation'
import { UsageError } from '@bcos-ts/shell/internal'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { portOf } from './options.ts'

interface QueryServerOptions {
  readonly host: string
  readonly port: string
  readonly withoutLogin?: boolean
}

function assertAccessIsChosen(configFile: string, host: string): void {
  if (isLoopback(host) || readNodeFolder(configFile).config.rpc.access !== undefined) return
  throw new UsageError(
    '--host',
    `every client that reaches ${host} could read the chain. Set anonymous_methods=none in [rpc] of ${configFile} and give tokens to the clients, or add --without-login`,
  )
}

export function addQueryServer({ program, terminal }: CommandContext): void {
  program
    .command('query-server')
    .argument(
      '<folder>',
      'folder with config.ini and conf/group.* of the node; keys of the chain are not needed',
    )
    .option('--host <address>', 'address to listen on', '127.0.0.1')
    .option('-p, --port <number>', 'port of JSON-RPC; 0: any free port', '8645')
    .option('--without-login', 'let every client that reaches the port read the chain')
    .action(async (folder: string, { host, port, withoutLogin }: QueryServerOptions) => {
      const configFile = join(nodeFolderOf(folder), 'config.ini')
      if (withoutLogin !== true) assertAccessIsChosen(configFile, host)
      const server = await startQueryServer({
        configFile,
        host,
        port: portOf('--port', port),
        logger: createLogger({
          isOn: (level) => level === 'warn' || level === 'error' || level === 'fatal',
          write: ({ message, fields }) => terminal.say(`${message}: ${JSON.stringify(fields)}`),
        }),
      })
      const groups = server.groupIds.join(', ')
      terminal.print(
        `JSON-RPC: ${server.hasTls === true ? 'https' : 'http'}://${host}:${server.port}, groups: ${groups}. Press Ctrl-C to end it.`,
      )
      await stopSignal()
      await server.stop()
    })
}
