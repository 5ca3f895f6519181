/**
 * The rows and the votes of a running group, with the layers that a node puts on every storage engine.
 * @module
 */
import {
  assertNotMoved,
  assertStorage,
  databaseOf,
  groupVotes,
  historyOf,
  isEmbedded,
  lockData,
  OtherPartsError,
  recordedParts,
  recordParts,
  withBinaryLog,
} from '@bcos-ts/chain-data/internal'
import type { Startable } from '@bcos-ts/common'
import type { VoteStore } from '@bcos-ts/consensus'
import { BLOCK_LIMIT_WINDOW, SystemTableName } from '@bcos-ts/protocol/internal'
import { cellsOf, withCells } from '@bcos-ts/protocol/internal/cells'
import type {
  EngineStorage,
  GroupService,
  StorageEngine,
  TableStorage,
} from '@bcos-ts/protocol/ports'
import { type StorageWithHistory, withHistory } from '@bcos-ts/storage-crud/history'
import {
  type CacheCounts,
  cachedStorage,
  RowPrefetcher,
  rowsOf,
} from '@bcos-ts/storage-crud/internal'
import { archivedStorage } from '@bcos-ts/storage-crud/internal/archive'
import type { GroupSettings } from '../config/group-settings.ts'
import { InvalidPartsError } from '../errors.ts'
import type { GroupParts } from '../parts/group-parts.ts'
import { ofPart } from '../parts/load-parts.ts'
import { archiveOf } from './archive-of.ts'
import type { GroupComponents } from './group-components.ts'
import { stageOf } from './group-threads.ts'

export interface OpenStorage {
  /** The lock of the storage, as parts that are started before it. */
  readonly lock: readonly Startable[]
  readonly storage: StorageWithHistory
  /** The rows as the database has them, without cache and archive. */
  readonly database: Pick<EngineStorage, 'select' | 'openBlock' | 'scan' | 'committedBlock'>
  readonly votes: VoteStore & Startable
  /** The highest block that the storage ever had, or `undefined` for a new one. Call it after the start. */
  readonly readKnownBlock: () => number | undefined
  readonly assertNotMoved: () => Promise<void>
  readonly rowsOf: NonNullable<GroupService['rowsOf']>
  readonly prefetcher?: RowPrefetcher | undefined
  /** The counts of the cache, for a storage where a read costs a round trip. */
  readonly counts?: (() => CacheCounts) | undefined
}

/** Creates the storage of a group with its layers, without starting anything. */
export function openStorage(
  settings: GroupSettings,
  parts: GroupParts,
  components: GroupComponents,
): OpenStorage {
  const { dataFolder, config } = settings
  const { self, encryption, timers, logger, onFailure: onWriteFailure } = components
  const { storage: engine, storageKind } = parts
  const cipher = encryption?.entries
  const place = { path: databaseOf(dataFolder), cipher, logger, onWriteFailure, isShared: true }
  const writer = stageOf(settings, components, { role: 'storage' })
  const open = () => engine.open({ ...place, ...(isEmbedded(engine.name) && { writer }) })
  const inner = storageKind === 'function' ? open() : ofPart(`the storage "${engine.name}"`, open)
  const missing = engine.can?.find(
    (ability) => ability !== 'encrypt' && inner[ability] === undefined,
  )
  if (missing !== undefined) {
    throw new InvalidPartsError(
      `the storage "${engine.name}"`,
      `it declares "${missing}", but has no such method`,
    )
  }
  const shared = {
    database: inner,
    lock: storageKind === 'folder' ? [lockData({ dataFolder, storage: engine }, logger)] : [],
    votes:
      parts.voteStore?.(settings) ??
      groupVotes({ ...settings, self, encryption }, storageKind === 'function' ? undefined : inner),
    assertNotMoved: () => assertNotMoved({ dataFolder, storage: engine }, inner),
    rowsOf: (table: string, from: string) => rowsOf(inner, table, from),
    readKnownBlock: () =>
      inner.knownBlock === undefined ? inner.committedBlock() : inner.knownBlock(),
  }
  const log = { ...place, dataFolder, rules: settings.genesis.rules }
  const { hasBinaryLog, historyBlocks: blocks, keptBlocks: blocksMax } = config.storage
  const history = { path: historyOf(dataFolder), blocks, blocksMax, cipher, logger, timers }
  const logged = (storage: TableStorage): StorageWithHistory =>
    withHistory(hasBinaryLog === true ? withBinaryLog(storage, log) : storage, history)
  if (storageKind === 'function') return { ...shared, storage: logged(inner) }
  const rows =
    engine.can?.includes('rewrite') === true
      ? archivedStorage(
          inner,
          archiveOf(
            { ...settings, neverBlocks: true, suite: components.suite },
            cipher,
            components.metrics,
          ),
        )
      : inner
  const isRemote = isSlow(engine, inner)
  const prefetcher = isRemote ? new RowPrefetcher(rows) : undefined
  const storage = cachedStorage(prefetcher ?? rows, {
    bytesMax: config.storage.cacheBytes,
    keepsWrites: isRemote,
    sharesRows: true,
  })
  const counts = prefetcher && (() => storage.counts())
  return { ...shared, storage: withCells(logged(storage), cellsOf(storage)), prefetcher, counts }
}

/** The number of blocks whose nonces are read in one batch. When they are full, their nonces are a few megabytes. */
const NONCE_BLOCKS = 32

/**
 * Reads the nonces of the last thousand blocks in batches, because a new pool needs them. One by one, that holds up the node for as many
 * round trips.
 */
export function prefetchNonces(prefetcher: RowPrefetcher, height: number): void {
  const table = SystemTableName.blockToNonces
  for (let from = Math.max(0, height - BLOCK_LIMIT_WINDOW); from <= height; from += NONCE_BLOCKS) {
    const length = Math.min(NONCE_BLOCKS, height - from + 1)
    prefetcher.prefetch(Array.from({ length }, (_, at) => ({ table, key: String(from + at) })))
  }
}

/** Whether a read costs a round trip, and blocks run on one thread. Lanes read rows one by one in any case. */
function isSlow(engine: StorageEngine, storage: TableStorage): boolean {
  return (
    storage.prefetch !== undefined &&
    (engine.remote !== undefined || engine.openReader === undefined)
  )
}

const MACHINE = 'virtual machine'

/**
 * Records an own storage and virtual machine in the data folder. Throws `NODE_OTHER_PARTS` when the data were written with one that is
 * missing now, because the node would continue with another state than its group.
 */
export function keepParts(
  { dataFolder }: GroupSettings,
  parts: GroupParts,
  { parts: module }: GroupComponents,
): void {
  const isInFolder = parts.storageKind === 'folder'
  if (isInFolder) assertStorage({ dataFolder, storage: parts.storage })
  const recorded = recordedParts(dataFolder).execution ?? []
  const hasMachine = parts.virtualMachine !== undefined
  if (!hasMachine && recorded.includes(MACHINE)) {
    const remedy =
      'name its module as parts.module in config.ini, or remove it from parts.json if all members do'
    throw new OtherPartsError(
      dataFolder,
      `were written with an own ${MACHINE}, which this node lacks; ${remedy}`,
    )
  }
  const execution = hasMachine ? [...new Set([MACHINE, ...recorded])] : recorded
  if (module !== undefined)
    recordParts(dataFolder, { execution, ...(isInFolder && { storage: parts.storage.name }) })
}
