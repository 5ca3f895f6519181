import { type ChildProcess, execFile } from 'node:child_process'
import { every, type Logger, systemTimers } from '@bcos-ts/common'
import { MAIN_FILE } from '../../main-file.ts'
import { isOwnProcess } from '../../own-program.ts'

const PERIOD_MS = 300_000

/**
 * Runs `bcos-ts doctor` periodically to renew the metrics of the conditions for production, until the returned function is called. The
 * doctor runs in its own process, so that a check that hangs does not stop the agent.
 */
export function repeatChecks(folder: string, logger: Logger): () => void {
  if (!isOwnProcess()) return () => {}
  let child: ChildProcess | undefined
  const cancel = every(systemTimers, PERIOD_MS, () => {
    const words = [MAIN_FILE, 'doctor', folder, '--only-metrics']
    child ??= execFile(process.execPath, words, { timeout: PERIOD_MS }, (error) => {
      child = undefined
      if (error !== null) logger.warn(`The checks for production have failed: ${error.message}`)
    })
  })
  return () => {
    cancel()
    child?.kill()
  }
}
