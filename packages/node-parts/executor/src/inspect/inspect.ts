/**
 * Describes the requests to a `StateInspector` as plain data and executes them, so that any thread can do the work.
 * @module
 */
import { type Address, decodeBlock } from '@bcos-ts/protocol'
import { NATIVE_CODE } from '@bcos-ts/protocol/internal/ethereum'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type {
  BlockSimulation,
  Simulation,
  StateInspector,
  TracerChoice,
} from '@bcos-ts/protocol/internal/ports'
import type { ExecutableTransaction } from '../executable.ts'
import { executableOf } from '../execute-block.ts'
import { executeTransaction } from '../execute-transaction.ts'
import { openConflicts } from '../serial.ts'
import { isMarked } from '../work-receipts.ts'
import type { SeenHeader } from '../world.ts'
import { traceCalls } from './call-tracer.ts'
import { tracePrestate } from './prestate-tracer.ts'
import { watchRows } from './row-tracer.ts'
import { simulateBlocks } from './simulate-blocks.ts'
import { Simulator } from './simulate.ts'
import { type InspectionSource, type TrackedWorld, worldsAfter } from './source.ts'
import { traceSteps } from './step-tracer.ts'
import { TraceBudget } from './trace-text.ts'

/** Placeholder header for reading an account or a slot, which executes no code. */
const NO_HEADER: SeenHeader = { number: 0, timestamp: 0n, gasLimit: 0n }

interface Simulated {
  readonly simulation: Simulation
  /** The header of the block on whose state the simulation runs. */
  readonly header: SeenHeader
}

/** A request to a `StateInspector`, which runs on the state after block number `block`. */
export type Inspection = { readonly block: number } & (
  | { readonly type: 'account'; readonly address: Address }
  | { readonly type: 'storage'; readonly address: Address; readonly slot: bigint }
  | ({ readonly type: 'simulate' | 'estimateGas' | 'createAccessList' } & Simulated)
  | {
      readonly type: 'simulateBlocks'
      readonly series: BlockSimulation
      readonly header: SeenHeader
    }
  | ({
      readonly type: 'traceCall'
      readonly tracer: TracerChoice
      /** The block after `block`, and the position of the transaction before which the call runs. */
      readonly within?: { readonly encoded: Uint8Array; readonly position: number }
    } & Simulated)
  | {
      readonly type: 'traceBlock'
      readonly encoded: Uint8Array
      readonly tracer: TracerChoice
      readonly only: number | undefined
    }
)

/** The result of an inspection: what the `StateInspector` method with the name `TType` returns. */
export type InspectionResult<TType extends Inspection['type'] = Inspection['type']> = Awaited<
  ReturnType<Required<StateInspector>[TType]>
>

/** Executes an inspection on the current thread. */
export function inspect(job: Inspection, source: InspectionSource): InspectionResult {
  if (job.type === 'traceBlock') return traceBlock(job, source)
  if (job.type === 'simulateBlocks') return simulateBlocks(job.series, job.header, source)
  if (job.type === 'account' || job.type === 'storage') {
    const { address } = job
    const { accounts, native } = worldsAfter(source, job.block, NO_HEADER)()
    if (job.type === 'storage') return accounts.storage(address, job.slot)
    const code = native.isNative(address) ? NATIVE_CODE : accounts.code(address).bytes
    return { nonce: accounts.nonce(address), balance: accounts.balance(address), code }
  }
  if (job.type === 'traceCall') return traceCall(job, source)
  return new Simulator(job.simulation, job.header, source)[job.type]()
}

/** The transactions of a stored block up to the position `end`, and the state on which the first of them runs. */
function replayOf(encoded: Uint8Array, end: number, source: InspectionSource) {
  const { suite } = source.world
  const { header, transactions } = decodeBlock(encoded, suite).block
  const openParent = worldsAfter(source, header.number - 1, header)
  return {
    open(this: void): TrackedWorld {
      const world = openParent()
      openConflicts(transactions, world)
      return world
    },
    *calls(this: void): Generator<ExecutableTransaction> {
      for (const [index, one] of transactions.slice(0, end).entries()) {
        source.deadline?.check()
        const call = executableOf(one, suite, header.number)
        const isOverWorkLimit = index === transactions.length - 1 && isMarked(header, openParent())
        yield isOverWorkLimit ? { ...call, isOverWorkLimit } : call
      }
    },
  }
}

function traceCall(
  { simulation, header, tracer, within }: Extract<Inspection, { type: 'traceCall' }>,
  source: InspectionSource,
): JsonObject {
  const replay = within && replayOf(within.encoded, within.position, source)
  let earlierLogs = 0
  const openWithin =
    replay &&
    ((): TrackedWorld => {
      const world = replay.open()
      earlierLogs = 0
      for (const call of replay.calls()) earlierLogs += executeTransaction(call, world).logs.length
      return world
    })
  const simulator = new Simulator(simulation, header, source, openWithin)
  const { transaction } = simulator.prepare()
  return new Tracing(() => simulator.prepare().world, tracer, earlierLogs).trace(transaction)
}

function traceBlock(
  { encoded, tracer, only }: Extract<Inspection, { type: 'traceBlock' }>,
  source: InspectionSource,
): readonly JsonObject[] {
  const { open, calls } = replayOf(encoded, (only ?? Infinity) + 1, source)
  const tracing = new Tracing(open, tracer)
  const traces: JsonObject[] = []
  let index = 0
  for (const transaction of calls()) {
    if (only === undefined || index++ === only) traces.push(tracing.trace(transaction))
    else tracing.skip(transaction)
  }
  return traces
}

/** Executes consecutive transactions on one state, and traces them with the chosen tracer. */
class Tracing {
  readonly #choice: TracerChoice
  readonly #budget = new TraceBudget()
  readonly #world: TrackedWorld
  /** For `prestateTracer`, a second state that stays one transaction behind, to show the values before the traced one. */
  readonly #before: TrackedWorld
  #last: ExecutableTransaction | undefined
  /** The number of logs that the block has so far. */
  #logCount: number

  constructor(open: () => TrackedWorld, choice: TracerChoice, logCount = 0) {
    this.#logCount = logCount
    this.#choice = choice
    this.#world = open()
    this.#before = choice.name === 'prestateTracer' ? open() : this.#world
  }

  skip(transaction: ExecutableTransaction): void {
    this.#advance(transaction)
    this.#logCount += executeTransaction(transaction, this.#world).logs.length
  }

  trace(transaction: ExecutableTransaction): JsonObject {
    const [choice, world, before] = [this.#choice, this.#world, this.#before]
    this.#advance(transaction)
    if (choice.name === 'prestateTracer') {
      return tracePrestate(transaction, { world, before }, choice, this.#budget)
    }
    if (choice.name === 'stepTracer') return traceSteps(transaction, world, choice, this.#budget)
    const changedRows = 'withRows' in choice && watchRows(world.tables, this.#budget)
    const options = { ...choice, firstLogIndex: this.#logCount }
    const { calls, logCount } = traceCalls(transaction, world, options, this.#budget)
    this.#logCount += logCount
    return changedRows === false ? calls : { ...calls, rows: changedRows() }
  }

  #advance(next: ExecutableTransaction): void {
    if (this.#last !== undefined && this.#before !== this.#world) {
      executeTransaction(this.#last, this.#before)
    }
    this.#last = next
  }
}
