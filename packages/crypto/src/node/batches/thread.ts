import { Worker } from 'node:worker_threads'
import type { SuiteName } from '../../suite.ts'
import type { FromBatchWorker, ToBatchWorker } from './batch-worker.ts'
import type { Part, PartResult } from './part.ts'

/** Time for a thread to answer a part, or to end by itself. */
const STOP_MS = 2000

/** One thread of the pool. It has a queue, so it keeps working while its parent executes a block. */
export class Thread {
  readonly #worker: Worker
  readonly #ended: Promise<void>
  readonly #waiting: ((result: PartResult | undefined) => void)[] = []
  #state: 'starting' | 'ready' | 'ending' | 'dead' = 'starting'
  #load = 0

  constructor(file: URL, suite: SuiteName, number: number) {
    // The thread needs no flags of the process. Some of them would load uncompiled sources.
    this.#worker = new Worker(file, {
      workerData: suite,
      name: `signatures ${number}`,
      execArgv: [],
    })
    this.#worker.on('message', (message: FromBatchWorker) => {
      if (message !== 'ready') this.#waiting.shift()?.(message)
      else if (this.#state === 'starting') this.#state = 'ready'
    })
    // An exit event follows every error. Without a listener the error would end the process.
    this.#worker.on('error', () => {})
    this.#ended = new Promise((resolve) => {
      this.#worker.on('exit', () => {
        this.#state = 'dead'
        for (const settle of this.#waiting.splice(0)) settle(undefined)
        resolve()
      })
    })
    this.#worker.unref()
  }

  get isReady(): boolean {
    return this.#state === 'ready'
  }

  /** Signatures in its queue. */
  get load(): number {
    return this.#load
  }

  /** `undefined` when the thread has ended without an answer. */
  async compute(part: Part): Promise<PartResult | undefined> {
    if (!this.isReady) return undefined
    // Keeps the process alive while a caller waits.
    if (this.#load === 0) this.#worker.ref()
    this.#load += part.count
    const result = await new Promise<PartResult | undefined>((resolve) => {
      this.#waiting.push(resolve)
      this.#send(part)
    })
    this.#load -= part.count
    if (this.#load === 0 && this.isReady) this.#worker.unref()
    return result
  }

  /** Native code may be running in it, so it ends by itself after its queue. */
  async stop(): Promise<void> {
    if (this.#state === 'dead') return
    this.#state = 'ending'
    this.#worker.ref()
    this.#send('end')
    const timer = setTimeout(() => void this.#worker.terminate(), STOP_MS)
    this.#worker.on('message', () => timer.refresh())
    await this.#ended
    clearTimeout(timer)
  }

  #send(message: ToBatchWorker): void {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
    this.#worker.postMessage(message)
  }
}
