/**
 * Parses uploaded payment lists on worker threads, so that a large or malicious file cannot stall the service's other
 * requests.
 * @module
 */
import { existsSync } from 'node:fs'
import { isBcosError, systemTimers } from '@bcos-ts/common'
import { KeyedQueue } from '@bcos-ts/common/internal'
import { findProgram } from '@bcos-ts/common/internal/files'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { Scope } from '../../chain/action.ts'
import { refuse } from '../../errors.ts'
import { listAssets, shownAsset } from '../../payments/balances.ts'
import type { GroupNames, Reading, readPayments } from './payments.ts'

const THREADS_MAX = 2
const DEADLINE_SECONDS = 120

type Upload = Parameters<typeof readPayments>[0]

export interface ListThread {
  read(upload: Upload): Promise<Reading>
}

export class ListReader {
  readonly #names: GroupNames
  readonly #program: URL | undefined
  readonly #queue = new KeyedQueue()

  /**
   * Files are read on the calling thread if `hasThreads` is false, as with a simulated clock, or if the thread's program is not
   * built.
   */
  constructor(scope: Scope, hasThreads: boolean) {
    const program = findProgram(() => new URL('./list-thread.js', import.meta.url))
    this.#program = hasThreads && program && existsSync(program) ? program : undefined
    this.#names = {
      group: async () => [await scope.group.name(), String(scope.group.number)],
      parties: () => scope.group.parties.list(),
      asset: async (name) => shownAsset(await scope.names.asset(name)),
      assets: async () => (await listAssets(scope)).items,
    }
  }

  /** Parses and checks an uploaded file. Throws `SERVICE_TOO_LARGE` for a file that needs too much time or memory. */
  async read(upload: Upload): Promise<Reading> {
    const entry = this.#program
    if (entry !== undefined)
      return this.#queue.run('', THREADS_MAX, () => this.#readOnThread(entry, upload))
    return (await import('./payments.ts')).readPayments(upload, this.#names)
  }

  async #readOnThread(entry: URL, upload: Upload): Promise<Reading> {
    const thread = new Thread<ListThread>({ entry, name: 'list', offers: this.#names })
    const cancel = systemTimers.after(1000 * DEADLINE_SECONDS, () => void thread.stop(0))
    try {
      await thread.opened()
      return await thread.call('read', upload).catch((error: unknown) => {
        if (!isBcosError(error, 'THREAD_ENDED')) throw error
        return refuse('costlyFile', { seconds: DEADLINE_SECONDS })
      })
    } finally {
      cancel()
      void thread.stop()
    }
  }
}
