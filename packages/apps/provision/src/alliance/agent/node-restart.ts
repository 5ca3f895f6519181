import { join } from 'node:path'
import { RefusedError } from '@bcos-ts/alliance/internal'
import { runScript } from '../keys/next-node.ts'

/**
 * Restarts the node on behalf of its agent. A restart can be cancelled, because `stop_all.sh` sees no node during one:
 * an agent that is shutting down must not then start the node again.
 */
export class NodeRestart {
  readonly #folder: string
  #running: Promise<void> | undefined
  #isCancelled = false

  constructor(nodeFolder: string) {
    this.#folder = nodeFolder
  }

  /** Stops the node, runs `change`, and starts the node again. Throws `ALLIANCE_REFUSED` after {@link cancel}. */
  around(change: () => Promise<void>): Promise<void> {
    return (this.#running = this.#restart(change))
  }

  /** Forbids further restarts. Resolves once a restart in progress has ended, leaving the node stopped. */
  async cancel(): Promise<void> {
    this.#isCancelled = true
    // Ignore the error here, because the caller of `around` receives it.
    await this.#running?.catch(() => {})
  }

  async #restart(change: () => Promise<void>): Promise<void> {
    this.#assertWanted()
    await runScript(join(this.#folder, 'stop.sh'))
    await change()
    this.#assertWanted()
    try {
      await runScript(join(this.#folder, 'start.sh'))
    } finally {
      if (this.#isCancelled) await runScript(join(this.#folder, 'stop.sh'))
    }
    this.#assertWanted()
  }

  #assertWanted(): void {
    if (this.#isCancelled)
      throw new RefusedError('the agent stops, and restarts the node at its own next start')
  }
}
