/**
 * The matching logs of a block, in the form that event filters push (protocol/pushes §4).
 * @module
 */
import { assert, to0x } from '@bcos-ts/common/internal'
import { isMatch, type LogPattern, type ReceiptPlace } from '@bcos-ts/protocol/internal'
import type { BlockParts } from '@bcos-ts/protocol/internal/codecs'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import { logView, quantity } from '../views/format.ts'
import { areFew } from './log-guide.ts'

type Items = Pick<BlockParts, 'count' | 'transaction' | 'receipt'>

/** The matching logs of a block. `places` are those of the matching receipts, if the index has named them. Throws when the block cannot be read. */
export function pushedLogs(
  chain: BlockStore,
  number: number,
  pattern: LogPattern,
  places: readonly ReceiptPlace[] | undefined,
): JsonObject[] {
  if (places?.length === 0) return []
  const items = itemsOf(chain, number, places)
  const hash = chain.hashOf(number)
  if (items === undefined || hash === undefined) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
  const found: JsonObject[] = []
  const all = (): { position: number; hashText?: string }[] =>
    Array.from({ length: items.count }, (_, position) => ({ position }))
  for (const { position: index, hashText } of places ?? all()) {
    let transactionHash = hashText
    for (const [logIndex, log] of items.receipt(index)?.logs.entries() ?? []) {
      if (!isMatch(log, pattern)) continue
      transactionHash ??= items.transaction(index)?.hashText
      assert(transactionHash !== undefined, 'a receipt belongs to a transaction')
      found.push({
        ...logView(log),
        blockHash: to0x(hash),
        blockNumber: String(number),
        logIndex: quantity(logIndex),
        transactionHash: `0x${transactionHash}`,
        transactionIndex: quantity(index),
      })
    }
  }
  return found
}

/** The source of a block's receipts: the parts of the stored block if only a few receipts are wanted, and otherwise the decoded block. */
function itemsOf(
  chain: BlockStore,
  number: number,
  places: readonly ReceiptPlace[] | undefined,
): Items | undefined {
  const parts = places && chain.parts(number)
  if (parts !== undefined && areFew(places!, parts)) return parts
  const block = chain.block(number)
  return (
    block && {
      count: block.receipts.length,
      transaction: (index) => block.transactions[index],
      receipt: (index) => block.receipts[index],
    }
  )
}
