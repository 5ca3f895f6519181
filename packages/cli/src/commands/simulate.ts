import { resolve } from 'node:path'
import { EXIT_FAILURE, EXIT_OK, writeJson } from '@bcos-ts/shell/internal'
import { ADVERSARIES, ENGINES, FAULT_MIXES, summarize } from '@bcos-ts/simulation/internal'
import {
  jobsOf,
  printSummary,
  runSeeds,
  seedOf,
  seedsOf,
  settingOf,
  type SimulateOptions,
  traceSeed,
} from '@bcos-ts/simulation/internal/seeds'
import { MAIN_FILE } from '../main-file.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { helpList } from './options.ts'

const MS = 1000

export function addSimulate({ program, terminal, clock, action }: CommandContext): void {
  program
    .command('simulate')
    .option('-s, --seeds <list>', 'seeds and ranges, such as 7,20-29', '1-10')
    .option('-n, --nodes <count>', 'number of sealers', '4')
    .option('-g, --groups <count>', 'groups on the same nodes', '1')
    .option(
      '-a, --adversaries <names>',
      'dishonest nodes, from the list below; random: chosen by the seed; none',
      'random',
    )
    .option('-f, --faults <mix>', FAULT_MIXES.map(({ name }) => name).join(', '), 'mixed')
    .option(
      '--site <kind>',
      'random: narrow links, distances, slow disks, idle times and large values; none (default: random with mixed faults and a rate up to 20)',
    )
    .option('--hours <count>', 'simulated hours of each seed', '0.1')
    .option('-r, --rate <count>', 'transactions per second in each group', '1')
    .option('-e, --engine <name>', ENGINES.map(({ name }) => name).join(', '), 'pbft')
    .option('-j, --jobs <count>', 'processes that share the seeds', '1')
    .option('--trace <seed>', 'run one seed and print all events')
    .option('-o, --output <file>', 'write the result as JSON')
    .addHelpText('after', listsHelp())
    .action(
      action(async (options: SimulateOptions) => {
        const setting = settingOf(options)
        if (options.trace !== undefined) {
          const isGood = await traceSeed(terminal, setting, seedOf('--trace', options.trace))
          return isGood ? EXIT_OK : EXIT_FAILURE
        }
        const seeds = seedsOf(options.seeds)
        const startedMs = clock.nowMs()
        const jobs = jobsOf(options.jobs)
        const reports = await untilStopped((signal) =>
          runSeeds({ terminal, clock, options, setting, seeds, jobs, signal, command: MAIN_FILE }),
        )
        const summary = summarize(reports)
        const realSeconds = Math.max(0.001, (clock.nowMs() - startedMs) / MS)
        if (reports.length < seeds.length) {
          terminal.print(`Stopped: ${reports.length} of ${seeds.length} seeds were begun.`)
        }
        printSummary(terminal, summary, { realSeconds, options })
        if (options.output !== undefined) {
          await writeJson(resolve(options.output), {
            format: 1,
            options,
            realSeconds,
            ...summary,
            runs: reports,
          })
        }
        return summary.violations.length === 0 ? EXIT_OK : EXIT_FAILURE
      }),
    )
}

/** Runs the simulation and ends it early at the request of the user. */
async function untilStopped<T>(run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const over = new AbortController()
  const stopping = new AbortController()
  void stopSignal(over.signal).then(() => stopping.abort())
  try {
    return await run(stopping.signal)
  } finally {
    over.abort()
  }
}

function listsHelp(): string {
  const adversaries = ADVERSARIES.map(({ name, idea }) => [name, idea] as const)
  const mixes = FAULT_MIXES.map(({ name, description }) => [name, description] as const)
  return `\nAdversaries:\n${helpList(adversaries)}\n\nFaults:\n${helpList(mixes)}`
}
