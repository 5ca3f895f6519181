/**
 * Finds bytecode that probably expects `block.timestamp` in seconds. Bytecode has no units, so only its numbers can show them.
 * Nodes run this check on the code of strangers, so its work is bounded.
 * @module
 */
import { utf8 } from '@bcos-ts/common/internal'

/** The `extraData` by which a deployment declares that its contract handles milliseconds. */
export const MILLISECONDS_MARK: Uint8Array = /* @__PURE__ */ utf8(
  'block.timestamp counts milliseconds',
)

const ADD = 0x01
const MUL = 0x02
const SUB = 0x03
const DIV = 0x04
const AND = 0x16
const NOT = 0x19
const KECCAK256 = 0x20
const TIMESTAMP = 0x42
const SLOAD = 0x54
const SSTORE = 0x55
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
/** ADD, SUB, DIV, MOD, LT, GT, SLT and SGT: the operations in which a duration meets the time. */
const CALCULATIONS: ReadonlySet<number> = /* @__PURE__ */ new Set([
  0x01, 0x03, 0x04, 0x06, 0x10, 0x11, 0x12, 0x13,
])
/** ISZERO, BALANCE, CALLDATALOAD, MLOAD and SLOAD. */
const ONE_OPERAND: ReadonlySet<number> = /* @__PURE__ */ new Set([0x15, 0x31, 0x35, 0x51, SLOAD])
/** POP, MSTORE and SSTORE, with the number of values that each takes. */
const WITHOUT_RESULT: Readonly<Record<number, number>> = { 0x50: 1, 0x52: 2, 0x55: 2 }
/** ADDRESS, ORIGIN, CALLER, CALLVALUE, CALLDATASIZE, NUMBER and SELFBALANCE. */
const NO_OPERAND: ReadonlySet<number> = /* @__PURE__ */ new Set([
  0x30, 0x32, 0x33, 0x34, 0x36, 0x43, 0x47,
])

const CODE_BYTES_MAX = 65_536
/** The most contracts in one code, reads of the time, and durations that are looked at. */
const PLACES_MAX = 256
/** Instructions that are followed from one place, and from all together. */
const STEPS_MAX = { one: 1000, all: 20_000 }
/** Instructions before a place that are read for its other operands. */
const LEAD = 32

const MINUTE = 60
const HOUR = 3600
const DAY = 86_400
const TEN_YEARS = 3660 * DAY

/** Whole minutes in milliseconds. A number that is also whole days in seconds must be whole hours in milliseconds. */
const isMilliseconds = (number: number): boolean =>
  number % (1000 * (number % DAY === 0 ? HOUR : MINUTE)) === 0

const isSeconds = (number: number): boolean => number % MINUTE === 0 && !isMilliseconds(number)

const lengthOf = (opcode: number): number =>
  opcode > PUSH0 && opcode <= PUSH32 ? 1 + opcode - PUSH0 : 1

/** The size of the number that a PUSH gives. More than four bytes are `Infinity`, and any other instruction gives `NaN`. */
function constantAt(code: Uint8Array, at: number): number {
  const opcode = code[at]!
  if (opcode < PUSH0 || opcode > PUSH32) return NaN
  if (opcode > PUSH4) return Infinity
  let constant = 0
  for (let i = 1; i < lengthOf(opcode); i++) constant = 256 * constant + code[at + i]!
  // The optimiser subtracts n by adding NOT (n - 1).
  return code[at + lengthOf(opcode)] === NOT ? constant + 1 : constant
}

interface Program {
  readonly code: Uint8Array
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
    if (!isCode) continue
    offsets.push(at)
    if (opcode === RETURN && code[at + 1] !== JUMPDEST) starts.push(at + 2)
    if (ENDS.has(opcode)) isCode = false
  }
  return { code, offsets, starts: starts.slice(0, PLACES_MAX) }
}

/** What is known of a value on the stack. */
interface Value {
  /** The value itself if it is fixed, and otherwise a number that it was multiplied by, or a duration that was added to it. */
  readonly number: number
  readonly isFixed?: boolean | undefined
  readonly isTime?: boolean | undefined
  /** Whether the value comes from the place that is being followed. */
  readonly isFollowed?: boolean | undefined
}

const UNKNOWN: Value = { number: 1 }
const TIME: Value = { number: 1, isTime: true }

const pop = (stack: Value[]): Value => stack.pop() ?? UNKNOWN

const isMask = ({ number }: Value): boolean => number >= 2 ** 32 - 1

function resultOf(opcode: number, a: Value, b: Value): Value {
  const [isFixed, isFollowed] = [a.isFixed && b.isFixed, a.isFollowed || b.isFollowed]
  const isTime = a.isTime || b.isTime
  if (opcode === MUL) return isTime ? UNKNOWN : { number: a.number * b.number, isFixed, isFollowed }
  if (opcode === ADD || opcode === SUB)
    return { number: isSeconds(a.number) ? a.number : b.number, isTime, isFollowed }
  // A mask converts the other value, or the target of a jump, to a smaller type.
  return opcode === AND ? (isMask(a) ? b : a) : UNKNOWN
}

/** Applies an instruction to the stack. Returns false for one that jumps, ends or calls, and for a rare one. */
function apply(stack: Value[], code: Uint8Array, at: number): boolean {
  const opcode = code[at] ?? 0
  if (opcode >= PUSH0 && opcode <= SWAP16) move(stack, opcode, constantAt(code, at))
  else if (opcode in WITHOUT_RESULT) stack.splice(-WITHOUT_RESULT[opcode]!)
  else if (ONE_OPERAND.has(opcode)) stack.splice(-1, 1, UNKNOWN)
  else if (NO_OPERAND.has(opcode)) stack.push(UNKNOWN)
  else if (opcode === TIMESTAMP) stack.push(TIME)
  else if (opcode === JUMPDEST || opcode === NOT) return true
  else if (opcode === 0 || opcode > KECCAK256) return false
  else stack.push(resultOf(opcode, pop(stack), pop(stack)))
  return true
}

/** Applies a PUSH, a DUP or a SWAP. */
function move(stack: Value[], opcode: number, number: number): void {
  if (opcode <= PUSH32) stack.push({ number, isFixed: true })
  else if (opcode < SWAP1) stack.push(stack.at(DUP1 - opcode - 1) ?? UNKNOWN)
  else {
    while (stack.length < opcode - SWAP1 + 2) stack.unshift(UNKNOWN)
    const top = pop(stack)
    stack.push(...stack.splice(SWAP1 - opcode - 1, 1, top))
  }
}

/** The indexes of the instructions that load each fixed slot of the storage. */
type Loads = ReadonlyMap<number, readonly number[]>

function loadsOf({ code, offsets }: Program): Loads {
  const loads = new Map<number, number[]>()
  const stack: Value[] = []
  for (const [index, at] of offsets.entries()) {
    const { number, isFixed } = stack.at(-1) ?? UNKNOWN
    if (code[at] === SLOAD && isFixed && loads.get(number)?.push(index) === undefined)
      loads.set(number, [index])
    if (!apply(stack, code, at)) stack.length = 0
  }
  return loads
}

/** The state of one way through the code. */
interface Path {
  readonly at: number
  /** The offset from which jumps count. */
  readonly start: number
  readonly stack: Value[]
}

/** The path that begins after an instruction, whose result is `value`. */
function pathAfter({ code, offsets, starts }: Program, index: number, value: Value): Path {
  const stack: Value[] = []
  for (const at of offsets.slice(Math.max(index - LEAD, 0), index))
    if (!apply(stack, code, at)) stack.length = 0
  const at = offsets[index]!
  apply(stack, code, at)
  stack.splice(-1, 1, { ...value, isFollowed: true })
  return { at: at + lengthOf(code[at]!), start: starts.findLast((one) => one <= at)!, stack }
}

/** The paths on which the followed value goes on after an instruction. */
function pathsAfter(code: Uint8Array, { at, start, stack }: Path): readonly Path[] {
  const opcode = code[at] ?? 0
  const next = { at: at + lengthOf(opcode), start, stack }
  if (opcode !== JUMP && opcode !== JUMPI) return apply(stack, code, at) ? [next] : []
  const { number, isFixed } = pop(stack)
  if (opcode === JUMPI) pop(stack)
  if (!stack.some(({ isFollowed }) => isFollowed)) return []
  const isKnown = isFixed === true && code[start + number] === JUMPDEST
  const jumped = isKnown ? [{ at: start + number, start, stack: stack.slice(-2 * LEAD) }] : []
  return opcode === JUMP ? jumped : [...jumped, next]
}

/** What the code does with the time that one instruction reads, or with one duration. */
interface Fate {
  readonly value: Value
  /** The time is divided by a number of milliseconds, or the duration is multiplied by 1000. */
  isConverted: boolean
  /** The value is an operand of a calculation, whose other operand is not known to count milliseconds. */
  isCalculated: boolean
  /** A number of seconds that is the other operand of the time. */
  seconds: number | undefined
}

const fitsTime = ({ number, isFixed, isTime }: Value): boolean =>
  isTime === true || (isFixed === true && (number >= 2 ** 32 - 1 || isMilliseconds(number)))

/** Whether the other operand of the time counts seconds. In a sum, so does any fixed number above 1 that is not whole thousands. */
const meetsSeconds = (
  opcode: number,
  { number, isFixed = false, isTime = false }: Value,
): boolean =>
  !isTime && (isSeconds(number) || (opcode === ADD && isFixed && number > 1 && number % 1000 > 0))

/** Notes an operation whose operands are `a` and `b`, one of which is the followed value. */
function note(fate: Fate, opcode: number, a: Value, b: Value): void {
  const other = a.isFollowed ? b : a
  const isConversion = fate.value.isTime
    ? opcode === DIV && a.isFollowed && b.number % 1000 === 0
    : opcode === MUL && other.number === 1000
  if (isConversion) fate.isConverted = true
  if (!CALCULATIONS.has(opcode)) return
  if (!fitsTime(other)) fate.isCalculated = true
  const [time, operand] = a.isTime ? [a, b] : [b, a]
  if (time.isTime && meetsSeconds(opcode, operand)) fate.seconds ??= operand.number
}

/** Follows the result of an instruction on the stack, and through fixed slots of the storage. */
function fateOf(
  program: Program & { readonly loads: Loads },
  index: number,
  value: Value,
  stepsMax: number,
): Fate {
  const fate: Fate = { value, isConverted: false, isCalculated: false, seconds: undefined }
  const paths = [pathAfter(program, index, value)]
  const slots = new Set<number>()
  let steps = 0
  for (const path of paths) {
    if ((steps += 1) > stepsMax) break
    const opcode = program.code[path.at] ?? 0
    const [a, b] = [path.stack.at(-1) ?? UNKNOWN, path.stack.at(-2) ?? UNKNOWN]
    if (a.isFollowed || b.isFollowed) note(fate, opcode, a, b)
    if (opcode === SSTORE && a.isFixed && b.isFollowed && !slots.has(a.number)) {
      slots.add(a.number)
      const loads = program.loads.get(a.number)?.slice(0, (stepsMax - steps) / LEAD / 2) ?? []
      steps += loads.length * LEAD
      paths.push(...loads.map((load) => pathAfter(program, load, b)))
    }
    paths.push(...pathsAfter(program.code, path))
  }
  return fate
}

/**
 * Whether a duration shows a calculation with a time that could not be followed, such as one in a mapping. A round number such as
 * 18000 is more often an amount.
 */
const isUsedAlone = ({ isCalculated, value: { number } }: Fate): boolean =>
  isCalculated && (number % DAY === 0 || number % 1000 !== 0)

/** What bytecode does with `block.timestamp`. */
export interface TimeInCode {
  /** Whether the code calculates with a time that it does not divide by 1000, or compares it with an unknown value. */
  readonly isCalculated: boolean
  /** A duration that the code probably takes for seconds although the time counts milliseconds, such as 86400. */
  readonly seconds: number | undefined
}

/**
 * Returns `undefined` if the code does not read `block.timestamp`. Any duration counts where it meets the time. Whole hours count
 * anywhere in the code, unless they are multiplied by 1000, each time is divided by 1000, or neither is calculated with.
 */
export function timeInCode(code: Uint8Array): TimeInCode | undefined {
  if (!code.includes(TIMESTAMP)) return undefined
  const { offsets, starts } = disassemble(code)
  const placesOf = (isWanted: (at: number) => boolean): number[] => [
    ...offsets
      .keys()
      .filter((index) => isWanted(offsets[index]!))
      .take(PLACES_MAX),
  ]
  const reads = placesOf((at) => code[at] === TIMESTAMP)
  if (reads.length === 0) return undefined
  const program = { code, offsets, starts, loads: loadsOf({ code, offsets, starts }) }
  const numbers = placesOf((at) => {
    const number = constantAt(code, at)
    return isSeconds(number) && number <= TEN_YEARS
  })
  const steps = Math.min(STEPS_MAX.one, STEPS_MAX.all / (reads.length + numbers.length))
  const times = reads.map((index) => fateOf(program, index, TIME, steps))
  const durations = numbers.map((index) =>
    fateOf(program, index, { number: constantAt(code, offsets[index]!), isFixed: true }, steps),
  )
  const isHours = ({ number }: Value): boolean =>
    number % HOUR === 0 && starts.every((start) => code[start + number] !== JUMPDEST)
  const rawTimes = times.filter(({ isConverted }) => !isConverted)
  const isCalculated = rawTimes.some((time) => time.isCalculated)
  const hours = durations
    .filter(({ value, isConverted }) => isHours(value) && !isConverted)
    .find((duration) => rawTimes.length > 0 && (isCalculated || isUsedAlone(duration)))
  const met = [...times, ...durations].find(({ seconds }) => seconds !== undefined)
  return { isCalculated, seconds: met?.seconds ?? hours?.value.number }
}
