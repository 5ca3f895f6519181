import { join } from 'node:path'
import { createLogger } from '@bcos-ts/common'
import { startQueryServer } from '@bcos-ts/node/internal'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { portOf } from './options.ts'

interface QueryServerOptions {
  readonly host: string
  readonly port: string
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
    .action(async (folder: string, { host, port }: QueryServerOptions) => {
      const server = await startQueryServer({
        configFile: join(nodeFolderOf(folder), 'config.ini'),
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
