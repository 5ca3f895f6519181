/** Members with a chain and its snapshot, and a new node, in one process. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { FolderDraft, PieceFiles, writeSnapshot } from '@bcos-ts/chain-data/internal'
import { Emitter, type Logger, silentLogger, systemRandom, toHex } from '@bcos-ts/common/internal'
import { openTestChain, type TestNode, testNodes } from '@bcos-ts/fixtures/ledger/chain-kit'
import { SimHub } from '@bcos-ts/fixtures/ledger/sim-network'
import { SimGroup, type SimNode } from '@bcos-ts/fixtures/ledger/sim-node'
import { fastTime } from '@bcos-ts/fixtures/node/fast-time'
import type { SnapshotPoint, SnapshotSource } from '@bcos-ts/ledger/internal'
import type { HashText } from '@bcos-ts/protocol'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import {
  BLOCK_TABLES,
  snapshotPieces,
  type SortInit,
  sortedRows,
} from '@bcos-ts/storage-crud/internal/snapshot'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'

export const PEERS = 4
const LATE = 4

const members = testNodes(PEERS)
/** The identity of the new node. */
export const newcomer: TestNode = testNodes(PEERS + 1).find(
  ({ id }) => !members.some((member) => member.id === id),
)!

function createWorld() {
  const { clock, timers } = fastTime(4)
  return { ...clock, ...timers, random: systemRandom }
}

/** One database for all members: none of them writes. */
export function shared(storage: TableStorage): TableStorage {
  return {
    start: () => {},
    stop: () => {},
    select: (table, key) => storage.select(table, key),
    commit: (batch) => storage.commit(batch),
    committedBlock: () => storage.committedBlock(),
    scan: () => storage.scan(),
    ...(storage.rewrite && { rewrite: storage.rewrite.bind(storage) }),
  }
}

/** Writes a snapshot from any storage. */
export async function snapshotOf(
  storage: TableStorage,
  files: PieceFiles,
  sorting: SortInit,
): Promise<SnapshotPoint> {
  const { store } = await openTestChain([], shared(storage))
  const rows = async function* () {
    for await (const one of storage.scan()) if (!BLOCK_TABLES.includes(one.table)) yield one
  }
  const view = { select: storage.select.bind(storage), prefetch: () => {} }
  const place = { height: store.height(), hash: toHex(store.headHash()) }
  const all = async function* (first: Iterable<RowsOfKey>) {
    yield* first
    yield* sortedRows(rows(), sorting)
  }
  return writeSnapshot(files, place, { view, piecesOf: (first) => snapshotPieces(all(first)) })
}

export type ChangePiece = (piece: Uint8Array, index: number) => Uint8Array

export class SnapshotGroup {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'bcos-ts-join-'))
  readonly hub = new SimHub(createWorld(), 0)
  readonly group: SimGroup
  /** The folders of parts that the new node has reported as damaged. */
  readonly damaged: unknown[] = []
  readonly #storage: TableStorage
  readonly #files = new PieceFiles(join(this.folder, 'snapshots'))
  readonly #opened: TableStorage[] = []
  #point: SnapshotPoint | undefined

  constructor(storage: TableStorage, sealers = PEERS) {
    this.#storage = storage
    this.hub.isLogging = false
    this.group = new SimGroup(this.hub, [...members, newcomer], sealers)
  }

  get point(): SnapshotPoint {
    if (this.#point === undefined) throw new Error('no snapshot was written')
    return this.#point
  }

  idOf(index: number): string {
    return this.group.identity(index).id
  }

  /** Writes the snapshot that all members offer. */
  async writeSnapshot(): Promise<void> {
    const folder = join(this.folder, 'sorting')
    this.#point = await snapshotOf(this.#storage, this.#files, { folder })
  }

  /** `change` makes the member a liar. */
  async startMember(index: number, change: ChangePiece = (piece) => piece): Promise<SimNode> {
    let sent = 0
    const snapshots: SnapshotSource = {
      start: () => {},
      stop: () => {},
      points: () => [this.point],
      piece: async (hash: HashText) => {
        const piece = await this.#files.read(hash)
        return piece && change(piece, sent++)
      },
    }
    return this.group.start(index, {
      storage: shared(this.#storage),
      snapshots: () => ({ snapshots }),
    })
  }

  get database(): string {
    return join(this.folder, 'late')
  }

  /** Starts a new node. `joined` resolves when its database can be opened. */
  async startNew(
    blocksMin: number,
    logger?: Logger,
  ): Promise<{ node: SimNode; joined: Promise<void>; close: () => Promise<void> }> {
    const own = createLevelStorage({ path: this.database })
    await own.start()
    this.#opened.push(own)
    let node: SimNode | undefined
    const ends = new Emitter<void>()
    const joined = new Promise<void>((resolve) => void ends.on(resolve))
    node = await this.group.start(LATE, {
      storage: shared(own),
      ...(logger !== undefined && { logger }),
      snapshots: ({ store }) => ({
        join: {
          blocksMin,
          draft: new FolderDraft({
            database: this.database,
            logger: Object.assign(Object.create(silentLogger), {
              warn: (_: string, { folder }: { folder?: string }) => this.damaged.push(folder),
            }),
            genesisHash: toHex(store.genesisHash()),
            genesis: () => store.encodedBlock(0) ?? new Uint8Array(),
            reopen: async (replace) => {
              await node?.stop()
              await own.stop()
              await replace()
              ends.emit()
            },
          }),
        },
      }),
    })
    const close = async (): Promise<void> => {
      await node?.stop()
      await own.stop()
    }
    return { node, joined, close }
  }

  async dispose(): Promise<void> {
    for (const node of this.group.running.values()) await node.stop()
    for (const storage of this.#opened) await storage.stop()
    rmSync(this.folder, { recursive: true, force: true })
  }
}
