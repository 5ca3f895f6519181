/** Milliseconds since the Unix epoch. All code reads the time through this interface. */
export interface Clock {
  nowMs(): number
}

/** The time of day. It can jump, also backwards. */
export const systemClock: Clock = {
  // oxlint-disable-next-line no-restricted-properties -- the one place where the system's clock is read
  nowMs: () => Date.now(),
}
