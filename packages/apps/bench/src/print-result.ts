import { fieldsOf, tableOf, type Terminal } from '@bcos-ts/shell/internal'
import type { BenchResult } from './bench.ts'
import type { Measurement, Tenth, ThreadTime } from './measurement.ts'
import { printScaling } from './print-scaling.ts'
import { calculatedPerSecond } from './threads.ts'

/** Minimum duration in seconds for a report by tenths. */
const LONG_S = 60
const PERCENT = 100
const CORE_COUNTS = [1, 2, 4, 8, 16]

/** Prints a table of the workloads, and the details of long or profiled ones. */
export function printResult(
  terminal: Terminal,
  { measurements, versions, machine, seed }: BenchResult,
): void {
  terminal.print(
    fieldsOf(terminal, [
      ['machine', `${machine.processor}, ${machine.cores} cores, ${machine.memoryGiB} GiB`],
      ['versions', `chain ${versions.chain}, Node ${versions.node}`],
      ['seed', seed],
    ]),
  )
  terminal.print(
    tableOf(
      terminal,
      [
        'workload',
        'tx/s',
        'CPU a tx and node',
        'load',
        'p50',
        'p99',
        'longest gap',
        'memory',
        'written',
        'not good',
      ],
      measurements.map(rowOf),
    ),
  )
  for (const one of measurements) {
    const { seconds, tenths, stagesUs, threads = [] } = one
    const workload = titleOf(one)
    if (threads.length > 0) printThreads(terminal, workload, threads)
    if (seconds >= LONG_S) printTenths(terminal, workload, tenths)
    if (stagesUs !== null) printStages(terminal, workload, stagesUs)
  }
  printScaling(terminal, measurements)
}

function titleOf({ workload, cores }: Measurement): string {
  return cores === undefined ? workload : `${workload}, cores: ${cores}`
}

function rowOf(one: Measurement): readonly string[] {
  const { cpuUsPerTransaction: cpu, latencyMs, memoryMiB, refused, failed, viewChanges } = one
  const refusals = Object.entries(refused).map(([words, count]) => `${count} ${words}`)
  const bad = [
    ...refusals,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(viewChanges > 0 ? [`${viewChanges} view changes`] : []),
  ]
  return [
    titleOf(one),
    String(one.perSecond),
    cpu.node === null ? '-' : `${cpu.node} µs`,
    `${cpu.load} µs`,
    `${latencyMs.p50} ms`,
    `${latencyMs.p99} ms`,
    `${one.longestGapMs} ms`,
    memoryMiB === null ? '-' : `${memoryMiB.before} → ${memoryMiB.after} MiB`,
    typeof one.writtenBytes === 'number' ? `${(one.writtenBytes / 1000).toFixed(1)} KB` : '-',
    bad.join(', '),
  ]
}

function printThreads(terminal: Terminal, workload: string, threads: readonly ThreadTime[]): void {
  terminal.print(`\nThreads of a node, for one transaction: ${workload}`)
  const total = threads.reduce((sum, { us }) => sum + us, 0)
  const rows = threads.map(({ name, us, busiestUs }) => [
    name,
    us.toFixed(1),
    `${Math.round((PERCENT * busiestUs) / total)} %`,
  ])
  terminal.print(tableOf(terminal, ['threads', 'µs', 'share of the busiest'], rows))
  const rates = CORE_COUNTS.map((cores) => `${cores}: ${calculatedPerSecond({ threads }, cores)}`)
  terminal.print(`Calculated tx/s by cores of each node, at most: ${rates.join(', ')}`)
}

function printTenths(terminal: Terminal, workload: string, tenths: readonly Tenth[]): void {
  terminal.print(`\nBy tenths: ${workload}`)
  const rows = tenths.map(({ perSecond, latencyMs, cpuUs, memoryMiB }, index) => [
    String(index + 1),
    String(perSecond),
    cpuUs === null ? '-' : `${cpuUs} µs`,
    `${latencyMs.p50} ms`,
    `${latencyMs.p99} ms`,
    memoryMiB === null ? '-' : `${memoryMiB} MiB`,
  ])
  const titles = ['tenth', 'tx/s', 'CPU a tx and node', 'p50', 'p99', 'memory']
  terminal.print(tableOf(terminal, titles, rows))
}

function printStages(
  terminal: Terminal,
  workload: string,
  stages: Readonly<Record<string, number>>,
): void {
  terminal.print(`\nCPU time of a node for one transaction: ${workload}`)
  const total = Object.values(stages).reduce((sum, us) => sum + us, 0)
  const rows = Object.entries(stages).map(([stage, us]) => [
    stage,
    us.toFixed(1),
    `${Math.round((PERCENT * us) / total)} %`,
  ])
  rows.push([terminal.colors.bold('all'), total.toFixed(1), '100 %'])
  terminal.print(tableOf(terminal, ['stage', 'µs', 'share'], rows))
}
