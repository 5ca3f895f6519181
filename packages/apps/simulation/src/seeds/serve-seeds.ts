import { once } from 'node:events'
import { runGroups } from '../run/group-run.ts'
import type { FromSeedProcess, ToSeedProcess } from './seed-process.ts'
import { type Setting, settingOf } from './setting.ts'

/** Runs the seeds that the parent process sends, until it disconnects. */
export async function serveSeeds(): Promise<void> {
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
