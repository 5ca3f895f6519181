import type { Logger, Startable, Timers } from '@bcos-ts/common'
import type { BlockExecutor, BlockStore } from '@bcos-ts/protocol/ports'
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
  readonly timers: Timers
  readonly logger: Logger
}

/** Answers the read-only calls of a group's clients. */
export function openCalls(
  { thread, entry, limitMs = LIMIT_MS }: CallsInit,
  { store, executor, ...parts }: CallsParts,
): Pick<CallScheduler, 'call'> & Startable {
  const state = (): CallState => {
    const { number, timestamp, gasLimit } = store.head()
    return { header: { number, timestamp, gasLimit }, hash: store.headHash() }
  }
  const worker = entry && new CallThread({ thread, entry, limitMs, state }, parts)
  const scheduler = new CallScheduler({ executor, thread: worker, limitMs })
  return {
    call: (request) => scheduler.call(request),
    start: () => {},
    stop: () => worker?.stop(),
  }
}
