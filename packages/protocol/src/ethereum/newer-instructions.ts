import { bytesArgument } from '@bcos-ts/common/internal'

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
const JUMPDEST = 0x5b
const PUSH1 = 0x60
const PUSH32 = 0x7f
/** STOP, JUMP, RETURN, REVERT, INVALID and SELFDESTRUCT. Data may follow them. */
const ENDS: ReadonlySet<number> = new Set([0x00, 0x56, 0xf3, 0xfd, 0xfe, 0xff])

/** The name of the first instruction in the code that needs the extension `ethereum`. It explains a failure, and is no proof. */
export function newerInstructionIn(code: Uint8Array): string | undefined {
  code = bytesArgument(code, 'code')
  // Solidity appends metadata, and their length in two bytes. They begin as a map of CBOR.
  const metadata = code.length - 2 - (256 * (code.at(-2) ?? 0) + (code.at(-1) ?? 0))
  const end = (code[metadata] ?? 0) >> 4 === 0xa ? metadata : code.length
  let isReached = true
  for (let at = 0; at < end; at++) {
    const byte = code[at] ?? 0
    if (isReached && NEWER[byte] !== undefined) return NEWER[byte]
    if (byte === JUMPDEST || ENDS.has(byte)) isReached = byte === JUMPDEST
    if (byte >= PUSH1 && byte <= PUSH32) at += byte - PUSH1 + 1
  }
  return undefined
}
