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
} from '@bcos-ts/common'
import { groupRegistryOf, readNodeFiles } from '@bcos-ts/node'
import { MEMBER_FOLDER, memberPath } from '@bcos-ts/shell/internal'
import { backUpAll, backUpKeys, type BackupTask, type NodeData } from './back-up.ts'
import { readBackupSettings } from './backup-settings.ts'
import { listFiles, loginsOf } from './folder-files.ts'

const CHECK_MS = 5000
const MINUTE_MS = 60_000
/** The pause after a complete backup is this many times its duration, unless the regular one is due earlier. */
const PAUSE_FACTOR = 20

/** What the regular backups of an organisation need. */
export interface ScheduleInit {
  readonly folder: string
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
  /** False on the twin that waits, because the other one writes the same backups. */
  readonly isActive: () => boolean
  /** Whether the node serves its groups. */
  readonly isNodeReady: () => boolean
  readonly open: () => Promise<NodeData>
}

/** A kind of backup, which runs when it is due or when its fingerprint has changed. */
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

/** The settings are read at each check, so backups that are set up later need no restart. A failure is logged, and tried again. */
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

  /** Starts what is due, and resolves when that has ended. */
  async check(): Promise<void> {
    const { folder, isActive, isNodeReady, open, clock } = this.#init
    // Times that were planned before the clock was set back may be years away.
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

/** The web console rewrites its files all the time, so they wait for the regular backup. A removed user or token must not wait. */
function fingerprintOfFiles(folder: string): string {
  const logins = loginsOf(folder)
  const files = [...listFiles(folder)].filter(
    ([path]) =>
      !path.startsWith(`${MEMBER_FOLDER.webConsole.path}/`) ||
      logins.has(path) ||
      logins.has(dirname(path)),
  )
  return files.map(([path, { size, mtimeMs }]) => `${path} ${size} ${mtimeMs}`).join('\n')
}

/** It changes with a new group, and with each new or erased document. */
function fingerprintOfData(folder: string): string {
  const registry = groupRegistryOf(readNodeFiles(memberPath(folder, 'config')))
  const timeOf = (id: number) =>
    statSync(join(registry.read(id).dataFolder, 'documents'), { throwIfNoEntry: false })?.mtimeMs
  return registry
    .ids()
    .map((id) => `${id} ${timeOf(id)}`)
    .join('\n')
}
