import { isBcosError, messageOf, type Startable, type Timers } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import { BackupFailedError } from '../errors.ts'
import type { ThreadProgram } from '../thread-program.ts'
import type { BackupJob, BackupThread } from './serve-backup.ts'

/** Reads backups of a running group in threads of their own, which exist as long as the backup. */
export class BackupThreads implements Startable {
  readonly #program: ThreadProgram
  readonly #timers: Timers
  readonly #running = new Set<Thread<BackupThread>>()

  constructor(program: ThreadProgram, timers: Timers) {
    this.#program = program
    this.#timers = timers
  }

  start(): void {}

  /** Ends running backups. Their readers get an error. */
  async stop(): Promise<void> {
    const threads = [...this.#running]
    this.#running.clear()
    await Promise.all(threads.map((thread) => thread.stop()))
  }

  /** Throws `NODE_BACKUP_FAILED`. */
  async *read(what: Omit<BackupJob, 'type'>): AsyncIterable<Uint8Array> {
    const { entry, data } = this.#program
    const job: BackupJob = { type: 'backup', ...what }
    const thread = new Thread<BackupThread>({
      entry,
      name: 'backup',
      data: { ...data, role: 'job', job },
      timers: this.#timers,
    })
    const ask = (): Promise<Uint8Array | string | undefined> => thread.call('next').catch(reasonOf)
    this.#running.add(thread)
    try {
      // The thread prepares the next part while this one is sent.
      for (let next = ask(); ;) {
        const answer = await next
        // A thread that closes has no next part either.
        const part = this.#running.has(thread) ? answer : 'its group was stopped'
        if (part === undefined) return
        if (typeof part === 'string') throw new BackupFailedError(job.groupId, part)
        next = ask()
        yield part
      }
    } finally {
      // The reader does not wait for the end of the thread.
      void thread.stop().then(() => this.#running.delete(thread))
    }
  }
}

const reasonOf = (error: unknown): string =>
  isBcosError(error) ? `${error.message} (${error.code})` : messageOf(error)
