import type { Logger, Startable, Timers } from '@bcos-ts/common'
import { createInspector, type InspectorInit } from '@bcos-ts/executor'
import type { BlockExecutor, BlockStore, StateInspector } from '@bcos-ts/protocol/ports'
import { type InspectedState, inspectUntil, sourceOf } from '../lanes/inspected-state.ts'
import type { CallState, LaneThreadData } from '../lanes/lane.ts'
import { CallScheduler } from './call-scheduler.ts'
import { CallThread } from './call-thread.ts'

/** Less than the time limit of clients. */
const LIMIT_MS = 8000

/** The thread for long calls, and their time limit. */
export interface CallsInit {
  readonly thread: LaneThreadData
  /** Module of the thread, which calls `serveLane`. Without it, calls run on the consensus thread. */
  readonly entry: URL | undefined
  /** @default 8000 */
  readonly limitMs?: number | undefined
}

/** The chain on which calls run. */
export interface CallsParts {
  readonly store: Pick<BlockStore, 'head' | 'headHash'>
  readonly executor: Pick<BlockExecutor, 'call'>
  readonly inspected?: InspectedChain | undefined
  readonly timers: Timers
  readonly logger: Logger
}

/** A chain whose state is inspected. */
export interface InspectedChain extends InspectedState {
  readonly store: InspectorInit['chain']
  readonly executor: Pick<BlockExecutor, 'call'>
}

/** Inspections share the thread and the time limit of calls. */
export interface Inspecting {
  /** Present when the parts have `inspected`. */
  readonly inspector?: StateInspector | undefined
}

/** Answers the read-only calls of a group's clients. */
export function openCalls(
  { thread, entry, limitMs = LIMIT_MS }: CallsInit,
  { store, executor, inspected, ...parts }: CallsParts,
): Pick<CallScheduler, 'call'> & Startable & Inspecting {
  const state = (): CallState => {
    const { number, timestamp, gasLimit, sealer, sealerList } = store.head()
    const header = { number, timestamp, gasLimit, sealer, sealerList }
    return { header, hash: store.headHash() }
  }
  const worker = entry && new CallThread({ thread, entry, limitMs, state }, parts)
  const scheduler = new CallScheduler({ executor, thread: worker, limitMs })
  return {
    call: (request) => scheduler.call(request),
    inspector: inspected && inspectorOn(scheduler, inspected),
    start: () => {},
    stop: () => worker?.stop(),
  }
}

/** An inspector that does all its work on this thread, each request within the time limit. */
export function openInspector(chain: InspectedChain, limitMs: number = LIMIT_MS): StateInspector {
  return inspectorOn(new CallScheduler({ ...chain, thread: undefined, limitMs }), chain)
}

function inspectorOn(scheduler: CallScheduler, chain: InspectedChain): StateInspector {
  const { store, storage } = chain
  return createInspector({
    chain: store,
    source: sourceOf(chain),
    oldestBlock: () => storage.oldestBlock?.() ?? store.height(),
    run: (job) =>
      scheduler.inspect(job, (deadline) => inspectUntil(job, sourceOf(chain, deadline))),
  })
}
