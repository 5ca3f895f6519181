/**
 * Finds blocks by their time.
 * @module
 */
import type { Client } from '../client/client.ts'

/** The timestamp of a block, in milliseconds. */
export const timeOfBlock = async (client: Client, block: number): Promise<number> =>
  Number((await client.getBlockHeaderByNumber(block)).timestamp)

/** The last block up to `highest` that is not later than this time, or 0. */
export async function lastBlockAt(client: Client, ms: number, highest: number): Promise<number> {
  let [low, high] = [0, highest]
  // Most searched times are recent, so the search steps back from the latest block in growing steps.
  for (let step = 1; low < high; step *= 4) {
    const probe = Math.max(high + 1 - step, Math.ceil((low + high) / 2))
    if ((await timeOfBlock(client, probe)) <= ms) low = probe
    else high = probe - 1
  }
  return low
}
