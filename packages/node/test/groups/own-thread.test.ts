// @module-tag system
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemTimers, utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { chainContracts, memoryNodes, type MemoryNodesInit } from '@bcos-ts/node/internal'
import type { PushTarget } from '@bcos-ts/rpc/internal'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { type Health, healthOf } from '@bcos-ts/telemetry'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TROUBLE, trouble, troubleCall } from '../parts/trouble-contract.mjs'

const DAG_TRANSFER = '5002'.padStart(40, '0')
const THREAD = new URL('../parts/trouble-thread.mjs', import.meta.url)

let folder: string

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-own-thread-'))
})
afterAll(() => rmSync(folder, { recursive: true }))

describe('a node with two groups on their own threads', () => {
  const cluster = new Cluster({
    size: 1,
    groups: { 1: [0], 2: [0] },
    ownThreads: [0],
    contracts: () => chainContracts(suites, [trouble], THREAD),
  })
  const [node] = cluster.nodes
  if (node === undefined) throw new Error('there is one node')

  beforeAll(() => cluster.start())
  afterAll(() => cluster.stop())

  async function mine(groupId: number): Promise<void> {
    const next = node!.heightOf(groupId) + 1
    await node!.submitAtEntrance(groupId, DAG_TRANSFER, utf8('\0\0\0\0'))
    await cluster.allReach(groupId, next)
  }

  it('makes blocks in one while the other executes an expensive contract', async () => {
    const gate = join(folder, 'gate')
    await node.submitAtEntrance(2, TROUBLE, troubleCall('waitFor', gate))
    for (let i = 0; i < 3; i++) await mine(1)
    expect(await node.result('getBlockNumber', 1)).toBe('0x3')
    expect(node.heightOf(2)).toBe(0)
    writeFileSync(gate, '')
    await cluster.allReach(2, 1)
    expect(node.blockAt(2, 1)?.receipts).toMatchObject([{ status: 0 }])
  })

  it('continues one when the thread of the other has ended, and starts that again', async () => {
    const changes: (readonly [groupId: number, isRunning: boolean])[] = []
    node.running.service.onGroupChange(({ group, isRunning }) =>
      changes.push([group.id, isRunning]),
    )
    let health: Health | undefined
    node.running.service.onGroupChange(() => (health ??= healthOf(node.running.service, 2)))
    const file = join(folder, 'ended')
    await node.submitAtEntrance(2, TROUBLE, troubleCall('endThread', file))
    await until('the thread has ended', () => existsSync(file))
    await until('group 2 is closed', () => changes.length > 0)
    expect(health).toMatchObject({
      isReady: false,
      groups: [{ group: 2, problem: expect.stringContaining('failed') }],
    })
    await mine(1)
    await until('group 2 is back', () => changes.length === 2)
    expect(changes).toEqual([
      [2, false],
      [2, true],
    ])
    await mine(2)
    expect(await node.result('getGroupList')).toEqual([1, 2])
  })

  it("answers Ethereum's methods and subscriptions from the thread of the group", async () => {
    const pushed: string[] = []
    const closers: (() => void)[] = []
    const socket: PushTarget = {
      isPaused: false,
      after: (ms, run) => systemTimers.after(ms, run),
      push: (text) => pushed.push(text),
      close: (reason) => pushed.push(reason),
      onClose: (listener) => closers.push(listener),
    }
    const ask = async (...calls: readonly (readonly unknown[])[]) => {
      const batch = calls.map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params }))
      return JSON.parse(await node.handle(JSON.stringify(batch), { path: '/eth/2', socket }))
    }
    const [filter, , , call, debug] = await ask(
      ['eth_newBlockFilter'],
      ['eth_subscribe', 'newHeads'],
      ['eth_subscribe', 'newPendingTransactions'],
      ['eth_call', { data: '0x60006000fd' }],
      ['debug_traceBlockByNumber', 'latest'],
    )
    expect([call.error.code, debug.error.code]).toEqual([3, -32_601])
    await mine(2)
    await until('the block and its transaction are pushed', () => pushed.length === 2)
    for (const close of closers) close()
    const hash = `0x${node.hashAt(2, node.heightOf(2))}`
    expect(pushed.join('')).toContain(hash)
    expect(await ask(['eth_getFilterChanges', filter.result])).toMatchObject([{ result: [hash] }])
  })

  it('asks the index on the thread of the group for the event filters', async () => {
    const pattern = { addresses: new Set([DAG_TRANSFER]), topics: [] }
    const located = () => node.running.service.group(2)?.locateLogs?.(pattern, 1, 1)
    await expect.poll(located).toEqual({ lastBlock: 1, receipts: [] })
  })

  it('answers batches about both groups in order', async () => {
    const ask = (id: number, method: string, ...params: readonly unknown[]) => ({
      jsonrpc: '2.0',
      id,
      method,
      params,
    })
    const batch = [
      ask(1, 'getObserverList', 1),
      ask(2, 'getSystemConfigByKey', 2, 'tx_count_limit'),
      ask(3, 'noSuchMethod', 1),
      ask(4, 'queryGroupStatus', 2),
      ask(5, 'getBlockNumber', 3),
    ]
    const answers: unknown = JSON.parse(await node.handle(JSON.stringify(batch)))
    expect(answers).toMatchObject([
      { id: 1, result: [] },
      { id: 2, result: '1000' },
      { id: 3, error: { code: -32_601 } },
      { id: 4, result: { status: 'RUNNING' } },
      { id: 5, error: { code: -40_001 } },
    ])
    const single = batch.slice(0, 1)
    expect(JSON.parse(await node.handle(JSON.stringify(single)))).toMatchObject([{ id: 1 }])
  })
})

type Obstacle = Partial<Pick<MemoryNodesInit, 'storage' | 'contracts'>>

const OBSTACLES: readonly (readonly [reason: string, obstacle: Obstacle])[] = [
  ['replaces a part', { storage: () => createMemoryStorage() }],
  ['without a module for threads', { contracts: () => chainContracts(suites, [trouble]) }],
]

describe('a group cannot have its own thread', () => {
  it.each(OBSTACLES)('when %s', async (reason, parts) => {
    const [member] = memoryNodes({
      ...parts,
      folder: mkdtempSync(join(folder, 'refused-')),
      size: 1,
      suites,
      suite: suites.standard,
      groups: { 1: [0] },
      alterSettings: (text) => `${text}\n[tx_execute]\n    own_thread=true\n`,
      servers: () => [],
      onFailure: () => {},
    })
    await expect(member?.create().start()).rejects.toMatchObject({
      code: 'NODE_OWN_THREAD_NOT_OFFERED',
      message: expect.stringContaining(reason),
    })
  })
})
