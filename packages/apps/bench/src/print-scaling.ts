import { tableOf, type Terminal } from '@bcos-ts/shell/internal'
import type { Measurement } from './measurement.ts'

const BAR_WIDTH = 30

/** Prints a bar chart for each workload that was measured with given numbers of cores. */
export function printScaling(terminal: Terminal, measurements: readonly Measurement[]): void {
  const limited = measurements.filter(({ cores }) => cores !== undefined)
  for (const name of new Set(limited.map(({ workload }) => workload))) {
    const runs = limited.filter(({ workload }) => workload === name)
    const most = Math.max(1, ...runs.map(({ perSecond }) => perSecond))
    const rows = runs.map((run) => [
      String(run.cores),
      String(run.perSecond),
      (run.perSecond / runs[0]!.perSecond).toFixed(2),
      '█'.repeat(Math.round((BAR_WIDTH * run.perSecond) / most)),
      busiestOf(run),
    ])
    terminal.print(`\nMeasured by cores of each node: ${name}`)
    terminal.print(tableOf(terminal, ['cores', 'tx/s', 'times', '', 'busiest thread'], rows))
  }
}

/** The load generator is one thread, and can be the limit too. */
function busiestOf({
  threads = [],
  cpuUsPerTransaction: { load },
  perSecond,
}: Measurement): string {
  const [own] = threads
  const [name, us] =
    own && own.busiestUs > load ? [own.name, own.busiestUs] : ['load generator', load]
  return `${name}, ${Math.round((us * perSecond) / 10_000)} % of a core`
}
