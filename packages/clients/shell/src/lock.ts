/**
 * Lets one process at a time do a piece of work, such as a backup.
 * @module
 */
import { readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { every, sleep, systemClock, systemTimers } from '@bcos-ts/common/internal'
import { UnwritableFileError } from './errors.ts'
import { systemCodeOf, systemReasonOf } from './system-code.ts'

const POLL_MS = 50
const TOUCH_MS = 5000
/** After a restart of the machine, another process may have the id of the holder. */
const STALE_MS = 60_000

/** Waits while another process or call holds the file. Throws `CLI_FILE_UNWRITABLE`. */
export async function withLock<T>(file: string, work: () => Promise<T>): Promise<T> {
  while (!take(file)) await sleep(systemTimers, POLL_MS)
  const stop = every(systemTimers, TOUCH_MS, () => {
    const seconds = systemClock.nowMs() / 1000
    try {
      utimesSync(file, seconds, seconds)
    } catch {
      // The folder is gone, which the work reports itself.
    }
  })
  try {
    return await work()
  } finally {
    stop()
    rmSync(file, { force: true })
  }
}

function take(file: string): boolean {
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' })
    return true
  } catch (error) {
    if (systemCodeOf(error) !== 'EEXIST')
      throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
  if (isAbandoned(file)) rmSync(file, { force: true })
  return false
}

function isAbandoned(file: string): boolean {
  try {
    if (Math.abs(systemClock.nowMs() - statSync(file).mtimeMs) > STALE_MS) return true
    const pid = Number(readFileSync(file, 'utf8'))
    if (pid > 0) process.kill(pid, 0)
    return false
  } catch (error) {
    return systemCodeOf(error) === 'ESRCH'
  }
}
