import { type Clock, type Logger, messageOf, type Timers, toHex } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { SnapshotPoint, SnapshotSource } from '@bcos-ts/ledger/internal'
import type { HashText } from '@bcos-ts/protocol'
import type { BlockCommitted, BlockStore, TableStorage } from '@bcos-ts/protocol/internal/ports'
import type { BackupCipher } from '@bcos-ts/storage-crud/backup'
import type { ThreadProgram } from '../thread-program.ts'
import { PieceFiles } from './piece-files.ts'
import type { SnapshotJob, SnapshotThread } from './serve-snapshots.ts'
import { chainSizeOf, isSnapshotDue } from './snapshot-pace.ts'

/** The thread starts this number of blocks before it is needed. */
const LEAD_BLOCKS = 20
/** A node with older blocks is synchronising. Others have these snapshots already. */
const RECENT_MS = 600_000

export interface SnapshotMakerInit {
  /** Number of blocks between two snapshots. */
  readonly interval: number
  readonly thread: ThreadProgram
  readonly folder: string
  readonly cipher?: BackupCipher | undefined
}

export interface SnapshotMakerComponents {
  readonly chain: Pick<BlockStore, 'onCommit'>
  /** The state after the latest block. Without it, no interval is skipped. */
  readonly rows?: Pick<TableStorage, 'select'> | undefined
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** Keeps the state after every `interval`-th block for new members. A large state skips some of them. */
export class SnapshotMaker implements SnapshotSource {
  readonly #init: SnapshotMakerInit
  readonly #components: SnapshotMakerComponents
  readonly #files: PieceFiles
  #points: readonly SnapshotPoint[] = []
  #thread: Thread<SnapshotThread> | undefined
  #jobs = 0
  #end = (): void => {}

  constructor(init: SnapshotMakerInit, components: SnapshotMakerComponents) {
    this.#init = init
    this.#components = components
    this.#files = new PieceFiles(init.folder, init.cipher)
  }

  start(): void {
    this.#points = this.#files.points()
    this.#end = this.#components.chain.onCommit((event) => this.#onCommit(event))
  }

  async stop(): Promise<void> {
    this.#end()
    await this.#endThread()
  }

  points(): readonly SnapshotPoint[] {
    return this.#points
  }

  piece(hash: HashText): Promise<Uint8Array | undefined> {
    return this.#files.read(hash)
  }

  #onCommit({ block, hash }: BlockCommitted): void {
    const { interval } = this.#init
    const { number, timestamp } = block.header
    const missing = (interval - (number % interval)) % interval
    if (missing > LEAD_BLOCKS) return
    const { clock, logger, rows } = this.#components
    if (clock.nowMs() - Number(timestamp) > RECENT_MS) return
    this.#thread ??= this.#startThread()
    if (missing > 0) return
    if (rows !== undefined && !isSnapshotDue(chainSizeOf(rows, number), interval)) {
      logger.info('No snapshot: little of the state has changed since the last one', { number })
      void this.#endIdleThread()
      return
    }
    if (!this.#thread.isReady) {
      logger.info('No snapshot: its thread has not started yet', { number })
      return
    }
    void this.#write(this.#thread, { height: number, hash: toHex(hash) })
  }

  #startThread(): Thread<SnapshotThread> {
    const { thread, folder } = this.#init
    const { timers, logger } = this.#components
    const job: SnapshotJob = { type: 'snapshots', folder }
    const onLost = ({ message }: Error): void => {
      this.#thread = undefined
      logger.warn('No snapshot: its thread failed', { reason: message })
    }
    return new Thread({
      entry: thread.entry,
      name: 'snapshots',
      data: { ...thread.data, role: 'job', job },
      timers,
      onLost,
    })
  }

  async #write(
    thread: Thread<SnapshotThread>,
    block: Omit<SnapshotPoint, 'digest'>,
  ): Promise<void> {
    const { logger } = this.#components
    const number = block.height
    this.#jobs += 1
    try {
      const { digest } = await thread.call('write', block)
      this.#points = this.#files.points()
      logger.info('Snapshot for new members complete', { number, digest })
    } catch (error) {
      logger.info('No snapshot', { number, reason: messageOf(error) })
    }
    this.#jobs -= 1
    await this.#endIdleThread()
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
