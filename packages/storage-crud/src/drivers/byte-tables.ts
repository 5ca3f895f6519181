import type { ByteText } from '@bcos-ts/common'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import { packedOf, type PackedWrites } from '@bcos-ts/protocol/internal/cells'
import type {
  ByteReader,
  ByteStore,
  ByteView,
  ByteWrite,
  KeyWrite,
  RowsOfKey,
  StorageSnapshot,
  StoredRow,
  TableStorage,
  WriteBatch,
} from '@bcos-ts/protocol/ports'
import { ByteWriter } from '../bytes/byte-writer.ts'
import { SpareScratch } from '../bytes/scratch.ts'
import { BlockGapError, StorageNotOpenError } from '../errors.ts'
import { assertWrites } from '../tables/byte-text.ts'
import { BlockEntries } from './packed-entries.ts'
import { COMMITTED_KEY, PlaceWriter, readCommitted, writeCommitted } from './places.ts'
import { scanTable, scanUnordered, scanView, selectFrom } from './read-tables.ts'
import { writeBlockRow } from './row-codec.ts'
import { RowWriter } from './rows-at.ts'
import { emptyPlace, packedPlace } from './transaction-places.ts'
import { WriteQueue } from './write-queue.ts'

/** Number of keys in one write of a restored backup. */
const LOADED_KEYS = 1000

/** Stores tables in any byte store. Use one with checksums: see `checkedStore`. */
export function createByteTables(store: ByteStore): TableStorage {
  return new ByteTables(store)
}

export class ByteTables implements TableStorage {
  readonly takesDeltas = true
  protected readonly writes: WriteQueue = new WriteQueue()
  readonly #store: ByteStore
  readonly #spare = new SpareScratch()
  /** Orders starts and stops, apart from the writes. A stop does not queue behind writes, because it ends a long load. */
  readonly #startsAndStops = new WriteQueue()
  #isOpen = false
  #committed: number | undefined
  /** The state before the current batch. Readers use it until the batch is durable. */
  #before: ByteView | undefined

  constructor(store: ByteStore) {
    this.#store = store
  }

  start(): Promise<void> {
    return this.#startsAndStops.run(async () => (this.#isOpen ? undefined : this.open()))
  }

  stop(): Promise<void> {
    return this.#startsAndStops.run(() => this.close())
  }

  protected async open(): Promise<void> {
    await this.#store.start()
    this.#committed = committedIn(this.#store)
    this.#isOpen = true
  }

  protected async close(): Promise<void> {
    this.#isOpen = false
    await this.#store.stop()
  }

  select(table: string, key: ByteText): readonly StoredRow[] {
    return selectFrom(this.#before ?? this.#store, table, key)
  }

  commit(batch: WriteBatch): Promise<void> {
    return this.writes.run(() => this.#commit(batch))
  }

  async #commit(batch: WriteBatch): Promise<void> {
    const expected = (this.committedBlock() ?? -1) + 1
    if (batch.blockNumber !== expected) throw new BlockGapError(expected, batch.blockNumber)
    const { blockNumber } = batch
    const { rows, cells, block } = packedOf(batch)
    assertWrites(rows)
    const before = this.#store.view()
    this.#before = before
    try {
      const head = { key: COMMITTED_KEY, value: writeCommitted(blockNumber) }
      const first = this.#entriesOf({ blockNumber, writes: rows, block }, before, head)
      await this.#store.write(
        new BlockEntries(first, { blockNumber, cells, places: block?.places }),
      )
      this.#committed = blockNumber
    } finally {
      this.#before = undefined
      await before.close()
    }
  }

  committedBlock(): number | undefined {
    if (!this.#isOpen) throw new StorageNotOpenError('tables')
    return this.#committed
  }

  async *scan(): AsyncIterable<RowsOfKey> {
    const view = this.#store.view()
    try {
      yield* scanView(view)
    } finally {
      await view.close()
    }
  }

  snapshot(): StorageSnapshot {
    const view = this.#store.view()
    return {
      ...snapshotOf(view, this.#store),
      ...(this.#store.isUnordered !== true && {
        rowsOf: (table: string, from: ByteText) => scanTable(view, table, from),
      }),
    }
  }

  rewrite(writes: readonly RowsOfKey[]): Promise<void> {
    return this.writes.run(() => this.#rewrite(writes))
  }

  async #rewrite(writes: readonly RowsOfKey[]): Promise<void> {
    assertWrites(writes)
    const view = this.#store.view()
    try {
      await this.#store.write(
        this.#entriesOf({ blockNumber: this.committedBlock() ?? 0, writes }, view),
      )
    } finally {
      await view.close()
    }
  }

  load(rows: AsyncIterable<RowsOfKey>, blockNumber: number): Promise<void> {
    return this.writes.run(() => this.#load(rows, blockNumber))
  }

  async #load(rows: AsyncIterable<RowsOfKey>, blockNumber: number): Promise<void> {
    const height = this.committedBlock()
    if (height !== undefined) throw new BlockGapError(height + 1, blockNumber)
    let writes: RowsOfKey[] = []
    const write = async (): Promise<void> => {
      assertWrites(writes)
      const view = this.#store.view()
      try {
        await this.#store.write(this.#entriesOf({ blockNumber, writes }, view))
      } finally {
        await view.close()
      }
      writes = []
    }
    for await (const one of rows) {
      writes.push(one)
      if (writes.length === LOADED_KEYS) await write()
    }
    await write()
    await this.#store.write([{ key: COMMITTED_KEY, value: writeCommitted(blockNumber) }])
    this.#committed = blockNumber
  }

  *#entriesOf(
    { blockNumber, writes, block }: WriteBatch & Pick<PackedWrites, 'block'>,
    before: Pick<ByteReader, 'get'>,
    last?: ByteWrite,
  ): Iterable<ByteWrite> {
    const scratch = this.#spare.take()
    const writer = new RowWriter(before, blockNumber, scratch)
    const places = new PlaceWriter()
    if (block !== undefined) {
      const out = new ByteWriter(scratch)
      writeBlockRow(out, block, blockNumber)
      yield { key: places.at(SystemTableName.hashToBlock, block.hash), value: out.written() }
    }
    // The packed key gets its own buffer, because a store may hold an entry while it waits, and reads use the shared buffer meanwhile.
    const own = emptyPlace()
    for (const write of blocksFirst(writes)) {
      const packed = packedPlace(write.table, write.key, own)
      const place = packed ?? places.at(write.table, write.key)
      const single = (packed && writer.packed(packed, write)) ?? writer.single(place, write)
      if (single === undefined) yield* writer.write(place, write)
      else yield single
    }
    this.#spare.release(scratch)
    if (last !== undefined) yield last
  }
}

/** Puts the writes of blocks first, because `blockFileStore` moves only blocks at the start of a batch to files. */
function blocksFirst(writes: readonly KeyWrite[]): readonly KeyWrite[] {
  return writes.filter(isBlock).concat(writes.filter((write) => !isBlock(write)))
}

const isBlock = ({ table }: KeyWrite): boolean => table === SystemTableName.hashToBlock

export function committedIn(store: Pick<ByteReader, 'get'>): number | undefined {
  const committed = store.get(COMMITTED_KEY)
  return committed === undefined ? undefined : readCommitted(committed)
}

export function snapshotOf(
  view: ByteView,
  { isUnordered }: Pick<ByteStore, 'isUnordered'>,
): StorageSnapshot & Required<Pick<StorageSnapshot, 'scanWithout'>> {
  return {
    committedBlock: () => committedIn(view),
    select: (table, key) => selectFrom(view, table, key),
    scan: () => scanView(view),
    scanWithout: (tables, since) =>
      (isUnordered === true ? scanUnordered : scanView)(view, tables, since),
    close: () => view.close(),
  }
}
