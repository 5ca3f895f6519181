/**
 * Checks the files of a database before LevelDB opens them. LevelDB skips damaged batches in the middle of a log,
 * starts an empty database and deletes all files when `CURRENT` is missing, and never verifies the checksums of tables.
 * @module
 */
import {
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  statSync,
  truncateSync,
} from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { fromUtf8, type Logger, messageOf } from '@bcos-ts/common/internal'
import { BLOCK_FILE } from '../block-files/block-folder.ts'
import { DamagedDatabaseError } from '../errors.ts'
import { scanLog } from './log-file.ts'
import { type LevelTable, type LevelVersion, readVersion } from './manifest.ts'
import { systemFailureOf } from './system-failure.ts'
import { damageOfTable } from './table-file.ts'

/** Total size of the tables that are checked before the database opens, newest first. The others are checked while it runs. */
const CHECKED_FIRST_BYTES = 32 * 1024 * 1024

export const LOG: RegExp = /^\d+\.log$/
export const TABLE: RegExp = /^\d+\.(?:ldb|sst)$/

/** A log that must be truncated. */
export interface LogCut {
  readonly file: string
  readonly keptBytes: number
}

export interface FolderFindings {
  /** Damage with which LevelDB must not open the database. */
  readonly damage?: DamagedDatabaseError
  /** The logs to truncate because of damage in the middle: earlier commits are intact, and everything later must be removed. */
  readonly cuts: readonly LogCut[]
  /** Tables that are not checked yet. */
  readonly unread: readonly string[]
}

export interface CurrentVersion extends LevelVersion {
  /** The file name of the manifest. */
  readonly manifest: string
}

const NOTHING: FolderFindings = { cuts: [], unread: [] }

/**
 * Examines the files of a database without changing them. The result may be wrong while a process uses the database. `examineLogs` gets the
 * paths of the logs, and may throw `STORAGE_DAMAGED`. Throws `STORAGE_OPEN_FAILED`.
 */
export function examineLevelFolder(
  path: string,
  examineLogs: (logs: readonly string[], version: CurrentVersion) => readonly LogCut[] = cutsOf,
): FolderFindings {
  if (!existsSync(path)) return NOTHING
  try {
    const names = readdirSync(path)
    const version = readCurrentVersion(path, names)
    if (version === undefined) return NOTHING
    const logs = logsOf(path, names, version)
    return { cuts: examineLogs(logs, version), unread: checkTables(path, names, version) }
  } catch (error) {
    if (error instanceof DamagedDatabaseError) return { ...NOTHING, damage: error }
    if (!(error instanceof Error && 'errno' in error)) throw error
    const failure = systemFailureOf(path, error)
    if (failure !== undefined) throw failure
    return { ...NOTHING, damage: new DamagedDatabaseError(path, messageOf(error), error) }
  }
}

/** Truncates damaged logs, and keeps a copy of each original. */
export function cutLogs(cuts: readonly LogCut[], logger: Logger): void {
  for (const { file, keptBytes } of cuts) {
    const copy = `${file}.damaged`
    copyFileSync(file, copy)
    truncateSync(file, keptBytes)
    logger.error(
      'The log of the database is damaged; what was written behind the damage is lost here',
      {
        file,
        byte: keptBytes,
        copy,
      },
    )
  }
}

/** Truncates the damaged logs of a cache, whose owner writes the rest again. */
export function cutLogsOfCache(cuts: readonly LogCut[], logger: Logger): void {
  for (const { file, keptBytes } of cuts) {
    truncateSync(file, keptBytes)
    logger.warn('The log of a cache is damaged; what was written behind the damage is made again', {
      file,
      byte: keptBytes,
    })
  }
}

/** Reads the manifest that `CURRENT` names; `undefined` for a database without data. */
export function readCurrentVersion(
  path: string,
  names: readonly string[],
): CurrentVersion | undefined {
  if (!names.includes('CURRENT')) {
    const hasData = names.some((name) => [LOG, TABLE, BLOCK_FILE].some((kind) => kind.test(name)))
    if (!hasData) return undefined
    throw new DamagedDatabaseError(path, 'the file CURRENT is missing')
  }
  const manifest = /^(MANIFEST-\d+)\n$/.exec(fromUtf8(readFileSync(join(path, 'CURRENT'))))?.[1]
  if (manifest === undefined) throw new DamagedDatabaseError(path, 'the file CURRENT is damaged')
  const { records, isDamaged } = scanLog(readFileSync(join(path, manifest)))
  const damaged = `the file ${manifest} is damaged`
  if (records.length === 0 || isDamaged) throw new DamagedDatabaseError(path, damaged)
  try {
    return { ...readVersion(records), manifest }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw new DamagedDatabaseError(path, `${damaged} (${error.message})`)
  }
}

/** Logs whose batches are not in tables yet, in order. */
export function liveLogs(
  names: readonly string[],
  { logNumber, previousLog }: LevelVersion,
): readonly { readonly name: string; readonly number: number }[] {
  return names
    .filter((name) => LOG.test(name))
    .map((name) => ({ name, number: Number.parseInt(name, 10) }))
    .filter(({ number }) => number >= logNumber || number === previousLog)
    .toSorted((a, b) => a.number - b.number)
}

function logsOf(path: string, names: readonly string[], version: LevelVersion): readonly string[] {
  const { logNumber } = version
  const logs = liveLogs(names, version)
  if (logNumber > 0 && !logs.some(({ number }) => number === logNumber)) {
    throw new DamagedDatabaseError(path, `the log file number ${logNumber} is missing`)
  }
  return logs.map(({ name }) => join(path, name))
}

/**
 * Finds where logs must be truncated, because batches after a lost one must not be applied. The last log may end with a partial record, the
 * others may not.
 */
function cutsOf(logs: readonly string[]): readonly LogCut[] {
  const scans = logs.map((file) => ({ file, bytes: readFileSync(file) }))
  const cuts: LogCut[] = []
  for (const [index, { file, bytes }] of scans.entries()) {
    if (cuts.length > 0) {
      if (bytes.length > 0) cuts.push({ file, keptBytes: 0 })
      continue
    }
    const { wholeBytes, isDamaged } = scanLog(bytes)
    const hasSuccessor = scans.slice(index + 1).some((later) => later.bytes.length > 0)
    const isGap = isDamaged || (hasSuccessor && wholeBytes < bytes.length)
    if (isGap) cuts.push({ file, keptBytes: wholeBytes })
  }
  return cuts
}

/** The tables with the names of their files. Throws `STORAGE_DAMAGED` when one is missing or has another size. */
export function tableFiles(
  path: string,
  names: readonly string[],
  { tables }: LevelVersion,
): readonly (LevelTable & { readonly name: string })[] {
  const files = new Map(
    names.filter((name) => TABLE.test(name)).map((name) => [Number.parseInt(name, 10), name]),
  )
  return Array.from(tables.values(), (table) => {
    const name = files.get(table.number)
    if (name === undefined) {
      throw new DamagedDatabaseError(path, `the table file number ${table.number} is missing`)
    }
    if (statSync(join(path, name)).size !== table.size) {
      throw new DamagedDatabaseError(path, `the file ${name} does not have its ${table.size} bytes`)
    }
    return { ...table, name }
  })
}

function checkTables(
  path: string,
  names: readonly string[],
  version: LevelVersion,
): readonly string[] {
  const unread: string[] = []
  let readBytes = 0
  const tables = tableFiles(path, names, version).toSorted((a, b) => b.number - a.number)
  for (const { name, size } of tables) {
    const file = join(path, name)
    readBytes += size
    if (readBytes > CHECKED_FIRST_BYTES) unread.push(file)
    else assertWhole(path, name, readFileSync(file))
  }
  return unread
}

function assertWhole(path: string, name: string, bytes: Uint8Array): void {
  const damage = damageOfTable(bytes)
  if (damage === undefined) return
  throw new DamagedDatabaseError(path, `the file ${name} is damaged (${damage})`)
}

/** Checks one table while the database runs. A table that was merged in the meantime is missing. */
export async function damageOfOpenTable(
  path: string,
  file: string,
  logger: Logger,
): Promise<DamagedDatabaseError | undefined> {
  try {
    assertWhole(path, basename(file), await readFile(file))
    return undefined
  } catch (error) {
    if (error instanceof DamagedDatabaseError) return error
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined
    const failure = systemFailureOf(path, error)
    if (failure === undefined) return new DamagedDatabaseError(path, messageOf(error), error)
    logger.warn('A table of the database cannot be checked', { reason: failure.details.reason })
    return undefined
  }
}
