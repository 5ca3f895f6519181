/**
 * Makes the proofs of a chain on the calling thread.
 * @module
 */
import type { TransferOrder } from '../../hidden/prove.ts'
import type { TransferProofs } from '../../hidden/transfer-proofs.ts'
import type { TransferClaim } from '../../hidden/verify.ts'

export const hasProofThreads = (): boolean => false

/** Each proof is a task of its own, so that a page can answer between two of them. */
export async function proveSoon(
  proofs: Pick<TransferProofs, 'prove'>,
  order: TransferOrder,
): Promise<TransferClaim> {
  await new Promise((resolve) => void setTimeout(resolve))
  return proofs.prove(order)
}
