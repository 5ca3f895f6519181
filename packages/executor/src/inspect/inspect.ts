/**
 * The work of a `StateInspector` as plain data, so that any thread can do it.
 * @module
 */
import { decodeBlock } from '@bcos-ts/protocol'
import type { JsonObject } from '@bcos-ts/protocol/json'
import type { Simulation, StateInspector, TracerChoice } from '@bcos-ts/protocol/ports'
import { executableOf } from '../execute-block.ts'
import { type ExecutableTransaction, executeTransaction } from '../execute-transaction.ts'
import { openConflicts } from '../serial.ts'
import type { SeenHeader } from '../world.ts'
import { traceCalls } from './call-tracer.ts'
import { tracePrestate } from './prestate-tracer.ts'
import { Simulator } from './simulate.ts'
import { type InspectionSource, type TrackedWorld, worldsAfter } from './source.ts'
import { TraceBudget } from './trace-text.ts'

interface Simulated {
  readonly simulation: Simulation
  /** Of the simulation's block. */
  readonly header: SeenHeader
}

/** One request to a `StateInspector` that executes code. `block` is the one whose state it starts from. */
export type Inspection = { readonly block: number } & (
  | ({ readonly type: 'simulate' | 'estimateGas' | 'createAccessList' } & Simulated)
  | ({ readonly type: 'traceCall'; readonly tracer: TracerChoice } & Simulated)
  | {
      readonly type: 'traceBlock'
      readonly encoded: Uint8Array
      readonly tracer: TracerChoice
      readonly only: number | undefined
    }
)

/** What the method of that name returns. */
export type InspectionResult<TType extends Inspection['type'] = Inspection['type']> = Awaited<
  ReturnType<StateInspector[TType]>
>

/** Does the work on this thread. */
export function inspect(job: Inspection, source: InspectionSource): InspectionResult {
  if (job.type === 'traceBlock') return traceBlock(job, source)
  const simulator = new Simulator(job.simulation, job.header, source)
  if (job.type !== 'traceCall') return simulator[job.type]()
  const { transaction } = simulator.prepare()
  return new Tracing(() => simulator.prepare().world, job.tracer).trace(transaction)
}

function traceBlock(
  { encoded, tracer, only }: Extract<Inspection, { type: 'traceBlock' }>,
  source: InspectionSource,
): readonly JsonObject[] {
  const { suite } = source.world
  const { header, transactions } = decodeBlock(encoded, suite).block
  const open = worldsAfter(source, header.number - 1, header)
  const tracing = new Tracing(() => {
    const world = open()
    openConflicts(transactions, world)
    return world
  }, tracer)
  const traces: JsonObject[] = []
  for (const [index, one] of transactions.slice(0, (only ?? Infinity) + 1).entries()) {
    source.deadline?.check()
    const transaction = executableOf(one, suite, header.number)
    if (only === undefined || index === only) traces.push(tracing.trace(transaction))
    else tracing.skip(transaction)
  }
  return traces
}

/** Transactions that follow each other, with one tracer. */
class Tracing {
  readonly #choice: TracerChoice
  readonly #budget = new TraceBudget()
  readonly #world: TrackedWorld
  /** Stays one transaction behind, to show the state before it. */
  readonly #before: TrackedWorld
  #last: ExecutableTransaction | undefined

  constructor(open: () => TrackedWorld, choice: TracerChoice) {
    this.#choice = choice
    this.#world = open()
    this.#before = choice.name === 'prestateTracer' ? open() : this.#world
  }

  skip(transaction: ExecutableTransaction): void {
    this.#advance(transaction)
    executeTransaction(transaction, this.#world)
  }

  trace(transaction: ExecutableTransaction): JsonObject {
    const [choice, world, before] = [this.#choice, this.#world, this.#before]
    this.#advance(transaction)
    return choice.name === 'callTracer'
      ? traceCalls(transaction, world, choice, this.#budget)
      : tracePrestate(transaction, { world, before }, choice.diffMode === true, this.#budget)
  }

  #advance(next: ExecutableTransaction): void {
    if (this.#last !== undefined && this.#before !== this.#world) {
      executeTransaction(this.#last, this.#before)
    }
    this.#last = next
  }
}
