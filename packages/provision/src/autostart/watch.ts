/**
 * Starts node, agent, web console and relay of an organisation, and starts them again after a crash.
 *
 * `start.sh` writes a file with the process id, and only `stop.sh` removes it. So a file without its process means a crash
 * or a failed start, and no file means that a person, a command or the agent has stopped the process on purpose.
 * @module
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { every, type Logger, messageOf, type Startable, type Timers } from '@bcos-ts/common'
import { MEMBER_FOLDER } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import { filesOf } from '../alliance/settings.ts'

/** The folders of the processes, and their files with the process id. */
export const PARTS: readonly (readonly [folder: string, pidFile: string])[] = [
  [MEMBER_FOLDER.node.path, 'node.pid'],
  [MEMBER_FOLDER.agent.path, 'agent.pid'],
]

/** A recovery may add a key manager, and `--keep` adds the console or the relay, also while the member runs. */
const OPTIONAL_PARTS: typeof PARTS = [
  ['key-manager', 'key-manager.pid'],
  [MEMBER_FOLDER.keptConsole.path, 'web.pid'],
  [MEMBER_FOLDER.keptRelay.path, 'relay.pid'],
]
const CHECK_MS = 2000
/** `stop.sh` removes the file up to a second after the end of the process, so one check proves nothing. */
const CHECKS_MIN = 2
/** The pause after each failed start is twice as long, up to this many checks. */
const CHECKS_MAX = 16

/** `start` returns at once, and a start that fails is repeated. `stop` stops all processes. */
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
      // A start that was under way may have created its process only now.
      const launches = watchers.flatMap(({ launching }) => launching ?? [])
      if (launches.length === 0) return
      await Promise.all(launches)
      await runScript(filesOf(folder).stopAll)
    },
  }
}

class ProcessWatcher {
  /** The run of `start.sh` that has not ended. */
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

/** Whether the process with this id was started by the script in `place`. */
export function isProcessOf(place: string, pid: string): boolean {
  // The id may belong to another process by now.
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
    // The file has gone with its process.
    return undefined
  }
}
