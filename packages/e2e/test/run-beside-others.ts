/**
 * Measures chains of other projects and of bcos-ts in turns, with the same kind of load. Needs a built command:
 *
 *     pnpm --filter @bcos-ts/e2e beside-others --geth PROGRAM --cometbft PROGRAM --hardhat URL [--rounds 3] [--transactions 30000]
 */
import { resolve } from 'node:path'
import process, { exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { wholeNumber } from '../../shell/src/whole-number.ts'
import { startCometBft } from './others/cometbft.ts'
import { startGeth, useHardhat } from './others/ethereum.ts'
import { type OtherChain, throughputOf } from './others/load.ts'
import { measure, median } from './others/measure.ts'
import { Programs } from './others/programs.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)

const { values } = parseArgs({
  options: {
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

async function compare(name: string, workload: string, other: () => Promise<number>) {
  const rounds: (readonly [number, number])[] = []
  while (rounds.length < roundCount) {
    const round = [(await measure(workload, count)).perSecond, await other()] as const
    write(`${workload} beside ${name}, round ${rounds.push(round)}: ${round.join(' / ')} tx/s`)
  }
  const [here, there] = [
    median(rounds.map(([ours]) => ours)),
    median(rounds.map(([, theirs]) => theirs)),
  ]
  const ratio = median(rounds.map(([ours, theirs]) => ours / theirs))
  write(`  tx/s: ${here} here, ${there} ${name}, ratio ${ratio.toFixed(2)}`)
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))
const { geth, cometbft, hardhat } = values
if ((geth ?? cometbft ?? hardhat) === undefined) {
  write('usage: beside-others [--geth PROGRAM] [--cometbft PROGRAM] [--hardhat URL]')
  exit(2)
}
if (geth !== undefined) await compare('geth', 'erc20:4', () => ofProgram(geth, startGeth))
if (cometbft !== undefined)
  await compare('CometBFT', 'transfer:4', () => ofProgram(cometbft, startCometBft))
if (hardhat !== undefined)
  await compare('Hardhat', 'erc20:1', async () => throughputOf(await useHardhat(hardhat), count))
