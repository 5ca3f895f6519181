import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { SimulationEndedError } from '@bcos-ts/shell/internal'
import type { RunReport } from '../run/options.ts'
import type { SimulateOptions } from './setting.ts'

/** A larger young generation, because simulations create many short-lived objects. */
const NODE_FLAGS = ['--max-semi-space-size=32']

/** From the process: progress of a seed, or its result. */
export interface FromSeedProcess {
  readonly report: RunReport
  readonly isEnd: boolean
}

/** To the process: the shared settings come first. */
export type ToSeedProcess =
  | { readonly options: SimulateOptions }
  | { readonly seed: number }
  | { readonly isStopping: true }

/** A process that runs seeds one at a time. Ends with this process. */
export class SeedProcess {
  readonly #child: ChildProcess

  constructor(command: string, options: SimulateOptions) {
    this.#child = spawn(process.execPath, [...NODE_FLAGS, command, 'simulate-seeds'], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    this.#send({ options })
  }

  /** Throws `CLI_SIMULATION_ENDED`. */
  async run(seed: number, onProgress: (report: RunReport) => void): Promise<RunReport> {
    const aborter = new AbortController()
    const { signal } = aborter
    const ended = once(this.#child, 'exit', { signal }).then(() => {
      throw new SimulationEndedError(seed)
    })
    const reported = new Promise<RunReport>((resolve) => {
      this.#child.on('message', function listen(this: ChildProcess, message: FromSeedProcess) {
        if (!message.isEnd) return onProgress(message.report)
        this.off('message', listen)
        return resolve(message.report)
      })
    })
    if (!this.#child.connected) throw new SimulationEndedError(seed)
    this.#send({ seed })
    try {
      return await Promise.race([reported, ended])
    } finally {
      ended.catch(() => {})
      aborter.abort()
    }
  }

  stop(): void {
    if (this.#child.connected) this.#send({ isStopping: true })
  }

  end(): void {
    if (this.#child.connected) this.#child.disconnect()
  }

  #send(message: ToSeedProcess): void {
    this.#child.send(message)
  }
}
