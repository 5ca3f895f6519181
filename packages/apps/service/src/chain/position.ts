import type { ChainPosition } from '@bcos-ts/protocol/internal/ports'

/** Where a transaction is in the chain. */
export interface Position {
  readonly hash: string
  readonly block: number
  readonly index: number
}

/** Returns the position of a receipt, or of an item of the node's index. */
export const positionOf = (
  one: Pick<ChainPosition, 'transactionHash' | 'blockNumber' | 'transactionIndex'>,
): Position => ({ hash: one.transactionHash, block: one.blockNumber, index: one.transactionIndex })
