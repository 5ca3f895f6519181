/**
 * Methods that read blocks, transactions and receipts.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { quantity } from '../views/format.ts'
import { listingOf, openListing } from './block-listing.ts'
import type { Context, EthereumMethod, Methods, Params } from './context.ts'
import { refused } from './errors.ts'
import {
  type BlockHead,
  type ListedBlock,
  listedBlock,
  type ListedTransaction,
  withSenders,
} from './listed-block.ts'
import { findBlock, isHeadTag, readFlag, readHash, readQuantity } from './params.ts'
import { isListedPending } from './pool.ts'
import { blockView, minedView, pendingView, receiptView } from './views.ts'

type BlockReader = (
  context: Context,
  number: number,
  second: JsonValue | undefined,
) => JsonValue | Promise<JsonValue>

/** Makes a method whose first parameter names a block. An unknown block gives `null`. */
function byNumber(read: BlockReader): EthereumMethod['run'] {
  return (context, [given, second]) => {
    const number = findBlock(context.group.chain, given)
    return number === undefined ? null : read(context, number, second)
  }
}

/**
 * Runs `read` after asking an idle group for a recent block, because tools take the current time from the latest block. The blocks that a
 * client can cause are limited for each method separately, so polling one method does not use up the limit of another.
 */
function whenRecent(
  { group, client = '' }: Context,
  method: string,
  read: () => JsonValue | Promise<JsonValue>,
): JsonValue | Promise<JsonValue> {
  return group.wantBlock?.(`${method} ${client}`)?.then(read) ?? read()
}

function byHash(read: BlockReader): EthereumMethod['run'] {
  const method = byNumber(read)
  return (context, [hash, second]) => method(context, [`0x${readHash(hash, 'block hash')}`, second])
}

/** Finds a transaction and its block by hash. `undefined` for a transaction that is in no block, or not listed. */
export function findMined(
  context: Context,
  hash: HashText,
): readonly [BlockHead, ListedTransaction] | undefined {
  const mined = minedOrWaiting(context, hash)
  if (mined === undefined) return undefined
  const block = openListing(context, mined.blockNumber)
  const one = block.atPosition(mined.index, mined.transaction)
  return one && [block, one]
}

/**
 * Looks up a transaction in the chain. A node that still downloads old blocks cannot say that a transaction is in no block, and throws
 * unless the transaction waits in its pool.
 */
function minedOrWaiting({ group: { chain, pool } }: Context, hash: HashText) {
  try {
    return chain.transaction(hash)
  } catch (error) {
    if (pool.has(hash)) return undefined
    throw error
  }
}

/** Decodes a block, recovers its senders and builds its view, with pauses for the chain in between. */
async function viewOfWhole(
  context: Context,
  number: number,
  view: (block: ListedBlock) => JsonValue,
): Promise<JsonValue> {
  const { turns, group } = context
  const found = await turns.runOnBlock(group, number, () => listedBlock(context, number))
  await withSenders(context, found)
  return turns.runOnBlock(group, number, () => view(found))
}

const block: BlockReader = (context, number, full) => {
  if (!readFlag(full, 'second parameter')) {
    // A block of a national chain is read whole, because its bloom needs all of it anyway.
    const listing =
      context.suite.name === 'standard'
        ? openListing(context, number)
        : listingOf(context, listedBlock(context, number))
    const hashes = listing.hashes().map((hash) => `0x${hash}`)
    return blockView(context, listing, hashes)
  }
  return viewOfWhole(context, number, (found) => {
    const views = found.transactions.map((one) => minedView(found, one, context.suite))
    return blockView(context, listingOf(context, found), views)
  })
}

const count: BlockReader = (context, number) => quantity(openListing(context, number).count)

const transactionAt: BlockReader = (context, number, index) => {
  const listing = openListing(context, number)
  const one = listing.at(Number(readQuantity(index, 'index')))
  return one === undefined ? null : minedView(listing, one, context.suite)
}

function pendingOf({ group }: Context, hash: HashText) {
  const pending = group.pool.get(hash)
  return pending !== undefined && isListedPending(group, pending) ? pending : undefined
}

const hashOf = ([hash]: Params): HashText => readHash(hash, 'transaction hash')

export const blockMethods: Methods = {
  eth_blockNumber: {
    access: 'read',
    target: 'group',
    run: (context) => whenRecent(context, 'number', () => quantity(context.group.chain.height())),
  },
  eth_getBlockByNumber: {
    access: 'read',
    target: 'group',
    run: (context, params) => {
      const read = () => byNumber(block)(context, params)
      return isHeadTag(params[0]) ? whenRecent(context, 'block', read) : read()
    },
  },
  eth_getBlockByHash: { access: 'read', target: 'group', run: byHash(block) },
  eth_getBlockTransactionCountByNumber: { access: 'read', target: 'group', run: byNumber(count) },
  eth_getBlockTransactionCountByHash: { access: 'read', target: 'group', run: byHash(count) },
  eth_getTransactionByBlockNumberAndIndex: {
    access: 'read',
    target: 'group',
    run: byNumber(transactionAt),
  },
  eth_getTransactionByBlockHashAndIndex: {
    access: 'read',
    target: 'group',
    run: byHash(transactionAt),
  },
  eth_getUncleCountByBlockNumber: { access: 'read', target: 'group', run: byNumber(() => '0x0') },
  eth_getUncleCountByBlockHash: { access: 'read', target: 'group', run: byHash(() => '0x0') },
  eth_getUncleByBlockNumberAndIndex: { access: 'read', target: 'group', run: () => null },
  eth_getUncleByBlockHashAndIndex: { access: 'read', target: 'group', run: () => null },
  eth_getBlockReceipts: {
    access: 'read',
    target: 'group',
    run: byNumber((context, number) =>
      viewOfWhole(context, number, (found) =>
        found.transactions.map((one) => receiptView(found, one, context.suite)),
      ),
    ),
  },
  eth_getTransactionByHash: {
    access: 'read',
    target: 'group',
    run: (context, params) => {
      const mined = findMined(context, hashOf(params))
      if (mined !== undefined) return minedView(...mined, context.suite)
      const pending = pendingOf(context, hashOf(params))
      return pending === undefined ? null : pendingView(pending, context.suite)
    },
  },
  eth_getRawTransactionByHash: {
    access: 'read',
    target: 'group',
    run: (context, params) => {
      const hash = hashOf(params)
      const found = findMined(context, hash)?.[1].transaction ?? pendingOf(context, hash)
      return found === undefined ? null : to0x(found.raw)
    },
  },
  eth_getTransactionReceipt: {
    access: 'read',
    target: 'group',
    run: (context, params) => {
      const hash = hashOf(params)
      const mined = findMined(context, hash)
      if (mined !== undefined) return receiptView(...mined, context.suite)
      // A transaction that was refused for its work gets an error. With `null`, its sender would wait for ever.
      const refusal = context.group.pool.workRefusalOf(hash)
      if (refusal !== undefined && refusal.isUndecided !== true) throw refused(refusal.reason)
      return null
    },
  },
}
