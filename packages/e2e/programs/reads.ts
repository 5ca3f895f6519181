/**
 * Measures the processor time of reads in a chain of full blocks. With the programs of rivals, it prints the ratios to
 * them: to the C++ node for the methods of 2.x, and to anvil for those of Ethereum. It needs Linux and a build.
 *
 *     pnpm --filter @bcos-ts/e2e reads [--transactions 40000] [--rounds 3] [--guomi] [--only receipt,header]
 *       [--cpp PROGRAM] [--anvil PROGRAM]
 * @module
 */
import { resolve } from 'node:path'
import { stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { withRange } from '../../../scripts/bench/figures/page.ts'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { type Read, readsOf, writeHistory } from './reads/history.ts'
import { type Request, sendEach, type Server, startAnvil, startNode } from './reads/servers.ts'

const { values } = parseArgs({
  options: {
    transactions: { type: 'string', default: '40000' },
    rounds: { type: 'string', default: '3' },
    guomi: { type: 'boolean', default: false },
    only: { type: 'string' },
    cpp: { type: 'string' },
    anvil: { type: 'string' },
  },
})
const ROUNDS = Number(values.rounds)
/** Rounds that only warm a server up. */
const WARM_UPS = Math.min(2, ROUNDS - 1)
const servers: Server[] = []

type Kind = 'of2x' | 'ofEthereum'

interface Side {
  readonly server: Server
  readonly reads: Readonly<Record<string, Read>>
}

async function prepared(starting: Promise<Server>): Promise<Side> {
  const server = await starting
  servers.push(server)
  return { server, reads: readsOf(await writeHistory(server, Number(values.transactions))) }
}

/** The mean processor time of a request, in µs. */
async function costOf(server: Server, count: number, request: () => Request): Promise<number> {
  const before = server.cpuUs()
  let left = count
  await sendEach(server.url, () => (left-- > 0 ? request() : undefined))
  return (server.cpuUs() - before) / count
}

/** Prints one row. Our node is the first side, and its rival, if there is one, the second. */
async function compare(sides: readonly Side[], name: string, kind: Kind): Promise<void> {
  const { server: own, reads } = sides[0]!
  const { what, count, [kind]: request } = reads[name] ?? { what: '', count: 0 }
  if (request === undefined) return
  const times: number[][] = sides.map(() => [])
  for (let round = 0; round < WARM_UPS + ROUNDS; round++)
    for (const [at, side] of sides.entries())
      times[at]!.push(await costOf(side.server, count, side.reads[name]![kind]!))
  const [ours = [], theirs] = times.map((all) => all.slice(WARM_UPS))
  const row = `\`${request()[0]}\`: ${what}`
  for (const us of ours) reportFigures({ [own.suite.name]: us }, row)
  const ratios = theirs && ours.map((us, round) => us / theirs[round]!)
  const cells = [ours, theirs, ratios].map((one) => (one ? withRange(one) : ''))
  stdout.write(`| ${row} | ${cells.join(' | ')} |\n`)
}

try {
  const { guomi, cpp, anvil, only } = values
  const own = await prepared(startNode(guomi))
  const sides = {
    of2x: cpp ? [own, await prepared(startNode(guomi, resolve(cpp)))] : [own],
    ofEthereum: anvil ? [own, await prepared(startAnvil(resolve(anvil)))] : [own],
  }
  stdout.write('| read | CPU µs | of the rival | ratio |\n| --- | --: | --: | --: |\n')
  for (const kind of ['of2x', 'ofEthereum'] as const)
    for (const name of only?.split(',') ?? Object.keys(own.reads))
      await compare(sides[kind], name, kind)
} finally {
  await Promise.all(servers.map((server) => server.stop()))
}
