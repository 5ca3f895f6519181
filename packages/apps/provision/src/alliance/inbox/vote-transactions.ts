/**
 * Searches a group's blocks for transactions that call a function which needs a vote.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import type { VotedFunction } from '@bcos-ts/node/internal'
import { errorCodeOf, ResultCode } from '@bcos-ts/protocol/internal'
import type { Client } from '@bcos-ts/sdk'

const PAGE = 1000

/** A transaction that may be an open vote. */
export interface VoteTransaction {
  readonly hash: string
  /** The sender's address, without `0x`. */
  readonly sender: string
  readonly block: number
  readonly index: number
}

/** A function that needs a vote, with its selector on this chain in hexadecimal with `0x`. */
export interface SelectedFunction extends VotedFunction {
  readonly selector: string
}

export interface Searched {
  /** The transactions that were found, the oldest first. */
  readonly found: readonly VoteTransaction[]
  /** The last block that was searched. */
  readonly upTo: number
}

/**
 * Searches for votes from block `from` on, at most up to `to`. Prefers the node's index, which avoids downloading all
 * receipts of a busy group. If the index is off or behind, reads the receipts of block `from` only.
 */
export async function searchVotes(
  client: Client,
  functions: readonly SelectedFunction[],
  [from, to]: readonly [number, number],
): Promise<Searched> {
  const indexed = await searchIndex(client, functions, [from, to]).catch((error: unknown) => {
    if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
    return undefined
  })
  return indexed ?? { found: await searchBlock(client, functions, from), upTo: from }
}

async function searchIndex(
  { index }: Client,
  functions: readonly SelectedFunction[],
  [fromBlock, to]: readonly [number, number],
): Promise<Searched | undefined> {
  const toBlock = Math.min(to, (await index.status()).indexedBlock)
  if (toBlock < fromBlock) return undefined
  const found: VoteTransaction[] = []
  for (const { address, selector: method } of functions) {
    const filter = { contract: `0x${address}`, method, fromBlock, toBlock, limit: PAGE }
    let cursor: string | undefined
    do {
      const { items, next } = await index.transactions({ ...filter, outcome: 'success', cursor })
      for (const { transactionHash: hash, sender, blockNumber, transactionIndex } of items)
        found.push({ hash, sender: bareHex(sender), block: blockNumber, index: transactionIndex })
      cursor = next ?? undefined
    } while (cursor !== undefined)
  }
  return { found: found.toSorted((a, b) => a.block - b.block || a.index - b.index), upTo: toBlock }
}

async function searchBlock(
  client: Client,
  functions: readonly SelectedFunction[],
  block: number,
): Promise<readonly VoteTransaction[]> {
  const { receipts } = await client
    .getBatchReceiptsByBlockNumberAndRange(block)
    .catch(async (error: unknown) => {
      // Skip an old block that the node lacks because it started from a snapshot. If the node does not run the group at
      // all, `getBlockNumber` throws.
      if (!isBcosError(error, 'SDK_RPC_ERROR') || (await client.getBlockNumber()) <= block)
        throw error
      return { receipts: [] }
    })
  const addresses = new Set(functions.map(({ address }) => address))
  return receipts.flatMap(({ transactionHash: hash, transactionIndex: index, from, to, output }) =>
    addresses.has(bareHex(to)) && errorCodeOf(bareHex(to), output) === ResultCode.voteCounted
      ? { hash, sender: bareHex(from), block, index }
      : [],
  )
}
