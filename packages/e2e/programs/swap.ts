/**
 * Replaces four C++ nodes under load one after the other, by the scripts of 2.x only, and takes one back. Needs the
 * program and `build_chain.sh` of 2.x, and a built command:
 *
 *     pnpm --filter @bcos-ts/e2e swap /usr/bin/fisco-bcos /path/to/build_chain.sh [options of build_chain.sh]
 *
 * The exit code is 1 when a transaction is lost or nodes disagree.
 */
import assert from 'node:assert/strict'
import { execFile, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process, { argv, exit, stdout } from 'node:process'
import { promisify } from 'node:util'
import { until } from '@bcos-ts/chain-builder/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { BUILT_COMMAND, testPorts } from '../test/support/chain-kit.ts'
import { Load } from './mixed/load.ts'

const NODES = [0, 1, 2, 3]
const DEADLINE_MS = 180_000
/** Every sealer leads twice. */
const BLOCKS = 8

const write = (line: string): void => void stdout.write(`${line}\n`)
const [program, buildChain, ...options] = argv.slice(2)
if (program === undefined || buildChain === undefined) {
  write('usage: swap PROGRAM BUILD_CHAIN_SH [options of build_chain.sh]')
  exit(2)
}

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-swap-'))
const host = join(folder, 'nodes', '127.0.0.1')
const ports = await testPorts(NODES.length)
const clients = NODES.map((index) => {
  const url = `http://127.0.0.1:${ports.rpc + index}`
  return new Client({ transport: httpTransport({ url, timeoutMs: 20_000 }) })
})

async function bash(...args: readonly string[]): Promise<void> {
  const { stdout: out } = await promisify(execFile)('bash', args, { cwd: folder })
  write(`  ${out.trim().split('\n').at(-1)}`)
}

const heights = (): Promise<number[]> =>
  Promise.all(clients.map((client) => client.getBlockNumber().catch(() => -1)))

async function waitForBlocks(): Promise<void> {
  const goal = Math.max(...(await heights())) + BLOCKS
  await until(`all nodes have block ${goal}`, DEADLINE_MS, async () =>
    (await heights()).every((height) => height >= goal),
  )
}

/** The steps of the guide. */
async function swap(index: number, target: string): Promise<void> {
  const node = join(host, `node${index}`)
  await bash(join(node, 'stop.sh'))
  rmSync(join(host, 'fisco-bcos'))
  symlinkSync(target, join(host, 'fisco-bcos'))
  await bash(join(node, 'start.sh'))
  await waitForBlocks()
  const version = Object(await clients[index]?.request('getClientVersion'))
  assert.equal(/node-/.test(version['Build Type']), target === BUILT_COMMAND)
  await bash(join(node, 'scripts', 'reload_whitelist.sh'))
}

async function compare({ delivered }: Load): Promise<number> {
  await until('all nodes are at one height', DEADLINE_MS, async () => {
    return new Set(await heights()).size === 1
  })
  const height = Math.min(...(await heights()))
  const missing = new Map(delivered)
  for (let number = 0; number <= height; number++) {
    const asked = clients.map((client) =>
      client.request('getBlockByNumber', `0x${number.toString(16)}`, false),
    )
    const blocks = (await Promise.all(asked)).map((block) => Object(block))
    assert.equal(new Set(blocks.map(({ hash }) => hash)).size, 1, `block ${number} differs`)
    for (const hash of blocks[0].transactions) {
      if (missing.get(hash) === number) missing.delete(hash)
    }
  }
  assert.deepEqual([...missing.keys()], [], 'transactions are lost')
  return height
}

const portList = [ports.p2p, ports.channel, ports.rpc].join(',')
await bash(buildChain, '-l', `127.0.0.1:${NODES.length}`, '-p', portList, '-e', program, ...options)
for (const index of NODES) {
  const file = join(host, `node${index}`, 'config.ini')
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('=0.0.0.0', '=127.0.0.1'))
}
process.on('exit', () => spawnSync('bash', [join(host, 'stop_all.sh')]))
write(`four C++ nodes in ${host}`)
await bash(join(host, 'start_all.sh'))
const load = await Load.start({ suite: standardSuite, clients })
await waitForBlocks()
for (const index of NODES) {
  write(`node${index} becomes a bcos-ts node`)
  await swap(index, BUILT_COMMAND)
}
write('node0 becomes a C++ node again')
await swap(0, program)
await load.stop()
const height = await compare(load)
write(
  `${height} blocks are equal on all nodes, and contain all ${load.delivered.size} transactions`,
)
exit(0)
