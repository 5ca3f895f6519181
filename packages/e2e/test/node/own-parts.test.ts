// @module-tag long
/** Four processes whose parts come from one module outside the checkout, with packages from archives. */
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { allConnected, joinGroups, NodeProcess, until } from '@bcos-ts/chain-builder/internal'
import { bytesToBigInt, fromHex } from '@bcos-ts/common'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { runProgram } from '@bcos-ts/fixtures/cli/run'
import { nativeAddress } from '@bcos-ts/precompiled'
import { parseIni } from '@bcos-ts/protocol/internal/ini'
import { Client, Contract, httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { installArchives } from '../support/install-archives.ts'
import { account, allReach, expectEqualBlocks } from '../support/load.ts'
import { logOf, setKeys } from '../support/node-files.ts'

const EXAMPLE = join(import.meta.dirname, '..', '..', '..', '..', 'examples', '04-own-node', 'dist')
const INTERVAL = 5
/** Counts down from its argument, and returns `block.timestamp`. */
const CLOCK = '6000355b8015601057600190036003565b4260005260206000f3'

/** The parts of the example. Its contract takes long enough for lanes, and says on which thread it has run. */
const MODULE = `
import { writeFileSync } from 'node:fs'
import { defineParts } from '@bcos-ts/node/parts'
import parts from './example/parts.js'

const [counter] = parts.contracts
const [add] = counter.functions
const run = (call, args) => {
  // An imported isMainThread would be a constant of the contract, and give it another fingerprint on a group's thread.
  if (!process.getBuiltinModule('node:worker_threads').isMainThread) writeFileSync('ran-on-a-thread', '')
  // Lanes start for processor time, so a sleep would not do.
  const start = process.cpuUsage()
  for (let used = { user: 0, system: 0 }; used.user + used.system < 3000; ) used = process.cpuUsage(start)
  return add.run(call, args)
}
export default defineParts({ ...parts, contracts: [{ ...counter, functions: [{ ...add, run }] }] })
`
const ABI = [
  {
    type: 'function',
    name: 'add',
    inputs: [
      { name: 'name', type: 'string' },
      { name: 'by', type: 'uint256' },
    ],
    outputs: [{ name: 'total', type: 'uint256' }],
    stateMutability: 'nonpayable',
  },
] as const

const project = mkdtempSync(join(tmpdir(), 'bcos-ts-project-'))
const command = join(project, 'node_modules', '@bcos-ts', 'cli', 'bin', 'bcos-ts.js')
const bcosTs = (...args: readonly string[]) => runProgram(process.execPath, [command, ...args])
let chain: TestChain
let added: NodeProcess | undefined
/** By role. The leader is the sealer with the lowest id. */
let leader: NodeProcess, withLanes: NodeProcess, withThread: NodeProcess, plain: NodeProcess

const idOf = ({ folder }: Pick<NodeProcess, 'folder'>): string =>
  readFileSync(join(folder, 'conf', 'node.nodeid'), 'utf8').trim()
const counterAt = ({ client }: NodeProcess) =>
  new Contract(nativeAddress(0x5100), { client, account, abi: ABI })
const heightOf = async (node: NodeProcess): Promise<number> => (await node.height()) ?? 0

function rpcPortOf({ folder }: Pick<NodeProcess, 'folder'>): number {
  const file = join(folder, 'config.ini')
  return Number(parseIni(readFileSync(file, 'utf8'), file).text('rpc.jsonrpc_listen_port', ''))
}

beforeAll(async () => {
  await installArchives(project, ['cli'])
  cpSync(EXAMPLE, join(project, 'example'), { recursive: true })
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }')
  writeFileSync(join(project, 'parts.js'), MODULE)
  chain = await startTestChain({
    command,
    prepare: ({ nodes }) => {
      const byId = nodes.toSorted((a, b) => (idOf(a) < idOf(b) ? -1 : 1))
      ;[leader, withLanes, withThread, plain] = [byId[0]!, byId[1]!, byId[2]!, byId[3]!]
      for (const node of nodes) {
        setKeys(join(node.folder, 'config.ini'), { 'parts.module': join(project, 'parts.js') })
        setKeys(join(node.folder, 'conf', 'group.1.genesis'), { 'consensus.engine': 'notary' })
        setKeys(join(node.folder, 'conf', 'group.1.ini'), {
          'sync.snapshot_interval': INTERVAL,
          'sync.snapshot_from': INTERVAL,
          'tx_execute.lanes': node === withLanes ? 2 : 1,
          'tx_execute.own_thread': String(node === withThread),
        })
      }
    },
  })
})

afterAll(async () => {
  await added?.stop()
  await chain?.dispose()
  rmSync(project, { recursive: true })
})

describe('four nodes with own parts', () => {
  it('agree on blocks of the own contract, with lanes and on an own thread', async () => {
    const names = Array.from({ length: 40 }, (_, i) => `name ${i}`)
    const hasRunOnThread = ({ folder }: NodeProcess): boolean =>
      existsSync(join(folder, 'ran-on-a-thread'))
    await until('a lane has executed', 120_000, async () => {
      await Promise.all(names.map((name) => counterAt(leader).send('add', name, 1n)))
      return hasRunOnThread(withLanes)
    })
    const height = await heightOf(leader)
    await allReach(chain, height)
    await expectEqualBlocks(chain, height)
    expect([withThread, plain].map(hasRunOnThread)).toEqual([true, false])
    await expect(counterAt(withThread).send('add', '', 1n)).rejects.toThrow(
      'a counter needs a name',
    )
    for (const node of chain.nodes) {
      expect(await node.client.request('getLeader')).toBe(idOf(leader))
      expect(await node.client.request('getConsensusStatus')).toMatchObject([
        { engine: 'notary' },
        [],
      ])
      expect(readdirSync(join(node.folder, 'data', 'group1', 'block'))).toEqual(['batches.log'])
      expect(logOf(node)).not.toMatch(/A feature is off|^(?:error|fatal)/m)
    }
  })

  it('run contracts on the own machine, also in long calls', async () => {
    const size = (CLOCK.length / 2).toString(16)
    const data = fromHex(`60${size}80600b6000396000f3${CLOCK}`)
    const { contractAddress, blockNumber } = await leader.client.send(account, { data })
    await allReach(chain, blockNumber)
    // The usual client of a node gives up before the node's own limit for a call and the start of its thread.
    const callerOf = (node: NodeProcess): Client => {
      const url = `http://127.0.0.1:${chain.endpoints[chain.nodes.indexOf(node)]!.rpc}`
      return new Client({ transport: httpTransport({ url, timeoutMs: 30_000 }) })
    }
    for (const [node, rounds] of [
      [plain, 1],
      [plain, 3_000_000],
      [withThread, 3_000_000],
    ] as const) {
      const argument = fromHex(rounds.toString(16).padStart(64, '0'))
      const time = bytesToBigInt(
        await callerOf(node).read(account.address, contractAddress, argument),
      )
      expect(String(time)).toHaveLength(10)
    }
  })

  it('synchronise after a crash', async () => {
    await plain.kill()
    const { receipt } = await counterAt(withLanes).send('add', 'while away', 7n)
    plain.start()
    await allConnected(chain.nodes)
    await allReach(chain, receipt.blockNumber)
    expect(await counterAt(plain).call('add', 'while away', 0n)).toEqual([7n])
  })

  it('are backed up while they run, and restored', async () => {
    const backups = join(project, 'backups')
    const height = await heightOf(withThread)
    expect(await bcosTs('backup', withThread.folder, '--to', backups)).toMatchObject({
      exitCode: 0,
    })
    const early = await bcosTs('restore', plain.folder, '--from', backups)
    expect(early).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('stop the node first'),
    })
    await plain.stop()
    const data = join(plain.folder, 'data', 'group1')
    const recorded = () => JSON.parse(readFileSync(join(data, 'parts.json'), 'utf8'))
    const { storage, execution, contracts } = recorded()
    for (const name of ['block', 'parts.json']) rmSync(join(data, name), { recursive: true })
    expect((await bcosTs('restore', plain.folder, '--from', backups)).out).toContain(
      'all blocks are valid',
    )
    expect(recorded()).toEqual({ storage, execution, contracts })
    expect(await bcosTs('verify', plain.folder)).toMatchObject({ exitCode: 0 })
    plain.start()
    await allReach(chain, height)
    await allConnected(chain.nodes)
  })

  it('let a fifth one join by snapshot', async () => {
    const hasSnapshot = (height: number) => (node: NodeProcess) =>
      new RegExp(`Snapshot for new members complete.*number=${height}\\b`).test(logOf(node))
    let height = 0
    do {
      height = (await counterAt(leader).send('add', 'blocks', 1n)).receipt.blockNumber
      await allReach(chain, height)
      const isAnswered = (node: NodeProcess): boolean =>
        new RegExp(`[Ss]napshot.*number=${height}\\b`).test(logOf(node))
      if (height % INTERVAL === 0)
        await until('the snapshots', HANG_MS, () => chain.nodes.every(isAnswered))
    } while (!chain.nodes.every(hasSnapshot(height)))
    expect(await bcosTs('add-node', chain.folder, '--no-start')).toMatchObject({ exitCode: 0 })
    const folder = join(chain.folder, '127.0.0.1', 'node4')
    added = new NodeProcess({ name: 'node4', folder, rpcPort: rpcPortOf({ folder }), command })
    added.start()
    await joinGroups({
      nodeId: idOf(added),
      url: `http://127.0.0.1:${rpcPortOf(added)}`,
      member: `http://127.0.0.1:${rpcPortOf(leader)}`,
      account: chain.owner(),
      groups: [1],
      role: 'sealer',
      suite: chain.suite,
      progress: () => {},
    })
    expect(logOf(added)).toMatch(new RegExp(`Snapshot confirmed by sealers.*number=${height}\\b`))
    await until('the older blocks are there', HANG_MS, () =>
      /Older blocks complete/.test(logOf(added!)),
    )
    expect(await added.client.getBlockByNumber(1)).toEqual(await leader.client.getBlockByNumber(1))
    expect(await counterAt(added).call('add', 'while away', 0n)).toEqual([7n])
    expect(readdirSync(join(folder, 'data', 'group1', 'block'))).toEqual(['batches.log'])
  })
})
