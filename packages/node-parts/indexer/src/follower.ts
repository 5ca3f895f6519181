/**
 * Keeps the data of an index at the height of its chain. No failure in here reaches the chain.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import {
  type Clock,
  Emitter,
  isBcosError,
  type Logger,
  messageOf,
  silentLogger,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import type { ByteStore, ReportDatabase } from '@bcos-ts/protocol/internal/ports'
import type { BlockSource } from './block-source.ts'
import { IndexUnavailableError, OtherChainError } from './errors.ts'
import { ARCHIVED_FORMAT, FIRST_FORMAT, FORMAT, IndexData, readHead } from './index-data.ts'
import type { IndexPlace } from './index-place.ts'
import { REBUILD } from './lists/gaps.ts'
import { keepOnlyRows } from './migration.ts'
import type { PreparedBlock } from './prepared-block.ts'
import type { IndexArchive } from './store/archived-volumes.ts'
import { VolumeArchiver } from './volume-archiver.ts'

const POLL_MS = 500
const RETRY_MS = 2000
/** Blocks of this time are written together. A crash costs only their indexing. */
const FLUSH_MS = 2000
const FLUSH_BYTES = 4_194_304
const PROGRESS_MS = 10_000

/** Errors after which the data cannot be used again. */
const UNUSABLE = new Set([
  'STORAGE_CORRUPT',
  'STORAGE_DAMAGED',
  'STORAGE_NOT_ENCRYPTED',
  'STORAGE_WRONG_KEY',
])

/** How LevelDB and the system report files that are changed, missing or of another kind. */
const OF_DAMAGED_FILES =
  /Corruption|no such file|is a directory|not a directory|already exists|File exists|\.(?:ldb|sst): Invalid arg/i

/** The chain of an index, and where it is kept. */
export interface IndexerInit {
  readonly source: BlockSource
  readonly place: IndexPlace
  readonly suite: CryptoSuite
  /**
   * Whether an index with blocks that the source lacks is built again, and so is a place with foreign files. Otherwise it
   * waits, and reports `INDEX_OTHER_CHAIN` or the error of the place.
   * @default false
   */
  readonly replacesOtherChain?: boolean
  /** With it, the index also writes plain tables for reporting tools. */
  readonly reports?: ReportDatabase | undefined
  /** A node passes the archive of its group, which takes the older parts of the index. @default they stay in `place` */
  readonly archive?: IndexArchive | undefined
  /** Receives progress and problems. @default silent */
  readonly logger?: Logger | undefined
  readonly clock?: Clock
  /** Measures the time after which a search ends its page early. @default monotonicClock */
  readonly workClock?: Clock
  readonly timers?: Timers
}

export interface FollowerInit extends Omit<IndexerInit, 'source'> {
  readonly source: Omit<BlockSource, 'block'>
  readonly readBlock: (number: number) => Promise<PreparedBlock>
}

export class Follower {
  /** `undefined` while it is not open. */
  data: IndexData | undefined
  latestBlock = 0
  problem: string | undefined
  /** Fires after each block, and whenever it has nothing more to do. */
  readonly steps: Emitter<void> = new Emitter()
  readonly #init: FollowerInit
  readonly #logger: Logger
  readonly #clock: Clock
  readonly #archiver: VolumeArchiver | undefined
  #store: ByteStore | undefined
  #running: Promise<void> | undefined
  #isStopping = false
  /** The error that has shown the data to be damaged, until they are removed. */
  #damage: unknown
  #isWoken = false
  #wake: (() => void) | undefined
  #flushed = { block: 0, atMs: 0 }
  #reportedMs: number | undefined

  constructor(init: FollowerInit) {
    this.#init = init
    this.#logger = init.logger ?? silentLogger
    this.#clock = init.clock ?? systemClock
    this.#archiver = init.archive && new VolumeArchiver(init.archive, this.#clock, this.#logger)
  }

  get isRunning(): boolean {
    return this.#running !== undefined
  }

  get #isDamaged(): boolean {
    return this.#damage !== undefined
  }

  start(): void {
    this.#isStopping = false
    this.#running ??= this.#run()
  }

  async stop(): Promise<void> {
    this.#isStopping = true
    this.wake()
    await Promise.all([this.#running, this.#init.source.close?.()])
    this.#running = undefined
    this.steps.emit()
  }

  /** Looks for new blocks now. */
  wake(): void {
    this.#isWoken = true
    this.#wake?.()
  }

  /** A query has met this error. */
  notice(error: unknown): void {
    if (!isUnusable(error)) return
    this.#damage = error
    this.#report(new IndexUnavailableError('it is damaged, and is built again'))
    this.wake()
  }

  async #run(): Promise<void> {
    const { source } = this.#init
    const unsubscribe = source.onBlock?.(() => this.problem === undefined && this.wake())
    while (!this.#isStopping) {
      this.#isWoken = false
      try {
        await this.#catchUp()
      } catch (error) {
        if (!this.#isStopping) this.#report(error)
      }
      this.steps.emit()
      if (this.problem !== undefined) await this.#rest(RETRY_MS)
      else await this.#rest(unsubscribe === undefined ? POLL_MS : FLUSH_MS)
    }
    unsubscribe?.()
    await this.#flush().catch((error: unknown) => this.#report(error))
    await this.#close()
  }

  async #catchUp(): Promise<void> {
    const { source } = this.#init
    this.latestBlock = await source.height()
    if (this.#needsCheck()) await this.#open()
    const data = this.data!
    while (!this.#isStopping && !this.#isDamaged) {
      const isDue = this.#clock.nowMs() - this.#flushed.atMs >= FLUSH_MS
      if (isDue || data.pendingBytes > FLUSH_BYTES) await this.#flush()
      if (data.head.block >= this.latestBlock) this.latestBlock = await source.height()
      if (data.head.block >= this.latestBlock) break
      await setImmediate()
      const block = await this.#init.readBlock(data.head.block + 1)
      const { hash = block.parentHash } = data.head
      if ((block.parentHash ?? hash) !== hash)
        throw new OtherChainError(data.head.block, this.latestBlock)
      await data.proxies.prepare(block, source)
      await this.#guarded(() => data.add(block))
      this.#advanced(data.head.block)
    }
    this.#advanced(data.head.block)
  }

  /** A node at an address can have been replaced while it did not answer. */
  #needsCheck(): boolean {
    const { data, problem, latestBlock } = this
    return (
      data === undefined ||
      problem !== undefined ||
      this.#isDamaged ||
      latestBlock < data.head.block
    )
  }

  async #open(): Promise<void> {
    const { place, replacesOtherChain = false } = this.#init
    try {
      if (!this.#isDamaged && (await this.#openAsItIs())) return
    } catch (error) {
      const isOther = isBcosError(error, 'INDEX_OTHER_CHAIN')
      if (isOther || this.data === undefined) await this.#close()
      const isForeign =
        isOther || isBcosError(error, 'STORAGE_UNKNOWN_DATA') || hasDamagedFiles(error)
      if (!isCorrupt(error) && !(isForeign && replacesOtherChain)) throw error
      this.#damage = error
    }
    if (this.#isDamaged)
      this.#logger.warn('The index is built again', {
        folder: place.path,
        reason: reasonOf(this.#damage),
      })
    await this.#close()
    await place.remove()
    this.#damage = undefined
    await this.#openAsItIs()
  }

  /** `false` for an index of another format. */
  async #openAsItIs(): Promise<boolean> {
    const { place, source, suite } = this.#init
    if (this.#store === undefined) {
      const store = place.open(this.#logger)
      await store.start()
      this.#store = store
    }
    const { format, block, hash } = this.data?.head ?? readHead(this.#store)
    if (![FIRST_FORMAT, FORMAT, ARCHIVED_FORMAT].includes(format)) return false
    if (block > this.latestBlock || (hash !== undefined && !(await source.has(block, hash)))) {
      throw new OtherChainError(block, this.latestBlock)
    }
    if (this.data !== undefined) return true
    if (format === FIRST_FORMAT) {
      this.#logger.info('The index has an earlier format; it keeps its rows, and is built again')
      await keepOnlyRows(this.#store)
    }
    const data = new IndexData(this.#store, suite, this.#init.archive)
    if (data.head.block === 0) data.addGenesis(await source.genesis?.())
    this.#flushed = { block: data.head.block, atMs: this.#clock.nowMs() }
    this.data = data
    this.#logGaps(data)
    return true
  }

  /** The index does not return to these blocks by itself, whatever its configuration is now. */
  #logGaps({ gaps }: IndexData): void {
    const unseen = gaps.unseen()
    if (unseen === undefined || this.#init.source.hasRows === false) return
    const { fromBlock, toBlock } = unseen
    this.#logger.info('The index lacks rows or payments of some blocks', {
      fromBlock,
      toBlock,
      remedy: REBUILD,
    })
  }

  async #flush(): Promise<void> {
    const { data } = this
    if (data === undefined || data.head.block === this.#flushed.block) return
    this.#flushed = { block: data.head.block, atMs: this.#clock.nowMs() }
    await this.#guarded(() => data.flush())
    if (!this.#isStopping) this.#archiver?.advance(data, () => this.data === data)
  }

  /** After a failed change, the memory differs from the store. */
  async #guarded(change: () => void | Promise<void>): Promise<void> {
    try {
      await change()
    } catch (error) {
      if (isUnusable(error)) this.#damage = error
      await this.#close()
      throw error
    }
  }

  async #close(): Promise<void> {
    const store = this.#store
    this.data = undefined
    this.#store = undefined
    try {
      await store?.stop()
    } catch (error) {
      this.#report(error)
    }
  }

  #advanced(block: number): void {
    const nowMs = this.#clock.nowMs()
    const fields = { block, of: this.latestBlock }
    if (this.problem !== undefined && !this.#isDamaged) {
      this.problem = undefined
      this.#logger.info('The index continues', fields)
    }
    if (block >= this.latestBlock) {
      if (this.#reportedMs !== undefined) this.#logger.info('The index is up to date', fields)
      this.#reportedMs = undefined
    } else if (this.latestBlock - block > 100 && nowMs - (this.#reportedMs ?? 0) >= PROGRESS_MS) {
      this.#logger.info('The index is being built', fields)
      this.#reportedMs = nowMs
    }
    this.steps.emit()
  }

  #report(error: unknown): void {
    const reason = messageOf(error)
    // Reasons can contain numbers that change with every attempt.
    const isNew = this.problem?.replaceAll(/\d+/g, '') !== reason.replaceAll(/\d+/g, '')
    if (isNew) this.#logger.warn('The index does not advance', { reason })
    this.problem = reason
  }

  /** Ends early at {@link wake}. */
  #rest(ms: number): Promise<void> {
    if (this.#isWoken) return Promise.resolve()
    const { timers = systemTimers } = this.#init
    return new Promise((resolve) => {
      const wake = (): void => {
        cancel()
        this.#wake = undefined
        resolve()
      }
      const cancel = timers.after(ms, wake)
      this.#wake = wake
    })
  }
}

const isCorrupt = (error: unknown): boolean => isBcosError(error) && UNUSABLE.has(error.code)

const isUnusable = (error: unknown): boolean => isCorrupt(error) || hasDamagedFiles(error)

/** Whether an error, which may be a plain one of LevelDB, is about damaged files. Errors of an archive are not about the index. */
function hasDamagedFiles(error: unknown): boolean {
  if (isBcosError(error) && !/^STORAGE_(?:OPEN|WRITE)_FAILED$/.test(error.code)) return false
  return OF_DAMAGED_FILES.test(reasonOf(error))
}

/** What an error says about the files, without the remedy for a database of blocks. */
function reasonOf(error: unknown): string {
  if (isBcosError(error))
    return String(error.details['reason'] ?? error.details['found'] ?? error.code)
  return messageOf(error instanceof Error ? (error.cause ?? error) : error)
}
