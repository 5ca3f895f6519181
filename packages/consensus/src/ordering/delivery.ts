import { assert } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { Application } from './application.ts'
import { NO_RESULT, type Settle } from './awaited-values.ts'
import type { AppliedBatch, Submission } from './batch-log.ts'
import { costOf, MEMBER_BYTES_MAX } from './bundle.ts'
import type { Background } from './context.ts'
import type { MemberName } from './init.ts'
import type { KeptCalls } from './kept-calls.ts'
import { LogFormat, type LogState } from './log-state.ts'
import type { ResultChecksums } from './result-checksums.ts'

/**
 * The backlog of undelivered bytes at which a member stops proposing and fetching batches. At twice this size it stops
 * storing them.
 */
const BACKLOG_BYTES_MAX = MEMBER_BYTES_MAX
/** The memory that a queued batch needs in addition to its values. */
const BATCH_BYTES = 2048

/** The waiting callers of a submission: one item for each of its values, and then one for each of its votes. */
type Callers = readonly { readonly settle: Settle | undefined }[]

interface Step {
  readonly bytes: number
  run(): Promise<void> | void
}

interface Load {
  /** The last batch in the snapshot, and the state of the log after it. */
  readonly batch: number
  readonly state: LogState
  run(): Promise<void>
}

export interface DeliveryInit {
  readonly application: Application
  readonly kept: KeptCalls
  readonly checksums: ResultChecksums
  /** A new copy of the name by which the program knows a member. */
  readonly nameOf: (id: NodeId) => MemberName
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
  /** The format of snapshots that the group has agreed on, as of the values delivered so far. */
  snapshotFormat = 1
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

  /** Queues a batch for delivery. `callers` has an item for each submission of the batch. */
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
  afterwards(run: () => Promise<void> | void): void {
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
      this.position = load.state.position
      this.snapshotFormat = load.state.snapshotFormat
    }
    return { bytes: 0, run }
  }

  async #deliver(batch: AppliedBatch, callers: readonly Callers[]): Promise<void> {
    const { application, checksums, afterBatch } = this.#init
    const isNew = this.#isNew(batch)
    let { position } = batch.before
    for (const [at, submission] of batch.submissions.entries()) {
      const { values, metadata } = submission
      const own = callers[at]!
      const deliver = isNew ? this.#delivererOf(submission, batch) : () => NO_RESULT
      for (let i = 0; i < values.length; i++) {
        let result = deliver(i, position)
        // The result of a call with an idempotency key is always awaited, because it belongs to the state.
        if (result instanceof Promise && (application.isAwaited || metadata?.keys[i]?.length))
          result = await result
        if (isNew) {
          checksums.add(position, result)
          this.position = position + 1
        }
        own[i]?.settle?.(position, result)
        position++
      }
      for (const vote of own.slice(values.length)) vote.settle?.(position)
    }
    if (!isNew) return
    assert(position === batch.after.position, 'the orderer delivers every value of a batch')
    this.snapshotFormat = batch.after.snapshotFormat
    await afterBatch(batch)
  }

  /** Whether the application lacks the values of a batch. It has those of a batch that a loaded snapshot contains. */
  #isNew({ header, before }: AppliedBatch): boolean {
    if (header.number <= this.#loadedBatch) return false
    assert(before.position === this.position, 'the orderer delivers consecutive positions')
    return true
  }

  /** A function that delivers the value with an index, unless it repeats an idempotency key, and returns its result. */
  #delivererOf(
    { author, values, metadata }: Submission,
    { before: { members }, after }: AppliedBatch,
  ): (index: number, position: number) => unknown {
    const { application, kept, nameOf } = this.#init
    if (after.format >= LogFormat.lastingKeys) kept.upgrade()
    const name = author === undefined ? undefined : nameOf(author)
    const deliver = (index: number, position: number): unknown =>
      application.deliver(values[index]!, position, name)
    const publicKey = members.get(author ?? '')?.key
    if (publicKey === undefined || metadata === undefined) return deliver
    const voters = Array.from(members.values(), ({ key }) => key)
    const admit = kept.openBundle(publicKey, metadata, voters)
    return (index, position) => {
      const key = metadata.keys[index]
      if (!key?.length) return deliver(index, position)
      return admit(key, values[index]!, () => deliver(index, position))
    }
  }

  async #until(isTrue: () => boolean): Promise<void> {
    while (!isTrue()) await new Promise<void>((resolve) => void this.#waiting.push(resolve))
  }

  #notify(): void {
    for (const resolve of this.#waiting.splice(0)) resolve()
  }
}
