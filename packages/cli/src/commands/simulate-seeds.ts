import { once } from 'node:events'
import { EXIT_OK } from '@bcos-ts/shell'
import { runGroups } from '@bcos-ts/simulation'
import type { FromSeedProcess, ToSeedProcess } from '../simulate/seed-process.ts'
import { type Setting, settingOf } from '../simulate/setting.ts'
import type { CommandContext } from './context.ts'

/** Started by `simulate --jobs` as a process that receives seeds. */
export function addSimulateSeeds({ program, action }: CommandContext): void {
  program
    .command('simulate-seeds', { hidden: true })
    .description('run the seeds that the parent process sends')
    .action(
      action(async () => {
        let setting: Setting | undefined
        const aborter = new AbortController()
        const { signal } = aborter
        // This process also receives signals of the terminal. Its parent handles them.
        process.on('SIGINT', () => {})
        process.on('message', (message: ToSeedProcess) => {
          if ('options' in message) setting = settingOf(message.options)
          else if ('isStopping' in message) aborter.abort()
          else if (setting !== undefined) void runSeed({ ...setting, signal }, message.seed)
        })
        await once(process, 'disconnect')
        aborter.abort()
        return EXIT_OK
      }),
    )
}

async function runSeed(setting: Setting, seed: number): Promise<void> {
  const report = await runGroups({
    ...setting,
    seed,
    onProgress: (soFar) => tell({ report: soFar, isEnd: false }),
  })
  tell({ report, isEnd: true })
}

function tell(message: FromSeedProcess): void {
  process.send?.(message)
}
