/**
 * The time and the memory of one call, estimate or trace. The `resourceLimits` of a thread would not do: they ignore
 * buffers, and a large allocation beyond them ends the whole process.
 * @module
 */
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Clock, INTERRUPTED, monotonicClock, runInterruptibly } from '@bcos-ts/common/internal'
import { CallTooLargeError, CallTooLongError } from '@bcos-ts/executor/internal'
import { createDeadline, type Deadline, type StorageSnapshot } from '@bcos-ts/protocol/ports'

export const CALL_LIMIT_KEY = 'tx_execute.call_time_limit'
const MEMORY_LIMIT_KEY = 'tx_execute.call_memory_limit'
const MEMORY_MIB = 128
const MIB = 1_048_576
/** Gas and reads between two checks. A read costs little gas, but may wait for a database server. */
export const CHECK_GAS = 20_000
const CHECK_READS = 16
const MEASURE_MS = 2
/** Code that checks no deadline, such as a native contract, is interrupted this long after the time limit. */
const INTERRUPT_AFTER_MS = 250
/** The clock is ignored before this check. So little work is slow only when it is new, or the machine is busy. */
export const CHECKS_MIN = 4

export interface CallLimits {
  readonly limitMs: number
  /** @default 128 */
  readonly memoryMiB?: number | undefined
}

/** Runs work on this thread. Throws `EXECUTOR_CALL_TOO_LONG` and `EXECUTOR_CALL_TOO_LARGE`. */
export function runWithin<T>(
  { limitMs, memoryMiB = MEMORY_MIB }: CallLimits,
  work: (deadline: Deadline) => T,
  clock: Clock = monotonicClock,
): T {
  const startMs = clock.nowMs()
  const bytesMax = MIB * memoryMiB
  let checks = 0
  let measuredMs = startMs
  let least = usedBytes()
  let failure: Error | undefined
  const growth = (): number => {
    const used = usedBytes()
    least = Math.min(least, used)
    return used - least
  }
  const check = (): void => {
    const nowMs = clock.nowMs()
    checks += 1
    if (checks >= CHECKS_MIN && nowMs - startMs > limitMs)
      failure ??= new CallTooLongError(limitMs, CALL_LIMIT_KEY)
    if (failure !== undefined) throw failure
    if (nowMs - measuredMs < MEASURE_MS) return
    measuredMs = nowMs
    if (growth() <= bytesMax) return
    collectGarbage()
    if (growth() > bytesMax) throw (failure = new CallTooLargeError(memoryMiB, MEMORY_LIMIT_KEY))
  }
  try {
    const deadline = createDeadline(CHECK_GAS, check)
    const result = runInterruptibly(limitMs + INTERRUPT_AFTER_MS, () => work(deadline))
    if (result === INTERRUPTED) throw new CallTooLongError(limitMs, CALL_LIMIT_KEY)
    return result
  } catch (error) {
    // Tables wrap the errors of their storage.
    throw failure ?? error
  } finally {
    // The next call could otherwise use the room of this garbage too. The stack trace of an error keeps its frames.
    if (growth() > bytesMax / 4) queueMicrotask(collectGarbage)
  }
}

/** `select` of a view, which also checks the deadline. */
export function selectWithin(
  view: Pick<StorageSnapshot, 'select'>,
  deadline: Deadline,
): StorageSnapshot['select'] {
  let reads = 0
  return (table, key) => {
    if ((reads += 1) % CHECK_READS === 0) deadline.check()
    return view.select(table, key)
  }
}

/** Of this thread, with its garbage. */
function usedBytes(): number {
  const { used_heap_size: heap, external_memory: buffers } = getHeapStatistics()
  return heap + buffers
}

let collect: (() => void) | undefined

/** Twice, because buffers are counted until the next collection. */
function collectGarbage(): void {
  if (collect === undefined) setFlagsFromString('--expose-gc')
  const run: () => void = (collect ??= runInNewContext('gc'))
  run()
  run()
}
