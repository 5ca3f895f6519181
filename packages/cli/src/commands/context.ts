import type { Clock, Timers } from '@bcos-ts/common'
import type { Terminal } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'

/** Parameters for adding a command to the command line. */
export interface CommandContext {
  readonly program: Command
  readonly terminal: Terminal
  readonly clock: Clock
  readonly timers: Timers
  /** Wraps an action whose result is the exit code. Any other action exits with 0, unless it throws. */
  readonly action: <TArguments extends readonly unknown[]>(
    run: (...given: TArguments) => Promise<number>,
  ) => (...given: TArguments) => Promise<void>
}
