/**
 * Measures chains of other projects and of bcos-ts in turns, with the same kind of load. Needs a built command:
 *
 *     pnpm --filter @bcos-ts/e2e beside-others [--ethereum] [--geth PROGRAM] [--anvil PROGRAM] [--cometbft PROGRAM] [--hardhat URL] [--rounds 3] [--transactions 30000]
 */
import { resolve } from 'node:path'
import process, { exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { wholeNumber } from '@bcos-ts/shell/internal'
import { startCometBft } from './others/cometbft.ts'
import { startAnvil, startGeth, startOwn, useHardhat } from './others/ethereum.ts'
import { type OtherChain, throughputOf } from './others/load.ts'
import { measure, median } from './others/measure.ts'
import { Programs } from './others/programs.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)

const { values } = parseArgs({
  options: {
    ethereum: { type: 'boolean', default: false },
    anvil: { type: 'string' },
    geth: { type: 'string' },
    cometbft: { type: 'string' },
    hardhat: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    transactions: { type: 'string', default: '30000' },
  },
})
const count = wholeNumber('--transactions', values.transactions, { max: 1_000_000 })
const roundCount = wholeNumber('--rounds', values.rounds, { max: 100 })

async function ofProgram(program: string, start: (programs: Programs) => Promise<OtherChain>) {
  const programs = new Programs(resolve(program))
  const perSecond = await throughputOf(await start(programs), count)
  await programs.remove()
  return perSecond
}

/** Ethereum transactions on nodes of bcos-ts. */
async function ofOwn(nodeCount: number): Promise<number> {
  const programs = new Programs('')
  const chain = await startOwn(programs.folder, nodeCount)
  const perSecond = await throughputOf(chain, count)
  await chain.stop()
  await programs.remove()
  return perSecond
}

type Runs = Record<string, false | undefined | '' | (() => Promise<number>)>

/** Runs the workload with transactions of 2.x, and then each of the others, in every round. */
async function compare(workload: string, others: Runs): Promise<void> {
  const runs = Object.entries(others).flatMap(([name, run]) => (run ? { name, run } : []))
  if (runs.length === 0) return
  runs.unshift({ name: '2.x', run: async () => (await measure(workload, count)).perSecond })
  const rounds: number[][] = []
  while (rounds.length < roundCount) {
    const round: number[] = []
    for (const { run } of runs) round.push(await run())
    write(`${workload}, round ${rounds.push(round)}: ${round.join(' / ')} tx/s`)
  }
  for (const [index, { name }] of runs.entries()) {
    const ratio = median(rounds.map((round) => round[index]! / round[0]!))
    write(
      `  ${name}: ${median(rounds.map((round) => round[index]!))} tx/s, ratio ${ratio.toFixed(2)}`,
    )
  }
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))
const { ethereum, geth, anvil, cometbft, hardhat } = values
if (!ethereum && (geth ?? anvil ?? cometbft ?? hardhat) === undefined) {
  write(
    'usage: beside-others [--ethereum] [--geth PROGRAM] [--anvil PROGRAM] [--cometbft PROGRAM] [--hardhat URL]',
  )
  exit(2)
}
await compare('erc20:4', {
  'Ethereum transactions': ethereum && (() => ofOwn(4)),
  geth: geth && (() => ofProgram(geth, startGeth)),
})
await compare('erc20:1', {
  'Ethereum transactions': ethereum && (() => ofOwn(1)),
  anvil: anvil && (() => ofProgram(anvil, startAnvil)),
  Hardhat: hardhat && (async () => throughputOf(await useHardhat(hardhat), count)),
})
await compare('transfer:4', { CometBFT: cometbft && (() => ofProgram(cometbft, startCometBft)) })
