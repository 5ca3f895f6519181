// @module-tag system
/** Own parts in this process. `packages/e2e/test/node/own-parts.test.ts` runs them on threads and in processes. */
import { Buffer } from 'node:buffer'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createDataEncryption } from '@bcos-ts/chain-data/internal'
import { concatBytes, utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { createPbftEngine } from '@bcos-ts/consensus'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { memoryChain } from '@bcos-ts/fixtures/node/memory-chain'
import {
  chainContracts,
  type EnginePart,
  type LoadedParts,
  loadParts,
  memoryNodes,
  type MemoryNodesInit,
  type Parts,
  startDevNode,
} from '@bcos-ts/node/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'

const DAG_TRANSFER = '5002'.padStart(40, '0')
const userSave = concatBytes(
  selectorOf('userSave(string,uint256)', suites.standard),
  encodeAbi(['string', 'uint256'], ['alice', 1n]),
)
const example = await loadParts(
  new URL('../../../../examples/04-own-node/dist/parts.js', import.meta.url),
)
const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-parts-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function started(init: ConstructorParameters<typeof Cluster>[0]): Promise<Cluster> {
  const cluster = new Cluster(init)
  onTestFinished(() => cluster.stop())
  await cluster.start()
  return cluster
}

describe('an own engine', () => {
  it('judges the blocks that its node downloads, under its own name', async () => {
    const cluster = await started({ size: 2, groups: { 1: [0, 1] }, parts: example })
    cluster.nodes[0]!.submit(1, DAG_TRANSFER, utf8('\0\0\0\0'))
    // Only the leader commits. The other node downloads the block.
    await cluster.allReach(1, 1)
    expect(await cluster.nodes[1]!.result('getConsensusStatus', 1)).toMatchObject([
      { engine: 'notary' },
      [],
    ])
  })

  it('can refuse a block that the built-in check accepts, also as a function', async () => {
    let refusals = 0
    const cluster = await started({
      size: 4,
      groups: { 1: [0, 1, 2, 3] },
      engine: (host) => {
        const engine = createPbftEngine(host, { minBlockGenerationMs: 0 })
        if (host.self !== host.chain.membership().sealers.at(-1)) return engine
        const checkSyncedBlock = () => ({ refusal: `refusal ${(refusals += 1)}` })
        return Object.assign(engine, { start: () => {}, checkSyncedBlock })
      },
    })
    const refuser = cluster.nodes.toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1)).at(-1)!
    cluster.nodes.find((node) => node !== refuser)!.submit(1, DAG_TRANSFER, utf8('\0\0\0\0'))
    await until('the block is refused', () => refusals > 0)
    expect(refuser.heightOf(1)).toBe(0)
  })
})

describe('a part that misbehaves', () => {
  it('does not let a block pass when the engine answers false', async () => {
    let checks = 0
    const engine: EnginePart = {
      name: 'careless',
      create: (host, settings) =>
        Object.assign(example.engine!.create(host, settings), {
          checkSyncedBlock: () => ((checks += 1) < 0) as never,
        }),
    }
    const alterSettings = (text: string): string =>
      text.replace('[sync]', '[sync]\nundecided_wait=1')
    const cluster = await started({
      size: 2,
      groups: { 1: [0, 1] },
      parts: { ...example, engine },
      alterSettings,
      speed: 5,
    })
    cluster.nodes[0]!.submit(1, DAG_TRANSFER, utf8('\0\0\0\0'))
    await until('the engine was asked again', () => checks > 1)
    expect(new Set(cluster.nodes.map((node) => node.heightOf(1)))).toEqual(new Set([0, 1]))
  })

  it('does not turn a failed read of its storage into a receipt', async () => {
    const storage = createMemoryStorage()
    const select = storage.select.bind(storage)
    const chain = await memoryChain({ storage })
    await chain.send(DAG_TRANSFER, userSave)
    storage.select = (table, key) => {
      if (key === 'alice') throw Object.assign(new Error('input/output error'), { code: 'EIO' })
      return select(table, key)
    }
    await expect(chain.send(DAG_TRANSFER, userSave)).rejects.toMatchObject({
      code: 'STORAGE_READ_FAILED',
    })
  })

  it('stops the start when its module fails only on threads', async () => {
    const parts = join(folder, 'main-only.mjs')
    writeFileSync(
      parts,
      `import { isMainThread } from 'node:worker_threads'\nif (!isMainThread) throw new Error('no window')\nexport default {}`,
    )
    await expect(startDevNode({ parts })).rejects.toThrow(
      'on a worker thread, it cannot be imported: no window',
    )
  })
})

describe('own JSON-RPC methods', () => {
  it('check their parameters, and turn exceptions and results that are no JSON into errors', async () => {
    const rpcMethods: Parts['rpcMethods'] = {
      greet: { params: ['string'], run: (_, [name]) => ({ name }) },
      height: {
        isOfGroup: true,
        params: ['integer'],
        run: async ({ group }, [plus]) => group.chain.height() + Number(plus),
      },
      nothing: { params: [], run: () => {} },
      large: { params: [], run: () => [2n ** 70n] },
      circular: { params: [], run: () => globalThis },
    }
    const [node] = (
      await started({ size: 1, groups: { 1: [0] }, parts: { module: '', rpcMethods } })
    ).nodes
    expect(await node!.result('greet', 'you')).toEqual({ name: 'you' })
    expect(await node!.result('height', 1, 7)).toBe(7)
    expect(await node!.result('nothing')).toBeNull()
    expect(await node!.result('large')).toEqual(['1180591620717411303424'])
    const codes = [['greet', 5], ['height', 2, 0], ['circular']] as const
    const answers = await Promise.all(codes.map(([name, ...params]) => node!.ask(name, ...params)))
    expect(answers).toMatchObject([-32_602, -40_001, -32_603].map((code) => ({ error: { code } })))
  })

  it('take lists, return bytes as hex, and keep the codes of their errors', async () => {
    const bytes = Uint8Array.of(0, 197, 1)
    const fail = (members: unknown) => Promise.reject(Object.assign(new Error('no'), members))
    const rpcMethods: Parts['rpcMethods'] = {
      echo: { params: ['array'], run: (_, [list]) => list },
      bytes: { params: [], run: () => Buffer.from(bytes) },
      nested: { params: [], run: () => ({ all: [bytes.subarray(1), bytes.buffer, Buffer.of()] }) },
      fail: { params: ['object'], run: (_, [members]) => fail(members) },
      failWithBytes: { params: [], run: () => fail({ code: 7, data: { bytes } }) },
      failWithoutJson: { params: [], run: () => fail({ code: 7, data: globalThis }) },
    }
    const [node] = (
      await started({ size: 1, groups: { 1: [0] }, parts: { module: '', rpcMethods } })
    ).nodes
    expect(await node!.result('echo', [1, ['a']])).toEqual([1, ['a']])
    expect(await node!.result('bytes')).toBe('0x00c501')
    expect(await node!.result('nested')).toEqual({ all: ['0xc501', '0x00c501', '0x'] })
    for (const [name, params, error] of [
      ['echo', [{}], { code: -32_602 }],
      ['fail', [{ code: -32_602, data: 'id' }], { code: -32_602, message: 'no', data: 'id' }],
      ['fail', [{ code: 'SOLD_OUT' }], { code: -32_603, data: { code: 'SOLD_OUT' } }],
      ['fail', [{ code: 1.5 }], { code: -32_603, message: 'INTERNAL_ERROR: no', data: null }],
      ['failWithBytes', [], { code: 7, data: { bytes: '0x00c501' } }],
      ['failWithoutJson', [], { code: 7, data: null }],
    ] as const) {
      expect(await node!.ask(name, ...params)).toMatchObject({ error })
    }
  })
})

describe('parts in CommonJS', () => {
  const MARK = 'Object.defineProperty(exports, "__esModule", { value: true })'
  const PARTS = `{ rpcMethods: {
    isMain: { isOfGroup: true, params: [], run: () => require('node:worker_threads').isMainThread },
    pack: { isOfGroup: true, params: ['array'], run: (_, [list]) => [{ bytes: Buffer.from(list) }] },
    refuse: { isOfGroup: true, params: [], run() { throw Object.assign(new Error('sold out'), { code: 4001 }) } },
  } }`

  function moduleWith(exporting: string): string {
    const file = join(mkdtempSync(join(folder, 'module ')), 'parts.cjs')
    writeFileSync(file, `const parts = ${PARTS};\n${exporting}`)
    return file
  }

  it.each([
    'module.exports = parts',
    'exports.default = parts',
    `${MARK}; exports.default = parts; exports.helper = 1`,
    `${MARK}; Object.defineProperty(exports, 'default', { enumerable: true, get: () => parts })`,
    `${MARK}; exports.default = { __esModule: true, default: parts }`,
    'exports.__esModule = true; exports.default = parts',
    'exports.__esModule = true; exports.rpcMethods = parts.rpcMethods',
    'module.exports = parts; module.exports.default = parts',
  ])('load from %s', async (exporting) => {
    const { rpcMethods = {} } = await loadParts(moduleWith(exporting))
    expect(Object.keys(rpcMethods)).toEqual(['isMain', 'pack', 'refuse'])
  })

  it('answer with bytes and error codes from the thread of a group', async () => {
    const {
      nodes: [node],
    } = await started({
      size: 1,
      groups: { 1: [0] },
      parts: await loadParts(moduleWith(`${MARK}; exports.default = parts`)),
      alterSettings: (text) => `${text}\n[tx_execute]\n    own_thread=true\n`,
    })
    expect(await node!.result('isMain', 1)).toBe(false)
    expect(await node!.result('pack', 1, [197, 1])).toEqual([{ bytes: '0xc501' }])
    expect(await node!.ask('refuse', 1)).toMatchObject({
      error: { code: 4001, message: 'sold out' },
    })
  })
})

describe('a module of parts is refused', () => {
  it.each([
    ['', 'export default defineParts'],
    ['throw new Error("no licence")', 'cannot be imported: no licence'],
    ['export default { storge: {} }', '"storge" is no part'],
    ['export default { storage: () => {} }', 'storage must be an object with a name'],
    ['export default { storage: { name: "leveldb", open() {} } }', 'that of a built-in storage'],
    [
      'export default { storage: { name: "a", can: ["fly"], open() {} } }',
      'storage.can must be a list of',
    ],
    [
      'export default { engine: { name: "My Engine", create() {} } }',
      'engine.name must have small letters',
    ],
    ['export default { virtualMachine: {} }', 'virtualMachine must be a function'],
    ['export default { contracts: [null] }', 'a list of native contracts'],
    [
      'export default { rpcMethods: { call: { params: [], run() {} } } }',
      'the name of a built-in method',
    ],
    ['export default { rpcMethods: { one: () => 1 } }', 'an object with a function "run"'],
    ['export default { rpcMethods: { one: { params: ["int"], run() {} } } }', 'needs "params"'],
  ])('for %j', async (text, reason) => {
    const file = join(mkdtempSync(join(folder, 'module ')), 'parts.mjs')
    writeFileSync(file, text)
    await expect(loadParts(file)).rejects.toMatchObject({
      code: 'NODE_INVALID_PARTS',
      message: expect.stringContaining(reason),
    })
  })

  it('when it is missing, or an object instead of a path', async () => {
    await expect(loadParts(join(folder, 'none.js'))).rejects.toThrow('there is no such file')
    await expect(loadParts({} as string)).rejects.toThrow('threads cannot receive objects')
  })
})

describe('a group does not start', () => {
  type Setup = Partial<MemoryNodesInit>
  const simple: StorageEngine = { name: 'simple', open: () => createMemoryStorage() }
  const of = (parts: Parts): LoadedParts => ({ ...parts, module: example.module })
  const encryption = createDataEncryption(suites.standard, new Uint8Array(32))

  /** Starts and stops a node. Later calls can use the same folder and key. */
  function nodeOn(first: Setup): (later?: Setup) => Promise<void> {
    const init = {
      folder: mkdtempSync(join(folder, 'node-')),
      size: 1,
      suites,
      suite: suites.standard,
      groups: { 1: [0] },
      servers: () => [],
      onFailure: () => {},
      ...first,
    }
    const [member] = memoryNodes(init)
    return async (later) => {
      Object.assign(init, later)
      const node = member!.create()
      await node.start()
      await node.stop()
    }
  }
  const key = (section: string, line: string): Setup => ({
    alterSettings: (text) =>
      text.includes(section)
        ? text.replace(section, `${section}\n${line}`)
        : `${text}${section}\n${line}`,
  })

  it.each<[string, Setup, string]>([
    ['NODE_ENCRYPTION_NOT_OFFERED', { encryption }, 'the storage "simple" does not have "encrypt"'],
    [
      'NODE_FEATURE_NOT_OFFERED',
      key('[tx_execute]', 'lanes=4'),
      '"openReader"; remove tx_execute.lanes',
    ],
    ['NODE_OWN_THREAD_NOT_OFFERED', key('[tx_execute]', 'own_thread=true'), '"openReader"'],
    [
      'NODE_FEATURE_NOT_OFFERED',
      key('[sync]', 'snapshot_interval=5'),
      'remove sync.snapshot_interval',
    ],
    [
      'NODE_FEATURE_NOT_OFFERED',
      key('[sync]', 'snapshot_from=5'),
      '"load"; remove sync.snapshot_from',
    ],
    [
      'NODE_FEATURE_NOT_OFFERED',
      key('[storage]', 'archive=old'),
      '"rewrite"; remove storage.archive',
    ],
    [
      'NODE_ENCRYPTION_NOT_OFFERED',
      { parts: undefined, storage: () => createMemoryStorage(), encryption },
      'with a function',
    ],
    [
      'NODE_INVALID_PARTS',
      { parts: of({ storage: { ...simple, can: ['load'] } }) },
      'declares "load", but has no such method',
    ],
    [
      'NODE_INVALID_PARTS',
      { parts: of({ virtualMachine: () => ({}) as never }) },
      'the virtual machine: it has no',
    ],
    [
      'NODE_INVALID_PARTS',
      { parts: of({ storage: { name: 'a', open: () => JSON.parse('') } }) },
      'the storage "a": it has thrown',
    ],
    ['NODE_INVALID_PARTS', { storage: () => createMemoryStorage() }, 'also passes "storage"'],
    [
      'NODE_INVALID_PARTS',
      { parts: example, contracts: () => chainContracts(suites) },
      'also passes "contracts"',
    ],
    [
      'NODE_INVALID_PARTS',
      { parts: of({ engine: { name: 'lazy', create: () => ({}) as never } }) },
      'no method "start"',
    ],
  ])('with %s when its parts lack what it needs (%#)', async (code, setup, text) => {
    const start = nodeOn({ parts: of({ storage: simple }), ...setup })
    await expect(start()).rejects.toMatchObject({ code, message: expect.stringContaining(text) })
  })

  it('but does with the defaults, and with functions as before', async () => {
    await expect(nodeOn({ parts: of({ storage: simple }) })()).resolves.toBeUndefined()
    await expect(
      nodeOn({ storage: () => createMemoryStorage(), ...key('[tx_execute]', 'lanes=4') })(),
    ).resolves.toBeUndefined()
  })

  it.each([
    ['storage', 'are those of the storage "log"'],
    ['engine', 'this node has no such engine'],
    ['virtualMachine', 'written with an own virtual machine'],
    ['contracts', 'written with an own contract 0x5100'],
  ])('without the %s that has written its data', async (part, text) => {
    const start = nodeOn({ parts: example })
    await start()
    await expect(start({ parts: { ...example, [part]: undefined } })).rejects.toThrow(text)
    await start({ parts: example })
  })

  it('with an own storage on the data of LevelDB', async () => {
    const start = nodeOn({})
    await start()
    await expect(start({ parts: of({ storage: example.storage }) })).rejects.toThrow(
      'are those of LevelDB',
    )
    await start({ parts: undefined })
  })
})
