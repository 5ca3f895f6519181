/**
 * The background tasks of a member: opening its account in each new asset, publishing viewing keys, and ending expired
 * offers and collecting hidden income (`Tidying`). Each task waits in the queue of its account, as operations do.
 * @module
 */
import { every, type Logger, messageOf } from '@bcos-ts/common/internal'
import type { Connection } from './chain/connection.ts'
import { prepareMember, publishViewingKeys } from './chain/new-assets.ts'
import { Tidying } from './offers/tidying.ts'

const PERIOD_MS = 2000
/**
 * How often a group is checked even without a new block. Members' roles and account names are stored in group 1, so
 * changing them creates no block in the group that they concern.
 */
const RECHECK_MS = 30_000

interface GroupState {
  readonly done: Set<string>
  dueMs: number
  height?: number
  problem?: string
  tidying?: Tidying
}

export class Upkeep {
  readonly #connection: Connection
  readonly #logger: Logger
  readonly #isOnlySigner: () => boolean
  readonly #states = new Map<number, GroupState>()
  readonly #cancel: () => void
  #isRunning = false
  #isStopped = false

  /**
   * Starts the background tasks at once. `isOnlySigner` returns false while another process may run the service, and so
   * sign with the same accounts.
   */
  constructor(connection: Connection, logger: Logger, isOnlySigner: () => boolean) {
    this.#connection = connection
    this.#logger = logger
    this.#isOnlySigner = isOnlySigner
    this.#cancel = every(connection.timers, PERIOD_MS, () => void this.#pollAll())
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  async #pollAll(): Promise<void> {
    if (this.#isRunning) return
    this.#isRunning = true
    // The error is ignored here, because the agent already reports a node that does not answer.
    const numbers = await this.#connection.node.groups().catch(() => [])
    for (const number of numbers.filter((one) => one > 1)) {
      const state = this.#states.getOrInsert(number, { dueMs: 0, done: new Set() })
      await this.#prepare(number, state)
      await state.tidying
        ?.run(this.#isOnlySigner)
        .catch((error: unknown) =>
          this.#warn(`group ${number}: offers or income are not tidied yet: ${messageOf(error)}`),
        )
    }
    this.#isRunning = false
  }

  async #prepare(number: number, state: GroupState): Promise<void> {
    try {
      const group = await this.#connection.group(number)
      state.tidying ??= new Tidying(group)
      const isDue = group.clock.nowMs() >= state.dueMs
      if (!isDue && (await group.client.getBlockNumber()) === state.height) return
      const { indexedBlock } = await group.client.index.status()
      // Drop the cached list of members, so that it includes every member that appears in the blocks read below.
      this.#connection.refresh()
      await prepareMember(group, state.done, () => group.mayWrite())
      await publishViewingKeys(group, state.done)
      state.height = indexedBlock
      state.dueMs = group.clock.nowMs() + RECHECK_MS
    } catch (error) {
      const problem = `group ${number}: accounts in new assets are not opened yet: ${messageOf(error)}`
      const hasAnswered = state.height !== undefined || state.done.size > 0
      if (problem !== state.problem && hasAnswered) this.#warn(problem)
      state.problem = problem
    }
  }

  #warn(text: string): void {
    if (!this.#isStopped) this.#logger.warn(text)
  }
}
