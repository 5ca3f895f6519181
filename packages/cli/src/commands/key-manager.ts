import { appendFileSync } from 'node:fs'
import { isLoopback } from '@bcos-ts/chain-builder/internal/neighbours'
import { startKeyManager, SuperKeys } from '@bcos-ts/chain-data/internal/key-manager'
import { fromUtf8Document, systemRandom, textOfFile, toHex } from '@bcos-ts/common/internal'
import { readBytes, type Terminal, UsageError, writeNew } from '@bcos-ts/shell/internal'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { append, portOf } from './options.ts'

interface KeyManagerOptions {
  readonly superKey: string
  readonly new?: boolean
  readonly former: readonly string[]
  readonly host: string
  readonly port: string
  readonly allow?: string
  readonly audit: string
  readonly guomi?: boolean
}

const SUPER_KEY_BYTES = 32
const OWNER_ONLY = 0o600

export function addKeyManager({ program, terminal, clock }: CommandContext): void {
  program
    .command('key-manager')
    .requiredOption('-k, --super-key <file>', 'file with the super key in its first line')
    .option('--new', 'create the file with a new super key')
    .option(
      '--former <file>',
      'former super key, which still decrypts; can be repeated',
      append,
      [],
    )
    .option('--host <address>', 'address to listen on', '127.0.0.1')
    .option('-p, --port <number>', 'port to listen on; 0: any free port', '20000')
    .option(
      '--allow <addresses>',
      'the clients, separated by commas, or "all"; needed unless it listens on loopback',
    )
    .option('--audit <file>', 'log of all requests', 'key-manager.log')
    .option('-g, --guomi', 'for chains with national cryptography')
    .action(async (options: KeyManagerOptions) => {
      const allowed = allowedClients(options)
      if (options.new === true)
        await writeNew(
          options.superKey,
          `${toHex(systemRandom.bytes(SUPER_KEY_BYTES))}\n`,
          OWNER_ONLY,
        )
      const keys = new SuperKeys(
        options.guomi === true ? 'guomi' : 'standard',
        await readSuperKey(options.superKey, terminal),
        await Promise.all(options.former.map((file) => readSuperKey(file, terminal))),
      )
      const { host, audit } = options
      const manager = await startKeyManager({
        host,
        port: portOf('--port', options.port),
        keys,
        allowed,
        clock,
        audit: (line) => appendFileSync(audit, line, { mode: OWNER_ONLY }),
      })
      printStart(terminal, { ...options, port: manager.port })
      await stopSignal()
      await manager.stop()
    })
}

/** The addresses that may use the key manager; `undefined` admits every client. Whoever is admitted can decrypt the data key of a stolen disk. */
function allowedClients({ host, allow }: KeyManagerOptions): readonly string[] | undefined {
  if (allow === undefined && !isLoopback(host))
    throw new UsageError(
      '--allow',
      `every host that reaches ${host} could decrypt data keys; list the addresses of the nodes, or write "--allow all"`,
    )
  return allow === 'all' ? undefined : allow?.split(',').map((one) => one.trim())
}

/** Reads the super key from the first line of a file, always as UTF-8: with another reading of the same file, existing data keys would not open. */
async function readSuperKey(file: string, terminal: Terminal): Promise<string> {
  const bytes = await readBytes(file)
  const [key = ''] = fromUtf8Document(bytes).split(/\r?\n/)
  if (!textOfFile(bytes).startsWith(key)) {
    terminal.say(`warning: ${file} is not in UTF-8, so the super key is not the text that it shows`)
  }
  if (key === '')
    throw new UsageError(file, 'the first line is empty; it must contain the super key')
  return key
}

function printStart(
  terminal: Terminal,
  { host, port, superKey, new: isNew, audit }: Omit<KeyManagerOptions, 'port'> & { port: number },
): void {
  if (isNew === true) {
    terminal.print(`Created ${superKey}. Keep a copy: without it, encrypted data are lost.`)
  }
  terminal.print(
    `Key manager: ${host}:${port}, requests are logged in ${audit}. Press Ctrl-C to end it.`,
  )
}
