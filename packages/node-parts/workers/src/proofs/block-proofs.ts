/**
 * Verifies the proofs of a block in batches, just before their transactions run and find the verdicts.
 *
 * Invariants:
 * - A proposal is at most one batch ahead of its execution, so the limits of work and time still end it.
 * - A batch runs between two transactions. Its time counts for the block, and makes no transaction too slow.
 * @module
 */
import { recoverSendersNow } from '@bcos-ts/protocol/internal/codecs'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { BlockExecutor, WorkWatch } from '@bcos-ts/protocol/internal/ports'
import {
  BATCH_PROOFS,
  callsHiddenAsset,
  claimFinder,
  type ClaimSource,
  type ClaimsOf,
  type ProofClaim,
  type ProofVerifier,
} from './claims.ts'

/** Invalid proofs waste a batch, and may belong to calls that fail before any work is counted. So a block gets few chances. */
const FAILED_BATCHES_MAX = 2

/** An executor whose hidden payments are verified together, and what a thread for proofs needs of it. */
export interface BatchingExecutor {
  readonly executor: BlockExecutor
  readonly claimsOf: ClaimsOf
  /** Sets the function that is called for each block with a proof. */
  readonly onProofs: (listener: () => void) => void
}

/** Lets an executor verify the hidden payments of a block together. Its results stay the same. */
export function withProofBatches(inner: BlockExecutor, source: ClaimSource): BatchingExecutor {
  const claimsOf = claimFinder(source)
  let listener: (() => void) | undefined
  const executor = forwarding(inner, {
    execute: (block, options) => {
      if (!block.transactions.some(callsHiddenAsset)) return inner.execute(block, options)
      recoverSendersNow(block.transactions, source.suite)
      const claims = claimsOf(block.transactions)
      if (claims.size > 0) listener?.()
      const reach = batchesOf(claims, source.proofs)
      if (options?.isWorkLimited === true)
        return inner.execute(block, { ...options, watch: withBatches(options.watch, reach) })
      // Without a limit, all transactions will run.
      for (const index of claims.keys()) reach(index)
      return inner.execute(block, options)
    },
  } satisfies Partial<BlockExecutor>)
  return { executor, claimsOf, onProofs: (one) => void (listener = one) }
}

/** Returns a function for the transaction that runs next. If no batch had its claim, it verifies one that begins there. */
function batchesOf(
  claims: ReadonlyMap<number, ProofClaim>,
  proofs: ProofVerifier,
): (index: number) => void {
  const [indexes, all] = [[...claims.keys()], [...claims.values()]]
  let [next, failed] = [0, 0]
  return (index) => {
    const first = claims.has(index) ? indexes.indexOf(index, next) : -1
    if (first < 0 || failed >= FAILED_BATCHES_MAX) return
    next = first + BATCH_PROOFS
    if (!proofs.verifyAhead(all.slice(first, next))) failed += 1
  }
}

/** A group without shares has no watch of its own. */
const NO_WATCH: WorkWatch = { laneMs: 0, startPass() {}, begin() {}, note: () => undefined }

function withBatches(given: WorkWatch | undefined, reach: (index: number) => void): WorkWatch {
  const watch = given ?? NO_WATCH
  return forwarding(watch, {
    begin: (index, isOfLane) => {
      if (!isOfLane) reach(index)
      watch.begin(index, isOfLane)
    },
  } satisfies Partial<WorkWatch>)
}
