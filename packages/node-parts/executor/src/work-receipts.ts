/**
 * The extension `work_receipts`: an Ethereum transaction that exceeds the limit on execution effort
 * (*work*) fails with a receipt and uses its nonce (protocol/ethereum-execution §7). Only sealers
 * count work. They record the failure as a mark in the block header, so a node that executes the
 * committed block again gets the same hash without counting. The mark always refers to the last
 * transaction of its block.
 * @module
 */
import { equalBytes, utf8 } from '@bcos-ts/common'
import type { Block, BlockHeader } from '@bcos-ts/protocol'
import { WorkLimitError } from './errors.ts'
import type { ExecutableTransaction } from './executable.ts'
import type { World } from './world.ts'

const MARK = utf8('over_work_limit')

/**
 * The error text for a transaction that exceeds the limit on execution effort (work). Receipts
 * contain it, so changing it would change the hashes of blocks.
 */
export const TOO_MUCH_WORK =
  'TransactionTooMuchWork: it needs more work than sealers allow, split it'

/**
 * Whether the header marks the block's last transaction as exceeding the limit on execution effort
 * (work). That transaction then fails without running.
 */
export function isMarked({ extraData }: BlockHeader, { extension }: World): boolean {
  const [first] = extraData
  return extension?.hasWorkReceipts === true && first !== undefined && equalBytes(first, MARK)
}

/**
 * Returns the transactions of a block, with `isOverWorkLimit` set on the last one if the header
 * marks it as too expensive to execute.
 */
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
 * Call this when the execution of `block` has thrown `error`. If its last transaction is an
 * Ethereum transaction that exceeded the limit on execution effort (work), returns the block with a
 * header mark that makes this transaction fail. If other transactions follow that one, throws a
 * limit error that cuts the block after it. Rethrows any other error, and all errors without the
 * extension `work_receipts`.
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
