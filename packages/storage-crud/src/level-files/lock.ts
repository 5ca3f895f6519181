import {
  closeSync,
  existsSync,
  fstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { loadLevelLibrary } from '../bytes/level-library.ts'

export const IN_USE = 'another process uses it; stop that process first'
export const IN_USE_HERE = 'this process already uses it; stop that node or storage first'

/** Lists the open files of this process. Windows has no such folder. */
const DESCRIPTORS = '/dev/fd'

/**
 * Whether any thread of this process has the database open, under any path. A file lock belongs to the whole process: it
 * does not stop a second use here, and closing the file a second time would release it.
 */
export function isOpenInProcess(path: string): boolean {
  const lock = resolve(path, 'LOCK')
  if (!existsSync(lock) || !existsSync(DESCRIPTORS)) return false
  const { dev, ino } = statSync(lock, { bigint: true })
  return readdirSync(DESCRIPTORS).some((descriptor) => {
    try {
      const file = fstatSync(Number(descriptor), { bigint: true })
      return file.dev === dev && file.ino === ino
    } catch {
      // The descriptor was closed after the listing.
      return false
    }
  })
}

/**
 * Whether any process has the database open. Node.js cannot query a file lock, and opening the database would
 * change it. So an empty database is opened whose lock file is a link to the one in question.
 */
export async function isInUse(path: string): Promise<boolean> {
  const lock = resolve(path, 'LOCK')
  if (!existsSync(lock)) return false
  if (process.platform === 'win32') return isBusy(lock)
  if (isOpenInProcess(path)) return true
  const { ClassicLevel } = await loadLevelLibrary(path)
  const probe = mkdtempSync(join(tmpdir(), 'bcos-ts-lock-'))
  try {
    symlinkSync(lock, join(probe, 'LOCK'))
    const level = new ClassicLevel(probe)
    await level.open()
    await level.close()
    return false
  } catch (error) {
    return isLockError(error)
  } finally {
    rmSync(probe, { recursive: true, force: true })
  }
}

/**
 * Whether a lock file is in use on Windows, where ordinary users cannot create links. LevelDB opens its lock file exclusively there, so a
 * second open fails.
 */
function isBusy(lock: string): boolean {
  try {
    closeSync(openSync(lock, 'r+'))
    return false
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EBUSY'
  }
}

export function isLockError(error: unknown): boolean {
  const cause = error instanceof Error && error.cause !== undefined ? error.cause : error
  return (
    typeof cause === 'object' && cause !== null && 'code' in cause && cause.code === 'LEVEL_LOCKED'
  )
}
