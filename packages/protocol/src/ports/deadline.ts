/** Limits the run time of code. Create one with {@link createDeadline}. */
export interface Deadline {
  /** Gas that a frame may use between two checks. */
  readonly gas: number
  /** Throws to stop the code. `ahead` is the gas of the next operation, which cannot be interrupted. */
  check(ahead?: number): void
  /** @deprecated Use {@link check}. It stays required, because custom machines call it without a check. */
  ask(ahead?: number): void
}

/** @deprecated Use {@link Deadline}. */
export interface Patience {
  readonly gas: number
  ask(ahead?: number): void
}

/** A deadline whose `check` is called about once for each `gas`. */
export function createDeadline(gas: number, check: (ahead?: number) => void): Deadline {
  return { gas, check, ask: check }
}

/** For executors and machines: accepts the deprecated form too. */
export function deadlineOf(limit: Deadline | Patience | undefined): Deadline | undefined {
  if (limit === undefined || 'check' in limit) return limit
  return createDeadline(limit.gas, (ahead) => limit.ask(ahead))
}
