import { sleep, systemTimers, type Timers } from './timers.ts'

interface Polling {
  /** The pause between two attempts. */
  readonly periodMs: number
  /** @default systemTimers */
  readonly timers?: Timers | undefined
  /** Only the pauses count, so a busy or suspended process does not give up early. @default none */
  readonly limit?: { readonly ms: number; readonly error: () => Error }
}

/** Repeats an attempt until its result is not `false`, and resolves with that result. An error of the attempt ends the wait. */
export async function until<T>(
  { periodMs, timers = systemTimers, limit }: Polling,
  attempt: () => T | false | Promise<T | false>,
): Promise<T> {
  for (let waitedMs = 0; ; waitedMs += periodMs) {
    const result = await attempt()
    if (result !== false) return result
    if (limit !== undefined && waitedMs >= limit.ms) throw limit.error()
    await sleep(timers, periodMs)
  }
}
