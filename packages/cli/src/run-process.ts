import {
  EXIT_OK,
  exitCodeOf,
  processTerminal,
  systemCodeOf,
  withSourcePositions,
} from '@bcos-ts/shell/internal/process'
import { main } from './main.ts'
import { wasAskedToStop } from './stop-signal.ts'

/** Runs the command line of this process. */
export async function runProcess(): Promise<void> {
  // The reader of the output, such as head, may end early.
  process.stdout.on('error', (error) => {
    process.exit(systemCodeOf(error) === 'EPIPE' ? EXIT_OK : exitCodeOf(error))
  })
  process.on('uncaughtExceptionMonitor', (error: unknown) => {
    if (error instanceof Error) Reflect.set(error, 'stack', withSourcePositions(error.stack ?? ''))
  })
  process.exitCode = await main(process.argv.slice(2), processTerminal())
  if (process.exitCode === EXIT_OK && !wasAskedToStop()) return
  // What is still open, such as a timer of an own part or a call to a hanging mount, must not keep the process alive.
  setTimeout(() => process.stdout.write('', () => process.exit()), 1000).unref()
}
