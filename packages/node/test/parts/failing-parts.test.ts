// @module-tag system
/** Each member of each part that a program can give to `createNode` fails for a while, with an error of the program. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToBigInt, createLogger, createMetrics, systemRandom } from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { createPbftEngine } from '@bcos-ts/consensus'
import { nodeKeysOf } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { suites } from '@bcos-ts/fixtures/node/cluster'
import { fastTime } from '@bcos-ts/fixtures/node/fast-time'
import { createMemoryHub, memoryTransport } from '@bcos-ts/network/memory'
import {
  type BcosNode,
  chainContracts,
  createNode,
  FileGroupRegistry,
  memoryNodes,
  parseNodeConfig,
} from '@bcos-ts/node/internal'
import { signTransaction } from '@bcos-ts/protocol'
import type { Connection } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it, onTestFinished } from 'vitest'

const suite = suites.standard
const PEERS = '[p2p]\nnode.0=n0:1\nnode.1=n1:1\nnode.2=n2:1\nnode.3=n3:1\n'
const config = parseNodeConfig(`${PEERS}[compatibility]\nsupported_version=2.9.1\n`, 'config.ini')
const sender = suite.keyPair(new Uint8Array(32).fill(9))

/** Makes one member of one part throw or reject, while it is on. */
class Fault {
  isOn = false
  count = 0
  readonly member: string
  readonly rejects: boolean

  constructor(member: string, rejects: boolean) {
    this.member = member
    this.rejects = rejects
  }

  wrap<T extends object>(name: string, part: T): T {
    return new Proxy(part, {
      get: (_, key) => {
        const value: unknown = Reflect.get(part, key)
        const fails = (): boolean => this.isOn && this.member === `${name}.${String(key)}`
        if (typeof value !== 'function') return fails() ? this.#fail() : value
        return (...args: unknown[]): unknown =>
          fails() ? this.#fail() : Reflect.apply(value, part, args)
      },
    })
  }

  #fail(): Promise<never> {
    this.count += 1
    const error = new Error(`${this.member} is out of order`)
    if (this.rejects) return Promise.reject(error)
    throw error
  }
}

/** Four sealers, of which the first has the fault. */
async function startGroup(fault: Fault) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-failing-parts-'))
  const hub = createMemoryHub()
  const failures: Error[] = []
  const base = { folder, size: 4, suites, suite, groups: { 1: [0, 1, 2, 3] } }
  const members = memoryNodes({ ...base, servers: () => [], onFailure: () => {} })
  const nodes = members.map(({ nodeId, keys, folder: own }, position) => {
    const wrap = <T extends object>(name: string, part: T): T =>
      position === 0 ? fault.wrap(name, part) : part
    const self = { nodeId, agency: 'agency', nodeName: `node${position}` }
    const memory = memoryTransport({ hub, endpoint: `n${position}:1`, self })
    const connection = (one: Connection): Connection => wrap('connection', one)
    const signer = { publicKey: keys!.publicKey, signNow: (d: Uint8Array) => suite.sign(d, keys!) }
    const signing = nodeKeysOf(wrap('signer', signer), suite)
    const folders = { config: join(own, 'conf'), data: join(own, 'data') }
    return createNode({
      ...fastTime(10),
      config,
      registry: new FileGroupRegistry(folders, config.rules),
      keys: signing.keys,
      suite: wrap('suite', signing.suite),
      contracts: chainContracts(suites),
      transport: wrap('transport', {
        self,
        listen: async (accept) => memory.listen((one) => accept(connection(one))),
        dial: async (endpoint) => connection(await memory.dial(endpoint)),
        close: async () => memory.close(),
      }),
      storage: () => wrap('storage', createMemoryStorage()),
      voteStore: () =>
        wrap('votes', { start() {}, stop() {}, restore: () => [], persist: async () => {} }),
      engine: (host) => wrap('engine', createPbftEngine(host)),
      virtualMachine: (chain) => wrap('machine', createInterpreter(chain)),
      logger: createLogger(wrap('log', { isOn: () => true, write: () => {} })),
      metrics: wrap('metrics', createMetrics()),
      servers: () => [],
      onFailure: (error) => void (position === 0 && failures.push(error)),
    })
  })
  onTestFinished(async () => {
    fault.isOn = false
    await Promise.allSettled(nodes.map(async (node) => node.stop()))
    rmSync(folder, { recursive: true, force: true })
  })
  await Promise.all(nodes.map(async (node) => node.start()))
  await until('all are connected', () => nodes.every((one) => one.network.peers().length === 3))
  return { nodes, failures }
}

const heightOf = (node: BcosNode): number => node.service.group(1)?.chain.height() ?? -1

/** Deploys an empty contract through a healthy node. */
async function makeBlock(node: BcosNode): Promise<void> {
  const height = heightOf(node)
  const nonce = bytesToBigInt(systemRandom.bytes(16))
  const limits = { gasPrice: 1n, gas: 1n, blockLimit: BigInt(height + 500), value: 0n }
  const call = { to: undefined, data: Uint8Array.of(0), extraData: new Uint8Array(0) }
  const fields = { nonce, chainId: 1n, groupId: 1n, ...limits, ...call }
  node.service.group(1)?.pool.submit(signTransaction(fields, sender, suite))
  await until('the healthy nodes make a block', () => heightOf(node) > height)
}

/** Runs the group with the fault, and then without it. Vitest fails the file for an unhandled error. */
async function outcomeOf(member: string, rejects: boolean): Promise<'goes on' | 'reports'> {
  const fault = new Fault(member, rejects)
  const { nodes, failures } = await startGroup(fault)
  const [faulty, healthy] = [nodes[0]!, nodes[1]!]
  fault.isOn = true
  if (member === 'transport.dial' || member === 'connection.close' || member === 'connection.open')
    faulty.network.disconnect(healthy.network.self)
  // Each sealer leads once.
  for (let blocks = 0; blocks < 4 || fault.count === 0; blocks++) await makeBlock(nodes[2]!)
  fault.isOn = false
  await makeBlock(healthy)
  await until('the node has caught up, or has reported', () => {
    return failures.length > 0 || heightOf(faulty) === heightOf(healthy)
  })
  for (const { message } of failures) expect(message).toContain(`${member} is out of order`)
  return failures.length > 0 ? 'reports' : 'goes on'
}

describe.each([
  ['throws', false],
  ['rejects', true],
])('a part that %s', (_, rejects) => {
  it.each([
    'transport.dial',
    'connection.open',
    'connection.write',
    'connection.close',
    ...(rejects ? [] : ['connection.pendingBytes', 'log.isOn']),
    'log.write',
    'signer.signNow',
    'metrics.count',
    'metrics.gauge',
  ])('in %s fails only that call', async (member) => {
    expect(await outcomeOf(member, rejects)).toBe('goes on')
  })

  it.each(['storage.commit', 'votes.persist'])('in %s is reported', async (member) => {
    expect(await outcomeOf(member, rejects)).toBe('reports')
  })
})

it.each([
  'storage.select',
  'suite.hash',
  'suite.verify',
  'suite.recover',
  'suite.isWellFormed',
  'suite.address',
  'engine.status',
  'engine.onBlockCommitted',
  'machine.start',
])('a part that throws in %s is reported, or the node goes on', async (member) => {
  expect(['goes on', 'reports']).toContain(await outcomeOf(member, false))
})
