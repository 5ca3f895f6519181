/** How a pool and a leader divide room and time among senders: section `[shares]` of `group.N.ini`. */
export interface ShareOptions {
  /** Time in which a block should execute, ms. Default 500. */
  readonly blockMs: number
  /** Time after which a transaction is dropped while other senders are active, ms. Default 0: none is dropped for time. */
  readonly transactionMs: number
  /** Time that a new contract or table counts, ms. Default 1. */
  readonly tableMs: number
  /** Whether a PBFT leader executes a block before it proposes it. Default `auto`: except in a run of large blocks. */
  readonly executesFirst: 'auto' | 'always' | 'never'
  /** First pause of a sender whose transaction was dropped for work, ms. Default 5000. */
  readonly pauseMs: number
  /** Size of the waiting transactions of one share, counted as for the whole pool. Default 128 MiB. */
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
