/**
 * Prepares code for execution, block by block, when a block is first entered: reads push data and sums gas and stack
 * requirements per basic block. C++ nodes check a block at its start, so the order of failures depends on this
 * (protocol/execution §5, §15).
 * @module
 */
import { formOf } from './interpret.ts'
import type { BasicBlock, Instruction, Opcode, Program, PureOpcode, Segment } from './machine.ts'
import { type OpcodeTable, STOP_OPCODE } from './opcodes.ts'
import { toWord, type Word } from './words.ts'

export const JUMPDEST = 0x5b
const PUSH1 = 0x60
const PUSH32 = 0x7f
const PC = 0x58
/** The most instructions in a segment. Longer ones are split, because the compiler handles only complete segments. */
const SEGMENT_INSTRUCTIONS_MAX = 256
/**
 * The gas range of a basic block, under rules where its ends do not affect the result. A block continues over a JUMPDEST until it costs
 * `least` gas, and ends when it costs `most`. Preparing it then takes no longer than its gas allows.
 */
const BLOCK_GAS = { least: 30, most: 1000 } as const
const BLOCK_ENDS: ReadonlySet<string> = new Set([
  'stop',
  'jump',
  'jumpi',
  'finish',
  'revert',
  'selfdestruct',
])
/** The memory that a program, a segment and an instruction need, as measured and rounded up. */
const PROGRAM_BYTES = 2000
const SEGMENT_BYTES = 300
const INSTRUCTION_BYTES = 96
const CHARACTER_BYTES = 5

/** What all programs of an interpreter share. */
export interface ProgramRules {
  readonly opcodes: OpcodeTable
  /** JavaScript characters that may be generated per byte of code. */
  readonly budgetPerByte: number
  /** Whether an operation on pushed constants becomes one push. A trace of steps needs each instruction. */
  readonly foldsConstants: boolean
}

/** Prepares the code of a contract block by block. */
export class ParsedProgram implements Program {
  readonly code: Uint8Array
  readonly segments: Segment[] = []
  /** The memory that this program uses. It grows as more of the code runs. */
  bytes: number
  /** Remaining JavaScript characters that may be generated. */
  compileBudget: number
  readonly #rules: ProgramRules
  /** One bit per position: a JUMPDEST outside of push data. */
  readonly #targets: Uint8Array
  readonly #blocks = new Map<number, number>()

  constructor(code: Uint8Array, rules: ProgramRules) {
    this.code = code
    this.bytes = PROGRAM_BYTES + code.length
    this.compileBudget = code.length * rules.budgetPerByte
    this.#rules = rules
    this.#targets = jumpTargets(code)
    this.#blockAt(0)
  }

  /** Index of the segment at a jump target; -1 for an invalid target. */
  target(place: Word | undefined): number {
    if (typeof place !== 'number' || place >= this.code.length) return -1
    const isTarget = (this.#targets[place >> 3]! >> (place & 7)) & 1
    return isTarget === 1 ? this.#blockAt(place) : -1
  }

  /** Index of the following segment when there is no jump. */
  after(segment: Segment): number {
    if (segment.next < 0) segment.next = this.#blockAt(segment.end)
    return segment.next
  }

  /** Records the size of compiled code. */
  spend(characters: number): void {
    this.compileBudget -= characters
    this.bytes += CHARACTER_BYTES * characters
  }

  #blockAt(place: number): number {
    const known = this.#blocks.get(place)
    if (known !== undefined) return known
    const index = this.segments.length
    this.#blocks.set(place, index)
    new BlockAssembler(this.code, this.#rules, this.segments).assemble(place)
    for (let i = index; i < this.segments.length; i++) {
      this.bytes += SEGMENT_BYTES + INSTRUCTION_BYTES * this.segments[i]!.instructions.length
    }
    return index
  }
}

/** The valid jump targets, as bits. */
function jumpTargets(code: Uint8Array): Uint8Array {
  const targets = new Uint8Array((code.length + 7) >> 3)
  for (let place = 0; place < code.length; place++) {
    const byte = code[place]!
    if (byte === JUMPDEST) targets[place >> 3]! |= 1 << (place & 7)
    else if (byte >= PUSH1 && byte <= PUSH32) place += byte - PUSH1 + 1
  }
  return targets
}

class BlockAssembler {
  readonly #code: Uint8Array
  readonly #opcodes: OpcodeTable
  readonly #foldsConstants: boolean
  readonly #segments: Segment[]
  readonly #block: BasicBlock = { gas: 0, stackNeeded: 0, stackGrowth: 0 }
  readonly #instructions: Instruction[] = []
  #stackChange = 0
  #isDead = false

  constructor(code: Uint8Array, { opcodes, foldsConstants }: ProgramRules, segments: Segment[]) {
    this.#foldsConstants = foldsConstants
    this.#code = code
    this.#opcodes = opcodes
    this.#segments = segments
  }

  /** Adds the segments of the block at a position. */
  assemble(start: number): void {
    const code = this.#code
    this.#openSegment(start, this.#block)
    for (let place = start; ;) {
      if (place >= code.length) {
        this.#append(STOP_OPCODE, 0)
        return this.#close(place)
      }
      const byte = code[place]!
      const opcode = this.#opcodes[byte]!
      const size = pushSize(byte)
      this.#account(opcode)
      if (size > 0) this.#append(opcode, pushData(code, place + 1, size))
      else if (byte !== JUMPDEST) this.#append(opcode, byte === PC ? place : 0)
      place += 1 + size
      const isLast = BLOCK_ENDS.has(opcode.name) || opcode.endsBlock === true
      if (isLast || this.#endsBefore(code[place])) return this.#close(place)
      const isLong = this.#segments.at(-1)!.instructions.length >= SEGMENT_INSTRUCTIONS_MAX
      if (opcode.kind === 'call' || isLong) this.#divide(place)
    }
  }

  #endsBefore(byte: number | undefined): boolean {
    if (this.#opcodes[JUMPDEST]!.endsBlock !== false) return byte === JUMPDEST
    return this.#block.gas >= (byte === JUMPDEST ? BLOCK_GAS.least : BLOCK_GAS.most)
  }

  #openSegment(start: number, block?: BasicBlock): void {
    const index = this.#segments.length
    this.#segments.push({
      index,
      block,
      instructions: [],
      start,
      end: 0,
      next: -1,
      runs: 0,
      heat: 0,
      compiled: undefined,
    })
  }

  #divide(place: number): void {
    const segment = this.#segments.at(-1)!
    segment.end = place
    segment.next = segment.index + 1
    this.#openSegment(place)
  }

  /** Ends the basic block. Its total cost is then known, and with it the gas that is paid ahead at each instruction. */
  #close(place: number): void {
    this.#segments.at(-1)!.end = place
    for (const instruction of this.#instructions) {
      instruction.paidAhead = this.#block.gas - instruction.paidAhead
    }
  }

  #account(opcode: Opcode): void {
    const block = this.#block
    block.stackNeeded = Math.max(block.stackNeeded, opcode.pops - this.#stackChange)
    this.#stackChange += opcode.pushes - opcode.pops
    block.stackGrowth = Math.max(block.stackGrowth, this.#stackChange)
    block.gas += opcode.gas
  }

  /** Adds an instruction to the block. Those after an invalid opcode count for the block but never run. */
  #append(opcode: Opcode, value: Word): void {
    if (this.#isDead) return
    this.#isDead = opcode.name === 'invalid'
    if (opcode.kind === 'pure' && this.#foldsConstants && this.#fold(opcode)) return
    const { pops } = opcode
    const instruction = { opcode, form: formOf(opcode), pops, value, paidAhead: this.#block.gas }
    this.#instructions.push(instruction)
    this.#segments.at(-1)!.instructions.push(instruction)
  }

  /** Replaces the pushes of all operands by a push of the result. Solidity builds its masks from small constants. */
  #fold({ pops, compute }: PureOpcode): boolean {
    const { instructions } = this.#segments.at(-1)!
    for (let i = 1; i <= pops; i++) if (instructions.at(-i)?.opcode.kind !== 'push') return false
    const operands = instructions
      .splice(-pops)
      .toReversed()
      .map(({ value }) => value)
    this.#instructions.length -= pops
    this.#append(this.#opcodes[PUSH32]!, compute(...operands))
    return true
  }
}

/** Bytes of data after an instruction. */
export const pushSize = (byte: number): number =>
  byte >= PUSH1 && byte <= PUSH32 ? byte - PUSH1 + 1 : 0

function pushData(code: Uint8Array, from: number, size: number): Word {
  if (size <= 6) {
    let value = 0
    for (let i = from; i < from + size; i++) value = value * 256 + (code[i] ?? 0)
    return value
  }
  let digits = ''
  for (let i = from; i < from + size; i++) digits += (code[i] ?? 0).toString(16).padStart(2, '0')
  return toWord(BigInt(`0x${digits}`))
}
