/**
 * Executes a chain again beside its node, for the blocks that its history of state lacks: after the takeover by a standby,
 * a restore or a snapshot.
 * @module
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import {
  equalBytes,
  isBcosError,
  type Logger,
  messageOf,
  silentLogger,
} from '@bcos-ts/common/internal'
import type { Block } from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  BlockStore,
  ChangedRow,
  StoreCipher,
  TableStorage,
} from '@bcos-ts/protocol/ports'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { type StorageWithHistory, withHistory } from '@bcos-ts/storage-crud/history'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { IndexUnavailableError } from '../errors.ts'
import { REBUILD } from '../lists/gaps.ts'

/** How a chain is executed again, and where. */
export interface ReplayInit {
  /** A folder of its own, which is removed afterwards. It needs as much space as the group. */
  readonly path: string
  readonly cipher?: StoreCipher | undefined
  /** A chain with more blocks and transactions together is not executed again. */
  readonly sizeMax: number
  /** Writes block 0 into an empty storage. */
  readonly openChain: (
    storage: TableStorage,
  ) => Promise<{ readonly store: BlockStore; readonly executor: BlockExecutor }>
  readonly logger?: Logger | undefined
}

/** What only the execution of a block shows. `undefined` is unknown. */
export interface BlockEffects {
  readonly rows: readonly ChangedRow[] | undefined
  readonly notes: string | undefined
}

/** The chain that is executed. */
interface Original {
  size(): number
  /** With known senders. */
  read(number: number): Promise<{ readonly block: Block; readonly hash: Uint8Array }>
  /** Runs work, and then leaves time to the chain. */
  paced<T>(work: () => T): Promise<Awaited<T>>
}

type Copy = Awaited<ReturnType<ReplayInit['openChain']>>

export class Replay {
  readonly #init: ReplayInit
  readonly #original: Original
  readonly #logger: Logger
  #storage: StorageWithHistory | undefined
  #copy: Copy | undefined
  #running: Promise<unknown> = Promise.resolve()
  /** Ends the work, and refuses more. */
  isStopped = false
  #hasGivenUp = false
  /** A process that was killed leaves its folder. */
  #mayHaveFolder = true

  constructor(init: ReplayInit, original: Original) {
    this.#init = init
    this.#original = original
    this.#logger = init.logger ?? silentLogger
  }

  /** `undefined` when the chain cannot be executed again. Throws what reading it throws, and when it is stopped. */
  effectsOf(number: number): Promise<BlockEffects | undefined> {
    return this.#inTurn(() => this.#advance(number))
  }

  /** Removes the folder after the running work. A later request begins anew. */
  close(): Promise<void> {
    return this.#inTurn(() => this.#discard())
  }

  get #height(): number {
    return this.#copy?.store.height() ?? 0
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#running.then(work)
    this.#running = result.catch(() => {})
    return result
  }

  async #advance(number: number): Promise<BlockEffects | undefined> {
    if (this.#hasGivenUp) return undefined
    // An index goes back after a failed write.
    if (this.#height > number) await this.#discard()
    if (this.#copy === undefined && this.#original.size() > this.#init.sizeMax)
      return this.#giveUp(
        `the chain has ${this.#original.size()} blocks and transactions, more than index.replay_limit`,
      )
    for (let next = this.#height + 1; next <= number; next++) {
      if (this.isStopped) throw new IndexUnavailableError('it stops')
      const { block, hash } = await this.#original.read(next)
      try {
        const { store, executor } = (this.#copy ??= await this.#open())
        const executed = await this.#original.paced(() => executor.execute(block))
        if (!equalBytes(executed.hash, hash))
          return await this.#giveUp(`block ${next} has another result`)
        await store.commit(executed, block.signatures)
      } catch (error) {
        return this.#fail(error)
      }
    }
    return { rows: this.#storage?.rowChanges?.(number), notes: this.#storage?.notes?.(number) }
  }

  async #open(): Promise<Copy> {
    const { path, cipher, openChain } = this.#init
    await this.#discard()
    this.#logger.info('The history of state lacks blocks, so the index executes the chain again')
    this.#mayHaveFolder = true
    const rows = cachedStorage(createLevelStorage({ path: join(path, 'rows'), cipher }), {
      sharesRows: true,
    })
    const storage = withHistory(rows, { path: join(path, 'history'), blocks: 1, cipher })
    await storage.start()
    this.#storage = storage
    return openChain(storage)
  }

  /** A damaged copy is made again: the index reports the error, and asks once more. Other failures end the work. */
  async #fail(error: unknown): Promise<undefined> {
    if (!isBcosError(error, 'STORAGE_CORRUPT') && !isBcosError(error, 'STORAGE_DAMAGED'))
      return this.#giveUp(messageOf(error))
    await this.#discard()
    throw new IndexUnavailableError(`${this.#init.path} is damaged, and is made again`)
  }

  async #giveUp(reason: string): Promise<undefined> {
    this.#hasGivenUp = true
    this.#logger.warn('The index cannot execute the chain again; its answers name what they lack', {
      reason,
      remedy: REBUILD,
    })
    await this.#discard()
    return undefined
  }

  async #discard(): Promise<void> {
    const storage = this.#storage
    this.#storage = this.#copy = undefined
    await storage?.stop()
    if (this.#mayHaveFolder) await rm(this.#init.path, { recursive: true, force: true })
    this.#mayHaveFolder = false
  }
}
