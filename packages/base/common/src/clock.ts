/** A time in milliseconds. Code that decides by time gets a clock as a parameter, so that a test can move it. */
export interface Clock {
  nowMs(): number
}

declare const performance: { now(): number }

/** The time of day, since the Unix epoch. It can jump, also backwards. */
export const systemClock: Clock = {
  // oxlint-disable-next-line no-restricted-properties -- the one place where the system's clock is read
  nowMs: () => Date.now(),
}

/** The clock for durations and deadlines. It has fractions of a millisecond, starts anywhere and never goes back. */
export const monotonicClock: Clock = {
  // oxlint-disable-next-line no-restricted-properties -- the one place where code that decides reads this clock
  nowMs: () => performance.now(),
}
