// @module-tag long
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { joinGroups, NodeProcess, until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { parseIni } from '@bcos-ts/protocol/internal/ini'
import { Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { COMMAND, startTestChain, type TestChain } from '../support/chain-kit.ts'
import { account, allReach } from '../support/load.ts'

const INTERVAL = 10

let chain: TestChain
let added: NodeProcess | undefined

beforeAll(async () => {
  chain = await startTestChain({
    prepare: ({ nodes }) => {
      for (const { folder } of nodes) {
        const file = join(folder, 'conf', 'group.1.ini')
        const keys = `snapshot_interval=${INTERVAL}\n    snapshot_from=${INTERVAL}`
        writeFileSync(file, readFileSync(file, 'utf8').replace('[sync]', `[sync]\n    ${keys}`))
      }
    },
  })
})

afterAll(async () => {
  await added?.stop()
  await chain.dispose()
})

function logOf({ folder }: Pick<NodeProcess, 'folder'>): string {
  const logs = join(folder, 'log')
  return readdirSync(logs)
    .filter((name) => name.startsWith('log_'))
    .map((name) => readFileSync(join(logs, name), 'utf8'))
    .join('\n')
}

/** Creates the files of a fifth node. */
async function addNode(): Promise<NodeProcess> {
  const made = await bcosTs(['add-node', chain.folder, '--no-start'])
  expect(made).toMatchObject({ exitCode: 0 })
  const folder = join(chain.folder, '127.0.0.1', 'node4')
  return new NodeProcess({
    name: 'node4',
    folder,
    rpcPort: rpcPortOf({ folder }),
    command: COMMAND,
  })
}

/**
 * Makes blocks until all members have a snapshot after the same one. They skip a snapshot when the next block comes too
 * early, so the chain waits after each interval.
 */
async function makeSnapshot(makeBlock: (i: number) => Promise<unknown>): Promise<number> {
  for (let i = 0; ; i++) {
    await makeBlock(i)
    const height = (await chain.nodes[0]!.height()) ?? 0
    if (height === 0 || height % INTERVAL !== 0) continue
    const isSaid = (what: string): boolean =>
      chain.nodes.every((node) => new RegExp(`${what}.*number=${height}\\b`).test(logOf(node)))
    await until(`an answer about block ${height}`, HANG_MS, () =>
      isSaid('(?:Snapshot for new members complete|No snapshot)'),
    )
    if (isSaid('Snapshot for new members complete')) return height
  }
}

describe('a fifth node', () => {
  it('joins from a snapshot of the others, answers for old blocks, and becomes a sealer', async () => {
    const [member] = chain.nodes
    const tables = new Tables(member!.client, account)
    await tables.create('t_fruit', 'name', ['price'])
    const number = await makeSnapshot((i) =>
      tables.insert('t_fruit', `fruit ${i}`, { price: String(i) }),
    )
    added = await addNode()
    added.start()
    const nodeId = readFileSync(join(added.folder, 'conf', 'node.nodeid'), 'utf8').trim()
    await joinGroups({
      nodeId,
      url: `http://127.0.0.1:${rpcPortOf(added)}`,
      member: `http://127.0.0.1:${rpcPortOf(member!)}`,
      account: chain.owner(),
      groups: [1],
      role: 'sealer',
      suite: standardSuite,
      progress: () => {},
    })
    expect(logOf(added)).toMatch(new RegExp(`Snapshot confirmed by sealers.*number=${number}\\b`))
    await until('the older blocks are there', HANG_MS, () =>
      /Older blocks complete/.test(logOf(added!)),
    )
    const old = await member!.client.getBlockByNumber(5)
    expect(await added.client.getBlockByNumber(5)).toEqual(old)
    const checked = await bcosTs(['verify', added.folder])
    expect(checked.out).toMatch(/blocks 0 to \d+ with \d+ transactions are valid/)
    const own = new Tables(added.client, account)
    expect(await own.select('t_fruit', 'fruit 3')).toMatchObject([{ price: '3' }])
    // Five sealers need four votes, so this block has the vote of the new one.
    await chain.nodes[3]!.stop()
    await own.insert('t_fruit', 'last', { price: '1' })
    // The receipt came from the new node, and the member may commit the block a moment later.
    await allReach({ nodes: [member!] }, (await added.height()) ?? 0)
    expect(await tables.select('t_fruit', 'last')).toMatchObject([{ price: '1' }])
  })
})

function rpcPortOf({ folder }: Pick<NodeProcess, 'folder'>): number {
  const file = join(folder, 'config.ini')
  return Number(parseIni(readFileSync(file, 'utf8'), file).text('rpc.jsonrpc_listen_port', ''))
}
