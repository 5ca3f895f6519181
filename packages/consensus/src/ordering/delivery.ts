import type { Application } from './application.ts'
import type { Settle } from './awaited-values.ts'
import type { AppliedBatch } from './batch-log.ts'
import { costOf, MEMBER_BYTES_MAX } from './bundle.ts'
import type { Background } from './context.ts'

/**
 * The backlog of undelivered bytes at which a member stops proposing and fetching batches. At twice this size it stops
 * storing them.
 */
const BACKLOG_BYTES_MAX = MEMBER_BYTES_MAX
/** The memory that a queued batch needs in addition to its values. */
const BATCH_BYTES = 2048

/** The calls of `order` that wait for the values of a submission, and then those for its votes. */
type Callers = readonly { readonly settle: Settle | undefined }[]

interface Step {
  readonly bytes: number
  run(): Promise<void> | void
}

interface Load {
  /** The last batch and the number of values in the snapshot. */
  readonly batch: number
  readonly position: number
  run(): Promise<void>
}

export interface DeliveryInit {
  readonly application: Application
  readonly background: Background
  /** Called when the application has all values of a batch. Delivery waits until the promise resolves. */
  readonly afterBatch: (batch: AppliedBatch) => Promise<void>
}

/**
 * Gives stored batches and snapshots to the application. It runs beside the engine, which a slow application would
 * stall.
 */
export class Delivery {
  /** The number of values that the state of the application contains. */
  position = 0
  /** Set when the stored snapshot is damaged. Nothing is delivered until another one is loaded. */
  lacksState = false
  readonly #init: DeliveryInit
  readonly #steps: Step[] = []
  /** The snapshot to load before the next step. Queued values that the snapshot contains are not delivered. */
  #load: Load | undefined
  #loadedBatch = 0
  #bytes = 0
  #isPaused = false
  #isRunning = false
  readonly #waiting: (() => void)[] = []

  constructor(init: DeliveryInit) {
    this.#init = init
  }

  get isBehind(): boolean {
    return this.#bytes >= BACKLOG_BYTES_MAX
  }

  /** `callers` has an item for each submission of the batch. */
  addBatch(batch: AppliedBatch, callers: readonly Callers[]): void {
    let bytes = BATCH_BYTES
    for (const { values } of batch.submissions) for (const value of values) bytes += costOf(value)
    this.#add({ bytes, run: () => this.#deliver(batch, callers) })
  }

  addSnapshot(load: Load): void {
    this.#load = load
    this.lacksState = false
    this.#run()
  }

  /** Calls `run` when all batches and snapshots queued before it are delivered. */
  afterwards(run: () => void): void {
    this.#add({ bytes: 0, run })
  }

  /** Stops delivery after the current batch. */
  pause(): void {
    this.#isPaused = true
    this.#notify()
  }

  resume(): void {
    this.#isPaused = false
    this.#run()
  }

  /** Resolves when nothing more can be delivered now. */
  idle(): Promise<void> {
    return this.#until(() => !this.#isRunning)
  }

  /** Resolves when the backlog has room for another batch, or delivery is paused. */
  room(): Promise<void> {
    return this.#until(() => this.#isPaused || this.#bytes < 2 * BACKLOG_BYTES_MAX)
  }

  #add(step: Step): void {
    this.#steps.push(step)
    this.#bytes += step.bytes
    this.#run()
  }

  #run(): void {
    if (this.#isRunning) return
    this.#isRunning = true
    this.#init.background('delivering values', async () => {
      try {
        for (let step; (step = this.#next());) {
          await step.run()
          this.#bytes -= step.bytes
          this.#notify()
        }
      } catch (error) {
        // No value may follow one that was not delivered.
        this.#isPaused = true
        throw error
      } finally {
        this.#isRunning = false
        this.#notify()
      }
    })
  }

  #next(): Step | undefined {
    const load = this.#load
    if (this.#isPaused || this.lacksState) return undefined
    if (load === undefined) return this.#steps.shift()
    this.#load = undefined
    const run = async (): Promise<void> => {
      await load.run()
      this.#loadedBatch = load.batch
      this.position = load.position
    }
    return { bytes: 0, run }
  }

  async #deliver(batch: AppliedBatch, callers: readonly Callers[]): Promise<void> {
    const { application, afterBatch } = this.#init
    const isNew = batch.header.number > this.#loadedBatch
    let { position } = batch.before
    for (const [at, { values }] of batch.submissions.entries()) {
      const own = callers[at]!
      for (let i = 0; i < values.length; i++) {
        const pending = isNew ? application.deliver(values[i]!, position) : undefined
        if (pending !== undefined) await pending
        if (isNew) this.position = position + 1
        own[i]?.settle?.(position)
        position++
      }
      for (const vote of own.slice(values.length)) vote.settle?.(position)
    }
    if (isNew) await afterBatch(batch)
  }

  async #until(isTrue: () => boolean): Promise<void> {
    while (!isTrue()) await new Promise<void>((resolve) => void this.#waiting.push(resolve))
  }

  #notify(): void {
    for (const resolve of this.#waiting.splice(0)) resolve()
  }
}
