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

/** The error text for a transaction above the work limit. Receipts contain it, so changing it would change the hashes of blocks. */
export const TOO_MUCH_WORK =
  'TransactionTooMuchWork: it needs more work than sealers allow, split it'

/** Whether the header marks the block's last transaction as above the work limit, so that it fails without running. */
export function isMarked({ extraData }: BlockHeader, { extension }: World): boolean {
  const [first] = extraData
  return extension?.hasWorkReceipts === true && first !== undefined && equalBytes(first, MARK)
}

/** The transactions of a block, with `isOverWorkLimit` set on the last one if the header has the mark. */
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
 * Returns `block` with the work limit mark in its header, after its execution has thrown `error`. Rethrows any error
 * that the extension does not cover. If other transactions follow the one above the limit, throws a limit error that
 * ends the block after it.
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
