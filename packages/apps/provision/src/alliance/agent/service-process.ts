/**
 * Runs the member's service as a child process of the agent, and restarts it when it ends. It is not a thread, because
 * a crash in native code or a full heap would then end the agent too.
 * @module
 */
import { type ChildProcess, spawn } from 'node:child_process'
import {
  HEAP_GROWTH,
  nodeEnvironment,
  YOUNG_ALONE,
} from '@bcos-ts/chain-builder/internal/process-options'
import {
  Backoff,
  type ChannelMessage,
  type Clock,
  type Logger,
  messageOf,
  monotonicClock,
  type Startable,
  systemTimers,
  WorkerChannel,
} from '@bcos-ts/common/internal'
import { removeServiceStatus, writeServiceStatus } from '../agent-status.ts'
import { keyBackupOf } from '../keys/key-backup.ts'

/** The pause before a restart. A process that has run for `maxMs` resets the backoff. */
const BACKOFF = { firstMs: 250, maxMs: 60_000 }
/**
 * Commands wait for the service's restart if the pause is at most this long. Otherwise they run the service themselves.
 */
const AWAITED_PAUSE_MS = 2000
/** How long to wait after SIGTERM before killing the service. Killing it is safe, because its journal survives that. */
const STOP_MS = 5000

/**
 * Supervises the service's process. That process writes to the agent's log, and exits when its IPC channel to the agent
 * closes.
 */
export class ServiceProcess implements Startable {
  readonly #folder: string
  readonly #args: readonly string[]
  readonly #logger: Logger
  readonly #clock: Clock
  #running: { readonly child: ChildProcess; readonly ending: Promise<string> } | undefined
  #cancelRestart: (() => void) | undefined
  readonly #backoff = new Backoff(BACKOFF)
  #isStopped = false

  /** `args` are the Node.js arguments that run the service of the member in `folder`. */
  constructor(
    folder: string,
    args: readonly string[],
    logger: Logger,
    clock: Clock = monotonicClock,
  ) {
    this.#folder = folder
    this.#args = args
    this.#logger = logger
    this.#clock = clock
  }

  start(): void {
    writeServiceStatus(this.#folder, { agentPid: process.pid })
    const startMs = this.#clock.nowMs()
    void this.#run()
      .catch((error: unknown) => `has not started: ${messageOf(error)}`)
      .then((ending) => this.#restartLater(ending, this.#clock.nowMs() - startMs))
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#cancelRestart?.()
    const { child, ending } = this.#running ?? {}
    child?.kill('SIGTERM')
    const cancel = systemTimers.after(STOP_MS, () => child?.kill('SIGKILL'))
    await ending?.catch(() => {})
    cancel()
    removeServiceStatus(this.#folder)
  }

  /** Spawns the service. Resolves when it exits, with a phrase for the log that says how. */
  async #run(): Promise<string> {
    const child = spawn(process.execPath, [HEAP_GROWTH, YOUNG_ALONE, ...this.#args], {
      env: nodeEnvironment(process.env),
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    // The empty callback ignores the error that occurs if the service has exited before this reply is sent.
    const post = (message: ChannelMessage): void => void child.send(message, () => {})
    const channel = new WorkerChannel(post, keyBackupOf(this.#folder))
    child.on('message', (message: ChannelMessage) => channel.receive(message))
    const ending = new Promise<string>((resolve, reject) => {
      child.on('error', reject)
      child.once('exit', (code, signal) =>
        resolve(signal === null ? `has ended with code ${code}` : `has ended by ${signal}`),
      )
    })
    this.#running = { child, ending }
    return ending
  }

  #restartLater(ending: string, ranMs: number): void {
    this.#running = undefined
    if (this.#isStopped) return
    if (ranMs >= BACKOFF.maxMs) this.#backoff.reset()
    const pauseMs = this.#backoff.next()
    this.#logger.warn(`The service ${ending}, and starts again in ${pauseMs / 1000} s`)
    const problem =
      pauseMs > AWAITED_PAUSE_MS ? `its process keeps failing, and ${ending}` : undefined
    writeServiceStatus(this.#folder, { agentPid: process.pid, problem })
    this.#cancelRestart = systemTimers.after(pauseMs, () => this.start())
  }
}
