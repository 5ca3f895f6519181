/**
 * Measures chains of C++ nodes and of bcos-ts in turns, with the same files and the same load. Prints the medians, and
 * the median of the ratios of each round. Needs the program of a C++ node 2.x and a built command:
 *
 *     pnpm --filter @bcos-ts/e2e beside-cpp /usr/bin/fisco-bcos [--rounds 3] [--transactions 30000] [--only transfer:4]
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import type { Measurement } from '../../bench/src/measurement.ts'
import { measure, median } from './others/measure.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '3' },
    transactions: { type: 'string', default: '30000' },
    only: { type: 'string', default: 'transfer:4,hello:4,parallel:4,transfer:1' },
  },
})
const [cpp] = positionals
if (cpp === undefined || !existsSync(cpp)) {
  write('usage: beside-cpp PROGRAM [--rounds N] [--transactions N] [--only WORKLOAD:NODES,…]')
  exit(2)
}

const FIGURES: Readonly<Record<string, (one: Measurement) => number>> = {
  'tx/s': (one) => one.perSecond,
  'CPU µs': (one) => one.cpuUsPerTransaction.node ?? 0,
  'longest gap ms': (one) => one.longestGapMs,
  MiB: (one) => one.memoryMiB?.most ?? 0,
}

for (const name of values.only.split(',')) {
  const rounds: { readonly ours: Measurement; readonly theirs: Measurement }[] = []
  while (rounds.length < Number(values.rounds)) {
    const ours = await measure(name, Number(values.transactions))
    const theirs = await measure(name, Number(values.transactions), resolve(cpp))
    rounds.push({ ours, theirs })
    write(`${name}, round ${rounds.length}: ${ours.perSecond} / ${theirs.perSecond} tx/s`)
  }
  for (const [title, of] of Object.entries(FIGURES)) {
    const here = median(rounds.map(({ ours }) => of(ours)))
    const there = median(rounds.map(({ theirs }) => of(theirs)))
    const ratio = median(rounds.map(({ ours, theirs }) => of(ours) / of(theirs)))
    write(`  ${title}: ${here} here, ${there} C++, ratio ${ratio.toFixed(2)}`)
  }
}
