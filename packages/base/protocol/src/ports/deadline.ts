/** Limits the run time of code. Create one with {@link createDeadline}. */
export interface Deadline {
  /** Gas that a frame may use between two checks. */
  readonly gas: number
  /** Throws to stop the code. `ahead` is the gas of the next operation, which checks no deadline. It is `Infinity` before custom code. */
  check(ahead?: number): void
}

/** A deadline whose `check` is called about once for each `gas`. */
export function createDeadline(gas: number, check: (ahead?: number) => void): Deadline {
  return { gas, check }
}
