/**
 * Compares the speed of a node with each database. Database servers run on the same machine. Needs a build.
 *
 *     pnpm --filter @bcos-ts/e2e databases [transactions]
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startDatabaseServer } from '@bcos-ts/testing/servers'
import { prepareChain } from '../../provision/src/local-chain/local-chain.ts'
import { startNodes } from '../../provision/src/local-chain/node-process.ts'
import { COMMAND, testPorts } from './chain-kit.ts'
import { useDatabase } from './use-database.ts'

const ROUNDS = 2
const [transactions = '15000'] = process.argv.slice(2)

/** Returns transactions per second of a chain with one node. */
async function measure(type: 'leveldb' | 'mysql' | 'postgres'): Promise<number> {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-databases-'))
  const server = type === 'leveldb' ? undefined : await startDatabaseServer(type)
  const chain = await prepareChain({
    folder: join(parent, 'nodes'),
    command: COMMAND,
    print: () => {},
    nodeCount: 1,
    options: { ports: await testPorts(1) },
  })
  const [node] = chain.nodes
  const [endpoint] = chain.endpoints
  if (node === undefined || endpoint === undefined) throw new Error('the chain has a node')
  if (type !== 'leveldb' && server !== undefined) useDatabase(node.folder, type, server)
  const result = join(parent, 'result.json')
  try {
    await startNodes(chain.nodes)
    const load = ['--workload', 'transfer', '--transactions', transactions, '-o', result]
    const args = [COMMAND, 'bench', '--rpc', `127.0.0.1:${endpoint.rpc}`, ...load]
    execFileSync(process.execPath, args, { stdio: 'ignore' })
    const [, rate] = /"perSecond": ([\d.]+)/.exec(readFileSync(result, 'utf8')) ?? []
    return Number(rate)
  } finally {
    await node.stop()
    await server?.dispose()
    rmSync(parent, { recursive: true })
  }
}

for (let round = 0; round < ROUNDS; round++) {
  for (const type of ['leveldb', 'mysql', 'postgres'] as const) {
    const rate = await measure(type)
    process.stdout.write(`${type.padStart(10)}  ${rate.toFixed(0).padStart(6)} transactions/s\n`)
  }
}
