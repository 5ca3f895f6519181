import {
  type Clock,
  type Logger,
  messageOf,
  sleep,
  type Timers,
  toHex,
} from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { SnapshotPoint, SnapshotSource } from '@bcos-ts/ledger/internal'
import type { HashText } from '@bcos-ts/protocol'
import type {
  BlockCommitted,
  BlockStore,
  StorageSnapshot,
  StoreCipher,
  TableStorage,
} from '@bcos-ts/protocol/internal/ports'
import type { ThreadProgram } from '../thread-program.ts'
import { completeHeadersOf, type OnDamage, PieceFiles, type StoredSnapshot } from './piece-files.ts'
import type { SnapshotJob, SnapshotThread } from './serve-snapshots.ts'
import { chainSizeOf, isSnapshotDue } from './snapshot-pace.ts'
import { type SnapshotOrder, writeView } from './write-snapshot.ts'

/** The thread starts this long before it is needed, at the present pace of blocks, and at least this number of blocks before. */
const LEAD_MS = 60_000
const LEAD_BLOCKS = 20
/** The latest snapshots stay. So do as many that a new member began to download, however many blocks come meanwhile. */
const KEPT = 2
/** A download has ended when no piece was asked for in this time. */
const DOWNLOAD_PAUSE_MS = 600_000
/** Requests for missing pieces cause a check of the folder at most this often. */
const CHECK_REST_MS = 60_000
/** More snapshots than this never wait, because each holds an old state in the database. */
const JOBS_MAX = 4
const PAUSE_MS_MAX = 1000
/** A node with older blocks is synchronising. Others have these snapshots already. */
const RECENT_MS = 600_000

export interface SnapshotMakerInit {
  /** Number of blocks between two snapshots. */
  readonly interval: number
  readonly thread: ThreadProgram
  readonly folder: string
  /** The folder of the database. */
  readonly path: string
  readonly cipher?: StoreCipher | undefined
}

export interface SnapshotMakerComponents {
  readonly chain: Pick<BlockStore, 'onCommit'>
  /** The state after the latest block. */
  readonly rows: Pick<TableStorage, 'select' | 'snapshot'>
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** The state after a block, which waits to be written. */
interface HeldState {
  readonly block: SnapshotOrder['block']
  readonly thread: Thread<SnapshotThread>
  /** Whether the thread has got the state before the next block. */
  readonly isOnThread: Promise<boolean>
  /** The same state on the thread of the group, which cannot come too late. */
  readonly view: StorageSnapshot | undefined
}

/**
 * Keeps the state after every `interval`-th block for new members. A large state skips some of them. Another thread writes
 * them. When a busy machine makes that thread miss a block, the thread of the group writes the snapshot in its stead, with pauses.
 */
export class SnapshotMaker implements SnapshotSource {
  readonly #init: SnapshotMakerInit
  readonly #components: SnapshotMakerComponents
  readonly #files: PieceFiles
  #snapshots: readonly StoredSnapshot[] = []
  /** The heights of the snapshots that were offered when the present downloads began, and the time of the last request. */
  #download: { readonly heights: readonly number[]; readonly atMs: number } | undefined
  /** The end of the queue of checks and writes. They never overlap, and never reject. */
  #work: Promise<void> = Promise.resolve()
  #checkedMs = -Infinity
  #thread: Thread<SnapshotThread> | undefined
  #jobs = 0
  #lastBlockMs = -Infinity
  #end: (() => void) | undefined

  constructor(init: SnapshotMakerInit, components: SnapshotMakerComponents) {
    this.#init = init
    this.#components = components
    this.#files = new PieceFiles(init.folder, init.cipher, this.#onDamage)
  }

  readonly #onDamage: OnDamage = (file, reason) => {
    this.#checkedMs = -Infinity
    const text = 'A file of the snapshots is damaged, and is removed; the next snapshot replaces it'
    this.#components.logger.warn(text, { file, reason })
  }

  /** Resolves when the stored snapshots are checked and offered. */
  start(): Promise<void> {
    this.#end = this.#components.chain.onCommit((event) => this.#onCommit(event))
    return this.#inTurn(() => this.#check())
  }

  async stop(): Promise<void> {
    this.#end?.()
    this.#end = undefined
    await this.#endThread()
    await this.#work
  }

  points(): readonly SnapshotPoint[] {
    return this.#snapshots.map(({ point }) => point)
  }

  async piece(hash: HashText): Promise<Uint8Array | undefined> {
    const piece = await this.#files.read(hash)
    const atMs = this.#components.clock.nowMs()
    if (piece !== undefined) {
      const latest = this.points().slice(0, KEPT)
      this.#download = { heights: this.#downloaded() ?? latest.map(({ height }) => height), atMs }
    } else if (Math.abs(atMs - this.#checkedMs) > CHECK_REST_MS) {
      this.#checkedMs = atMs
      void this.#inTurn(() => this.#check())
    }
    return piece
  }

  #downloaded(): readonly number[] | undefined {
    const { heights, atMs = -Infinity } = this.#download ?? {}
    return this.#components.clock.nowMs() - atMs < DOWNLOAD_PAUSE_MS ? heights : undefined
  }

  #inTurn(job: () => Promise<void>): Promise<void> {
    return (this.#work = this.#work.then(job))
  }

  async #check(): Promise<void> {
    this.#snapshots = await this.#files.check()
  }

  #onCommit({ block, hash }: BlockCommitted): void {
    const { interval } = this.#init
    const { number } = block.header
    const blockMs = Number(block.header.timestamp)
    const missing = (interval - (number % interval)) % interval
    // A short pause between two blocks is no pace, so it counts as a tenth of a second.
    const paceMs = Math.max(100, blockMs - this.#lastBlockMs)
    this.#lastBlockMs = blockMs
    if (missing > LEAD_BLOCKS && missing * paceMs > LEAD_MS) return
    const { clock, logger, rows } = this.#components
    if (clock.nowMs() - blockMs > RECENT_MS) return
    const thread = (this.#thread ??= this.#startThread())
    if (missing > 0) return
    if (!isSnapshotDue(chainSizeOf(rows, number), interval)) {
      logger.info('No snapshot: little of the state has changed since the last one', { number })
      void this.#endIdleThread()
      return
    }
    const isOnThread = thread.call('hold', number).catch(() => false)
    const held = { block: { height: number, hash: toHex(hash) }, thread, isOnThread }
    const view = this.#viewOf(number)
    this.#jobs += 1
    void this.#inTurn(() => this.#make({ ...held, view }))
  }

  #viewOf(number: number): StorageSnapshot | undefined {
    const { rows, logger } = this.#components
    try {
      return rows.snapshot?.()
    } catch (error) {
      logger.info('The state for a snapshot cannot be held', { number, reason: messageOf(error) })
      return undefined
    }
  }

  #startThread(): Thread<SnapshotThread> {
    const { thread, folder } = this.#init
    const { timers, logger } = this.#components
    const job: SnapshotJob = { type: 'snapshots', folder }
    const onLost = ({ message }: Error): void => {
      this.#thread = undefined
      logger.warn('The thread for snapshots has failed', { reason: message })
    }
    return new Thread({
      entry: thread.entry,
      name: 'snapshots',
      data: { ...thread.data, role: 'job', job },
      timers,
      onLost,
    })
  }

  async #make(held: HeldState): Promise<void> {
    const { logger } = this.#components
    const number = held.block.height
    try {
      if (this.#jobs > JOBS_MAX) throw new RangeError('later snapshots wait, which replace it')
      await this.#check()
      const [latest] = this.#snapshots
      // Snapshots of this or later blocks are left from blocks that the database has lost.
      const isEarlier = latest !== undefined && latest.point.height < number
      const known = isEarlier ? completeHeadersOf(latest) : []
      const { digest } = await this.#write(held, { block: held.block, known })
      const downloaded = this.#downloaded() ?? []
      this.#snapshots = (await this.#files.check())
        .filter(({ point }) => point.height <= number)
        .filter(({ point }, at) => at < KEPT || downloaded.includes(point.height))
      await this.#files.keepOnly(this.#snapshots)
      logger.info('Snapshot for new members complete', { number, digest })
    } catch (error) {
      const level = this.#end === undefined ? 'info' : 'warn'
      logger.log(level, 'No snapshot', { number, reason: messageOf(error) })
    }
    await Promise.allSettled([held.view?.close(), held.thread.call('release', number)])
    this.#jobs -= 1
    await this.#endIdleThread()
  }

  async #write(
    { thread, isOnThread, view }: HeldState,
    order: SnapshotOrder,
  ): Promise<SnapshotPoint> {
    const { clock, timers, logger } = this.#components
    const number = order.block.height
    if (await isOnThread) {
      const { point, damaged } = await thread.call('write', order)
      for (const [file, reason] of damaged) this.#onDamage(file, reason)
      return point
    }
    if (view?.committedBlock() !== number) throw new RangeError('the next block came too early')
    let resumedMs = clock.nowMs()
    const pause = async (): Promise<void> => {
      if (this.#end === undefined) throw new RangeError('the group is stopping')
      await sleep(timers, Math.min(Math.max(0, clock.nowMs() - resumedMs), PAUSE_MS_MAX))
      resumedMs = clock.nowMs()
    }
    await pause()
    logger.info('The thread for snapshots was late: the group writes this one itself', { number })
    return writeView(view, order, { ...this.#init, onDamage: this.#onDamage, pause })
  }

  async #endIdleThread(): Promise<void> {
    // With a short interval, the thread is needed again at once.
    if (this.#jobs === 0 && this.#init.interval > LEAD_BLOCKS) await this.#endThread()
  }

  async #endThread(): Promise<void> {
    const thread = this.#thread
    this.#thread = undefined
    await thread?.stop()
  }
}
