/**
 * Shared interfaces of the interpreter: frames, programs, and instruction descriptions. Interpreter and compiler both
 * use these descriptions, so they have the same behaviour.
 * @module
 */
import type { NestedResult, VmHost, VmMessage, VmStatus } from '@bcos-ts/protocol/ports'
import type { AddressMemo } from './address-memo.ts'
import type { GasSchedule } from './gas.ts'
import type { HashMemo } from './hash-memo.ts'
import type { Memory } from './memory.ts'
import type { Word } from './words.ts'
import type { Workspaces } from './workspace.ts'

/** One running frame: its stack, memory, gas and position. Compiled code accesses its fields too. */
export interface Frame {
  readonly program: Program
  readonly message: VmMessage
  readonly host: VmHost
  readonly environment: Environment
  readonly memory: Memory
  /** The slots of the stack. Values below {@link depth} are on the stack, and those above are unused. */
  readonly stack: Word[]
  depth: number
  gas: number
  /** The part of the frame's gas that is beyond the range of a number. Hardly any chain allows that much. */
  spareGas: bigint
  /** Part of the charged gas that belongs to later instructions of this basic block. */
  paidAhead: number
  /** Index of the next segment. */
  segment: number
  returnData: Uint8Array
  output: Uint8Array
  /** How the frame has ended, or `undefined` while it runs. */
  status: VmStatus | undefined
  /** The call data. A contract creation has none: its message contains the code. */
  readonly callData: Uint8Array
  /** Suspends the frame. `onReturn` resumes it. */
  call(message: VmMessage, onReturn: (result: NestedResult) => void): void
  stop(status: VmStatus): void
  /** Takes the top value from the stack. The depth was checked for the complete basic block, so a value exists. */
  pop(): Word
  push(value: Word): void
  /** Charges gas. Returns `false` and ends the frame when there is not enough. */
  charge(gas: number): boolean
  /** Charges the gas of a write to storage, and ends the frame when there is not enough. */
  chargeWrite(gas: number): void
  /** Charges the gas that a call has used, for amounts beyond the range of a number. */
  chargeWide(paid: bigint, returned: bigint): void
  /** Gas left at this instruction, without the charge for later instructions of the block. */
  gasHere(): number
  /** Charges for memory up to `offset + size`. Returns `false` and ends the frame when there is not enough gas. */
  expand(offset: Word, size: Word): boolean
}

/** The code of one contract. It starts with segment 0. */
export interface Program {
  readonly code: Uint8Array
  readonly segments: readonly Segment[]
  /** The memory that this program uses. It grows as more of the code runs. */
  readonly bytes: number
  /** Remaining JavaScript characters that may be generated. */
  readonly compileBudget: number
  /** Index of the segment at a jump target; -1 for an invalid target. */
  target(place: Word | undefined): number
  /** Index of the following segment when there is no jump. */
  after(segment: Segment): number
  /** Records the size of compiled code. */
  spend(characters: number): void
}

export interface Instruction {
  readonly opcode: Opcode
  /**
   * The number of the `case` in `execute` that handles this instruction, from `formOf`. It is copied here, like `pops`, because opcode
   * objects have many shapes, which makes reading their properties slow.
   */
  readonly form: number
  readonly pops: number
  /** Push data, or the program counter for PC. */
  readonly value: Word
  /** Gas charged for later instructions of the block. */
  paidAhead: number
}

/** Checks at the start of a basic block. */
export interface BasicBlock {
  gas: number
  stackNeeded: number
  stackGrowth: number
}

/** A basic block, or its part between calls: instructions that run without leaving the frame. */
export interface Segment {
  readonly index: number
  /** The checks at the start of the basic block. `undefined` after a call, because the block was charged and checked at its start. */
  readonly block: BasicBlock | undefined
  readonly instructions: Instruction[]
  /** Code position of the first instruction. */
  readonly start: number
  /** Code position after the last instruction. */
  end: number
  /** Index of the segment that begins at `end`; -1 until it is first entered. */
  next: number
  /** How often this segment was interpreted. */
  runs: number
  /**
   * How often this segment was interpreted since it was last compiled into a trace. The count restarts then, because the trace may make the
   * segment cold.
   */
  heat: number
  /** Compiled code that replaces the instructions up to the end of its trace. */
  compiled: ((frame: Frame) => void) | undefined
}

/** Parameters of an interpreter, shared by all frames. */
export interface Environment {
  readonly schedule: GasSchedule
  /** Hash function for SHA3: the hash of the suite. */
  readonly hashes: HashMemo
  readonly addresses: AddressMemo
  readonly workspaces: Workspaces
  /** Compiles a hot segment; absent where the platform forbids code generation. */
  readonly compile: ((program: Program, segment: Segment) => void) | undefined
  /** Number of interpreted runs after which a segment is hot. */
  readonly compileAfter: number
  /** Whether frames report each instruction to the tracer of their host. */
  readonly isStepping: boolean
  /** Whether a frame that may not write its storage keeps its gas. */
  readonly keepsGasOnRefusal: boolean
}

/** Computes the result of an instruction from its operands, the top of the stack first. */
export type Compute = (...words: Word[]) => Word
export type Test = (...words: Word[]) => boolean
export type Read = (frame: Frame, ...words: Word[]) => Word
/** Like {@link Compute}, but it also gets the frame, which it may change or end. */
export type Effect = (frame: Frame, ...words: Word[]) => Word | void

export interface OpcodeBase {
  /** Name in compiled JavaScript. */
  readonly name: string
  /** Constant part of the gas price. */
  readonly gas: number
  readonly pops: number
  readonly pushes: number
  /** `true`: gas and stack of the following instructions are checked only after this one. `false` for JUMPDEST: blocks need not end before it. */
  readonly endsBlock?: boolean
}

/** An instruction whose result depends only on its operands. */
export interface PureOpcode extends OpcodeBase {
  readonly kind: 'pure'
  readonly compute: Compute
}

/** A pure instruction with the result 1 or 0. */
export interface TestOpcode extends OpcodeBase {
  readonly kind: 'test'
  readonly test: Test
}

/** An instruction that reads a constant of the frame: part of the message, the block or the code. */
export interface ReadOpcode extends OpcodeBase {
  readonly kind: 'read'
  readonly read: Read
}

/** An instruction that reads or changes frame or state, and may end the frame. */
export interface EffectOpcode extends OpcodeBase {
  readonly kind: 'effect'
  readonly effect: Effect
  /** Whether the instruction may end the frame. */
  readonly isFallible: boolean
  /** Whether the instruction reads the remaining gas. */
  readonly seesGas: boolean
}

/** PUSH, DUP, SWAP, POP: moves values. `depth` of DUP and SWAP starts at 1. */
export interface StackOpcode extends OpcodeBase {
  readonly kind: 'push' | 'dup' | 'swap' | 'drop'
  readonly depth: number
}

/** JUMP and JUMPI. */
export interface JumpOpcode extends OpcodeBase {
  readonly kind: 'jump' | 'jumpi'
}

/** An instruction that ends the frame. It takes its operands from the stack itself. */
export interface EndOpcode extends OpcodeBase {
  readonly kind: 'end'
  readonly run: (frame: Frame) => void
}

/** An instruction that starts another frame. It takes its operands from the stack itself. */
export interface CallOpcode extends OpcodeBase {
  readonly kind: 'call'
  readonly run: (frame: Frame) => void
}

export type Opcode =
  | PureOpcode
  | TestOpcode
  | ReadOpcode
  | EffectOpcode
  | StackOpcode
  | JumpOpcode
  | EndOpcode
  | CallOpcode
