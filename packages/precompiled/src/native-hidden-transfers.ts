/**
 * Cryptography of hidden transfers (protocol/hidden-transfers). It is the same on standard and guomi chains. The functions
 * return `undefined` or `false` for invalid bytes and never throw.
 * @module
 */

/** The cryptography that the contract of hidden assets needs. `@bcos-ts/privacy` has the proofs. */
export interface NativeHiddenTransfers {
  /** The cryptography of the extension `hidden_settlement`. Without it, the functions of that extension are missing. */
  readonly settlement?: NativeHiddenSettlement
  /** The key that assets without an auditor use. */
  readonly noAuditor: Uint8Array
  /** Whether these bytes are a public viewing key. */
  isKey(bytes: Uint8Array): boolean
  verifyTransfer(claim: {
    readonly context: Uint8Array
    readonly statement: Uint8Array
    readonly proof: Uint8Array
  }): boolean
  /** The sender's balance after a valid transfer, 66 bytes. */
  balanceAfter(statement: Uint8Array): Uint8Array
  /** What a valid transfer gives to the receiver, 132 bytes. */
  creditOf(statement: Uint8Array): Uint8Array
  /** The sum of two balances or two credits. */
  addEncrypted(first: Uint8Array, second: Uint8Array): Uint8Array | undefined
  addCredit(balance: Uint8Array, credit: Uint8Array): Uint8Array | undefined
  /** A credit with an amount below 2^64 that everyone can see. */
  publicCredit(amount: bigint): Uint8Array
  verifyRingSignature(claim: {
    readonly scope: Uint8Array
    readonly ring: readonly Uint8Array[]
    readonly message: Uint8Array
    readonly tag: Uint8Array
    readonly signature: Uint8Array
  }): boolean
}

/** The cryptography that hidden settlement needs (protocol/hidden-settlement). */
export interface NativeHiddenSettlement {
  /** The code that creates `HiddenVault`. */
  vaultCode(suite: string): Uint8Array
  readonly verifyReencryption: NativeHiddenTransfers['verifyTransfer']
  /** Whether the prover has the private keys to all points of the statement. */
  readonly verifyKeys: NativeHiddenTransfers['verifyTransfer']
  /** Adds a record to a tally, which has pairs of an auditor's key and a sum of handles. `amounts` are the points of the record. */
  addToTally(
    tally: Uint8Array,
    payment: {
      readonly auditor: Uint8Array
      readonly amounts: Uint8Array
      readonly isSent: boolean
    },
  ): Uint8Array
}
