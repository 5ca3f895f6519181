/**
 * The rows and the votes of a running group, with the layers that a node puts on every storage engine.
 * @module
 */
import {
  assertStorage,
  databaseOf,
  encryptedVotes,
  lockData,
  OtherPartsError,
  recordedParts,
  recordParts,
  VoteFile,
  votesFolder,
} from '@bcos-ts/chain-data'
import type { Startable } from '@bcos-ts/common'
import type { VoteStore } from '@bcos-ts/consensus'
import type { EngineStorage, TableStorage } from '@bcos-ts/protocol/ports'
import { type CacheCounts, cachedStorage, RowPrefetcher } from '@bcos-ts/storage-crud'
import { archivedStorage } from '@bcos-ts/storage-crud/archive'
import type { GroupSettings } from '../config/group-settings.ts'
import { InvalidPartsError } from '../errors.ts'
import type { GroupParts } from '../parts/group-parts.ts'
import { ofPart } from '../parts/load-parts.ts'
import { archiveOf } from './archive-of.ts'
import type { GroupComponents } from './group-components.ts'

export interface OpenStorage {
  /** Started before the storage. */
  readonly lock: readonly Startable[]
  readonly storage: TableStorage
  readonly votes: VoteStore & Startable
  /** The highest block that it ever had, after its start; `undefined` for a new one. */
  readonly readKnownBlock: () => number | undefined
  readonly prefetcher?: RowPrefetcher | undefined
  /** Of a storage where a read costs a round trip. */
  readonly counts?: (() => CacheCounts) | undefined
}

/** Nothing is started yet. */
export function openStorage(
  settings: GroupSettings,
  parts: GroupParts,
  components: GroupComponents,
): OpenStorage {
  const { dataFolder, config } = settings
  const { logger, onFailure: onWriteFailure } = components
  const { storage: engine, storageKind } = parts
  const cipher = components.encryption?.entries
  const place = { path: databaseOf(dataFolder), cipher, logger, onWriteFailure, isShared: true }
  const inner =
    storageKind === 'function'
      ? engine.open(place)
      : ofPart(`the storage "${engine.name}"`, () => engine.open(place))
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
    lock: storageKind === 'folder' ? [lockData({ dataFolder, storage: engine })] : [],
    votes: components.voteStore?.(settings) ?? openVotes(settings, inner, components),
    readKnownBlock: () =>
      inner.knownBlock === undefined ? inner.committedBlock() : inner.knownBlock(),
  }
  if (storageKind === 'function') return { ...shared, storage: inner }
  const rows =
    engine.can?.includes('rewrite') === true
      ? archivedStorage(inner, archiveOf(settings, cipher))
      : inner
  // Lanes read rows one by one in any case.
  const isRemote = inner.prefetch !== undefined && engine.openReader === undefined
  const prefetcher = isRemote ? new RowPrefetcher(rows) : undefined
  const storage = cachedStorage(prefetcher ?? rows, {
    bytesMax: config.storage.cacheBytes,
    keepsWrites: isRemote,
  })
  return { ...shared, storage, prefetcher, counts: prefetcher && (() => storage.counts()) }
}

function openVotes(
  { dataFolder, genesis }: GroupSettings,
  storage: EngineStorage,
  { self, encryption, storage: isFunction }: GroupComponents,
): VoteStore & Startable & Pick<VoteFile, 'loss'> {
  const file = new VoteFile(votesFolder(dataFolder, genesis.consensusType), self)
  const { votes } = storage
  if (votes === undefined || isFunction !== undefined) {
    return encryption === undefined ? file : encryptedVotes(file, encryption.entries)
  }
  const isBehind = (): boolean => (storage.knownBlock?.() ?? -1) > (storage.committedBlock() ?? -1)
  return {
    loss: () => (isBehind() ? 'the database has gone back to an earlier block' : undefined),
    start: () => {},
    stop: () => {},
    persist: (record) => votes.persist(record),
    // A group that used files before has its last votes there. Its node must not vote again at the same height.
    restore: () => {
      const records = votes.restore()
      return records.length > 0 ? records : file.restore()
    },
  }
}

/**
 * Records the own parts in the data folder. Throws `NODE_OTHER_PARTS` when the data were written with one that is
 * missing now, because the node would continue with another state than its group.
 */
export function keepParts(
  { dataFolder }: GroupSettings,
  parts: GroupParts,
  { contracts, parts: module }: GroupComponents,
): void {
  const isInFolder = parts.storageKind === 'folder'
  if (isInFolder) assertStorage({ dataFolder, storage: parts.storage })
  const execution = [
    ...(parts.virtualMachine === undefined ? [] : ['virtual machine']),
    ...(contracts.extensions ?? []).map(({ address }) => `contract 0x${address.toString(16)}`),
  ]
  const missing = recordedParts(dataFolder).execution?.find((one) => !execution.includes(one))
  if (missing !== undefined) {
    const remedy =
      'name its module as parts.module in config.ini, or remove it from parts.json if all members do'
    throw new OtherPartsError(
      dataFolder,
      `were written with an own ${missing}, which this node lacks; ${remedy}`,
    )
  }
  if (module !== undefined)
    recordParts(dataFolder, { execution, ...(isInFolder && { storage: parts.storage.name }) })
}
