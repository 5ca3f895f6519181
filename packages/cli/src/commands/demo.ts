import { resolve } from 'node:path'
import { runDemo } from '../demo/demo.ts'
import { MAIN_FILE } from '../main-file.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'

interface DemoOptions {
  readonly once?: boolean
  readonly guomi?: boolean
  readonly output?: string
}

export function addDemo({ program, terminal }: CommandContext): void {
  program
    .command('demo')
    .description('create and run a chain of four nodes on this machine, and demonstrate it')
    .option('--once', 'exit after the demonstration')
    .option('-g, --guomi', 'national cryptography: SM2, SM3 and SM4, also between the nodes')
    .option('-o, --output <folder>', 'folder of the chain (default: "demo-chain")')
    .action(async (options: DemoOptions) => {
      const isGuomi = options.guomi === true
      await runDemo({
        folder: resolve(options.output ?? (isGuomi ? 'demo-chain-guomi' : 'demo-chain')),
        isGuomi,
        command: MAIN_FILE,
        once: options.once === true,
        print: (line) => terminal.print(line),
        stopped: stopSignal(),
      })
    })
}
