/**
 * Refuses transactions whose sender may not write or cannot pay, and calls that would crash C++ nodes (protocol/shares
 * §1).
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { Address, Transaction } from '@bcos-ts/protocol'
import type { BlockExecutor, ImportResult, SenderStanding } from '@bcos-ts/protocol/internal/ports'
import { TOO_SHORT } from './results.ts'

const SELECTOR_BYTES = 4
const UNKNOWN: SenderStanding = {}

/** The optional checks with which a pool consults the state and the members of its group. */
export interface SenderRules {
  /** Checks a sender against the state. If given, senders that cannot pay, or are not registered in a closed group, are refused. */
  readonly standingOf?: BlockExecutor['standingOf'] | undefined
  /** Whether the group has C++ members. If so, calls with less than four bytes of data are neither accepted nor proposed. */
  readonly hasCppMembers?: (() => boolean) | undefined
}

export function standingOf(
  rules: SenderRules,
  transaction: Transaction,
  sender: Address,
  reserved: bigint,
): SenderStanding | ImportResult {
  if (isShortCall(transaction) && rules.hasCppMembers?.() === true) return TOO_SHORT
  try {
    return rules.standingOf?.(transaction, sender, reserved) ?? UNKNOWN
  } catch (error) {
    // The storage has failed, which the group reports elsewhere. The transaction passes, and a leader checks it again.
    if (isBcosError(error)) return UNKNOWN
    throw error
  }
}

function isShortCall(transaction: Transaction): boolean {
  return (
    transaction.dataEnd - transaction.dataStart < SELECTOR_BYTES && transaction.to !== undefined
  )
}
