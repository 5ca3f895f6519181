/**
 * Measures four orderers in four processes, with TLS and durable stores. Each comparison takes turns between its two
 * sides, and ends with the median of their ratios. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e orderer-rate [--beside CHECKOUT] [--cometbft PROGRAM] [--only writes|clients]
 *         [--protocol pbft|raft] [--rounds 5] [--values 150000]
 *
 * - `writes` sends values of 100 bytes from one HTTP client. `--beside` names another built checkout, such as an earlier
 *   release. With `--cometbft`, four validators get the same load as PBFT.
 * - `clients` compares `read` with empty values, and `call` with `order`.
 */
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process, { execPath, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import type { ReplicaStatus } from '@bcos-ts/consensus/orderer'
import { createAuthority, issueIdentity } from '@bcos-ts/network/peer'
import { wholeNumber } from '@bcos-ts/shell/internal'
import type { Operation } from '../test/consensus/orderer/clients.ts'
import { installProgram, THIS_CHECKOUT } from '../test/consensus/orderer/install-program.ts'
import { writeOf } from '../test/consensus/orderer/key-values.ts'
import { startCometBft } from './others/cometbft.ts'
import { ask, LOAD, throughputOf, until } from './others/load.ts'
import { median } from './others/measure.ts'
import { NODES, Programs, URLS } from './others/programs.ts'

const CLIENTS_MS = 1000
/** With 64 clients, the pause between batches limits the writes. With 4,096 clients, the processor does. */
const CLIENT_COMPARISONS: readonly (readonly [number, Operation, Operation])[] = [
  [64, 'read', 'empty value'],
  [64, 'call with a key', 'order'],
  [4096, 'call with a key', 'order'],
]

interface Figures {
  readonly perSecond: number
  /** The processor time of all members for one operation. */
  readonly cpuMicros?: number
}

type Side = readonly [name: string, measure: () => Promise<Figures>]

const { values } = parseArgs({
  options: {
    beside: { type: 'string' },
    cometbft: { type: 'string' },
    only: { type: 'string' },
    protocol: { type: 'string' },
    rounds: { type: 'string', default: '5' },
    values: { type: 'string', default: '150000' },
  },
})
const count = wholeNumber('--values', values.values, { max: 2_000_000 })
const roundCount = wholeNumber('--rounds', values.rounds, { max: 100 })
const parts = chosen('only', ['writes', 'clients'])
const protocols = chosen('protocol', ['pbft', 'raft'])
const summary: string[] = []
const write = (line: string): void => void stdout.write(`${line}\n`)
const paramsOf = (index: number): unknown => ({ tx: btoa(writeOf(index)) })
const status = (url: string): Promise<ReplicaStatus> => ask(url, 'status', {})
const committed = async (): Promise<number> => (await status(URLS[0]!)).position
const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0)

function chosen(option: 'only' | 'protocol', all: readonly string[]): readonly string[] {
  const value = values[option]
  if (value === undefined) return all
  if (!all.includes(value)) throw new Error(`--${option} takes ${all.join(' or ')}, not "${value}"`)
  return [value]
}

async function cpuMicros(): Promise<number> {
  const usages = await Promise.all(URLS.map((url) => ask<NodeJS.CpuUsage>(url, 'cpu', {})))
  return sum(usages.map(({ user, system }) => user + system))
}

async function startOrderers(protocol: string, checkout: string): Promise<Programs> {
  const programs = new Programs(execPath)
  const authority = createAuthority()
  const identities = NODES.map(() => issueIdentity(authority))
  writeFileSync(join(programs.folder, 'identities.json'), JSON.stringify(identities))
  installProgram(
    new URL('../test/consensus/orderer/member.ts', import.meta.url),
    programs.folder,
    checkout,
  )
  for (const node of NODES) programs.start(`program.mjs ${protocol} ${node}`)
  for (const url of URLS) {
    await until(`the members, whose logs are in ${programs.folder}`, async () =>
      (await status(url)).members.every(({ isConnected }) => isConnected),
    )
  }
  return programs
}

/** The processor time includes the warm-up. */
async function writesOf(protocol: string, checkout: string): Promise<Figures> {
  const programs = await startOrderers(protocol, checkout)
  const startMicros = await cpuMicros()
  const chain = { urls: URLS, method: 'broadcast_tx_async', paramsOf, committed }
  const perSecond = await throughputOf(chain, count)
  const micros = (await cpuMicros()) - startMicros
  await programs.remove()
  return { perSecond, cpuMicros: micros / (LOAD.warmUp + count) }
}

/** The orderer keeps no index of its values and does not pause between batches, so CometBFT gets the same. */
async function writesOfCometBft(program: string): Promise<Figures> {
  const programs = new Programs(program)
  const chain = await startCometBft(programs, { indexer: 'null', timeout_commit: '50ms' })
  const perSecond = await throughputOf({ ...chain, paramsOf }, count)
  await programs.remove()
  return { perSecond }
}

async function operationsOf(operation: Operation, clients: number): Promise<Figures> {
  const load = { operation, clients: clients / URLS.length, durationMs: CLIENTS_MS }
  const startMicros = await cpuMicros()
  const startMs = performance.now()
  const done = sum(await Promise.all(URLS.map((url) => ask<number>(url, 'clients', load))))
  const perSecond = (1000 * done) / (performance.now() - startMs)
  return { perSecond, cpuMicros: ((await cpuMicros()) - startMicros) / done }
}

/** The median and the range. */
function spread(all: readonly number[], digits: number): string {
  const [middle, least, most] = [median(all), Math.min(...all), Math.max(...all)].map((figure) =>
    figure.toFixed(digits),
  )
  return all.length === 1 ? middle! : `${middle} (${least}–${most})`
}

function textOf(rounds: readonly Figures[]): string {
  const rates = rounds.map(({ perSecond }) => perSecond)
  const micros = rounds.flatMap((round) => round.cpuMicros ?? [])
  return `${spread(rates, 0)} a second${micros.length > 0 ? `, ${spread(micros, 1)} µs of CPU each` : ''}`
}

/** Compares the first side with each other one. Every second round reverses their order. */
async function compare(title: string, sides: readonly Side[]): Promise<void> {
  const results = sides.map(([name, measure]) => ({ name, measure, rounds: [] as Figures[] }))
  for (let round = 1; round <= roundCount; round++) {
    for (const { name, measure, rounds } of round % 2 === 1 ? results : results.toReversed()) {
      rounds.push(await measure())
      write(`${title}, round ${round}, ${name}: ${textOf(rounds.slice(-1))}`)
    }
  }
  summary.push(title, ...results.map(({ name, rounds }) => `  ${name}: ${textOf(rounds)}`))
  const first = results[0]!
  for (const { name, rounds } of results.slice(1)) {
    const ratios = rounds.map(({ perSecond }, round) => first.rounds[round]!.perSecond / perSecond)
    summary.push(`  ${first.name} is ${spread(ratios, 2)} times as fast as ${name}`)
  }
}

async function compareWrites(protocol: string): Promise<void> {
  const { beside, cometbft } = values
  const sides: Side[] = [['this checkout', () => writesOf(protocol, THIS_CHECKOUT)]]
  if (beside !== undefined) sides.push([beside, () => writesOf(protocol, resolve(beside))])
  if (cometbft !== undefined && protocol === 'pbft') {
    sides.push(['CometBFT', () => writesOfCometBft(resolve(cometbft))])
  }
  await compare(`${protocol}, writes`, sides)
}

/** Each comparison gets a new group, because the kept keys of one would enlarge the snapshots of the next. */
async function compareClients(protocol: string): Promise<void> {
  for (const [clients, ...operations] of CLIENT_COMPARISONS) {
    const programs = await startOrderers(protocol, THIS_CHECKOUT)
    const sides = operations.map((one): Side => [one, () => operationsOf(one, clients)])
    for (const [, warmUp] of sides) await warmUp()
    await compare(`${protocol}, ${clients} clients`, sides)
    await programs.remove()
  }
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))
for (const protocol of protocols) {
  if (parts.includes('writes')) await compareWrites(protocol)
  if (parts.includes('clients')) await compareClients(protocol)
}
write(`\n${summary.join('\n')}`)
