import { assert, EMPTY_BYTES } from '@bcos-ts/common/internal'
import type {
  Deadline,
  NestedResult,
  VmFrame,
  VmHost,
  VmMessage,
  VmStatus,
  VmTurn,
} from '@bcos-ts/protocol/internal/ports'
import { COUNTED_GAS_MAX, memoryGas, wordsOf } from './gas.ts'
import { interpret } from './interpret.ts'
import type { Environment, Frame, Program } from './machine.ts'
import type { Memory } from './memory.ts'
import { interpretSteps } from './steps.ts'
import type { Word } from './words.ts'
import type { Workspace } from './workspace.ts'

/** The largest offset or size in memory. Larger ones are out of gas in any case (protocol/execution §5). */
const BUFFER_MAX = 0xffff_ffff

/** Gas between two reports of work. */
const REPORTED_GAS = 1_000_000
/** Work of a write to storage. Most of its gas pays for space, not for time. */
const WRITE_WORK = 800

export interface FrameInit {
  readonly program: Program
  readonly message: VmMessage
  readonly host: VmHost
  readonly environment: Environment
}

/** One running frame: its stack, memory, gas and position. Compiled code accesses its fields too. */
export class RunningFrame implements Frame, VmFrame {
  readonly program: Program
  readonly message: VmMessage
  readonly host: VmHost
  readonly environment: Environment
  readonly memory: Memory
  /** The slots of the stack. Values below {@link depth} are on the stack, and those above are unused. */
  readonly stack: Word[]
  depth = 0
  gas: number
  /** The part of the frame's gas that is beyond the range of a number. Hardly any chain allows that much. */
  spareGas: bigint
  /** The remaining gas at which the host is asked whether to continue. Below zero: never. */
  pauseAt: number
  /** Part of the charged gas that belongs to later instructions of this basic block. */
  paidAhead = 0
  /** Index of the next segment. */
  segment = 0
  returnData: Uint8Array = EMPTY_BYTES
  output: Uint8Array = EMPTY_BYTES
  /** How the frame has ended, or `undefined` while it runs. */
  status: VmStatus | undefined = undefined
  /** The call data. A contract creation has none: its message contains the code. */
  readonly callData: Uint8Array
  readonly #workspace: Workspace
  readonly #deadline: Deadline | undefined
  /** The call for which the frame waits, and the function that processes its result. */
  #pending: VmMessage | undefined = undefined
  #onReturn: ((result: NestedResult) => void) | undefined = undefined
  /** Gas at the last report of work. */
  #reportedAt = 0

  constructor(init: FrameInit) {
    this.program = init.program
    this.message = init.message
    this.host = init.host
    this.environment = init.environment
    this.gas = init.message.gas
    this.spareGas = init.message.spareGas ?? 0n
    this.#deadline = init.host.deadline
    this.pauseAt = this.#nextPause()
    const { kind, data } = init.message
    this.callData = kind === 'create' || kind === 'create2' ? EMPTY_BYTES : data
    this.#workspace = init.environment.workspaces.take()
    this.stack = this.#workspace.stack
    this.memory = this.#workspace.memory
  }

  run(): VmTurn {
    const { segments } = this.program
    this.#reportedAt = this.gas
    while (this.status === undefined && this.#pending === undefined) {
      if (this.gas < this.pauseAt) this.#pause()
      const segment = segments[this.segment]!
      if (segment.compiled !== undefined) segment.compiled(this)
      else if (this.environment.isStepping) interpretSteps(this, segment)
      else interpret(this, segment)
    }
    this.#reportWork()
    if (this.#pending !== undefined) return { type: 'call', message: this.#pending }
    assert(this.status !== undefined, 'a frame runs until it calls or ends')
    this.environment.workspaces.giveBack(this.#workspace)
    const keepsGas =
      this.status === 'success' ||
      this.status === 'revert' ||
      (this.status === 'permissionDenied' && this.environment.keepsGasOnRefusal)
    const result = { status: this.status, gasLeft: keepsGas ? this.gas : 0, output: this.output }
    if (this.spareGas === 0n) return { type: 'end', result }
    return { type: 'end', result: { ...result, spareGas: keepsGas ? this.spareGas : 0n } }
  }

  #pause(): void {
    this.#reportWork()
    this.#deadline?.check()
    this.pauseAt = this.#nextPause()
  }

  #nextPause(): number {
    if (this.#deadline !== undefined) return this.gas - this.#deadline.gas
    return this.host.countWork === undefined ? -1 : this.gas - REPORTED_GAS
  }

  #reportWork(): void {
    const left = Math.max(0, this.gas)
    this.host.countWork?.(Math.max(0, this.#reportedAt) - left)
    this.#reportedAt = left
  }

  /** Suspends the frame. `onReturn` resumes it. */
  call(message: VmMessage, onReturn: (result: NestedResult) => void): void {
    this.#pending = message
    this.#onReturn = onReturn
  }

  resume(result: NestedResult): void {
    assert(this.#pending !== undefined, 'only a frame that waits for a call is resumed')
    this.#pending = undefined
    this.#onReturn?.(result)
  }

  stop(status: VmStatus): void {
    this.status = status
  }

  /** Takes the top value from the stack. The depth was checked for the complete basic block, so a value exists. */
  pop(): Word {
    return this.stack[--this.depth]!
  }

  push(value: Word): void {
    this.stack[this.depth++] = value
  }

  /** Charges gas. Returns `false` and ends the frame when there is not enough. */
  charge(gas: number): boolean {
    this.gas -= gas
    return this.gas >= 0 || this.#outOfGas()
  }

  /** Charges the gas of a write to storage, and ends the frame when there is not enough. */
  chargeWrite(gas: number): void {
    if (this.charge(gas)) this.#reportedAt -= gas - WRITE_WORK
  }

  #outOfGas(): false {
    this.status = 'outOfGas'
    return false
  }

  /** Charges the gas that a call has used, for amounts beyond the range of a number. */
  chargeWide(paid: bigint, returned: bigint): void {
    const left = BigInt(this.gas) + this.spareGas - paid + returned
    this.gas = left > BigInt(COUNTED_GAS_MAX) ? COUNTED_GAS_MAX : Number(left)
    this.spareGas = left - BigInt(this.gas)
  }

  /** Gas left at this instruction, without the charge for later instructions of the block. */
  gasHere(): number {
    return this.gas + this.paidAhead
  }

  /** Charges for memory up to `offset + size`. Returns `false` and ends the frame when there is not enough gas. */
  expand(offset: Word, size: Word): boolean {
    if (size === 0) return true
    if (typeof size !== 'number' || typeof offset !== 'number') return this.#outOfGas()
    if (size > BUFFER_MAX || offset > BUFFER_MAX) return this.#outOfGas()
    const { memory } = this
    if (offset + size <= memory.size) return true
    const words = wordsOf(offset + size)
    const price = memoryGas(words) - memoryGas(memory.words)
    // An unaffordable price is not subtracted from the gas, because memory that is never allocated must not count as work.
    if (price > this.gas) return this.#outOfGas()
    this.gas -= price
    memory.grow(words)
    return true
  }
}
