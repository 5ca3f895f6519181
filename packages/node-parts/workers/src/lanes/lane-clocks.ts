import { performance } from 'node:perf_hooks'
import type { ParallelInit } from '@bcos-ts/executor/internal'

// oxlint-disable-next-line no-restricted-properties -- the default of a parameter
const now = (): number => 1000 * performance.now()

function ofProcess(): number {
  const { user, system } = process.cpuUsage()
  return user + system
}

/**
 * The clocks by which an executor decides on lanes, µs. The processor time of one thread advances only every few milliseconds.
 * Elapsed time is too high on a busy machine, and the time of the process while its other threads work. So the smaller
 * step counts.
 */
export function laneClocks(
  elapsed: () => number = now,
  processor: () => number = ofProcess,
): Required<Pick<ParallelInit, 'now' | 'spent'>> {
  let [total, lastElapsed, lastProcessor] = [0, elapsed(), processor()]
  const spent = (): number => {
    const [a, b] = [elapsed(), processor()]
    total += Math.min(a - lastElapsed, b - lastProcessor)
    ;[lastElapsed, lastProcessor] = [a, b]
    return total
  }
  return { now: elapsed, spent }
}
