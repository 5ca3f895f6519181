/**
 * Compares the speed of a chain with each database. All nodes share one server, or one MongoDB cluster of two shards,
 * on the same machine. Needs a build and Linux.
 *
 *     pnpm --filter @bcos-ts/e2e databases [transactions] [nodes] [leveldb,mysql,postgres,mongodb] [workload] [on,tables-off,off] [rounds]
 *
 * The fifth argument compares settings of the index.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { useDatabase } from '@bcos-ts/fixtures/node/use-database'
import { Cluster } from '@bcos-ts/fixtures/storage-mongodb/cluster'
import { prepareChain, startNodes } from '@bcos-ts/provision'
import { startDatabaseServer } from '@bcos-ts/testing/servers'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { COMMAND, testPorts } from '../test/support/chain-kit.ts'
import { setKeys } from '../test/support/node-files.ts'

const TYPES = ['leveldb', 'mysql', 'postgres', 'mongodb'] as const
const [
  transactions = '15000',
  nodes = '4',
  chosen = TYPES.join(','),
  workload = 'transfer',
  indexes = 'on',
  rounds = '3',
] = process.argv.slice(2)

async function startServers(type: (typeof TYPES)[number]) {
  if (type === 'leveldb') return undefined
  if (type !== 'mongodb') {
    const server = await startDatabaseServer(type)
    return { system: type, address: server, pids: [server.pid], dispose: () => server.dispose() }
  }
  const cluster = await new Cluster(1).shard([1, 1])
  const address = { port: cluster.routers[0]!.port, user: '', password: '' }
  return { system: type, address, pids: cluster.pids, dispose: () => cluster.dispose() }
}

/** Processor time of processes and their children, in hundredths of a second. */
function ticksOf(pids: readonly number[]): number {
  return pids.reduce((sum, pid) => {
    const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .split(' ')
      .slice(13)
      .map(Number)
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
    return sum + user! + system! + ticksOf(children.map(Number))
  }, 0)
}

async function measure(type: (typeof TYPES)[number], setting: string): Promise<string> {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-databases-'))
  const servers = await startServers(type)
  const nodeCount = Number(nodes)
  const options = { ports: await testPorts(nodeCount) }
  const chain = await prepareChain({
    folder: join(parent, 'nodes'),
    command: COMMAND,
    print: () => {},
    nodeCount,
    options,
  })
  for (const [index, { folder }] of chain.nodes.entries()) {
    setKeys(join(folder, 'conf', 'group.1.ini'), {
      'index.enable': String(setting !== 'off'),
      'index.tables': String(setting === 'on'),
    })
    if (servers !== undefined)
      useDatabase(folder, servers.system, servers.address, { db_name: `node${index}` })
  }
  const result = join(parent, 'result.json')
  try {
    await startNodes(chain.nodes)
    const ticks = (): [number, number] => [
      ticksOf(servers?.pids ?? []),
      ticksOf(chain.nodes.map(({ pid }) => pid!)),
    ]
    const before = ticks()
    const rpc = chain.endpoints.map((one) => `127.0.0.1:${one.rpc}`).join(',')
    const load = ['--workload', workload, '--transactions', transactions, '-o', result]
    await promisify(execFile)(process.execPath, [COMMAND, 'bench', '--rpc', rpc, ...load])
    const [ofServers = 0, ofNodes = 0] = ticks().map((after, index) => after - before[index]!)
    const [, rate] = /"perSecond": ([\d.]+)/.exec(readFileSync(result, 'utf8')) ?? []
    reportFigures({ perSecond: Number(rate), cpuSeconds: ofNodes / 100 }, `index ${setting}`)
    const share = Math.round((100 * ofServers) / (ofServers + ofNodes))
    return `${String(rate).padStart(6)} transactions/s; servers ${share} % of the time of nodes and servers; ${(ofServers + ofNodes) / 100} s of processor time`
  } finally {
    await Promise.all(chain.nodes.map((node) => node.stop()))
    await servers?.dispose()
    rmSync(parent, { recursive: true })
  }
}

for (let round = 0; round < Number(rounds); round++) {
  for (const type of TYPES.filter((one) => chosen.includes(one))) {
    for (const setting of round % 2 === 0 ? indexes.split(',') : indexes.split(',').toReversed()) {
      process.stdout.write(
        `${type.padStart(10)}, index ${setting.padEnd(10)}  ${await measure(type, setting)}\n`,
      )
    }
  }
}
