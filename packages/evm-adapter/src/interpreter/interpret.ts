import type { BasicBlock, Effect, Frame, Instruction, Opcode, Segment } from './machine.ts'
import { mload, mstore } from './operations/data.ts'
import { jumpTo } from './operations/flow.ts'
import { add, and, eq, gt, iszero, lt, sub, type Word } from './words.ts'

const STACK_MAX = 1024

/**
 * The numbers of the `case`s in the `switch` of {@link execute}. Each of the most frequent instructions has its own, which spares it an
 * indirect call.
 */
const FORMS = {
  push: 0,
  dup: 1,
  swap: 2,
  drop: 3,
  jump: 4,
  jumpi: 5,
  add: 6,
  sub: 7,
  and: 8,
  iszero: 9,
  eq: 10,
  lt: 11,
  gt: 12,
  mload: 13,
  mstore: 14,
} as const
const OTHER_FORM = 15
type Forms = typeof FORMS

/** The number of the `case` in the `switch` of {@link execute} that handles this opcode. */
export function formOf({ name, kind }: Opcode): number {
  const byName: Readonly<Record<string, number>> = FORMS
  return byName[kind] ?? byName[name] ?? OTHER_FORM
}

/** Checks out of gas, underflow and overflow, in this order, before the block runs. */
export function enterBlock(frame: Frame, block: BasicBlock): boolean {
  if (!frame.charge(block.gas)) return false
  if (frame.depth < block.stackNeeded) frame.stop('stackUnderflow')
  else if (frame.depth + block.stackGrowth > STACK_MAX) frame.stop('stackOverflow')
  return frame.status === undefined
}

/** Executes a segment, and compiles it when it has become hot. */
export function interpret(frame: Frame, segment: Segment): void {
  const { instructions, block } = segment
  if (block !== undefined && !enterBlock(frame, block)) return
  frame.segment = frame.program.after(segment)
  execute(frame, instructions)
  const { compile, compileAfter } = frame.environment
  if (compile === undefined || frame.status !== undefined) return
  segment.runs += 1
  if ((segment.heat += 1) > compileAfter) {
    segment.heat = 0
    compile(frame.program, segment)
  }
}

/**
 * Executes instructions of a basic block that has passed `enterBlock`. The `case` labels are literal numbers, because only those compile to
 * a jump table.
 */
// oxlint-disable-next-line complexity -- one flat case for each frequent instruction
export function execute(frame: Frame, instructions: readonly Instruction[]): void {
  const { stack } = frame
  let top = frame.depth - 1
  for (let i = 0; i < instructions.length; i++) {
    const instruction = instructions[i]!
    switch (instruction.form) {
      case 0 satisfies Forms['push']:
        stack[++top] = instruction.value
        continue
      case 1 satisfies Forms['dup']:
        top += 1
        stack[top] = stack[top - instruction.pops]!
        continue
      case 2 satisfies Forms['swap']: {
        const place = top + 1 - instruction.pops
        const other = stack[place]!
        stack[place] = stack[top]!
        stack[top] = other
        continue
      }
      case 3 satisfies Forms['drop']:
        top -= 1
        continue
      case 4 satisfies Forms['jump']:
        jumpTo(frame, stack[top--]!)
        continue
      case 5 satisfies Forms['jumpi']:
        if (stack[top - 1] !== 0) jumpTo(frame, stack[top]!)
        top -= 2
        continue
      case 6 satisfies Forms['add']:
        stack[top - 1] = add(stack[top]!, stack[--top]!)
        continue
      case 7 satisfies Forms['sub']:
        stack[top - 1] = sub(stack[top]!, stack[--top]!)
        continue
      case 8 satisfies Forms['and']:
        stack[top - 1] = and(stack[top]!, stack[--top]!)
        continue
      case 9 satisfies Forms['iszero']:
        stack[top] = iszero(stack[top]!) ? 1 : 0
        continue
      case 10 satisfies Forms['eq']:
        stack[top - 1] = eq(stack[top]!, stack[--top]!) ? 1 : 0
        continue
      case 11 satisfies Forms['lt']:
        stack[top - 1] = lt(stack[top]!, stack[--top]!) ? 1 : 0
        continue
      case 12 satisfies Forms['gt']:
        stack[top - 1] = gt(stack[top]!, stack[--top]!) ? 1 : 0
        continue
      case 13 satisfies Forms['mload']:
        stack[top] = mload(frame, stack[top]!)
        break
      case 14 satisfies Forms['mstore']:
        mstore(frame, stack[top]!, stack[top - 1]!)
        top -= 2
        break
      default:
        frame.depth = top + 1
        frame.paidAhead = instruction.paidAhead
        executeRare(frame, instruction)
        top = frame.depth - 1
    }
    if (frame.status !== undefined) break
  }
  frame.depth = top + 1
}

function executeRare(frame: Frame, { opcode, pops }: Instruction): void {
  switch (opcode.kind) {
    case 'pure':
      if (pops === 1) return frame.push(opcode.compute(frame.pop()))
      if (pops === 2) return frame.push(opcode.compute(frame.pop(), frame.pop()))
      return frame.push(opcode.compute(frame.pop(), frame.pop(), frame.pop()))
    case 'test':
      return frame.push(opcode.test(frame.pop(), frame.pop()) ? 1 : 0)
    case 'read':
      return frame.push(withOperands(frame, opcode.read, pops) ?? 0)
    case 'effect': {
      const result = withOperands(frame, opcode.effect, pops)
      if (opcode.pushes > 0) frame.push(result ?? 0)
      return
    }
    case 'call':
    case 'end':
      return opcode.run(frame)
    default:
  }
}

function withOperands(frame: Frame, run: Effect, pops: number): Word | void {
  if (pops === 0) return run(frame)
  if (pops === 1) return run(frame, frame.pop())
  if (pops === 2) return run(frame, frame.pop(), frame.pop())
  const words: Word[] = []
  for (let i = 0; i < pops; i++) words.push(frame.pop())
  return run(frame, ...words)
}
