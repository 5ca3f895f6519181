/**
 * Whether the answers of a node can be out of date. An idle group makes no blocks, so the age of a block tells nothing.
 * @module
 */
import { messageOf, sleep, type Timers } from '@bcos-ts/common/internal'
import type { Client } from '../client/client.ts'

/** The pauses in which a node can catch up with a block. A healthy node hears of a block shortly before it has it. */
const CATCH_UP_PAUSES_MS = [50, 150, 300, 500, 1000]

/** Gives a node or its index a moment to reach a block. Resolves with the height that `read` reports last. */
export async function heightSoon(
  block: number,
  read: () => Promise<number>,
  timers: Timers,
): Promise<number> {
  for (const pauseMs of CATCH_UP_PAUSES_MS) {
    const height = await read()
    if (height >= block) return height
    await sleep(timers, pauseMs)
  }
  return read()
}

/** A warning if the node is behind its group, or hears too few sealers to know that. */
export function whyOutdated(client: Client, timers: Timers): Promise<string | undefined> {
  // A failure is a warning too: a node that has left the group refuses the requests for its state, and still answers queries about its
  // past.
  return compareWithGroup(client, timers).catch(
    (error: unknown) =>
      `this answer may be out of date: the node does not report its state (${messageOf(error)})`,
  )
}

async function compareWithGroup(client: Client, timers: Timers): Promise<string | undefined> {
  const [status, sealers] = await Promise.all([client.getSyncStatus(), client.getSealerList()])
  const { nodeId, peers, blockNumber, knownHighestNumber: known } = status
  const height =
    known > blockNumber
      ? await heightSoon(known, () => client.getBlockNumber(), timers)
      : blockNumber
  const heard = sealers.filter(
    (id) => id === nodeId || peers.some((peer) => peer.nodeId === id),
  ).length
  // The node must hear half of the sealers, because the other half cannot make a block. Of two sealers it must hear both: one can have been
  // restored from a backup.
  const needed = Math.max(
    Math.ceil(sealers.length / 2),
    sealers.includes(nodeId) ? Math.min(2, sealers.length) : 0,
  )
  if (height >= known && heard >= needed) return undefined
  const cause =
    height < known
      ? `is behind its group, which has block ${known}`
      : `is cut off, and hears ${heard} of ${sealers.length} sealers`
  const { timestamp } = await client.getBlockHeaderByNumber(height)
  return `this answer may be out of date: the node ${cause}. Its last block is ${height} of ${new Date(Number(timestamp)).toJSON()}. Run "bcos-ts doctor"`
}
