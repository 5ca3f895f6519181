import { enterBlock, execute } from './interpret.ts'
import type { Frame, Opcode, Segment } from './machine.ts'
import { JUMPDEST, pushSize } from './program.ts'
/**
 * The interpreter for traces, which reports each instruction.
 * @module
 */
import { fromWord } from './words.ts'

/** The names that geth gives to some instructions, by opcode. Every other instruction has this package's name in capitals. */
const NAMES: Readonly<Record<number, string>> = {
  0x20: 'KECCAK256',
  0x43: 'NUMBER',
  0x5b: 'JUMPDEST',
  0xf3: 'RETURN',
}

/** Like `interpret`, but reports each instruction. A JUMPDEST must be the start of its block. A block that cannot start fails at its first step. */
export function interpretSteps(frame: Frame, segment: Segment): void {
  const { instructions, block } = segment
  const { program } = frame
  const { tracer } = frame.host
  let pc = segment.start
  if (block !== undefined) {
    const { gas } = frame
    const isEntered = enterBlock(frame, block)
    if (!isEntered || program.code[pc] === JUMPDEST) {
      report(frame, pc++, instructions[0]?.opcode, gas)
      tracer?.charged?.(isEntered ? 1 : block.gas)
    }
    if (!isEntered) return
  }
  frame.segment = program.after(segment)
  for (const instruction of instructions) {
    const { opcode } = instruction
    frame.paidAhead = instruction.paidAhead
    const gas = frame.gasHere() + opcode.gas
    report(frame, pc, opcode, gas)
    execute(frame, [instruction])
    tracer?.charged?.(gas - frame.gasHere())
    if (frame.status !== undefined) return
    pc += 1 + pushSize(program.code[pc] ?? 0)
  }
}

function report(frame: Frame, pc: number, opcode: Opcode | undefined, gas: number): void {
  const { host, message, memory, returnData, program } = frame
  host.tracer?.step?.({
    pc,
    op: NAMES[program.code[pc] ?? 0] ?? opcode?.name.toUpperCase() ?? 'STOP',
    gas,
    message,
    host,
    stack: () => frame.stack.slice(0, frame.depth).map(fromWord),
    memory: memory.read(0, memory.size),
    returnData,
  })
}
