import { existsSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import {
  assert,
  concatBytes,
  fromHex,
  isBcosError,
  type Logger,
  messageOf,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { moveFile } from '@bcos-ts/common/internal/files'
import {
  FalseSnapshotError,
  firstBlockRow,
  type SnapshotDraft,
  type SnapshotPoint,
  type StoredBlock,
} from '@bcos-ts/ledger/internal'
import { type HashText, SystemTableName } from '@bcos-ts/protocol/internal'
import type { ByteStore, RowsOfKey, StorageEngine } from '@bcos-ts/protocol/ports'
import { unpackPieceSync } from '@bcos-ts/storage-crud/internal/backup'
import {
  checkedStore,
  createLevelByteStore,
  encryptedStore,
  type StoreCipher,
} from '@bcos-ts/storage-crud/internal/bytes'
import { levelEngine } from '@bcos-ts/storage-crud/internal/level'
import { rowsOfPiece, withBlocks } from '@bcos-ts/storage-crud/internal/snapshot'
import { counted, writeDraft } from '../draft.ts'
import { withData } from '../group-data.ts'
import { openPiece } from './piece-files.ts'

export interface FolderDraftInit {
  /** The empty database of the group, which is replaced. */
  readonly database: string
  readonly cipher?: StoreCipher | undefined
  /** @default the embedded LevelDB */
  readonly storage?: StorageEngine | undefined
  /** The encoded block 0 of this node. */
  readonly genesis: () => Uint8Array
  readonly genesisHash: HashText
  /** Closes the group, calls `replace`, and opens the group again. */
  readonly reopen: (replace: () => void | Promise<void>) => Promise<void>
  /** Called with the number of keys so far, while a server is filled. */
  readonly progress?: (keys: number) => void
  readonly logger?: Logger
}

const BLOCKS = utf8('b')
const PIECES = utf8('p')

/** Folder for the downloaded parts, next to the database. */
const partsOf = (database: string): string => `${database}.parts`

/** Blocks and compressed pieces in a database of their own. */
export class FolderDraft implements SnapshotDraft {
  readonly #init: FolderDraftInit
  readonly #store: ByteStore

  constructor(init: FolderDraftInit) {
    this.#init = init
    const path = partsOf(init.database)
    const level = createLevelByteStore({ path, isCache: true, logger: init.logger })
    this.#store =
      init.cipher === undefined ? checkedStore(level) : encryptedStore(level, init.cipher, path)
  }

  /** Reads what an earlier attempt has left. After any failure, all parts are downloaded again. */
  async start(): Promise<void> {
    try {
      await this.#store.start()
      for await (const _ of this.#store.range());
    } catch (error) {
      this.#init.logger?.warn('The parts of a snapshot are damaged, and are downloaded again', {
        folder: partsOf(this.#init.database),
        reason: isBcosError(error)
          ? String(error.details['reason'] ?? error.code)
          : messageOf(error),
      })
      await this.discard()
      await this.#store.start()
    }
  }

  async stop(): Promise<void> {
    await this.#store.stop()
  }

  async discard(): Promise<void> {
    await this.#store.stop()
    rmSync(partsOf(this.#init.database), { recursive: true, force: true })
  }

  async *blocks(): AsyncIterable<StoredBlock> {
    for await (const [key, bytes] of this.#store.range({ from: BLOCKS, to: utf8('c') })) {
      yield { hash: toHex(key.subarray(BLOCKS.length)), bytes }
    }
  }

  async addBlocks(blocks: readonly StoredBlock[]): Promise<void> {
    await this.#store.write(
      blocks.map(({ hash, bytes }) => ({ key: concatBytes(BLOCKS, fromHex(hash)), value: bytes })),
    )
  }

  block(hash: HashText): Uint8Array | undefined {
    return this.#store.get(concatBytes(BLOCKS, fromHex(hash)))
  }

  hasPiece(hash: HashText): boolean {
    return this.#store.get(concatBytes(PIECES, fromHex(hash))) !== undefined
  }

  async addPiece(hash: HashText, packed: Uint8Array): Promise<void> {
    await openPiece(hash, packed)
    await this.#store.write([{ key: concatBytes(PIECES, fromHex(hash)), value: packed }])
  }

  piece(hash: HashText): Uint8Array {
    const packed = this.#store.get(concatBytes(PIECES, fromHex(hash)))
    assert(packed !== undefined, 'the piece was stored')
    return unpackPieceSync(packed)
  }

  async install({ height }: SnapshotPoint, pieces: readonly HashText[]): Promise<void> {
    const { database, cipher, reopen, storage = levelEngine } = this.#init
    const genesis = this.#init.genesis()
    const rows = () => this.#rows(pieces, { height, genesis })
    if (storage.remote !== undefined) {
      // A false snapshot must be found while the group can still choose another one.
      for await (const _ of rows());
      void reopen(() => this.#fillServer(rows(), height))
      return
    }
    const draft = `${database}.joining`
    await writeDraft(storage, { path: draft, cipher }, { rows: rows(), height })
    // Not awaited: the group stops only after this call.
    void reopen(() => {
      rmSync(database, { recursive: true, force: true })
      moveFile(draft, database)
    })
  }

  /** In place, while the group is closed. After an interruption the database is empty, and the node joins again. */
  async #fillServer(rows: AsyncIterable<RowsOfKey>, height: number): Promise<void> {
    const { database, storage, progress } = this.#init
    await this.#store.start()
    try {
      await withData({ dataFolder: dirname(database), storage }, (empty) => {
        assert(empty.load !== undefined, 'the engine has declared that it can load')
        return empty.load(counted(rows, progress), height)
      })
    } finally {
      await this.stop()
    }
  }

  /** The group continues with them. It downloads the blocks below later. */
  async *#rows(
    pieces: readonly HashText[],
    { height, genesis }: { readonly height: number; readonly genesis: Uint8Array },
  ): AsyncIterable<RowsOfKey> {
    const blockOf = (hash: HashText): Uint8Array => {
      const block = hash === this.#init.genesisHash ? genesis : this.block(hash)
      if (block === undefined) throw new FalseSnapshotError(`it has a row of block ${hash}`)
      return block
    }
    let number: string | undefined
    for (const hash of pieces) {
      for (const one of this.#rowsOf(hash)) {
        if (one.table === SystemTableName.currentState && one.key === 'current_number') {
          number = one.rows[0]?.fields.get('value')
        }
        yield withBlocks(one, blockOf)
      }
      // The node has other work too.
      await setImmediate()
    }
    if (number !== String(height))
      throw new FalseSnapshotError('its state belongs to another block')
    yield firstBlockRow(height + 1, height)
  }

  #rowsOf(hash: HashText): readonly RowsOfKey[] {
    try {
      return rowsOfPiece(this.piece(hash))
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      throw new FalseSnapshotError('a piece contains no rows', error)
    }
  }
}

/** Removes what an earlier attempt has left. */
export function removeDrafts(database: string): void {
  for (const path of [partsOf(database), `${database}.joining`]) {
    if (existsSync(path)) rmSync(path, { recursive: true, force: true })
  }
}
