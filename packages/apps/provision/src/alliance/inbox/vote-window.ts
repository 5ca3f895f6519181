/**
 * Finds the blocks whose votes can still count in a closed group. The chain cannot tell that, because a read-only call
 * has the time of the latest block, which is old in an idle group.
 * @module
 */
import { type Clock, isBcosError } from '@bcos-ts/common/internal'
import { VOTE_LIFETIME_BLOCKS } from '@bcos-ts/node/internal'
import { TIMED_VOTES_KEY, VOTE_LIFETIME_MS } from '@bcos-ts/protocol/internal/groups'
import type { Client } from '@bcos-ts/sdk'
import { timeOfBlock } from '@bcos-ts/sdk/internal'

export class VoteWindow {
  readonly #client: Client
  readonly #clock: Clock
  /** The result of the last search by time. The next one starts there, so it usually reads one header. */
  #known = { timeMs: 0, block: 0 }

  constructor(client: Client, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  /** The last block whose votes have all expired, in a group with this height. */
  async lastExpired(height: number): Promise<number> {
    const extensions = await this.#client.getExtensions()
    if (extensions['safe_rules_2']?.isOn !== true) return height - VOTE_LIFETIME_BLOCKS
    const oldestMs = this.#clock.nowMs() - VOTE_LIFETIME_MS
    const adoptedMs = Number(
      (await this.#client.getSystemConfigByKey(TIMED_VOTES_KEY)) || -Infinity,
    )
    if (adoptedMs < oldestMs) return this.#lastBlockAt(oldestMs - 1, height)
    // The votes that were open at the adoption count for seven days from then.
    return (await this.#lastBlockAt(adoptedMs, height)) - VOTE_LIFETIME_BLOCKS
  }

  async #lastBlockAt(timeMs: number, height: number): Promise<number> {
    let [low, high] = [this.#known.timeMs <= timeMs ? this.#known.block : 0, height]
    for (let step = 1; low < high; step *= 4) {
      const probe = Math.min(low + step, Math.ceil((low + high) / 2))
      if ((await this.#timeOf(probe)) <= timeMs) low = probe
      else high = probe - 1
    }
    this.#known = { timeMs, block: low }
    return low
  }

  /** A block that the node lacks, because it has started from a snapshot, counts as old. */
  #timeOf(block: number): Promise<number> {
    return timeOfBlock(this.#client, block).catch(async (error: unknown) => {
      // If the node does not run the group at all, `getBlockNumber` throws.
      if (!isBcosError(error, 'SDK_RPC_ERROR') || (await this.#client.getBlockNumber()) <= block)
        throw error
      return 0
    })
  }
}
