/**
 * The record of a suspect, and the choice of the transactions that may share the next block
 * (protocol/defective-transactions §3).
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { Address, HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import type { Defect } from '@bcos-ts/protocol/internal/ports'

/** The batch of the transactions that are no suspects. */
export const ORDINARY = 0

/** A waiting transaction that may have a defect. */
export interface Suspect {
  readonly transaction: Transaction
  readonly sender: Address
  defect: Defect
  /** Only transactions of one batch share a block. A batch with a lower number has the earlier turn. */
  batch: number
  /** How often it has failed alone. */
  failures: number
  /** How often it has had the whole time limit as the first of a block, and has not ended. */
  timeouts: number
  /** Until this time it is neither proposed nor given a solo run. */
  waitsUntilMs: number
  /** It is not proposed while its solo run is `due`. */
  solo: 'due' | 'passed' | undefined
  /** The sealer whose report is the only reason for the solo run. */
  reporter: NodeId | undefined
}

export function isWaiting({ solo, waitsUntilMs }: Suspect, nowMs: number): boolean {
  return solo === 'due' || nowMs < waitsUntilMs
}

/** Whether a transaction was suspected of a timeout, and has ended in time in its solo run. */
export function isSlow(suspect: Suspect | undefined): boolean {
  return suspect?.solo === 'passed' && suspect.defect === 'timeout'
}

interface Terms {
  /** All transactions of the pool, in order of arrival. */
  readonly pending: readonly Transaction[]
  readonly suspects: ReadonlyMap<HashText, Suspect>
  readonly senderOf: (one: Transaction) => Address
  readonly nowMs: number
}

/**
 * The hashes of each batch that may be proposed now. No transaction overtakes an earlier one of its
 * sender, except a 2.x transaction that has failed alone: that one is unlikely ever to be committed.
 */
export function readyBatches(terms: Terms): ReadonlyMap<number, ReadonlySet<HashText>> {
  const { pending, suspects, senderOf, nowMs } = terms
  const batches = new Map<number, Set<HashText>>()
  // The nonces of Ethereum transactions and the arrival of 2.x transactions are two separate orders.
  const queues = groupBy(pending, (one) => `${senderOf(one)}${one.ethereum ? ' by nonce' : ''}`)
  for (const queue of queues.values()) {
    if (queue[0].ethereum) queue.sort((a, b) => Number(a.nonce - b.nonce))
    let first: number | undefined
    for (const { hashText, ethereum } of queue) {
      const suspect = suspects.get(hashText)
      const isReady = suspect === undefined || !isWaiting(suspect, nowMs)
      if (!isReady && suspect.failures > 0 && !ethereum) continue
      const batch = suspect?.batch ?? ORDINARY
      if (!isReady || batch !== (first ??= batch)) break
      batches.getOrInsertComputed(batch, () => new Set()).add(hashText)
    }
  }
  return batches
}
