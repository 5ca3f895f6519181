/**
 * Measures chains of C++ nodes and of bcos-ts in turns, with the same files and the same load. Prints the medians
 * and ranges, also of the ratios of each round. Needs the program of a C++ node 2.x and a built command:
 *
 *     pnpm --filter @bcos-ts/e2e beside-cpp /usr/bin/fisco-bcos [--rounds 3] [--transactions 30000] [--only transfer:4]
 *
 * `--channel`, `--guomi`, `--guomi-channel`, `--batch`, `--concurrency` and `--warm-up` are those of `bcos-ts bench`.
 * `--java-sdk FOLDER` sends the load through java-sdk 2.x: the folder has its jar and those of its dependencies.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import type { Measurement } from '@bcos-ts/bench/internal'
import { withRange } from '../../../scripts/bench/figures/page.ts'
import { LOAD } from './others/load.ts'
import { measure, type Setup } from './others/measure.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '3' },
    transactions: { type: 'string', default: '30000' },
    only: { type: 'string', default: 'transfer:4,hello:4,parallel:4,transfer:1,records:1:1000000' },
    channel: { type: 'boolean', default: false },
    guomi: { type: 'boolean', default: false },
    'guomi-channel': { type: 'boolean', default: false },
    'java-sdk': { type: 'string' },
    batch: { type: 'string', default: `${LOAD.batch}` },
    concurrency: { type: 'string', default: `${LOAD.concurrency}` },
    'warm-up': { type: 'string', default: `${LOAD.warmUp}` },
  },
})
const [cpp] = positionals
if (cpp === undefined || !existsSync(cpp)) {
  write(
    'usage: beside-cpp PROGRAM [--rounds N] [--transactions N] [--only WORKLOAD:NODES[:ROWS],…]',
  )
  write('  [--channel] [--guomi] [--guomi-channel] [--java-sdk FOLDER]')
  write('  [--batch N] [--concurrency N] [--warm-up N]')
  exit(2)
}

const javaSdk = values['java-sdk'] && resolve(values['java-sdk'])
const setup: Setup = {
  javaSdk,
  isChannel: values.channel || values['guomi-channel'] || javaSdk !== undefined,
  isGuomi: values.guomi || values['guomi-channel'],
  isGuomiChannel: values['guomi-channel'],
  load: {
    batch: Number(values.batch),
    concurrency: Number(values.concurrency),
    warmUp: Number(values['warm-up']),
  },
}

type Figure = (one: Measurement) => number

const cpuUs: Figure = (one) => one.cpuUsPerTransaction.node ?? 0

/** Ours, and that of the C++ node if it is another one. */
const FIGURES: Readonly<Record<string, readonly [Figure, Figure?]>> = {
  'tx/s': [(one) => one.perSecond],
  'CPU µs': [cpuUs],
  'CPU µs of our busiest thread, and of all C++ threads': [
    (one) => one.threads?.[0]?.busiestUs ?? 0,
    cpuUs,
  ],
  'CPU µs of the load, without Java': [(one) => one.cpuUsPerTransaction.load],
  'median latency ms': [(one) => one.latencyMs.p50],
  'longest gap ms': [(one) => one.longestGapMs],
  MiB: [(one) => one.memoryMiB?.most ?? 0],
}

for (const name of values.only.split(',')) {
  const rounds: { readonly ours: Measurement; readonly theirs: Measurement }[] = []
  const count = Number(values.transactions)
  while (rounds.length < Number(values.rounds)) {
    const measureCpp = () => measure(name, count, { ...setup, program: resolve(cpp) })
    // The first chain of a round meets a cooler processor and an emptier disk cache.
    const early = rounds.length % 2 === 1 ? await measureCpp() : undefined
    const ours = await measure(name, count, setup)
    const theirs = early ?? (await measureCpp())
    rounds.push({ ours, theirs })
    const [busiest] = ours.threads ?? []
    write(
      `${name}, round ${rounds.length}: ${ours.perSecond} / ${theirs.perSecond} tx/s, ` +
        `${cpuUs(ours)} / ${cpuUs(theirs)} µs, busiest thread ${busiest?.name} ${busiest?.busiestUs} µs`,
    )
  }
  for (const [title, [of, ofCpp = of]] of Object.entries(FIGURES)) {
    const here = withRange(rounds.map(({ ours }) => of(ours)))
    const there = withRange(rounds.map(({ theirs }) => ofCpp(theirs)))
    const ratio = withRange(rounds.map(({ ours, theirs }) => of(ours) / ofCpp(theirs)))
    write(`  ${title}: ${here} here, ${there} C++, ratio ${ratio}`)
  }
}
