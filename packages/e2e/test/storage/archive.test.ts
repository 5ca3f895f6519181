// @module-tag system
import { chmodSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { allConnected, type NodeProcess, until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import {
  findRclone,
  type ObjectServer,
  startObjectServer,
} from '@bcos-ts/fixtures/chain-data/object-server'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { modeOf, OWNER_ONLY } from '@bcos-ts/fixtures/common/file-mode'
import { Tables } from '@bcos-ts/sdk'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { account, allReach } from '../support/load.ts'

const BLOCKS = 12

let chain: TestChain
let archive: string

beforeAll(async () => {
  chain = await startTestChain()
  archive = join(chain.folder, '..', 'archive')
  const tables = new Tables(chain.nodes[0]!.client, account)
  await tables.create('t_fruit', 'name', ['price'])
  for (let i = 0; ((await chain.nodes[0]!.height()) ?? 0) < BLOCKS; i++) {
    // Every second block is large enough for a block file.
    const price = String(i).padEnd(i % 2 === 0 ? 40_000 : 0, '0')
    await tables.insert('t_fruit', `fruit ${i}`, { price })
  }
  await allReach(chain, BLOCKS)
})

afterAll(() => chain.dispose())

/** What clients can ask about a block, with proofs. */
async function answersOf({ client }: NodeProcess, number: number): Promise<readonly unknown[]> {
  const transaction = await client.getTransactionByBlockNumberAndIndex(number, 0)
  return [
    await client.getBlockByNumber(number),
    transaction,
    await client.getTransactionByHash(transaction.hash),
    await client.getTransactionReceipt(transaction.hash),
    await client.getTransactionByHashWithProof(transaction.hash),
    await client.getTransactionReceiptByHashWithProof(transaction.hash),
  ]
}

async function restart(node: NodeProcess): Promise<void> {
  node.start()
  await allConnected(chain.nodes)
  await until('the node answers', HANG_MS, async () => (await node.height()) !== undefined)
}

async function expectExport({ folder }: NodeProcess): Promise<void> {
  const tables = join(archive, '..', 'tables')
  expect(await bcosTs(['export', folder, '--to', tables])).toMatchObject({ exitCode: 0 })
  expect(readFileSync(join(tables, 't_fruit.csv'), 'utf8')).toContain('fruit 1,1')
  rmSync(tables, { recursive: true })
}

const archiveTo = (node: NodeProcess, before: number) =>
  bcosTs(['archive', node.folder, '--before', String(before), '--to', archive])

async function archiveInTwoSteps(): Promise<void> {
  const node = chain.nodes[0]!
  const running = await archiveTo(node, 5)
  expect(running).toMatchObject({ exitCode: 1, err: expect.stringMatching(/stop the node/) })
  await node.stop()
  const settings = join(node.folder, 'conf/group.1.ini')
  chmodSync(settings, 0o600)
  expect(await archiveTo(node, 5)).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(/blocks 1 to 4 are in/),
  })
  expect(modeOf(settings)).toBe(OWNER_ONLY)
  expect(await archiveTo(node, 9)).toMatchObject({ exitCode: 0 })
  await restart(node)
}

describe('an archive of old blocks', { tags: 'long' }, () => {
  beforeAll(archiveInTwoSteps)

  it('is read by the node, and grows', async () => {
    const [node, other] = [chain.nodes[0]!, chain.nodes[1]!]
    expect(readdirSync(archive)).toHaveLength(2)
    for (const number of [2, 7, 10]) {
      expect(await answersOf(node, number)).toEqual(await answersOf(other, number))
    }
  })

  it('is part of the backups of the node', async () => {
    const node = chain.nodes[0]!
    const backups = join(archive, '..', 'backups')
    expect((await bcosTs(['backup', node.folder, '--to', backups])).exitCode).toBe(0)
    const victim = chain.nodes[2]!
    await victim.stop()
    const restored = await bcosTs(['restore', victim.folder, '--from', backups])
    expect(restored.out).toMatch(/all blocks are valid/)
    await restart(victim)
    expect(await answersOf(victim, 2)).toEqual(await answersOf(node, 2))
  })

  it('is named in the answer when a file is missing, and new blocks continue', async () => {
    const node = chain.nodes[0]!
    const away = join(archive, '..', 'away')
    await node.stop()
    renameSync(archive, away)
    mkdirSync(archive)
    await restart(node)
    await expect(answersOf(node, 2)).rejects.toThrow(/archive/)
    const backups = join(archive, '..', 'incomplete')
    for (const args of [['verify'], ['backup', '--to', backups]]) {
      const { err } = await bcosTs([...args, node.folder])
      expect(err).toMatch(/^error: .* with block \d+ is missing.*STORAGE_ARCHIVE/)
    }
    await expectExport(node)
    await node.stop()
    await expectExport(node)
    await restart(node)
    await new Tables(node.client, account).insert('t_fruit', 'last', { price: '1' })
    rmSync(archive, { recursive: true })
    renameSync(away, archive)
    expect(await answersOf(node, 2)).toEqual(await answersOf(chain.nodes[1]!, 2))
    expect(readFileSync(join(node.folder, 'conf', 'group.1.ini'), 'utf8')).toContain('archive=')
  })
})

const rclone = findRclone()
const note =
  rclone === undefined
    ? ' (skipped: needs rclone 1.65 or newer: install it from rclone.org or conda-forge)'
    : ''

describe.skipIf(rclone === undefined)(`an archive in an object storage${note}`, () => {
  let server: ObjectServer

  beforeEach(async () => {
    server = await startObjectServer(rclone ?? '', join(archive, '..', 'objects'))
    for (const [name, value] of Object.entries(server.environment)) vi.stubEnv(name, value)
  })

  afterEach(async () => {
    vi.unstubAllEnvs()
    await server.stop()
  })

  it('is read by the node, with proofs, and is part of its backups', async () => {
    const [other, node] = [chain.nodes[1]!, chain.nodes[3]!]
    const address = `${server.address}/node3`
    const archiveHere = (before: string) =>
      bcosTs(['archive', node.folder, '--before', before, '--to', address])
    await node.stop()
    expect(await archiveHere('5')).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining(`blocks 1 to 4 are in ${address}`),
    })
    expect(await archiveHere('9')).toMatchObject({ exitCode: 0 })
    await restart(node)
    for (const number of [2, 7, 10]) {
      expect(await answersOf(node, number)).toEqual(await answersOf(other, number))
    }
    expect((await bcosTs(['verify', node.folder])).out).toMatch(/blocks 0 to \d+ .* are valid/)
  })

  it('is named in the answer when its server is away, without the key', async () => {
    const node = chain.nodes[2]!
    const address = `${server.address}/node2`
    await node.stop()
    const archived = await bcosTs(['archive', node.folder, '--before', '5', '--to', address])
    expect(archived).toMatchObject({ exitCode: 0 })
    await restart(node)
    await server.stop()
    expect(await answersOf(node, 2).catch(String)).toContain(address)
    await new Tables(node.client, account).insert('t_fruit', 'after', { price: '1' })
    const files = readdirSync(join(node.folder, 'log')).map((name) => join('log', name))
    for (const file of [...files, join('conf', 'group.1.ini')]) {
      expect(readFileSync(join(node.folder, file), 'utf8')).not.toContain(server.secret)
    }
  })
})
