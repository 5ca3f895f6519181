import { EXIT_OK, exitCodeOf } from '@bcos-ts/shell/internal'
import type { Interpreter } from './interpreter.ts'
import { splitCommands } from './line.ts'
import { assertReadable } from './readable-text.ts'
import type { Reporter } from './report.ts'
import type { Session } from './session.ts'

export interface ScriptInit {
  readonly session: Session
  readonly interpreter: Interpreter
  readonly reporter: Reporter
  /** Whether to continue after a failure. */
  readonly isKeptGoing: boolean
}

/**
 * Runs commands until one fails, or until `quit`. Resolves with the exit code of the first failure, or 0. A batch has the
 * lines that arrive together. None of them runs when one does not decode, even in a comment.
 */
export async function runScript(
  { session, interpreter, reporter, isKeptGoing }: ScriptInit,
  batches: AsyncIterable<readonly string[]> | Iterable<readonly string[]>,
): Promise<number> {
  let exitCode = EXIT_OK
  const failed = (command: string, error: unknown): void => {
    reporter.failure(command, error)
    if (exitCode === EXIT_OK) exitCode = exitCodeOf(error)
  }
  const isDone = (): boolean => session.isOver || (exitCode !== EXIT_OK && !isKeptGoing)
  const isReadable = (line: string): boolean => {
    try {
      assertReadable(line)
      return true
    } catch (error) {
      failed(line, error)
      return false
    }
  }
  const run = async (text: string): Promise<void> => {
    for (const command of commandsOf(text, failed)) {
      if (isDone()) break
      try {
        reporter.result(command, await interpreter.run(command))
      } catch (error) {
        failed(command, error)
      }
    }
  }
  for await (const texts of batches) {
    if (!texts.every(isReadable)) break
    for (const text of texts) if (!isDone()) await run(text)
    if (isDone()) break
  }
  return exitCode
}

function commandsOf(
  text: string,
  failed: (command: string, error: unknown) => void,
): readonly string[] {
  try {
    return splitCommands(text)
  } catch (error) {
    failed(text, error)
    return []
  }
}
