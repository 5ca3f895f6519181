/** Schedules functions. A simulator passes its own implementation. */
export interface Timers {
  /** Runs `run` once after `delayMs`; the returned function cancels it. */
  after(delayMs: number, run: () => void): () => void
}

declare function setTimeout(run: () => void, delayMs: number): unknown
declare function clearTimeout(timer: unknown): void

/** The platform's timers. */
export const systemTimers: Timers = {
  after(delayMs, run) {
    const timer = setTimeout(run, delayMs)
    return () => clearTimeout(timer)
  },
}

/** Calls `run` every `periodMs` until the returned function is called. Calls never overlap. */
export function every(timers: Timers, periodMs: number, run: () => void): () => void {
  let isOn = true
  let cancel = timers.after(periodMs, tick)
  function tick(): void {
    if (!isOn) return
    run()
    if (isOn) cancel = timers.after(periodMs, tick)
  }
  return () => {
    isOn = false
    cancel()
  }
}

/** The members of an `AbortSignal` that {@link sleep} uses. */
interface SleepSignal {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** Resolves after `delayMs` of these timers, which may be simulated. An aborted `signal` resolves it at once. */
export function sleep(timers: Timers, delayMs: number, signal?: SleepSignal): Promise<void> {
  if (signal === undefined) return new Promise((resolve) => void timers.after(delayMs, resolve))
  if (signal.aborted) return Promise.resolve()
  return new Promise((resolve) => {
    const end = (): void => {
      cancel()
      signal.removeEventListener('abort', end)
      resolve()
    }
    const cancel = timers.after(delayMs, end)
    signal.addEventListener('abort', end)
  })
}
