import { serveSeeds } from '@bcos-ts/simulation/internal/seeds'
import type { CommandContext } from './context.ts'

/** Adds the hidden command `simulate-seeds`, which `simulate --jobs` starts as a process that receives seeds. */
export function addSimulateSeeds({ program }: CommandContext): void {
  program
    .command('simulate-seeds', { hidden: true })
    .description('run the seeds that the parent process sends')
    .action(async () => {
      await serveSeeds()
    })
}
