import { bareHex } from '@bcos-ts/common/internal'
import { TransactionStatus as Status, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { newerInstructionIn } from '@bcos-ts/protocol/internal/ethereum'
import type { TransactionReceipt } from '../receipt.ts'

/**
 * The statuses that an unknown instruction can cause. The stack is checked before a run of instructions, so an unknown one can appear as a
 * missing value.
 */
const SYMPTOMS: ReadonlySet<number> = new Set([Status.badInstruction, Status.stackUnderflow])

/** The first instruction of a failed deployment that 2.x does not have. */
export function unknownInstruction({ to, status, input }: TransactionReceipt): string | undefined {
  const isSuspect = SYMPTOMS.has(status) && bareHex(to) === ZERO_ADDRESS
  return isSuspect ? newerInstructionIn(input) : undefined
}

export const newerCodeAdvice = (instruction: string): string =>
  `the code has the instruction ${instruction}, which needs a group with the extension ethereum, such as that of ` +
  '"bcos-ts dev --ethereum". For this group, compile with "bcos-ts compile", or set the EVM version "istanbul" in your tool'
