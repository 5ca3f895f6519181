import { InvariantViolation, isBcosError, messageOf } from '@bcos-ts/common/internal'
import { withSourcePositions } from './source-positions.ts'
import { systemCodeOf } from './system-code.ts'
import type { Terminal } from './terminal.ts'
import { visible } from './visible.ts'

const CAUSES_MAX = 16

/** Formats an error with its code in one line. `isVerbose` adds its causes, and the stack of a bug, also of one in a module of parts. */
export function reportError(terminal: Terminal, error: unknown, isVerbose: boolean): void {
  const { red, dim } = terminal.errorColors
  const code = isBcosError(error) ? error.code : systemCodeOf(error)
  const isOurFault = code === undefined || error instanceof InvariantViolation
  const what = isOurFault ? 'internal error' : 'error'
  const shown = code === undefined ? '' : dim(` (${code})`)
  // Error messages may contain text of nodes and contracts.
  terminal.say(`${red(what)}: ${visible(messageOf(error))}${shown}`)
  if (!isVerbose) {
    const hasMore = isOurFault || causesOf(error).length > 0
    if (hasMore) terminal.say(dim('add --verbose for details'))
    return
  }
  for (const cause of causesOf(error)) terminal.say(`  because: ${visible(describe(cause))}`)
  const fault = isOurFault ? error : code === 'NODE_INVALID_PARTS' && causesOf(error).at(-1)
  if (fault instanceof Error && fault.stack !== undefined)
    terminal.say(withSourcePositions(fault.stack))
}

function causesOf(error: unknown): readonly unknown[] {
  const causes: unknown[] = []
  let current = error
  while (current instanceof Error && current.cause !== undefined && causes.length < CAUSES_MAX) {
    current = current.cause
    causes.push(current)
  }
  return causes
}

function describe(error: unknown): string {
  const code = isBcosError(error) ? error.code : systemCodeOf(error)
  return code === undefined ? messageOf(error) : `${messageOf(error)} (${code})`
}
