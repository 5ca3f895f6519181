/**
 * Finds a duration in seconds in bytecode that reads `block.timestamp`.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common/internal'

const TIMESTAMP = 0x42
const JUMPDEST = 0x5b
const PUSH0 = 0x5f
const PUSH4 = 0x63
const PUSH32 = 0x7f
const RETURN = 0xf3
/** STOP, JUMP, RETURN, REVERT and INVALID. The bytes up to the next JUMPDEST may be data. */
const ENDS: ReadonlySet<number> = new Set([0x00, 0x56, RETURN, 0xfd, 0xfe])
/** Solidity puts the operands of a simple expression at most this many instructions apart. */
const NEAR = 4

const MINUTE = 60
const HOUR = 3600
const DAY = 86_400
const WEEK = 7 * DAY
const TEN_YEARS = 3660 * DAY

interface Instruction {
  readonly opcode: number
  /** The operand of a PUSH of up to four bytes, or 0. */
  readonly constant: number
}

interface Program {
  readonly instructions: readonly Instruction[]
  /** The offsets from which jumps count: those of the constructor, and of the code that follows it. */
  readonly starts: readonly number[]
}

function disassemble(code: Uint8Array): Program {
  const instructions: Instruction[] = []
  const starts = [0]
  let isCode = true
  for (let at = 0; at < code.length; at++) {
    const opcode = code[at]!
    const length = opcode > PUSH0 && opcode <= PUSH32 ? opcode - PUSH0 : 0
    const operand = code.subarray(at + 1, at + 1 + (opcode <= PUSH4 ? length : 0))
    isCode ||= opcode === JUMPDEST
    if (isCode) instructions.push({ opcode, constant: Number(bytesToBigInt(operand)) })
    if (isCode && opcode === RETURN && code[at + 1] !== JUMPDEST) starts.push(at + 2)
    if (ENDS.has(opcode)) isCode = false
    at += length
  }
  return { instructions, starts }
}

/** Whether a number is whole days, or whole hours up to a week. Round numbers of milliseconds are neither. */
function isHoursOrDays(constant: number): boolean {
  if (constant % DAY === 0) return constant <= TEN_YEARS && constant % (1000 * HOUR) !== 0
  return constant % HOUR === 0 && constant <= WEEK && constant % (1000 * MINUTE) !== 0
}

const isMinutes = (constant: number): boolean => constant % MINUTE === 0 && constant < DAY / 2

/**
 * Returns a constant such as 86400 if the code reads `block.timestamp` and never has 1000 beside it. Hours and days count
 * anywhere in the code. Minutes count only beside the time, because such small numbers have many meanings.
 */
export function secondsInCode(code: Uint8Array): number | undefined {
  if (!code.includes(TIMESTAMP)) return undefined
  const { instructions, starts } = disassemble(code)
  const besideTime = instructions.flatMap(({ opcode }, at) =>
    opcode === TIMESTAMP ? instructions.slice(Math.max(at - NEAR, 0), at + NEAR + 1) : [],
  )
  if (besideTime.length === 0 || besideTime.some(({ constant }) => constant === 1000))
    return undefined
  return [
    ...instructions.filter(({ constant }) => isHoursOrDays(constant)),
    ...besideTime.filter(({ constant }) => isMinutes(constant)),
  ].find(
    ({ constant }) => constant > 0 && starts.every((start) => code[start + constant] !== JUMPDEST),
  )?.constant
}
