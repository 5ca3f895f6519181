/** How a pool and a leader divide room and time among senders: section `[shares]` of `group.N.ini`. */
export interface ShareOptions {
  /** Time in which a block should execute, ms. Default 500. */
  readonly blockMs: number
  /**
   * Time that one transaction may take in the leader's trial execution, ms. While no other sender is active, the limit
   * is five times as high, but at most 2 s. A slower transaction is left out, and dropped when enough sealers report
   * it. Default 0: none is dropped for time.
   */
  readonly transactionMs: number
  /** Time that is charged for each new contract or table, ms. Default 1. */
  readonly tableMs: number
  /** Whether a PBFT leader executes a block before it proposes it. Default `auto`: except in a run of large blocks. */
  readonly executesFirst: 'auto' | 'always' | 'never'
  /** First pause of a sender whose transaction was dropped for work or time, ms. Default 5000. */
  readonly pauseMs: number
  /** Maximum size of the waiting transactions of one share, counted as for the whole pool. Default 128 MiB. */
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
