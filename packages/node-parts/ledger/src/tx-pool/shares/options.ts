/** How a pool and a leader divide room and time among senders: section `[shares]` of `group.N.ini`. */
export interface ShareOptions {
  /**
   * Target for the execution time of one block, ms. A leader fills its blocks accordingly. Default
   * 500.
   */
  readonly blockMs: number
  /**
   * Time limit for one transaction when the leader executes a block before proposing it, ms. While
   * no other sender is active, the limit is five times as high, but at most 2 s. A slower
   * transaction is left out of the block, and dropped when enough sealers report it. Default 0: no
   * transaction is dropped for being slow.
   */
  readonly transactionMs: number
  /**
   * Execution time that a sender is charged for each contract or table that it creates, ms. Default
   * 1.
   */
  readonly tableMs: number
  /**
   * Whether a PBFT leader executes a block before it proposes it. Default `auto`: it does, unless
   * both that block and the previous one are large.
   */
  readonly executesFirst: 'auto' | 'always' | 'never'
  /**
   * How long a sender may submit nothing after its transaction was dropped as too expensive or too
   * slow, ms. The pause doubles when that happens again. Default 5000.
   */
  readonly pauseMs: number
  /**
   * Maximum size of the waiting transactions of one sender or, in a closed group, of one member.
   * Sizes are counted as for the whole pool. Default 128 MiB.
   */
  readonly bytesMax: number
}

export const SHARE_DEFAULTS: ShareOptions = {
  blockMs: 500,
  transactionMs: 0,
  tableMs: 1,
  executesFirst: 'auto',
  pauseMs: 5000,
  bytesMax: 134_217_728,
}
