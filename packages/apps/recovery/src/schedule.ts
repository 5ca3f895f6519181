/**
 * Decides when the agent backs up: keys within seconds of a change, documents within about a minute, and blocks regularly.
 * @module
 */
import { statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import {
  type Clock,
  every,
  type Logger,
  messageOf,
  type Startable,
  type Timers,
} from '@bcos-ts/common/internal'
import { groupRegistryOf, readNodeFiles } from '@bcos-ts/node'
import { MEMBER_FOLDER, memberPath } from '@bcos-ts/shell/internal'
import { backUpAll, backUpKeys, type BackupTask, type NodeData } from './back-up.ts'
import { readBackupSettings } from './backup-settings.ts'
import { listFiles, loginsOf } from './folder-files.ts'

const CHECK_MS = 5000
const MINUTE_MS = 60_000
/**
 * After a complete backup, the next one waits this many times as long as it took, unless the regular backup is due
 * earlier. This limits the load that frequent changes cause.
 */
const PAUSE_FACTOR = 20

/** The dependencies of a {@link BackupSchedule}. */
export interface ScheduleInit {
  readonly folder: string
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
  /**
   * Returns false on a passive twin (the copy of the node at a second site), because the active twin writes the same
   * backups.
   */
  readonly isActive: () => boolean
  /** Whether the node serves its groups. */
  readonly isNodeReady: () => boolean
  readonly open: () => Promise<NodeData>
}

/**
 * The schedule of one kind of backup. It runs at `dueMs`, or from `earliestMs` on if the fingerprint of its files has
 * changed.
 */
interface Job {
  isBusy: boolean
  fingerprint: string | undefined
  earliestMs: number
  dueMs: number
  problem: string | undefined
}

const newJob = (): Job => ({
  isBusy: false,
  fingerprint: undefined,
  earliestMs: 0,
  dueMs: 0,
  problem: undefined,
})

/**
 * Runs a member's backups periodically. The settings are re-read at each check, so backups that are set up later need
 * no restart. A failed backup is logged and retried.
 */
export class BackupSchedule implements Startable {
  readonly #init: ScheduleInit
  readonly #keys = newJob()
  readonly #data = newJob()
  #checkedMs = 0
  #stop: (() => void) | undefined

  constructor(init: ScheduleInit) {
    this.#init = init
  }

  start(): void {
    this.#stop = every(this.#init.timers, CHECK_MS, () => void this.check())
  }

  stop(): void {
    this.#stop?.()
  }

  /** Runs the backups that are due, and resolves when they have ended. */
  async check(): Promise<void> {
    const { folder, isActive, isNodeReady, open, clock } = this.#init
    // If the clock was set back, the planned times may be years in the future, so make both backups due now.
    if (clock.nowMs() < this.#checkedMs) for (const job of [this.#keys, this.#data]) job.dueMs = 0
    this.#checkedMs = clock.nowMs()
    if (!isActive()) return
    await this.#run(this.#keys, 0, () => fingerprintOfFiles(folder), backUpKeys)
    if (isNodeReady())
      await this.#run(
        this.#data,
        PAUSE_FACTOR,
        () => fingerprintOfData(folder),
        (task) => backUpAll(task, open),
      )
  }

  async #run(
    job: Job,
    pauseFactor: number,
    fingerprintOf: () => string,
    work: (task: BackupTask) => Promise<unknown>,
  ): Promise<void> {
    const { folder, clock, logger } = this.#init
    const startMs = clock.nowMs()
    if (job.isBusy || (startMs < job.earliestMs && startMs < job.dueMs)) return
    job.isBusy = true
    try {
      const settings = readBackupSettings(folder)
      if (settings === undefined) return
      const fingerprint = `${settings.file.tag} ${fingerprintOf()}`
      if (fingerprint === job.fingerprint && startMs < job.dueMs) return
      await work({ folder, settings, clock })
      const endMs = clock.nowMs()
      const [earliestMs, dueMs] = [
        endMs + pauseFactor * (endMs - startMs),
        endMs + settings.everyMinutes * MINUTE_MS,
      ]
      if (job.problem !== undefined) logger.info('Backups work again')
      Object.assign(job, { fingerprint, earliestMs, dueMs, problem: undefined })
    } catch (error) {
      const [problem, retryMs] = [messageOf(error), clock.nowMs() + MINUTE_MS]
      if (problem !== job.problem) logger.warn(`The backup has failed: ${problem}`)
      Object.assign(job, { earliestMs: retryMs, dueMs: retryMs, problem })
    } finally {
      job.isBusy = false
    }
  }
}

/**
 * A string that changes when a key or setting changes. The web console's files are excluded, because it rewrites them
 * all the time. Its users and tokens are included, so that a removal is backed up at once.
 */
function fingerprintOfFiles(folder: string): string {
  const logins = loginsOf(folder)
  const files = [...listFiles(folder)].filter(([path]) => {
    const login = logins.get(path) ?? logins.get(dirname(path))
    return login === undefined
      ? !path.startsWith(`${MEMBER_FOLDER.webConsole.path}/`)
      : login !== 'alerts'
  })
  return files.map(([path, { size, mtimeMs }]) => `${path} ${size} ${mtimeMs}`).join('\n')
}

/** A string that changes when a group is added, or when a document is added or erased. */
function fingerprintOfData(folder: string): string {
  const registry = groupRegistryOf(readNodeFiles(memberPath(folder, 'config')))
  const timeOf = (id: number) =>
    statSync(join(registry.read(id).dataFolder, 'documents'), { throwIfNoEntry: false })?.mtimeMs
  return registry
    .ids()
    .map((id) => `${id} ${timeOf(id)}`)
    .join('\n')
}
