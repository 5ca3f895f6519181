/** A block whose hash the application knows from a source that it trusts. */
export interface TrustedPoint {
  /** The number of the block; 0 is the genesis block. */
  readonly number: number
  /** The hash of the block, as `0x` text. */
  readonly hash: string
}

/** Lets a client verify answers, so that it need not trust the node. */
export interface VerifyInit {
  readonly trusted: TrustedPoint
  /**
   * What the newest block needs before the client returns its receipts, transactions and header. By default, it needs a
   * commit proof from the node or the next block, unless it has fewer than four sealers, which tolerate no fault. `true`
   * always requires the next block. `false` is unsafe: it accepts the signatures of a quorum, which one dishonest sealer
   * can collect for a block that the group then abandons.
   */
  readonly isFinal?: boolean
  /**
   * Whether the headers between the trusted block and the new one are skipped. Safe only if the sealers are not sealers of another group.
   * @default false
   */
  readonly canSkip?: boolean
}
