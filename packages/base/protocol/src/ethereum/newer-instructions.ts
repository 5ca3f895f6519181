import { bytesArgument } from '@bcos-ts/common/internal'
import { firstInstruction } from '../abi/instructions.ts'

/** The instructions that only groups with the extension `ethereum` have. */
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

/** The name of the first instruction in the code that needs the extension `ethereum`. It explains a failure, and is no proof. */
export function newerInstructionIn(code: Uint8Array): string | undefined {
  const opcode = firstInstruction(bytesArgument(code, 'code'), Object.keys(NEWER).map(Number))
  return opcode === undefined ? undefined : NEWER[opcode]
}
