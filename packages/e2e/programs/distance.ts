/**
 * Measures chains over slow links, in turns: this checkout, another built checkout (`--base`), and the C++ node
 * `PROGRAM`. With several rounds, the medians follow. Needs Linux, root, iproute2, Python 3 and a built command.
 *
 *     pnpm --filter @bcos-ts/e2e distance [PROGRAM] [--base CHECKOUT] [--only NAME,…] [--rounds 1] [--nodes 4]
 *       [--round-trip 50] [--loss 1] [--mbit 100] [--phases steady,full,steady]
 *
 * The names are `bcos-ts`, `base` and `C++`. The phases run in the given order on one chain:
 *
 * - `steady [--rate 500] [--seconds 10]` sends at a fixed rate. After `full`, it runs on compiled code.
 * - `full [--transactions 20000]` sends as fast as the chain commits.
 * - `catch-up [--missed-mb 12] [--missed-blocks 24]` restarts a node that has missed blocks.
 */
import { spawnSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { argv, env, execArgv, execPath, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { checkoutProgram, DistantChain, type Program } from './distance/distant-chain.ts'
import {
  fullPlan,
  measureCatchUp,
  measureLoad,
  type Outcome,
  steadyPlan,
} from './distance/phases.ts'
import { median } from './others/measure.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    base: { type: 'string' },
    only: { type: 'string' },
    rounds: { type: 'string', default: '1' },
    phases: { type: 'string', default: 'steady,full,steady' },
    nodes: { type: 'string', default: '4' },
    transactions: { type: 'string', default: '20000' },
    rate: { type: 'string', default: '500' },
    seconds: { type: 'string', default: '10' },
    'missed-mb': { type: 'string', default: '12' },
    'missed-blocks': { type: 'string', default: '24' },
    'round-trip': { type: 'string', default: '50' },
    loss: { type: 'string', default: '1' },
    mbit: { type: 'string', default: '100' },
    isolated: { type: 'boolean', default: false },
  },
})

// Starts again in a new namespace, so that the network of the machine stays as it is.
if (!values.isolated) {
  const again = ['--net', execPath, ...execArgv, ...argv.slice(1), '--isolated']
  const { status, error } = spawnSync('unshare', again, { stdio: 'inherit' })
  if (error !== undefined) throw error
  exit(status ?? 1)
}

const links = {
  roundTripMs: Number(values['round-trip']),
  loss: Number(values.loss) / 100,
  bitsPerSecond: Number(values.mbit) * 1e6,
}
const missed = { bytes: Number(values['missed-mb']) * 1e6, blocks: Number(values['missed-blocks']) }

const PHASES: Record<string, (chain: DistantChain) => Promise<Outcome>> = {
  steady: (chain) => measureLoad(chain, steadyPlan(Number(values.rate), Number(values.seconds))),
  full: (chain) => measureLoad(chain, fullPlan(Number(values.transactions))),
  'catch-up': (chain) => measureCatchUp(chain, links, missed),
}
const phases = values.phases.split(',')
if (!phases.every((phase) => Object.hasOwn(PHASES, phase)))
  throw new Error(`--phases takes ${Object.keys(PHASES).join(', ')}, not ${values.phases}`)

const available: Program[] = [
  checkoutProgram('bcos-ts', join(import.meta.dirname, '..', '..', '..')),
  ...(values.base === undefined ? [] : [checkoutProgram('base', resolve(values.base))]),
  ...positionals.map((path): Program => ({ name: 'C++', command: [resolve(path)], env })),
]
const programs =
  values.only?.split(',').map((name) => {
    const program = available.find((one) => one.name === name)
    if (program === undefined) throw new Error(`--only names ${name}, but no such program is given`)
    return program
  }) ?? available

function print(title: string, figures: readonly (readonly [string, number])[]): void {
  stdout.write(`${title}: ${figures.map(([name, value]) => `${name} ${value}`).join('; ')}\n`)
}

/** The figures of each round, by the title of their program and phase. */
const results = new Map<string, Outcome['figures'][]>()

async function run(program: Program): Promise<void> {
  const chain = new DistantChain(program)
  const interrupt = (): void => void chain.stop().finally(() => exit(1))
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt)
  try {
    await chain.start(Number(values.nodes), links)
    for (const [index, phase] of phases.entries()) {
      const title = `${program.name}, ${values.nodes} nodes, ${index + 1}. ${phase}`
      const { figures, detail } = await PHASES[phase]!(chain)
      results.set(title, [...(results.get(title) ?? []), figures])
      print(title, Object.entries(figures))
      if (detail !== undefined) stdout.write(`  ${detail}\n`)
    }
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
    await chain.stop()
  }
}

const rounds = Number(values.rounds)
// Every second round has the reverse order, so that no program always runs first.
for (let round = 0; round < rounds; round++)
  for (const program of round % 2 === 0 ? programs : programs.toReversed()) await run(program)

for (const [title, all] of rounds > 1 ? results : []) {
  const names = Object.keys(all[0]!)
  print(
    `median of ${rounds}, ${title}`,
    names.map((name) => [name, median(all.map((one) => one[name]!))]),
  )
}
