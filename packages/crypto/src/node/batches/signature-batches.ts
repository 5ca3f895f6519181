import { concatBytes } from '@bcos-ts/common'
import { plannedCores, Thread } from '@bcos-ts/common/internal/threads'
import {
  batchArgument,
  type SignatureBatch,
  type SignedBatch,
  signedBatchArgument,
  type Signers,
} from '../../signature-batch.ts'
import { inlineSignatureBatches, type SignatureBatches } from '../../signature-batches.ts'
import type { BatchSuite } from '../../suite.ts'
import {
  type BatchWorker,
  computePart,
  inWholeVectors,
  type Part,
  type PartResult,
  partsOf,
  operationOf,
} from './part.ts'
import { type Operation, Sharing } from './sharing.ts'

/** Maximum number of signature threads. More would only wait for the thread that fills the batches. */
const THREADS_MAX = 8
/** Minimum size of a batch for other threads. For fewer signatures, waking a thread costs more than it saves. */
const SMALLEST_SHARED = 8
/**
 * From this number of cores on, the other threads get all work except single signatures, because the calling thread is then the bottleneck
 * of a node.
 */
const PIPELINE_CORES = 4

/** Options for the threads that share the verification of many signatures. */
export interface SignatureBatchesOptions {
  /** Threads in addition to this one. Default: one for every two planned cores, at most 8. */
  readonly threads?: number
  /** The cores to plan for. @default `BCOS_TS_CORES`, or all */
  readonly cores?: number | undefined
  /** The compiled `batch-worker.js`. Needed only when uncompiled sources run. */
  readonly workerFile?: URL
  /** A clock in milliseconds that never goes back. @default performance.now */
  readonly nowMs?: () => number
}

/**
 * Computes batches of signatures on the other cores of this machine. Each thread uses the suite of `createNodeSuites`
 * with the same name. This thread computes everything on machines with one core, for fewer than 8 signatures, before
 * the threads are ready, after they failed, and while the other cores are busy. With four planned cores or more, the
 * threads get all batches of two signatures or more, however busy the cores are.
 */
export function createSignatureBatches(
  suite: BatchSuite,
  options: SignatureBatchesOptions = {},
): SignatureBatches {
  const { cores = plannedCores() } = options
  const threads = options.threads ?? Math.min(cores - 1, Math.ceil(cores / 2), THREADS_MAX)
  // A bundle in CommonJS does not know its address, so it cannot find the program of the threads.
  const hasProgram = options.workerFile !== undefined || URL.canParse(import.meta.url)
  if (threads === 0 || !hasProgram) return inlineSignatureBatches(suite)
  return new ThreadedBatches(suite, { ...options, threads }, cores >= PIPELINE_CORES)
}

/** A signature thread with its queue, which keeps it working while its parent executes a block. */
interface PooledThread {
  readonly thread: Thread<BatchWorker>
  /** Number of signatures in the queue of the thread. */
  load: number
  /** Number of all signatures that the thread has been given. */
  given: number
}

class ThreadedBatches implements SignatureBatches {
  readonly #suite: BatchSuite
  readonly #threads: readonly PooledThread[]
  /** Decides whether the other threads are worth using. `undefined` in a pipeline, which never takes work back from them. */
  readonly #sharing: Sharing | undefined
  readonly #nowMs: () => number

  constructor(
    suite: BatchSuite,
    options: SignatureBatchesOptions & { readonly threads: number },
    isPipeline: boolean,
  ) {
    this.#suite = suite
    // oxlint-disable-next-line no-restricted-properties -- the default of a parameter
    this.#nowMs = options.nowMs ?? (() => performance.now())
    this.#sharing = isPipeline ? undefined : new Sharing(this.#nowMs)
    const entry = options.workerFile ?? new URL('batch-worker.js', import.meta.url)
    this.#threads = Array.from({ length: options.threads }, (_, i) => ({
      // A thread needs no flags of the process. Some of them would load uncompiled sources.
      thread: new Thread({ entry, name: `signatures ${i + 1}`, data: suite.name, execArgv: [] }),
      load: 0,
      given: 0,
    }))
  }

  get threads(): number {
    return this.#threads.filter(({ thread }) => thread.isReady).length
  }

  get isSharing(): boolean {
    return this.#sharing?.isOn !== false && this.threads > 0
  }

  async recover(batch: SignatureBatch): Promise<Signers> {
    // The check also drops any public keys, with which the batch would be verified instead of recovered.
    batch = batchArgument(batch, this.#suite.signatureBytes)
    if (!this.#isShared(batch)) return this.recoverInline(batch)
    const results = await this.#share(batch)
    return {
      publicKeys: joined(results, 'publicKeys'),
      addresses: joined(results, 'addresses'),
      valid: joined(results, 'valid'),
    }
  }

  async verify(batch: SignedBatch): Promise<Uint8Array> {
    batch = signedBatchArgument(batch, this.#suite.signatureBytes)
    if (!this.#isShared(batch)) return this.verifyInline(batch)
    return joined(await this.#share(batch), 'valid')
  }

  recoverInline(batch: SignatureBatch): Signers {
    return this.#timed('recover', batch.count, () => this.#suite.recoverMany(batch))
  }

  verifyInline(batch: SignedBatch): Uint8Array {
    return this.#timed('verify', batch.count, () => this.#suite.verifyMany(batch))
  }

  async close(): Promise<void> {
    await Promise.all(this.#threads.map(async ({ thread }) => thread.stop()))
  }

  #isShared(batch: SignatureBatch | SignedBatch): boolean {
    if (this.#sharing === undefined) return batch.count > 1 && this.isSharing
    // Uses the first batches to measure the cost of a signature.
    return (
      batch.count >= SMALLEST_SHARED &&
      this.isSharing &&
      this.#sharing.isMeasured(operationOf(batch))
    )
  }

  #timed<T>(operation: Operation, count: number, run: () => T): T {
    if (count < SMALLEST_SHARED) return run()
    const startMs = this.#nowMs()
    const result = run()
    this.#sharing?.noteInline(operation, count, this.#nowMs() - startMs)
    return result
  }

  #share(batch: Part): Promise<readonly PartResult[]> {
    return Promise.all(partsOf(batch, this.threads, this.#suite).map((part) => this.#compute(part)))
  }

  async #compute(part: Part): Promise<PartResult> {
    const ready = this.#threads.filter(({ thread }) => thread.isReady)
    const [idlest] = ready.toSorted((a, b) => a.load - b.load || a.given - b.given)
    if (idlest === undefined) return computePart(part, this.#suite)
    idlest.load += part.count
    idlest.given += part.count
    const result = await idlest.thread.call('compute', part).catch(() => undefined)
    idlest.load -= part.count
    // The thread has failed or ended.
    if (result === undefined) return computePart(part, this.#suite)
    const operation = operationOf(part)
    // A part with invalid signatures is not measured. It takes longer, which would be mistaken for busy cores.
    const isTypical = operation === 'recover' || !result.valid.includes(0)
    // Parts that were queued before a pause must not extend it.
    if (isTypical && this.#sharing?.isOn === true)
      this.#sharing.noteShared(operation, inWholeVectors(part.count), result.spentMs)
    return result
  }
}

function joined(results: readonly PartResult[], field: keyof Signers): Uint8Array {
  const [first = new Uint8Array(), ...others] = results.map((one) => one[field] ?? new Uint8Array())
  return others.length === 0 ? first : concatBytes(first, ...others)
}
