/**
 * Starts an organisation's node, agent, web console and relay, and restarts them after a crash.
 * `start.sh` writes a pid file, and only `stop.sh` removes it. So a pid file without its process means a crash or a
 * failed start. No pid file means that a person, a command or the agent has stopped the process on purpose.
 * @module
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import {
  every,
  type Logger,
  messageOf,
  type Startable,
  type Timers,
} from '@bcos-ts/common/internal'
import { MEMBER_FOLDER } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import { filesOf } from '../alliance/settings.ts'

/** The processes that every member has: the folder and the pid file of each. */
export const PARTS: readonly (readonly [folder: string, pidFile: string])[] = [
  [MEMBER_FOLDER.node.path, 'node.pid'],
  [MEMBER_FOLDER.agent.path, 'agent.pid'],
]

/**
 * Processes that a member may have, and may gain while it is running: a recovery can add a key manager, and `--keep`
 * adds the web console or the relay.
 */
const OPTIONAL_PARTS: typeof PARTS = [
  ['key-manager', 'key-manager.pid'],
  [MEMBER_FOLDER.keptConsole.path, 'web.pid'],
  [MEMBER_FOLDER.keptRelay.path, 'relay.pid'],
]
const CHECK_MS = 2000
/**
 * How many checks in a row must find a process gone before it is restarted. One is not enough, because `stop.sh`
 * removes the pid file up to a second after the process ends.
 */
const CHECKS_MIN = 2
/** The longest pause before a restart, counted in checks. The pause doubles after each failed start. */
const CHECKS_MAX = 16

/**
 * Returns a supervisor for the organisation's processes. Its `start` returns at once, and retries failed starts in the
 * background. Its `stop` stops all processes.
 */
export function watchOrganisation(given: string, timers: Timers, logger: Logger): Startable {
  const folder = realpathSync(given)
  const watch = (parts: typeof PARTS): readonly ProcessWatcher[] =>
    parts.map(([part, pidFile]) => new ProcessWatcher(join(folder, part), pidFile, logger))
  const [optional, needed] = [watch(OPTIONAL_PARTS), watch(PARTS)]
  const watchers = [...optional, ...needed]
  let cancel: (() => void) | undefined
  return {
    start: () => {
      for (const watcher of [...optional.filter((one) => one.hasScript), ...needed])
        void watcher.launch()
      cancel = every(timers, CHECK_MS, () => {
        for (const watcher of watchers) if (watcher.hasScript) watcher.check()
      })
    },
    stop: async () => {
      cancel?.()
      await runScript(filesOf(folder).stopAll)
      // A start script that was still running may create its process after that stop. So wait for it, and stop again.
      const launches = watchers.flatMap(({ launching }) => launching ?? [])
      if (launches.length === 0) return
      await Promise.all(launches)
      await runScript(filesOf(folder).stopAll)
    },
  }
}

class ProcessWatcher {
  /** Set while `start.sh` is running. Resolves when it ends. */
  launching: Promise<void> | undefined
  readonly #folder: string
  readonly #pidFile: string
  readonly #logger: Logger
  #missed = 0
  #checksNeeded = CHECKS_MIN

  constructor(folder: string, pidFile: string, logger: Logger) {
    this.#folder = folder
    this.#pidFile = join(folder, pidFile)
    this.#logger = logger
  }

  get hasScript(): boolean {
    return existsSync(join(this.#folder, 'start.sh'))
  }

  check(): void {
    this.#missed = this.launching === undefined && this.#hasCrashed() ? this.#missed + 1 : 0
    if (this.#missed < this.#checksNeeded) return
    this.#logger.warn(`The process in ${this.#folder} has ended, and is started again`)
    void this.launch()
  }

  launch(): Promise<void> {
    this.launching = this.#runStart().finally(() => (this.launching = undefined))
    return this.launching
  }

  async #runStart(): Promise<void> {
    try {
      await runScript(join(this.#folder, 'start.sh'))
      this.#checksNeeded = CHECKS_MIN
    } catch (error) {
      this.#logger.warn(messageOf(error))
      this.#checksNeeded = Math.min(2 * this.#checksNeeded, CHECKS_MAX)
    }
  }

  #hasCrashed(): boolean {
    const pid = textOf(this.#pidFile)?.trim()
    return pid !== undefined && !isProcessOf(this.#folder, pid)
  }
}

/** Whether the process `pid` is running, and was started by the script in the folder `place`. */
export function isProcessOf(place: string, pid: string): boolean {
  // Check the command line too, because the id may have been reused by another program.
  if (existsSync('/proc/self'))
    return textOf(`/proc/${pid}/cmdline`)?.includes(`${place}/`) === true
  try {
    return process.kill(Number(pid), 0)
  } catch {
    // No process of this user has the id.
    return false
  }
}

function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    // The file does not exist, because its process has ended or was stopped.
    return undefined
  }
}
