/**
 * The extension `work_receipts`: an Ethereum transaction above the limit of work fails with a receipt and uses its nonce
 * (protocol/ethereum-execution §7).
 *
 * Only sealers count work. They record the result as a mark in the header, so the hash of a committed block never depends
 * on the count of the node that executes it again. The mark always refers to the last transaction of its block.
 * @module
 */
import { equalBytes, utf8 } from '@bcos-ts/common'
import type { Block, BlockHeader } from '@bcos-ts/protocol'
import { WorkLimitError } from './errors.ts'
import type { ExecutableTransaction } from './executable.ts'
import type { World } from './world.ts'

const MARK = utf8('over_work_limit')

/** This text is part of receipts, so a change would change the hashes of blocks. */
export const TOO_MUCH_WORK =
  'TransactionTooMuchWork: it needs more work than sealers allow, split it'

/** Whether the last transaction of the block fails without running. */
export function isMarked({ extraData }: BlockHeader, { extension }: World): boolean {
  const [first] = extraData
  return extension?.hasWorkReceipts === true && first !== undefined && equalBytes(first, MARK)
}

/** The transactions of a block, with the mark of its header applied to the last one. */
export function applyMark(
  calls: readonly ExecutableTransaction[],
  header: BlockHeader,
  world: World,
): readonly ExecutableTransaction[] {
  const last = calls.at(-1)
  if (last === undefined || !isMarked(header, world)) return calls
  return calls.with(calls.length - 1, { ...last, isOverWorkLimit: true })
}

/**
 * The block to execute instead, after the execution of `block` has thrown `error`. Throws that error unless the extension
 * covers it, and the error of the block's limit if other transactions follow the one that is above its limit.
 */
export function markedAfter(error: unknown, block: Block, { extension }: World): Block {
  if (!(error instanceof WorkLimitError) || extension?.hasWorkReceipts !== true) throw error
  const { scope, index, limit } = error.details
  const { header, transactions } = block
  if (scope !== 'transaction' || transactions[index]?.ethereum === undefined) throw error
  if (index < transactions.length - 1)
    throw new WorkLimitError({ scope: 'block', index: index + 1, limit })
  return { ...block, header: { ...header, extraData: [MARK] } }
}
