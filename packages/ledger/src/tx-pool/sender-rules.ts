/**
 * Refuses what cannot run, and what would end other nodes (protocol/shares §1).
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { Address, Transaction } from '@bcos-ts/protocol'
import type { BlockExecutor, ImportResult, SenderStanding } from '@bcos-ts/protocol/ports'
import { TOO_SHORT } from './results.ts'

const SELECTOR_BYTES = 4
const UNKNOWN: SenderStanding = {}

/** What a pool asks about the group of a transaction. */
export interface SenderRules {
  /** With it, strangers of a closed group and senders who cannot pay are refused. */
  readonly standingOf?: BlockExecutor['standingOf'] | undefined
  /** While it is true, calls with less than four bytes of data are neither accepted nor offered for a block. */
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
    // The storage has failed, which the group reports. The leader asks again.
    if (isBcosError(error)) return UNKNOWN
    throw error
  }
}

function isShortCall(transaction: Transaction): boolean {
  return (
    transaction.dataEnd - transaction.dataStart < SELECTOR_BYTES && transaction.to !== undefined
  )
}
