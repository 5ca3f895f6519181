import type { Terminal } from '@bcos-ts/shell/internal'
import { runGroups } from '../run/group-run.ts'
import type { Setting } from './setting.ts'

/** Runs one seed and prints all its events. Returns whether every invariant has held. */
export async function traceSeed(
  terminal: Terminal,
  setting: Setting,
  seed: number,
): Promise<boolean> {
  const report = await runGroups({ ...setting, seed, onTrace: (line) => terminal.print(line) })
  const { violation, blocks, longestStuckMs, adversaries } = report
  terminal.print('')
  terminal.print(`adversaries: ${adversaries.length === 0 ? 'none' : adversaries.join(', ')}`)
  if (violation === undefined) {
    const seconds = (longestStuckMs / 1000).toFixed(1)
    terminal.print(
      terminal.colors.green(`${blocks} blocks, nothing wrong; at most ${seconds} s to go on`),
    )
    return true
  }
  terminal.print(terminal.colors.red(`${violation.invariant}: ${violation.message}`))
  return false
}
