import type { SignatureBatches } from '@bcos-ts/common/crypto'
import type { BatchSuite } from './suite.ts'

export type { SignatureBatches }

/** Computes batches of signatures on this thread, for browsers, tests, and machines with one core. */
export function inlineSignatureBatches(suite: BatchSuite): SignatureBatches {
  return {
    threads: 0,
    isSharing: false,
    recover: async (batch) => suite.recoverMany(batch),
    verify: async (batch) => suite.verifyMany(batch),
    recoverInline: (batch) => suite.recoverMany(batch),
    verifyInline: (batch) => suite.verifyMany(batch),
    close: async () => {},
  }
}
