/**
 * Finds the transactions to voted functions in the blocks of a group. Each block is searched once.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common'
import type { VotedFunction } from '@bcos-ts/node/internal'
import { errorCodeOf, ResultCode } from '@bcos-ts/protocol'
import type { Client } from '@bcos-ts/sdk'

const PAGE = 1000

/** A transaction that may be an open vote. */
export interface VoteTransaction {
  readonly hash: string
  /** Without `0x`. */
  readonly sender: string
  readonly block: number
  readonly index: number
}

/** A voted function with its selector on this chain, as `0x` text. */
export interface SelectedFunction extends VotedFunction {
  readonly selector: string
}

export interface Searched {
  /** The oldest first. */
  readonly found: readonly VoteTransaction[]
  /** The last block that was searched. */
  readonly upTo: number
}

/**
 * Searches at least the block `from`, and at most up to `to`. The index answers without sending the payments of a busy
 * group. Where it is off or behind, the receipts of one block are read.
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
      // A node that has joined by a snapshot lacks its older blocks. One that does not run the group fails here too.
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
