import { serveSeeds } from '@bcos-ts/simulation/internal/seeds'
import type { CommandContext } from './context.ts'

/** Started by `simulate --jobs` as a process that receives seeds. */
export function addSimulateSeeds({ program }: CommandContext): void {
  program
    .command('simulate-seeds', { hidden: true })
    .description('run the seeds that the parent process sends')
    .action(async () => {
      await serveSeeds()
    })
}
