/**
 * The data folder of a group, whichever storage engine keeps its rows.
 * @module
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import {
  isBcosError,
  type Logger,
  messageOf,
  type Startable,
  startAll,
  stopAll,
  textOfFile,
} from '@bcos-ts/common/internal'
import { describeDenial, isDenied, replaceFile } from '@bcos-ts/common/internal/files'
import { type ContractVersion, contractVersionsIn } from '@bcos-ts/protocol/internal/parts'
import type { EngineStorage, StorageEngine, StoreCipher } from '@bcos-ts/protocol/ports'
import { createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { readOnlyStorage, StorageOpenError } from '@bcos-ts/storage-crud/internal'
import { isInUse, levelEngine, rocksEngine } from '@bcos-ts/storage-crud/internal/level'
import { isRocksFolder } from '@bcos-ts/storage-crud/internal/maintenance'
import { OtherPartsError } from './errors.ts'
import { assertOwnDatabase } from './file-owners.ts'
import { importNoteOf } from './former-node.ts'

/** Where the data of a group are, and how they are read. */
export interface GroupData {
  /** `data/groupN`. */
  readonly dataFolder: string
  /** @default the embedded LevelDB */
  readonly storage?: StorageEngine | undefined
  readonly encryption?: { readonly entries: StoreCipher } | undefined
}

/** Not in `block`, where the files of the C++ node stay: restores and other commands replace the whole folder. */
export const importedDatabaseOf = (dataFolder: string): string => join(dataFolder, 'database')

/** The folder of the storage engine: `block`, or `database` after the import of a C++ node. */
export const databaseOf = (dataFolder: string): string =>
  existsSync(importNoteOf(dataFolder)) ? importedDatabaseOf(dataFolder) : join(dataFolder, 'block')

/** The copy in another engine, for the moment between its check and its use. */
export const completeCopyOf = (dataFolder: string): string => `${databaseOf(dataFolder)}.moved`

/** The engine of the embedded database that a group has; LevelDB if it has none. */
export const embeddedEngineOf = (dataFolder: string): StorageEngine =>
  isRocksFolder(databaseOf(dataFolder)) ? rocksEngine : levelEngine

/** Whether a storage is LevelDB or RocksDB. Their files show which one they are, and both have a lock. */
export const isEmbedded = (name: string | undefined): boolean =>
  name === levelEngine.name || name === rocksEngine.name

/** The folder with the history of state, which can always be removed. */
export const historyOf = (dataFolder: string): string => join(dataFolder, 'history')

/** The folder with the index, which a node builds again from its blocks. */
export const indexOf = (dataFolder: string): string => join(dataFolder, 'index')

/** For commands that replace the rows of a group, or encrypt them. An index notices other blocks by itself. */
export function removeHistory(dataFolder: string): void {
  rmSync(historyOf(dataFolder), { recursive: true, force: true })
}

/** Own engines need no lock of their own. An empty LevelDB is one that the system releases after a crash. */
const lockOf = (dataFolder: string): string => join(dataFolder, 'lock')

/** Keeps other processes out while it is started. Throws `STORAGE_OPEN_FAILED`. */
export function lockData(
  { dataFolder, storage = levelEngine }: GroupData,
  logger?: Logger,
): Startable {
  // A server has its lease.
  if (isEmbedded(storage.name) || storage.remote !== undefined)
    return { start: () => {}, stop: () => {} }
  const path = lockOf(dataFolder)
  const lock = createLevelByteStore({ path })
  const start = async (): Promise<void> => {
    try {
      await lock.start()
    } catch (error) {
      const isDamaged =
        isBcosError(error, 'STORAGE_DAMAGED') || isBcosError(error, 'STORAGE_UNKNOWN_DATA')
      if (!isDamaged || (await isInUse(path))) throw error
      logger?.warn('The lock of the data is damaged, and is made again', { folder: path })
      rmSync(path, { recursive: true })
      await lock.start()
    }
  }
  return { start, stop: () => lock.stop() }
}

/** Throws `STORAGE_OPEN_FAILED` when a process uses the data. */
export async function assertStopped(dataFolder: string): Promise<void> {
  const path = databaseOf(dataFolder)
  if ((await isInUse(path)) || (await isInUse(lockOf(dataFolder)))) {
    throw new StorageOpenError(path, 'another process uses it; stop the node first')
  }
}

/** The own parts that have written the data. */
export interface RecordedParts {
  readonly storage?: string | undefined
  /** What else decides the state: `virtual machine`. */
  readonly execution?: readonly string[]
  /** The custom native contracts of the last start; `undefined` if they are not known. */
  readonly contracts?: readonly ContractVersion[] | undefined
  /** Those that most other sealers have reported. */
  readonly contractsOfGroup?: readonly ContractVersion[] | undefined
  /** For data on a server: the last block that is known to have been executed with `contracts`. */
  readonly height?: number | undefined
}

const partsFileOf = (dataFolder: string): string => join(dataFolder, 'parts.json')

/** Throws `NODE_OTHER_PARTS` for a damaged file, and `STORAGE_OPEN_FAILED` for one that may not be read. */
export function recordedParts(dataFolder: string): RecordedParts {
  const file = partsFileOf(dataFolder)
  if (!existsSync(file)) return {}
  try {
    const record: RecordedParts = JSON.parse(textOfFile(readFileSync(file)))
    const { storage, execution = [], height } = record
    const contracts = checkedVersions(record.contracts)
    const contractsOfGroup = checkedVersions(record.contractsOfGroup)
    return { storage, execution: execution.map(String), contracts, contractsOfGroup, height }
  } catch (error) {
    if (isDenied(error)) throw new StorageOpenError(dataFolder, describeDenial(file), error)
    throw new OtherPartsError(
      dataFolder,
      `have a damaged parts.json (${messageOf(error)}); remove that file if this node has the same parts as at its last start`,
    )
  }
}

function checkedVersions(value: unknown): readonly ContractVersion[] | undefined {
  const versions = contractVersionsIn(value)
  if (versions !== undefined || value === undefined) return versions
  throw new TypeError('a version needs an address, since and a fingerprint')
}

/** Changes the record. It is durable when the call returns. */
export function recordParts(dataFolder: string, change: RecordedParts): void {
  const before = recordedParts(dataFolder)
  const textOf = ({
    storage,
    execution = [],
    contracts,
    contractsOfGroup,
    height,
  }: RecordedParts): string =>
    JSON.stringify({
      storage: isEmbedded(storage) ? undefined : storage,
      execution,
      contracts,
      contractsOfGroup,
      height,
    })
  const text = textOf({ ...before, ...change })
  if (text === textOf(before)) return
  mkdirSync(dataFolder, { recursive: true })
  replaceFile(partsFileOf(dataFolder), `${text}\n`)
}

/** Throws `NODE_OTHER_PARTS` when another engine has written the data. */
export function assertStorage({ dataFolder, storage = levelEngine }: GroupData): void {
  if (storage.remote !== undefined) return
  const { storage: own } = recordedParts(dataFolder)
  if (own !== undefined && own !== storage.name) {
    const remedy = 'name the module of that storage as parts.module in config.ini'
    throw new OtherPartsError(
      dataFolder,
      `are those of the storage "${own}", not of "${storage.name}"; ${remedy}`,
    )
  }
  if (own === undefined) assertEmbedded(dataFolder, storage)
}

function assertEmbedded(dataFolder: string, { name }: StorageEngine): void {
  const path = databaseOf(dataFolder)
  const move = 'run "bcos-ts move FOLDER --to embedded --engine'
  if (!existsSync(path) && existsSync(completeCopyOf(dataFolder))) {
    const next = isRocksFolder(completeCopyOf(dataFolder)) ? rocksEngine : levelEngine
    throw new OtherPartsError(dataFolder, `were being moved; ${move} ${next.name}" again`)
  }
  const found = embeddedEngineOf(dataFolder)
  if (found.name === name || !existsSync(join(path, 'CURRENT'))) return
  const remedy = isEmbedded(name)
    ? `${move} ${name}", or remove storage.engine`
    : 'back the group up without the parts, and restore it with them'
  throw new OtherPartsError(
    dataFolder,
    `are those of ${found === rocksEngine ? 'RocksDB' : 'LevelDB'}, not of the storage "${name}"; ${remedy}`,
  )
}

/** Whether a group can have data. Those on a server are not in its folder. */
export function hasDatabase({ dataFolder, storage }: GroupData): boolean {
  return storage?.remote !== undefined || existsSync(databaseOf(dataFolder))
}

/** The storage of a stopped group, for a command. */
export interface OpenData extends Pick<Startable, 'stop'> {
  readonly storage: EngineStorage
}

/** Opens the data of a stopped group. Throws `NODE_OTHER_PARTS`, and `STORAGE_OPEN_FAILED` or `STORAGE_IN_USE` when the node runs. */
export async function openData(data: GroupData): Promise<OpenData> {
  const { dataFolder, storage: engine = levelEngine, encryption } = data
  assertOwnDatabase(databaseOf(dataFolder))
  assertStorage(data)
  const storage = engine.open({ path: databaseOf(dataFolder), cipher: encryption?.entries })
  const parts = [lockData(data), storage]
  await startAll(parts)
  return { storage, stop: () => stopAll(parts) }
}

/**
 * The same for reading. A database server shows the state after its latest block, also while a node runs, and needs no
 * right to write.
 */
export async function readData(data: GroupData): Promise<OpenData> {
  const { dataFolder, storage: engine } = data
  if (engine?.remote === undefined || engine.openReader === undefined) return openData(data)
  const reader = engine.openReader({ path: databaseOf(dataFolder) })
  await reader.start()
  try {
    const view = reader.latest()
    const storage = { ...readOnlyStorage(view), scan: () => view.scan() }
    const snapshot = () => ({ ...storage, close: async () => {} })
    const stop = async (): Promise<void> => {
      await view.close()
      await reader.stop()
    }
    return { storage: { ...storage, snapshot }, stop }
  } catch (error) {
    await reader.stop()
    throw error
  }
}

/** Opens the data of a stopped group for one piece of work. */
export async function withData<T>(
  data: GroupData,
  work: (storage: EngineStorage) => T | Promise<T>,
): Promise<T> {
  const open = await openData(data)
  try {
    return await work(open.storage)
  } finally {
    await open.stop()
  }
}
