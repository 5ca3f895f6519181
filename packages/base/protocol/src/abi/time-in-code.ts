/**
 * Finds bytecode that probably expects `block.timestamp` in seconds. Nodes run it on the code of strangers, so its work is
 * bounded.
 * @module
 */
import { utf8 } from '@bcos-ts/common/internal'

/** The `extraData` by which a deployment declares that its contract handles milliseconds. */
export const MILLISECONDS_MARK: Uint8Array = /* @__PURE__ */ utf8(
  'block.timestamp counts milliseconds',
)

const TIMESTAMP = 0x42
const JUMP = 0x56
const JUMPI = 0x57
const JUMPDEST = 0x5b
const PUSH0 = 0x5f
const PUSH4 = 0x63
const PUSH32 = 0x7f
const DUP1 = 0x80
const SWAP1 = 0x90
const SWAP16 = 0x9f
const RETURN = 0xf3
/** STOP, JUMP, RETURN, REVERT and INVALID. The bytes up to the next JUMPDEST may be data. */
const ENDS: ReadonlySet<number> = /* @__PURE__ */ new Set([0x00, JUMP, RETURN, 0xfd, 0xfe])
/** ADD, SUB, LT, GT, SLT and SGT, whose two operands need the same unit. */
const SAME_UNIT: ReadonlySet<number> = /* @__PURE__ */ new Set([0x01, 0x03, 0x10, 0x11, 0x12, 0x13])
const AND = 0x16
/** ISZERO, NOT, BALANCE, CALLDATALOAD, MLOAD and SLOAD. */
const ONE_OPERAND: ReadonlySet<number> = /* @__PURE__ */ new Set([
  0x15, 0x19, 0x31, 0x35, 0x51, 0x54,
])
/** POP, MSTORE and SSTORE, with the number of values that each takes. */
const WITHOUT_RESULT: Readonly<Record<number, number>> = { 0x50: 1, 0x52: 2, 0x55: 2 }
const KECCAK256 = 0x20
/** ADDRESS, ORIGIN, CALLER, CALLVALUE, CALLDATASIZE, NUMBER and SELFBALANCE. */
const NO_OPERAND: ReadonlySet<number> = /* @__PURE__ */ new Set([
  0x30, 0x32, 0x33, 0x34, 0x36, 0x43, 0x47,
])

/** Solidity puts the operands of a simple expression at most this many instructions apart. */
const NEAR = 4
const CODE_BYTES_MAX = 65_536
const READS_MAX = 256
/** Instructions that are followed from one TIMESTAMP, and from all together. */
const STEPS_MAX = { one: 1000, all: 20_000 }
/** Values of the stack that are assumed below the time. */
const DEPTH = 32

const MINUTE = 60
const HOUR = 3600
const DAY = 86_400
const WEEK = 7 * DAY
const TEN_YEARS = 3660 * DAY

const lengthOf = (opcode: number): number =>
  opcode > PUSH0 && opcode <= PUSH32 ? 1 + opcode - PUSH0 : 1

/** Returns the operand of a PUSH of up to four bytes, and 0 for any other instruction. */
function constantAt(code: Uint8Array, at: number): number {
  const opcode = code[at]!
  let constant = 0
  if (opcode <= PUSH4)
    for (let i = 1; i < lengthOf(opcode); i++) constant = 256 * constant + code[at + i]!
  return constant
}

interface Program {
  /** The offset of each instruction. */
  readonly offsets: readonly number[]
  /** The offsets from which jumps count: those of the constructor, and of the code that follows it. */
  readonly starts: readonly number[]
}

function disassemble(code: Uint8Array): Program {
  const offsets: number[] = []
  const starts = [0]
  let isCode = true
  for (let at = 0; at < Math.min(code.length, CODE_BYTES_MAX); at += lengthOf(code[at]!)) {
    const opcode = code[at]!
    isCode ||= opcode === JUMPDEST
    if (isCode) offsets.push(at)
    if (isCode && opcode === RETURN && code[at + 1] !== JUMPDEST) starts.push(at + 2)
    if (ENDS.has(opcode)) isCode = false
  }
  return { offsets, starts: starts.slice(0, READS_MAX) }
}

/** Whole minutes in milliseconds fit, and so does a limit of more than four bytes, which {@link constantAt} gives as 0. */
const fitsMilliseconds = (value: unknown): boolean =>
  typeof value === 'number' && value % (1000 * MINUTE) === 0

/** What is known of the values on the stack: a constant, the time, or nothing. */
type Stack = (number | 'time' | undefined)[]

/** Applies an instruction that only moves values. Returns false for any other. */
function move(stack: Stack, opcode: number, constant: number): boolean {
  if (opcode >= PUSH0 && opcode <= PUSH32) stack.push(constant)
  else if (opcode >= DUP1 && opcode < SWAP1) stack.push(stack.at(DUP1 - opcode - 1))
  else if (opcode >= SWAP1 && opcode <= SWAP16)
    stack.push(...stack.splice(SWAP1 - opcode - 1, 1, stack.pop()))
  else if (opcode in WITHOUT_RESULT) stack.splice(-WITHOUT_RESULT[opcode]!)
  else if (ONE_OPERAND.has(opcode)) stack.splice(-1, 1, undefined)
  else if (NO_OPERAND.has(opcode)) stack.push(undefined)
  else if (opcode === TIMESTAMP) stack.push('time')
  else return opcode === JUMPDEST
  return true
}

/** Applies an instruction with two operands. Returns true if it calculates with the time. */
function calculate(stack: Stack, opcode: number): boolean {
  const operands = stack.splice(-2)
  const hasTime = operands.includes('time')
  // A mask converts the time, or the target of a jump, to a smaller type.
  const masked = hasTime ? 'time' : operands.find((one) => one !== 0xff_ff_ff_ff)
  stack.push(opcode === AND ? masked : undefined)
  return hasTime && SAME_UNIT.has(opcode) && !operands.some(fitsMilliseconds)
}

/** Follows each path from an instruction, and tells whether the time is added to, or compared with, another value. */
function isCalculatedWith(code: Uint8Array, from: number, start: number, steps: number): boolean {
  const paths: [at: number, stack: Stack][] = [[from, Array.from<undefined>({ length: DEPTH })]]
  for (let step = 0; step < steps && paths.length > 0; step++) {
    const [at, stack] = paths.shift()!
    const opcode = code[at] ?? 0
    if (opcode === JUMP || opcode === JUMPI) {
      const target = start + Number(stack.splice(JUMP - opcode - 1).at(-1))
      if (!stack.includes('time')) continue
      if (code[target] === JUMPDEST) paths.push([target, [...stack]])
      if (opcode === JUMP) continue
    } else if (!move(stack, opcode, constantAt(code, at))) {
      if (opcode === 0 || opcode > KECCAK256) continue
      if (calculate(stack, opcode)) return true
    }
    paths.push([at + lengthOf(opcode), stack])
  }
  return false
}

/** Whether a number is whole days, or whole hours up to a week. Round numbers of milliseconds are neither. */
function isHoursOrDays(constant: number): boolean {
  if (constant % DAY === 0) return constant <= TEN_YEARS && constant % (1000 * HOUR) !== 0
  return constant % HOUR === 0 && constant <= WEEK && constant % (1000 * MINUTE) !== 0
}

const isMinutes = (constant: number): boolean => constant % MINUTE === 0 && constant < DAY / 2

/** What bytecode does with `block.timestamp`. */
export interface TimeInCode {
  /** Whether the code adds the time to another value, or compares it with one. */
  readonly isCalculated: boolean
  /** A duration such as 86400. Hours and days count anywhere in the code, and minutes only beside the time. */
  readonly seconds: number | undefined
}

/** Returns `undefined` if the code does not read `block.timestamp`, or has 1000 beside it. */
export function timeInCode(code: Uint8Array): TimeInCode | undefined {
  if (!code.includes(TIMESTAMP)) return undefined
  const { offsets, starts } = disassemble(code)
  const reads: number[] = []
  for (let i = 0; i < offsets.length && reads.length < READS_MAX; i++)
    if (code[offsets[i]!] === TIMESTAMP) reads.push(i)
  const constantsOf = (some: readonly number[]) => some.map((at) => constantAt(code, at))
  const beside = constantsOf(
    reads.flatMap((i) => offsets.slice(Math.max(i - NEAR, 0), i + NEAR + 1)),
  )
  if (reads.length === 0 || beside.includes(1000)) return undefined
  const durations = new Set([
    ...constantsOf(offsets).filter(isHoursOrDays),
    ...beside.filter(isMinutes),
  ])
  return {
    isCalculated: reads.some((i) => {
      // The other operand can be a constant that comes first.
      const at = offsets[i > 0 && lengthOf(code[offsets[i - 1]!]!) > 1 ? i - 1 : i]!
      const start = starts.findLast((one) => one <= at)!
      return isCalculatedWith(
        code,
        at,
        start,
        Math.min(STEPS_MAX.one, STEPS_MAX.all / reads.length),
      )
    }),
    seconds: durations
      .values()
      .find((one) => one > 0 && starts.every((start) => code[start + one] !== JUMPDEST)),
  }
}
