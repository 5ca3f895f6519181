import {
  assert,
  type Logger,
  messageOf,
  type Startable,
  type Timers,
} from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { BlockStore, TableStorage } from '@bcos-ts/protocol/ports'
import type { LevelStorage } from '@bcos-ts/storage-crud/level'
import type { ThreadProgram } from '../thread-program.ts'
import { markNewFolder, noteFolder } from './archive-mark.ts'
import { noteArchiveProblem } from './archive-state.ts'
import { FILE_BLOCKS, hasFirstBlock, lastArchived } from './copy-blocks.ts'
import { openPlace } from './open-place.ts'
import type { ArchiveJob, ArchiveThread } from './serve-archive.ts'

const RETRY_MS = 60_000

export interface ArchiverInit extends Omit<ArchiveJob, 'type'> {
  /** The number of recent blocks that stay in the database, at least. */
  readonly keptBlocks: number
  readonly thread: ThreadProgram
  readonly dataFolder: string
  readonly settingsFile: string
}

export interface ArchiverComponents {
  readonly chain: Pick<BlockStore, 'onCommit' | 'height'>
  /** The rows as the database has them, without the archive. Only the embedded one has files to free. */
  readonly database: Pick<LevelStorage, 'select' | 'freeFiles'>
  /** The storage that the group writes, with its cache. */
  readonly storage: Pick<TableStorage, 'rewrite'>
  readonly timers: Timers
  readonly logger: Logger
}

/** The blocks in each file of a group that keeps this many. */
export const archiveStepOf = (keptBlocks: number): number => Math.min(keptBlocks, FILE_BLOCKS)

/**
 * Moves old blocks of a running group into its archive. Another thread writes a file, reads it back and compares it. Only
 * then do its blocks leave the database, so a kill at any moment loses none. A failure never stops the group.
 */
export class Archiver implements Startable {
  readonly #init: ArchiverInit
  readonly #components: ArchiverComponents
  /** The last block that has left the database; `undefined` until it has been looked up. */
  #last: number | undefined
  #thread: Thread<ArchiveThread> | undefined
  /** A stop does not wait for the mark, because the folder may hang. */
  #isMarked = false
  #work: Promise<void> | undefined
  #cancelRetry: (() => void) | undefined
  #unsubscribe: (() => void) | undefined

  constructor(init: ArchiverInit, components: ArchiverComponents) {
    this.#init = init
    this.#components = components
  }

  start(): void {
    noteArchiveProblem(this.#init.dataFolder, undefined)
    this.#unsubscribe = this.#components.chain.onCommit(() => this.#begin())
    void this.#mark({ mayCreate: true })
  }

  async stop(): Promise<void> {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
    this.#cancelRetry?.()
    await this.#thread?.stop()
    await this.#work
  }

  /** Only the start can create a folder, and only one that is new in the settings. */
  async #mark(rights: { readonly mayCreate: boolean }): Promise<void> {
    const { chain, database } = this.#components
    try {
      const target = openPlace(this.#init.place)
      if (lastArchived(database, chain.height()) === 0)
        await markNewFolder(target, this.#init, rights)
      else noteFolder(target, this.#init)
    } catch (error) {
      this.#retry(messageOf(error))
      return
    }
    if (this.#unsubscribe === undefined) return
    noteArchiveProblem(this.#init.dataFolder, undefined)
    this.#isMarked = true
    this.#begin()
  }

  #isDue(last: number): boolean {
    const { keptBlocks } = this.#init
    const due = last + archiveStepOf(keptBlocks) + keptBlocks
    return this.#unsubscribe !== undefined && this.#components.chain.height() >= due
  }

  #begin(): void {
    if (this.#work !== undefined || this.#cancelRetry !== undefined) return
    if (!this.#isMarked || !this.#isDue(this.#last ?? 0)) return
    this.#work = this.#run()
  }

  async #run(): Promise<void> {
    const failure = await this.#archive().catch((error: unknown) => messageOf(error))
    await this.#thread?.stop()
    ;[this.#thread, this.#work] = [undefined, undefined]
    if (failure !== undefined) this.#retry(failure)
    else if (this.#last !== undefined) this.#begin()
  }

  async #archive(): Promise<void> {
    const { chain, database, storage, logger } = this.#components
    assert(storage.rewrite !== undefined, 'the engine has declared that it can rewrite')
    if (this.#last === undefined && !hasFirstBlock(database)) return
    this.#last ??= lastArchived(database, chain.height())
    while (this.#isDue(this.#last)) {
      const first = this.#last + 1
      const range = { first, last: this.#last + archiveStepOf(this.#init.keptBlocks) }
      this.#thread ??= this.#startThread()
      for (const batch of await this.#thread.call('copy', range)) {
        if (this.#unsubscribe === undefined) return
        await storage.rewrite(batch)
        this.#last += batch.length
      }
      await database.freeFiles?.()
      noteArchiveProblem(this.#init.dataFolder, undefined)
      logger.info('Blocks have moved into the archive', { first, last: this.#last })
    }
  }

  #startThread(): Thread<ArchiveThread> {
    const { thread, groupId, place, self } = this.#init
    const job: ArchiveJob = { type: 'archive', groupId, place, self }
    const { timers } = this.#components
    const data = { ...thread.data, role: 'job', job }
    return new Thread({ entry: thread.entry, name: 'archive', data, timers })
  }

  #retry(reason: string): void {
    const { timers, logger } = this.#components
    this.#last = undefined
    if (this.#unsubscribe === undefined) return
    noteArchiveProblem(this.#init.dataFolder, reason)
    logger.warn('Old blocks cannot be archived, so they stay in the database for now', {
      reason,
    })
    this.#cancelRetry = timers.after(RETRY_MS, () => {
      this.#cancelRetry = undefined
      if (this.#isMarked) this.#begin()
      else void this.#mark({ mayCreate: false })
    })
  }
}
