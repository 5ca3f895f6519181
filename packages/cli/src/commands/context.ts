import type { Clock } from '@bcos-ts/common'
import type { Terminal } from '@bcos-ts/shell'
import type { Command } from 'commander'

/** Parameters for adding a command to the command line. */
export interface CommandContext {
  readonly program: Command
  readonly terminal: Terminal
  readonly clock: Clock
  /** Wraps an action. Its result becomes the exit code. */
  readonly action: <TArguments extends readonly unknown[]>(
    run: (...given: TArguments) => Promise<number>,
  ) => (...given: TArguments) => Promise<void>
}
