/**
 * The instructions of a transaction, in the form of the opcode logger of execution-apis.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { type Address, TransactionStatus as Status } from '@bcos-ts/protocol'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { TracerChoice, VmStep } from '@bcos-ts/protocol/internal/ports'
import { OlderPartError } from '../errors.ts'
import type { ExecutableTransaction } from '../executable.ts'
import { executeTransaction } from '../execute-transaction.ts'
import type { CallTracer, FrameEnd, StopReason, World } from '../world.ts'
import { hex, quantity, STOP_TEXTS, type TraceBudget, word } from './trace-text.ts'

type Options = Extract<TracerChoice, { name: 'stepTracer' }>
type Step = Record<string, JsonValue> & { gasCost: number }

const WORD = 32
/** Estimated memory of one stack value in a trace, without its digits. */
const STACK_ITEM_BYTES = 16

/** Executes a transaction and returns its trace. */
export function traceSteps(
  transaction: ExecutableTransaction,
  world: World,
  options: Options,
  budget: TraceBudget,
): JsonObject {
  const tracer = new StepTracer(options, budget)
  const { status, output, gasUsed } = executeTransaction(transaction, { ...world, tracer })
  if (tracer.hasRunCode && tracer.steps.length === 0) {
    throw new OlderPartError(`the virtual machine "${world.vm.name}"`, 'tracer.step', 'trace steps')
  }
  return {
    // Under the rules of 2.x, a large refund can make the gas used negative. The trace shows 0
    // then.
    gas: Math.max(0, Number(BigInt.asIntN(256, gasUsed))),
    failed: status !== Status.none,
    returnValue: hex(output.length > 0 ? output : tracer.output),
    structLogs: tracer.steps,
  }
}

class StepTracer implements CallTracer {
  readonly steps: Step[] = []
  hasRunCode = false
  output: Uint8Array = EMPTY_BYTES
  readonly #options: Options
  readonly #budget: TraceBudget
  readonly #slots = new Map<Address, Map<string, string>>()
  #values: readonly bigint[] = []
  #texts: readonly string[] = []
  /** The step that was recorded last. `undefined` once the limit of steps is reached. */
  #latest: Step | undefined

  constructor(options: Options, budget: TraceBudget) {
    this.#options = options
    this.#budget = budget
  }

  enter(): void {}

  log(): void {}

  exit({ output }: FrameEnd): void {
    this.output = output
  }

  step(seen: VmStep): void {
    const { limit = 0, disableStorage } = this.#options
    this.#latest = undefined
    if (limit > 0 && this.steps.length >= limit) return
    const { pc, op, gas, message, host } = seen
    const step: Step = { pc, op, gas, gasCost: 0, depth: message.depth + 1 }
    const { refund = 0 } = host
    if (refund > 0) step['refund'] = refund
    this.#addData(step, seen)
    if (disableStorage !== true && (op === 'SLOAD' || op === 'SSTORE')) this.#addStorage(step, seen)
    this.steps.push((this.#latest = step))
  }

  charged(gas: number): void {
    if (this.#latest !== undefined) this.#latest.gasCost += gas
  }

  stopped(reason: StopReason): void {
    if (reason === 'invalidInput') return
    this.hasRunCode = true
    const error = STOP_TEXTS[reason]
    if (this.#latest !== undefined && error !== undefined) this.#latest['error'] = error
  }

  #addData(step: Step, seen: VmStep): void {
    const { disableStack, enableMemory, enableReturnData } = this.#options
    const stack = disableStack === true ? [] : this.#stackOf(seen)
    const memory = enableMemory === true ? seen.memory : EMPTY_BYTES
    const returned = enableReturnData === true ? seen.returnData : EMPTY_BYTES
    const stackBytes = stack.reduce((sum, text) => sum + STACK_ITEM_BYTES + text.length / 2, 0)
    this.#budget.spend(stackBytes + 2 * memory.length + returned.length)
    if (disableStack !== true) step['stack'] = stack
    if (enableReturnData === true) step['returnData'] = hex(returned)
    if (enableMemory !== true) return
    step['memory'] = Array.from({ length: memory.length / WORD }, (_, at) =>
      hex(memory.subarray(WORD * at, WORD * (at + 1))),
    )
  }

  /** The stack as hexadecimal strings. Reuses the strings of the previous step, because most values stay the same. */
  #stackOf(seen: VmStep): readonly string[] {
    const values = seen.stack()
    this.#texts = values.map((value, at) =>
      value === this.#values[at] ? this.#texts[at]! : quantity(value),
    )
    this.#values = values
    return this.#texts
  }

  /** Adds to a step all slots of the current account that the transaction has used so far. */
  #addStorage(step: Step, seen: VmStep): void {
    const { recipient } = seen.message
    const [slot, written] = seen.stack().toReversed()
    if (slot === undefined) return
    const value = seen.op === 'SSTORE' ? written : seen.host.getStorage(recipient, slot)
    if (value === undefined) return
    const slots = this.#slots.get(recipient) ?? new Map<string, string>()
    this.#slots.set(recipient, slots.set(word(slot), word(value)))
    this.#budget.spend(3 * WORD * slots.size)
    step['storage'] = Object.fromEntries(slots)
  }
}
