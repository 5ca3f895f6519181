import { EXIT_OK } from '@bcos-ts/shell'
import { serveSeeds } from '@bcos-ts/simulation/seeds'
import type { CommandContext } from './context.ts'

/** Started by `simulate --jobs` as a process that receives seeds. */
export function addSimulateSeeds({ program, action }: CommandContext): void {
  program
    .command('simulate-seeds', { hidden: true })
    .description('run the seeds that the parent process sends')
    .action(
      action(async () => {
        await serveSeeds()
        return EXIT_OK
      }),
    )
}
