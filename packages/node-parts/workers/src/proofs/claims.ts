/**
 * Finds the proofs that transactions will have verified, before they are executed.
 * @module
 */
import type { Address, CryptoSuite, Transaction } from '@bcos-ts/protocol'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { StateTables } from '@bcos-ts/protocol/ports'

/** A larger batch saves little more, and takes longer to repeat when one of its proofs is invalid. */
export const BATCH_PROOFS = 21

/** The balance of a later link is computed before any work is counted, so a block gets only this many predictions of them. */
const LATER_LINKS_MAX = 256

/** Everything that the verification of a hidden payment reads. */
export interface ProofClaim {
  readonly context: Uint8Array
  readonly statement: Uint8Array
  readonly proof: Uint8Array
}

/** The verifier of the native contracts, as far as it can work ahead. Nothing that it does changes a result. */
export interface ProofVerifier {
  /** Returns a function that predicts the claim of a call of the contract `HiddenAsset`, after those that it got with the same tables. */
  claimReader(
    suite: CryptoSuite,
  ): (tables: StateTables, sender: Address, data: Uint8Array) => ProofClaim | undefined
  /** Remembers the verdicts. Returns `false` if it has found a new invalid proof. */
  verifyAhead(claims: readonly ProofClaim[]): boolean
  /** The memory of the verdicts, for the verifiers of other threads. */
  shareVerdicts(): SharedArrayBuffer
}

/** The verifier and the state of a chain. */
export interface ClaimSource {
  readonly suite: CryptoSuite
  readonly proofs: ProofVerifier
  /** Opens tables of their own on the committed state, so that no block counts what they read. */
  readonly openTables: () => StateTables
}

/** Returns the claim of each transaction that has one, by its position. */
export type ClaimsOf = (transactions: readonly Transaction[]) => ReadonlyMap<number, ProofClaim>

export const callsHiddenAsset = ({ to }: Transaction): boolean => to === HIDDEN_ASSET_ADDRESS

/** The payments of a sender form a chain. It ends at a call without a claim, which may change the balance in another way. */
export function claimFinder({ suite, proofs, openTables }: ClaimSource): ClaimsOf {
  let read: ReturnType<ProofVerifier['claimReader']> | undefined
  return (transactions) => {
    read ??= proofs.claimReader(suite)
    const claims = new Map<number, ProofClaim>()
    const senders = new Set<Address>()
    const ended = new Set<Address>()
    let laterLinks = 0
    try {
      const tables = openTables()
      for (const [index, one] of transactions.entries()) {
        const sender = callsHiddenAsset(one) ? one.sender(suite) : undefined
        if (sender === undefined || ended.has(sender)) continue
        if (senders.has(sender) && ++laterLinks > LATER_LINKS_MAX) continue
        senders.add(sender)
        const claim = read(tables, sender, one.data)
        if (claim === undefined) ended.add(sender)
        else claims.set(index, claim)
      }
    } catch {
      // A row could not be read. The execution meets the same error, and reports it.
    }
    return claims
  }
}
