/**
 * How tests wait for sockets, threads and processes.
 * @module
 */

/** The waits go on while a test has replaced the timers. */
const { setTimeout: setRealTimeout } = globalThis

/** Only a wait that never ends should reach this limit. `expect.poll` has it too. */
export const HANG_MS = 120_000
const FIRST_PAUSE_MS = 2
const PAUSE_MAX_MS = 200

/** Repeats an attempt until it does not throw. Only the pauses count for the limit, so a busy machine gets longer. */
export async function eventually<T>(attempt: () => T | Promise<T>): Promise<T> {
  for (let waitedMs = 0; ;) {
    try {
      return await attempt()
    } catch (error) {
      if (waitedMs > HANG_MS) throw error
    }
    waitedMs += await pauseAfter(waitedMs)
  }
}

/** Waits until a condition holds. An error of the condition ends the wait. */
export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let waitedMs = 0; !(await holds());) {
    if (waitedMs > HANG_MS) throw new Error(`it never happens that ${what}`)
    waitedMs += await pauseAfter(waitedMs)
  }
}

/** The pauses grow with the wait. Returns the length of this one. */
function pauseAfter(waitedMs: number): Promise<number> {
  const pauseMs = Math.min(PAUSE_MAX_MS, FIRST_PAUSE_MS + waitedMs / 10)
  return new Promise((resolve) => void setRealTimeout(resolve, pauseMs, pauseMs))
}
