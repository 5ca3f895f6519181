/**
 * Finds instructions in the bytecode of a contract.
 * @module
 */
const JUMPDEST = 0x5b
const PUSH1 = 0x60
const PUSH32 = 0x7f
/** STOP, JUMP, RETURN, REVERT, INVALID and SELFDESTRUCT: only a JUMPDEST can be reached behind them. */
const ENDS: ReadonlySet<number> = /* @__PURE__ */ new Set([0x00, 0x56, 0xf3, 0xfd, 0xfe, 0xff])

/** The first of these opcodes that the code can reach. Constants and the metadata of Solidity do not count. */
export function firstInstruction(code: Uint8Array, opcodes: readonly number[]): number | undefined {
  // Solidity appends metadata, and their length in two bytes. They begin as a map of CBOR.
  const metadataAt = code.length - 2 - (256 * (code.at(-2) ?? 0) + (code.at(-1) ?? 0))
  const hasMetadata = (code[metadataAt] ?? 0) >> 4 === 0xa && ENDS.has(code[metadataAt - 1] ?? 1)
  let isReachable = true
  for (let at = 0; at < (hasMetadata ? metadataAt : code.length); at++) {
    const opcode = code[at]!
    if (isReachable && opcodes.includes(opcode)) return opcode
    if (opcode >= PUSH1 && opcode <= PUSH32) at += opcode - PUSH1 + 1
    else if (opcode === JUMPDEST || ENDS.has(opcode)) isReachable = opcode === JUMPDEST
  }
  return undefined
}
