/**
 * Copies a stopped group to another storage engine, or to another database.
 * @module
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { assert, equalBytes, silentLogger, toHex, whenLoaded } from '@bcos-ts/common/internal'
import { moveFile, setAside } from '@bcos-ts/common/internal/files'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { ChainCheck, openBlockStore, OtherGenesisError } from '@bcos-ts/ledger/internal'
import {
  DEFAULT_RULES,
  genesisHash,
  type GenesisParameters,
  type NodeId,
  SystemTableName,
} from '@bcos-ts/protocol/internal'
import type {
  BlockStore,
  CarriedVotes,
  EngineStorage,
  RowsOfKey,
  StorageEngine,
  TableStorage,
} from '@bcos-ts/protocol/internal/ports'
import { archivedStorage } from '@bcos-ts/storage-crud/internal/archive'
import { openArchive } from '../archive/open-archive.ts'
import { counted, writeDraft } from '../draft.ts'
import { DatabaseNotEmptyError, MoveFailedError } from '../errors.ts'
import { assertStopped, databaseOf, recordParts, withData } from '../group-data.ts'
import { digestOf, RowsDigest } from '../rows-digest.ts'
import { groupVotes } from '../votes/group-votes.ts'
import { heightBeforeVoting, latestVotes, waitFor } from '../votes/lost-votes.ts'
import { votesFolder } from '../votes/vote-file.ts'
import { assertNotMoved, leaveBehind, setLeftBehind } from './left-behind.ts'

/** A stopped group without encryption, and its next storage. One of the two engines must be `remote`. */
export interface MoveInit {
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly self: NodeId
  readonly storage: StorageEngine
  readonly to: StorageEngine
  /** Folder or bucket of archived blocks. They are checked, and stay there. */
  readonly archive?: string | undefined
  /** Makes the node use the copy, in one step. Called last, while no node can start on the source. */
  readonly onCopied: () => void
  /** Called with the number of keys so far. */
  readonly progress?: (step: 'copied' | 'compared', keys: number) => void
}

/** What has moved. */
export interface Moved {
  readonly height: number
  readonly keys: number
}

/** The rows of a group, which can be read once. */
interface Source {
  readonly height: number
  /** Throws at its end when the chain is not valid. */
  readonly rows: AsyncIterable<RowsOfKey>
  /** Complete after the last row. */
  readonly digest: RowsDigest
  readonly votes: CarriedVotes
}

/**
 * Checks the chain, copies its rows and the votes, and compares the copy. The source stays as it is, so an interrupted
 * call can be repeated. An embedded database in the way is renamed to `block.former`. Throws `NODE_DATABASE_NOT_EMPTY`,
 * `NODE_MOVE_FAILED`, `LEDGER_CORRUPT`, and `STORAGE_OPEN_FAILED` or `STORAGE_IN_USE` when a node uses either storage.
 */
export async function moveGroup(init: MoveInit): Promise<Moved> {
  const { dataFolder, genesis, suite, to } = init
  const { groupId, rules } = genesis
  assert(to.remote !== init.storage.remote, 'the group has another place')
  await assertStopped(dataFolder)
  return withData(init, async (storage) => {
    const height = storage.committedBlock()
    if (height === undefined) {
      throw new MoveFailedError(groupId, 'it has no blocks yet; just change [storage] in its file')
    }
    await assertNotMoved(init, storage)
    const archive = openArchive(init.archive, { groupId, cipher: undefined, neverBlocks: true })
    const digest = new RowsDigest()
    try {
      const complete = archivedStorage(storage, archive)
      const chain = openBlockStore({ storage: complete, suite, rules })
      const configured = genesisHash(genesis, suite)
      if (!equalBytes(chain.genesisHash(), configured)) {
        throw new OtherGenesisError(toHex(chain.genesisHash()), toHex(configured))
      }
      const rows = counted(
        checkedRows(init, { storage, complete, chain }),
        (keys) => init.progress?.('copied', keys),
        (one) => digest.add(one),
      )
      const source = { height, rows, digest, votes: votesOf(init, storage, chain) }
      await (to.remote === undefined ? copyToFolder : copyToServer)(init, source)
    } finally {
      archive.close()
    }
    setLeftBehind({ dataFolder, storage: to }, false)
    init.onCopied()
    await leaveBehind(init, storage)
    return { height, keys: digest.keys }
  })
}

interface OpenSource {
  readonly storage: TableStorage
  /** With the archived blocks. */
  readonly complete: TableStorage
  readonly chain: BlockStore
}

async function* checkedRows(
  { suite, genesis }: MoveInit,
  { storage, complete, chain }: OpenSource,
): AsyncIterable<RowsOfKey> {
  const check = new ChainCheck({ suite, rules: genesis.rules ?? DEFAULT_RULES })
  for await (const one of storage.scan()) {
    const { table, key } = one
    const isArchived =
      table === SystemTableName.hashToBlock && one.rows.at(-1)?.fields.get('value') === ''
    check.add(
      isArchived ? { table, key, rows: await whenLoaded(() => complete.select(table, key)) } : one,
    )
    yield one
  }
  check.finish(chain.height(), chain.headHash())
}

/** A node that waits before it votes does so after the move too. */
function votesOf(init: MoveInit, storage: EngineStorage, chain: BlockStore): CarriedVotes {
  const { dataFolder, self, suite } = init
  const type = init.genesis.consensusType
  const folder = votesFolder(dataFolder, type)
  const votes = groupVotes(init, storage)
  const knownBlock = storage.knownBlock?.() ?? chain.height()
  const terms = { folder, votes, chain, knownBlock, self, type, suite, logger: silentLogger }
  const wait = heightBeforeVoting(terms)
  if (wait > 0) waitFor(folder, wait)
  return {
    record: latestVotes(terms),
    knownBlock: Math.max(knownBlock, wait - 1),
    isLost: wait > 0,
  }
}

/** A database with blocks is accepted only when it is the complete copy of an interrupted call. */
async function copyToServer(init: MoveInit, source: Source): Promise<void> {
  const { dataFolder, to } = init
  // The target notes its height in a folder. That of a refused database must not count for the group.
  const scratch = join(dataFolder, 'moving')
  try {
    await withData({ dataFolder: scratch, storage: to }, async (target) => {
      assert(target.load !== undefined, 'the engine has declared that it can load')
      const found = target.committedBlock() ?? 0
      if (found === 0) {
        await target.load(source.rows, source.height)
        return assertEqual(init, source, target)
      }
      if (found === source.height) for await (const _ of source.rows);
      if (!(await isEqual(init, source, target)))
        throw new DatabaseNotEmptyError(to.remote ?? '', found)
    })
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
  await withData({ dataFolder, storage: to }, (target) => keepVotes(init, source, target))
}

async function copyToFolder(init: MoveInit, source: Source): Promise<void> {
  const { dataFolder, to } = init
  const path = databaseOf(dataFolder)
  const draft = `${path}.moving`
  const check = async (target: EngineStorage): Promise<void> => {
    await assertEqual(init, source, target)
    await keepVotes(init, source, target)
  }
  await writeDraft(to, { path: draft }, { ...source, check })
  setAside(path)
  recordParts(dataFolder, { storage: to.name })
  moveFile(draft, path)
}

async function isEqual(init: MoveInit, source: Source, target: TableStorage): Promise<boolean> {
  if (target.committedBlock() !== source.height) return false
  const rows = counted(target.scan(), (keys) => init.progress?.('compared', keys))
  return source.digest.equals(await digestOf(rows))
}

async function assertEqual(init: MoveInit, source: Source, target: TableStorage): Promise<void> {
  if (await isEqual(init, source, target)) return
  const place = init.to.remote ?? 'the embedded database'
  throw new MoveFailedError(
    init.genesis.groupId,
    `${place} returns other rows than it has got; do not use it`,
  )
}

async function keepVotes(init: MoveInit, { votes }: Source, target: EngineStorage): Promise<void> {
  await target.movedBy?.write('')
  if (target.votes?.replace !== undefined) return target.votes.replace(votes)
  const store = groupVotes(init, target)
  await store.start()
  try {
    if (votes.record === undefined) return
    // Into both files, which may have older votes.
    await store.persist(votes.record)
    await store.persist(votes.record)
  } finally {
    await store.stop()
  }
}
