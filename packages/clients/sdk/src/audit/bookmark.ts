/**
 * The position of a reader of news. It notices when a restore or another branch has replaced the blocks before it.
 *
 * Invariant: no block is read twice. Each block is later than its parent, so the reader has seen none that is later than its last one.
 * @module
 */
import type { Client } from '../client/client.ts'
import { lastBlockAt, timeOfBlock } from './block-times.ts'

const HASH_DIGITS = 12

/** The gap of the first page after blocks were replaced. */
export const REPLACED_BLOCKS: string =
  'the chain has replaced blocks before this cursor, so earlier messages may be undone, and others may be missing. Compare your books with "bcos-ts statement"'

/** What a reader stores between two pages. */
export interface Bookmark {
  readonly nextBlock: number
  /**
   * `HASH-TIME-REUSED`: the hash and time of the block before `nextBlock`, and the highest number that a replaced block had. A stored
   * bookmark can lack it.
   */
  readonly stamp?: string | undefined
}

interface Continuation {
  /** The first block of the next page; `Infinity` while the node lacks the last block that was read. */
  readonly fromBlock: number
  readonly gap: string | undefined
  /**
   * The id under which news of a block are sent. A receiver ignores an id that it knows, so news get another one where a replaced block had
   * the same number.
   */
  readonly idOf: (id: string, block: number) => Promise<string>
  /** The bookmark of a reader that has continued up to this block. */
  readonly after: (block: number) => Promise<Bookmark>
}

const hashOf = async (client: Client, block: number): Promise<string> =>
  (await client.getBlockHashByNumber(block)).slice(-HASH_DIGITS)

/** The bookmark of a reader that needs nothing up to this block. */
export async function bookmarkAfter(client: Client, block: number, reused = 0): Promise<Bookmark> {
  // The stamp of the genesis block has no hash and no time, because its time can be any number.
  if (block < 1) return { nextBlock: 1, stamp: `0-0-${reused}` }
  const { hash, timestamp } = await client.getBlockHeaderByNumber(block)
  return { nextBlock: block + 1, stamp: `${hash.slice(-HASH_DIGITS)}-${timestamp}-${reused}` }
}

/** Compares a bookmark with the chain, and finds the first block of the next page. */
export async function continueFrom(client: Client, bookmark: Bookmark): Promise<Continuation> {
  const { nextBlock, stamp } = bookmark
  const [last, height] = [nextBlock - 1, await client.getBlockNumber()]
  const [hash, time, before = 0] = stamp?.split('-') ?? []
  const isReplaced =
    stamp !== undefined &&
    Math.min(last, height) > 0 &&
    (last <= height
      ? (await hashOf(client, last)) !== hash
      : (await timeOfBlock(client, height)) > Number(time))
  const reused = Math.max(Number(before), isReplaced ? last : 0)
  const idOf = async (id: string, block: number): Promise<string> =>
    block > reused ? id : `${id}-${await hashOf(client, block)}`
  if (last > height && !isReplaced) {
    const gap = `the cursor follows block ${last}, but the chain of the node ends at block ${height}`
    return { fromBlock: Infinity, gap, idOf, after: async () => ({ nextBlock, stamp }) }
  }
  // If the chain has replaced block `last`, the reader has not seen the new block of that number, whatever its time is. So the search ends
  // before it.
  const read = isReplaced
    ? await lastBlockAt(client, Number(time), Math.min(last - 1, height))
    : last
  return {
    fromBlock: read + 1,
    gap: isReplaced ? REPLACED_BLOCKS : undefined,
    idOf,
    after: async (block) =>
      isReplaced || stamp === undefined || block > read
        ? bookmarkAfter(client, Math.max(block, read), reused)
        : { nextBlock, stamp },
  }
}
