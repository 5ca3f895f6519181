/**
 * Keeps large blocks in append-only files. LevelDB would decompress, compress and write each of them again in every
 * compaction, and they would take most of its write buffer.
 * @module
 */
import { brotliDecompressSync } from 'node:zlib'
import {
  equalBytes,
  isBcosError,
  isStackOverflow,
  type Logger,
  LruMap,
  silentLogger,
} from '@bcos-ts/common/internal'
import type { BlockBytes } from '@bcos-ts/protocol/internal/codecs'
import type { ByteRange, ByteReader, ByteStore, ByteView, ByteWrite } from '@bcos-ts/protocol/ports'
import type { StoreCipher } from '../bytes/encrypted-store.ts'
import { asKey, asWrite } from '../bytes/store-arguments.ts'
import { noteDamage, ROWS } from '../damage/damage-notes.ts'
import { reasonOf } from '../drivers/disk-refusal.ts'
import { type CorruptStorageError, DamagedDatabaseError } from '../errors.ts'
import { BlockFolder, type Extent, nameOf } from './block-folder.ts'
import { type BlockRecord, BlockWriter, joined } from './block-writer.ts'
import { filesOf, isBlockKey, isFileKey, recordOf, validPartOf, WITHOUT_BLOCKS } from './entries.ts'
import { blockOf, cutIntoPieces, decodeLayout, openPiece, rangeOf } from './pieces.ts'

/** Where large blocks are kept outside the database, and how. */
export interface BlockFileStoreInit {
  /** Folder of the files: that of the database. */
  readonly path: string
  /** Encrypts the blocks in the files. @default no encryption */
  readonly cipher?: StoreCipher | undefined
  /** Whether another thread writes and checks the files. @default false */
  readonly isSecondary?: boolean
  /** Size from which the next block starts a new file. @default 67_108_864 */
  readonly blockFileBytes?: number
  /** Receives messages about damaged files. @default silent */
  readonly logger?: Logger | undefined
}

/** A byte store that keeps large blocks in append-only files beside its database. */
export interface BlockFileStore extends ByteStore {
  /** The block with a key, if it is stored in pieces. */
  openBlock?(key: Uint8Array): BlockBytes | undefined
  /**
   * Moves the blocks that are still in use out of files that contain replaced blocks. The emptied files are removed only by `stop`, because
   * views can read them until then. Do not call it during a write.
   */
  compact(): Promise<void>
  /** Removes the files whose blocks have all been replaced. An older view then gets the replacements. */
  freeFiles?(): Promise<void>
  /** Reads a file slowly, and says whether its blocks are intact or no longer needed. */
  isIntact?(file: number, signal: AbortSignal): Promise<boolean>
}

/** The size from which a block goes to a file: about 45 transfers. Smaller blocks stay in the database, where they need no second sync. */
const FILED_FROM_BYTES = 32_768
const FILE_BYTES_DEFAULT = 67_108_864
/** Number of decompressed pieces that are kept, because a client often reads the receipts of a block one after the other. */
const PIECES_KEPT = 32
/** How LevelDB and RocksDB report a table that is changed, cut or missing. */
const OF_DAMAGED_TABLE =
  /Corruption|\.(?:ldb|sst): (?:No such file|Is a dir|Invalid arg|Input\/output)/

/**
 * A layer between the tables and a store with checksums or encryption. It moves the large blocks at the start of a batch to files. Blocks
 * later in the batch stay in `inner`, because all entries before them would have to be copied while their file is written. Every read of
 * an embedded database passes it on every thread, so it also notes the damage that these reads find.
 */
export function blockFileStore(inner: ByteStore, init: BlockFileStoreInit): BlockFileStore {
  return new FiledBlocks(inner, init)
}

class FiledBlocks implements BlockFileStore {
  readonly isUnordered: boolean
  readonly #inner: ByteStore
  readonly #init: BlockFileStoreInit
  readonly #folder: BlockFolder
  readonly #writer: BlockWriter
  readonly #pieces = new LruMap<string, Uint8Array>(PIECES_KEPT)
  #checking = new AbortController()

  constructor(inner: ByteStore, init: BlockFileStoreInit) {
    this.isUnordered = inner.isUnordered ?? false
    this.#inner = inner
    this.#init = init
    this.#folder = new BlockFolder(init.path)
    const fileBytes = init.blockFileBytes ?? FILE_BYTES_DEFAULT
    this.#writer = new BlockWriter({ store: inner, folder: this.#folder, fileBytes })
  }

  async start(): Promise<void> {
    await this.#inner.start()
    if (this.#init.isSecondary === true) return
    try {
      const files = filesOf(this.#inner)
      for (const valid of files) {
        const damage = this.#folder.damageOfSize(valid)
        if (damage !== undefined) throw new DamagedDatabaseError(this.#init.path, damage)
      }
      await this.freeFiles()
      this.#checking = new AbortController()
      // The check fails only when the database itself cannot be read, which its own checks report.
      this.#check(files.toReversed(), this.#checking.signal).catch(() => {})
    } catch (error) {
      await this.#inner.stop()
      throw error
    }
  }

  /** Checks the block files, and only reports damage: each read verifies its own record, and the other blocks stay usable. */
  async #check(files: readonly Extent[], signal: AbortSignal): Promise<void> {
    const { path, logger = silentLogger } = this.#init
    for (const valid of files) {
      const damage = await this.#folder.damageOf(valid, signal)
      if (signal.aborted) return
      if (damage === undefined || validPartOf(this.#inner, valid.file) === undefined) continue
      const { message, code } =
        typeof damage === 'string' ? new DamagedDatabaseError(path, damage) : damage
      logger.error(message, { code })
      if (typeof damage === 'string')
        noteDamage(path, { subject: nameOf(valid.file), reason: damage })
    }
  }

  async isIntact(file: number, signal: AbortSignal): Promise<boolean> {
    const valid = validPartOf(this.#inner, file)
    return valid === undefined || (await this.#folder.damageOf(valid, signal)) === undefined
  }

  /** Notes the error of a read or write of the database if it means damage, and returns it. */
  #noted(error: unknown): unknown {
    if (isStackOverflow(error)) return error
    const isCorrupt = isBcosError<CorruptStorageError>(error, 'STORAGE_CORRUPT')
    const reason = isCorrupt ? error.details.reason : reasonOf(error)
    if (isCorrupt || OF_DAMAGED_TABLE.test(reason))
      noteDamage(this.#init.path, { subject: ROWS, reason })
    return error
  }

  /** Reads a range of a file, and notes its damage. A file whose blocks have all left may be gone. */
  #read(extent: Extent): Uint8Array {
    try {
      return this.#folder.read(extent)
    } catch (error) {
      const isCorrupt = isBcosError<CorruptStorageError>(error, 'STORAGE_CORRUPT')
      if (isCorrupt && validPartOf(this.#inner, extent.file) !== undefined)
        noteDamage(this.#init.path, { subject: nameOf(extent.file), reason: error.details.reason })
      throw error
    }
  }

  async stop(): Promise<void> {
    this.#checking.abort()
    this.#pieces.clear()
    try {
      await this.#writer.stop()
    } finally {
      await this.#inner.stop()
    }
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#get(this.#inner, key)
  }

  range(range?: ByteRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    return this.#range(this.#inner, range)
  }

  view(): ByteView {
    const view = this.#inner.view()
    return {
      get: (key) => this.#get(view, key),
      range: (range) => this.#range(view, range),
      close: () => view.close(),
    }
  }

  #get(reader: ByteReader, key: Uint8Array): Uint8Array | undefined {
    const value = this.#stored(reader, key)
    return value && this.#resolved(asKey(key), value)
  }

  #stored(reader: ByteReader, key: Uint8Array): Uint8Array | undefined {
    try {
      return reader.get(key)
    } catch (error) {
      throw this.#noted(error)
    }
  }

  async *#range(reader: ByteReader, range: ByteRange | undefined) {
    let isInFile = false
    try {
      for await (const [key, value] of reader.range(range)) {
        if (isFileKey(key) || (range === WITHOUT_BLOCKS && isBlockKey(key))) continue
        isInFile = true
        yield [key, this.#resolved(key, value)] as const
        isInFile = false
      }
    } catch (error) {
      throw isInFile ? error : this.#noted(error)
    }
  }

  #resolved(key: Uint8Array, value: Uint8Array): Uint8Array {
    const record = recordOf(key, value)
    if (record === undefined) return value
    let bytes: Uint8Array
    try {
      bytes = this.#read(record)
    } catch (error) {
      // A view can be older than the archiving of the block. It then gets the row that refers to the archive.
      const present = this.#inner.get(key)
      if (present === undefined || equalBytes(present, value)) throw error
      return this.#resolved(key, present)
    }
    const { cipher } = this.#init
    if (record.layout.length === 0) return brotliDecompressSync(cipher?.open(bytes).value ?? bytes)
    const layout = decodeLayout(record.layout)
    const contentOf = (piece: number): Uint8Array => {
      const { offset, length } = layout.pieces[piece]!
      return openPiece(bytes.subarray(offset, offset + length), layout, cipher)
    }
    return rangeOf(layout, contentOf, 0, layout.valueBytes)
  }

  openBlock(key: Uint8Array): BlockBytes | undefined {
    const value = this.#stored(this.#inner, key)
    const record = value && recordOf(key, value)
    if (record === undefined || record.layout.length === 0) return undefined
    const { file } = record
    const layout = decodeLayout(record.layout)
    return blockOf(layout, (position) => {
      const piece = layout.pieces[position]!
      const offset = record.offset + piece.offset
      const place = `${file} ${offset}`
      let content = this.#pieces.get(place)
      if (content === undefined) {
        content = openPiece(this.#read({ ...piece, file, offset }), layout, this.#init.cipher)
        this.#pieces.set(place, content)
      }
      return content
    })
  }

  async write(batch: Iterable<ByteWrite>): Promise<void> {
    const entries = batch[Symbol.iterator]()
    const first: (BlockRecord | ByteWrite)[] = []
    let next = entries.next()
    for (; next.done !== true && isBlockKey(asKey(next.value.key)); next = entries.next()) {
      first.push(this.#taken(asWrite(next.value)))
    }
    // The bytes of the entry that ended the loop stay valid until the next entry is requested.
    const others = joined(next.done === true ? [] : [next.value], {
      [Symbol.iterator]: () => entries,
    })
    try {
      if (first.every(isInline)) await this.#writer.replace(first, others)
      else await this.#writer.write(first, others)
    } catch (error) {
      throw this.#noted(error)
    }
  }

  /** Turns the write of a large block into a record, and copies that of a small one, because a batch reuses its buffers. */
  #taken({ key: name, value: block }: ByteWrite): BlockRecord | ByteWrite {
    const key = new Uint8Array(name)
    if (block === undefined || block.length < FILED_FROM_BYTES) {
      return { key, value: block && new Uint8Array(block) }
    }
    const { cipher } = this.#init
    return { key, ...cutIntoPieces(block, (value) => cipher?.seal({ name: key, value }) ?? value) }
  }

  compact(): Promise<void> {
    return this.#writer.compact()
  }

  freeFiles(): Promise<void> {
    return this.#writer.removeUnused()
  }
}

const isInline = (one: BlockRecord | ByteWrite): one is ByteWrite => !('record' in one)
