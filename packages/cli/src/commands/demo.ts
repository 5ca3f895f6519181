import { resolve } from 'node:path'
import { UsageError, wholeNumber } from '@bcos-ts/shell/internal'
import { MAIN_FILE } from '../main-file.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'

const PORTS = { min: 1024, max: 65_520 }

interface DemoOptions {
  readonly alliance?: boolean
  readonly port?: string
  readonly once?: boolean
  readonly guomi?: boolean
  readonly output?: string
}

export function addDemo({ program, terminal }: CommandContext): void {
  program
    .command('demo')
    .option('--alliance', 'instead: three banks and their regulator, who finance an invoice')
    .option('--once', 'exit after the demonstration')
    .option('-g, --guomi', 'national cryptography: SM2, SM3 and SM4, also between the nodes')
    .option('-o, --output <folder>', 'folder of the chain (default: "demo-chain", "demo-alliance")')
    .option('-p, --port <number>', 'for a new alliance: the first of 16 ports (default: free ones)')
    .action(async ({ alliance, once, guomi, output, port }: DemoOptions) => {
      if (port !== undefined && alliance !== true)
        throw new UsageError('--port', 'it needs --alliance')
      const firstPort = port === undefined ? undefined : wholeNumber('--port', port, PORTS)
      const name = `demo-${alliance === true ? 'alliance' : 'chain'}${guomi === true ? '-guomi' : ''}`
      const init = {
        folder: resolve(output ?? name),
        isGuomi: guomi === true,
        command: MAIN_FILE,
        once: once === true,
        print: (line: string) => terminal.print(line),
        stopped: stopSignal(),
      }
      await (alliance === true
        ? (await import('../demo/alliance-demo.ts')).runAllianceDemo({ ...init, firstPort })
        : (await import('../demo/demo.ts')).runDemo(init))
    })
}
