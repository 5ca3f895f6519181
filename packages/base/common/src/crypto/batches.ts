/**
 * Many signatures in packed buffers. There is no allocation per signature, and threads can share the buffers.
 * @module
 */

/** Packed signatures and their digests. */
export interface SignatureBatch {
  readonly count: number
  /** 32 bytes each. */
  readonly digests: Uint8Array
  /** In the format of the suite: 65 bytes (r, s, v) or 128 (r, s, public key) each. */
  readonly signatures: Uint8Array
}

/** Signatures with the keys to verify them against. */
export interface SignedBatch extends SignatureBatch {
  /** X || Y, 64 bytes each. */
  readonly publicKeys: Uint8Array
}

/** The signers, in the order of the batch. */
export interface Signers {
  /** X || Y, 64 bytes each; zeros for an invalid signature. */
  readonly publicKeys: Uint8Array
  /** 20 bytes each; zeros for an invalid signature. */
  readonly addresses: Uint8Array
  /** 1 for a valid signature, otherwise 0. */
  readonly valid: Uint8Array
}

/** Batch operations of a suite. Results equal those of the single calls. */
export interface ManyAtOnce {
  /**
   * Hashes of concatenated messages, 32 bytes each. `lengths` are the lengths of the messages in order; their sum is
   * the length of `messages`.
   */
  hashMany(messages: Uint8Array, lengths: Uint32Array): Uint8Array
  /** `recover` and `address` of every signature. Writes to `into` if given, and overwrites it completely. */
  recoverMany(batch: SignatureBatch, into?: Signers): Signers
  /** `verify` of every signature: 1 or 0 each. */
  verifyMany(batch: SignedBatch): Uint8Array
}

/** Computes batches of signatures, on several cores if available. Results equal those of the suite. */
export interface SignatureBatches {
  /** Number of working threads; 0 when this thread computes everything. */
  readonly threads: number
  /** Whether other threads compute large batches at present. Otherwise this thread does, and is blocked meanwhile. */
  readonly isSharing: boolean
  /** Returns the signers. Reads the buffers of the batch before it returns, so they may be reused. */
  recover(batch: SignatureBatch): Promise<Signers>
  /** Whether the owners of the keys signed: 1 or 0 each. Reads the buffers before it returns. */
  verify(batch: SignedBatch): Promise<Uint8Array>
  /** The same synchronously, on this thread. */
  recoverInline(batch: SignatureBatch): Signers
  /** The same synchronously, on this thread. */
  verifyInline(batch: SignedBatch): Uint8Array
  /** Ends the threads. This thread computes waiting and later batches. */
  close(): Promise<void>
}
