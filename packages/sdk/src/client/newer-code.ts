import { bareHex } from '@bcos-ts/common'
import { TransactionStatus as Status, ZERO_ADDRESS } from '@bcos-ts/protocol'
import type { TransactionReceipt } from '../receipt.ts'

/** Instructions that Ethereum got after Istanbul. */
const NEWER: Readonly<Record<number, string>> = {
  0x1e: 'CLZ',
  0x48: 'BASEFEE',
  0x49: 'BLOBHASH',
  0x4a: 'BLOBBASEFEE',
  0x5c: 'TLOAD',
  0x5d: 'TSTORE',
  0x5e: 'MCOPY',
  0x5f: 'PUSH0',
}
const PUSH1 = 0x60
const PUSH32 = 0x7f
const RETURN = 0xf3
const INVALID = 0xfe

/** The stack is checked before a run of instructions, so an unknown one can appear as a missing value. */
const SYMPTOMS: ReadonlySet<number> = new Set([Status.badInstruction, Status.stackUnderflow])

/**
 * The first instruction of a failed deployment that 2.x does not have. Compilers put data after INVALID, or after RETURN
 * and STOP.
 */
export function unknownInstruction({
  to,
  status,
  input: code,
}: TransactionReceipt): string | undefined {
  if (!SYMPTOMS.has(status) || bareHex(to) !== ZERO_ADDRESS) return undefined
  for (let at = 0; at < code.length; at++) {
    const byte = code[at]!
    if (byte === INVALID || (byte === RETURN && code[at + 1] === 0)) return undefined
    if (byte in NEWER) return NEWER[byte]
    if (byte >= PUSH1 && byte <= PUSH32) at += byte - PUSH1 + 1
  }
  return undefined
}

export const newerCodeAdvice = (instruction: string): string =>
  `the code has the instruction ${instruction}, which needs a group with the extension ethereum, such as that of ` +
  '"bcos-ts dev --ethereum". For this group, compile with "bcos-ts compile", or set the EVM version "istanbul" in your tool'
