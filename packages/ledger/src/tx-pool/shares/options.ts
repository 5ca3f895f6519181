/** How a pool and a leader divide room and time among senders: section `[shares]` of `group.N.ini`. */
export interface ShareOptions {
  /** Time in which a block should execute, ms. Default 500. */
  readonly blockMs: number
  /** Time that one transaction may take in a trial, ms; five times as much, at most 2 s, while its sender is alone. A slower one is left out, and dropped when enough sealers report it. Default 0: none is dropped for time. */
  readonly transactionMs: number
  /** Time that a new contract or table counts, ms. Default 1. */
  readonly tableMs: number
  /** Whether a PBFT leader executes a block before it proposes it. Default `auto`: except in a run of large blocks. */
  readonly executesFirst: 'auto' | 'always' | 'never'
  /** First pause of a sender whose transaction was dropped for work or time, ms. Default 5000. */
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
