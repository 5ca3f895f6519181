import {
  type Clock,
  type Logger,
  monotonicClock,
  type Startable,
  type Timers,
  toHex,
} from '@bcos-ts/common/internal'
import { createInspector, type Inspection, type InspectorInit } from '@bcos-ts/executor/internal'
import type {
  BlockExecutor,
  BlockStore,
  CallRequest,
  CallResult,
  StateInspector,
} from '@bcos-ts/protocol/internal/ports'
import { type InspectedState, inspectUntil, sourceOf } from '../lanes/inspected-state.ts'
import type { CallState, LaneThreadData } from '../lanes/lane.ts'
import { CallScheduler } from './call-scheduler.ts'
import { CallThreads } from './call-threads.ts'
import { SoloThread } from './solo-thread.ts'

/** Less than the time limit of clients. */
const LIMIT_MS = 8000
const SELECTOR_BYTES = 4

/** The threads for calls, and their limits. */
export interface CallsInit {
  readonly thread: LaneThreadData
  /** Module of the thread, which calls `serveLane`. Without it, calls run on the consensus thread. */
  readonly entry: URL | undefined
  /** @default 8000 */
  readonly limitMs?: number | undefined
  /** Memory that one call may hold. @default 128 */
  readonly memoryMiB?: number | undefined
  /** Whether short calls run on this thread, within a tenth of its time. @default true */
  readonly hasInlineCalls?: boolean | undefined
  /** Whether a read waits for a database server. @default false */
  readonly isRemote?: boolean | undefined
}

/** The chain on which calls run. */
export interface CallsParts {
  readonly store: Pick<BlockStore, 'head' | 'headHash'>
  readonly executor: Pick<BlockExecutor, 'call'>
  readonly inspected?: InspectedChain | undefined
  /** Measures how long calls wait, and how long they run on this thread. @default monotonicClock */
  readonly workClock?: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** A chain whose state is inspected. */
export interface InspectedChain extends InspectedState {
  readonly store: InspectorInit['chain']
  readonly executor: Pick<BlockExecutor, 'call'>
}

/** Inspections share the threads and the limits of calls. */
export interface Inspecting {
  /** Present when the parts have `inspected`. */
  readonly inspector?: StateInspector | undefined
  /** Present when calls have threads. */
  readonly runSolo?: SoloThread['run'] | undefined
}

/** Answers the read-only calls of a group's clients. */
export function openCalls(
  { thread, entry, limitMs = LIMIT_MS, ...init }: Partial<CallsInit>,
  { store, executor, inspected, workClock: clock = monotonicClock, timers, logger }: CallsParts,
): { call(request: CallRequest, client?: string): CallResult | Promise<CallResult> } & Startable &
  Inspecting {
  const state = (): CallState => {
    const { number, timestamp, gasLimit, sealer, sealerList } = store.head()
    const header = { number, timestamp, gasLimit, sealer, sealerList }
    return { header, hash: store.headHash() }
  }
  const threads =
    entry &&
    thread &&
    new CallThreads({ ...init, thread, entry, limitMs }, { clock, timers, logger })
  const solo =
    entry && thread && new SoloThread({ thread, entry }, { chain: store, clock, timers, logger })
  const scheduler = new CallScheduler({ ...init, threads, limitMs }, clock)
  return {
    call: (request, client = '') =>
      scheduler.run({
        client,
        kind: kindOf(request),
        isLarge: false,
        fields: { to: request.to },
        inline: (deadline) => executor.call(request, deadline),
        ask: (one, limits) => one.call('call', { ...limits, request, state: state() }),
      }),
    inspector: inspected && inspectorOn(scheduler, inspected),
    start: () => {},
    runSolo: solo?.run.bind(solo),
    stop: async () => void (await Promise.all([threads?.stop(), solo?.stop()])),
  }
}

/** An inspector that does all its work on this thread, each request within the time limit. */
export function openInspector(chain: InspectedChain, limitMs: number = LIMIT_MS): StateInspector {
  return inspectorOn(new CallScheduler({ threads: undefined, limitMs }), chain)
}

function inspectorOn(scheduler: CallScheduler, chain: InspectedChain): StateInspector {
  const { store, storage } = chain
  return createInspector({
    chain: store,
    source: sourceOf(chain),
    oldestBlock: () => storage.oldestBlock?.() ?? store.height(),
    run: (job, client = '') =>
      scheduler.run({
        client,
        kind: kindOfInspection(job),
        isLarge: job.type === 'traceBlock' || 'within' in job,
        fields: { type: job.type, block: job.block },
        inline: (deadline) => inspectUntil(job, sourceOf(chain, deadline)),
        ask: (one, { limitMs, memoryMiB }) =>
          one.call('inspect', following(job, chain), limitMs, memoryMiB),
      }),
  })
}

/** Without a history, the state of a job is gone after a commit. One for the latest state then moves to the new block. */
function following(job: Inspection, { store, storage }: InspectedChain): Inspection {
  if (!('simulation' in job) || job.simulation.isAtHead !== true) return job
  const block = store.height()
  if ((storage.oldestBlock?.() ?? block) < block)
    return { ...job, simulation: { ...job.simulation, isAtHead: false } }
  const { number, timestamp, gasLimit, sealer, sealerList } = store.header(block)!
  const header = { number, timestamp, gasLimit, sealer, sealerList }
  return { ...job, block, header, simulation: { ...job.simulation, block } }
}

/** Contract and function selector. */
function kindOf({ to, data }: Pick<CallRequest, 'to' | 'data'>): string {
  return `${to} ${toHex(data.subarray(0, SELECTOR_BYTES))}`
}

function kindOfInspection(job: Inspection): string | undefined {
  if ('address' in job) return `${job.type} ${job.address}`
  return 'simulation' in job ? `${job.type} ${kindOf(job.simulation)}` : undefined
}
