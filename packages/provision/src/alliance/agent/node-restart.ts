import { join } from 'node:path'
import { RefusedError } from '@bcos-ts/alliance'
import { runScript } from '../keys/next-node.ts'

/** Restarts the node for its agent. `stop_all.sh` finds no node meanwhile, so an agent that ends must not leave one running. */
export class NodeRestart {
  readonly #folder: string
  #running: Promise<void> | undefined
  #isCancelled = false

  constructor(nodeFolder: string) {
    this.#folder = nodeFolder
  }

  /** Makes a change while the node is stopped. Throws `ALLIANCE_REFUSED` after {@link cancel}. */
  around(change: () => Promise<void>): Promise<void> {
    return (this.#running = this.#restart(change))
  }

  /** Resolves when a restart that is under way has ended, and has left the node stopped. */
  async cancel(): Promise<void> {
    this.#isCancelled = true
    // The caller of the restart gets its error.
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
