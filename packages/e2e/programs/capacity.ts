/**
 * Measures what a further node adds: two groups on one node, beside one group on each of two nodes. Each node has one core.
 *
 *     pnpm --filter @bcos-ts/e2e capacity [TRANSACTIONS OF EACH GROUP AND ROUND] [ROUNDS]
 *
 * It needs Linux, two cores and a build. The load generators share the cores of the nodes unless there are more.
 * @module
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { monotonicClock, toHex, utf8 } from '@bcos-ts/common/internal'
import { sha256, standardSuite as suite } from '@bcos-ts/crypto'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { TestAlliance } from '../test/members/fixture.ts'
import type { Machine } from '../test/members/machines.ts'
import { startTwoNodes } from '../test/members/two-nodes.ts'

const TRANSACTIONS = Number(process.argv[2] ?? 20_000)
const ROUNDS = Number(process.argv[3] ?? 3)
const [ACCOUNTS, MICROSECONDS_PER_TICK] = [16, 10_000]
const FOLDERS = ['alliance', 'alliance-2']
const alliance = await TestAlliance.open()
let runs = 0

function ticksOf(pid: string): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ')
  return Number(fields[11]) + Number(fields[12])
}

const median = (values: readonly number[]): number =>
  values.toSorted((x, y) => x - y)[values.length >> 1]!

/** Loads both groups at once. The first round only warms up. */
async function measure(
  row: string,
  machine: Machine,
  pids: readonly string[],
  urls: readonly string[],
) {
  const rounds = []
  for (let round = 0; round <= ROUNDS; round++) {
    const seed = `capacity ${runs++}`
    // The benchmark derives its accounts like this.
    const accounts = Array.from({ length: ACCOUNTS }, (_, index) =>
      toHex(suite.address(suite.keyPair(sha256(utf8(`${seed} account ${index}`))).publicKey)),
    )
    await machine.do('account', 'register', ...accounts)
    const [before, startMs] = [pids.map(ticksOf), monotonicClock.nowMs()]
    const load = [
      '--seed',
      seed,
      '--warm-up',
      '0',
      '--workload',
      'erc20',
      '-t',
      String(TRANSACTIONS),
    ]
    await Promise.all(
      urls.map((url, at) => machine.do('bench', '--rpc', url, '-g', String(2 + at), ...load)),
    )
    const ticks = Math.max(...pids.map((pid, at) => ticksOf(pid) - before[at]!))
    rounds.push({
      perSecond: (2000 * TRANSACTIONS) / (monotonicClock.nowMs() - startMs),
      microseconds: (ticks * MICROSECONDS_PER_TICK) / (2 * TRANSACTIONS),
    })
  }
  for (const round of rounds.slice(1)) reportFigures(round, row)
  return {
    perSecond: Math.round(median(rounds.slice(1).map((one) => one.perSecond))),
    microseconds: Math.round(median(rounds.slice(1).map((one) => one.microseconds))),
  }
}

try {
  process.env['BCOS_TS_CORES'] = '1'
  const { machine, urls: closed, further } = await startTwoNodes(alliance)
  const urls: string[] = []
  for (const [at, folder] of FOLDERS.entries()) {
    const token = await machine.do('token', 'create', folder, `bench-${at}`, '--methods', 'all')
    urls.push(`${closed[at]}/?token=${token.trim()}`)
  }
  const pids = FOLDERS.map((folder) =>
    readFileSync(join(machine.folder, folder, 'node0', 'node.pid'), 'utf8').trim(),
  )
  for (const [core, pid] of pids.entries())
    execFileSync('taskset', ['-a', '-p', '-c', String(core), pid])
  for (const group of ['loans', 'bonds'])
    await machine.do('group', 'assign', group, 'first', '--force')
  const one = await measure('both on one node', machine, pids, [urls[0]!, urls[0]!])
  await machine.do('group', 'assign', 'bonds', further, '--small-group')
  const two = await measure('one on each of two nodes', machine, pids, urls)
  for (const [name, unit] of [
    ['perSecond', 'tx/s'],
    ['microseconds', 'CPU µs of the busiest node for each transaction'],
  ] as const)
    process.stdout.write(
      `${unit}: ${one[name]} on one node, ${two[name]} on two, ratio ${(two[name] / one[name]).toFixed(2)}\n`,
    )
} finally {
  await alliance.dispose()
}
