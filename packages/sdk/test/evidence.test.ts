import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToBigInt, concatBytes, fromHex, startAll, stopAll, to0x } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { memoryNodes, type MemoryNodesInit } from '@bcos-ts/node'
import {
  decodeHeader,
  decodeList,
  encodeBytes,
  encodeHeader,
  encodeInteger,
  encodeList,
} from '@bcos-ts/protocol'
import { HttpServer } from '@bcos-ts/rpc/http'
import { expect, it } from 'vitest'
import {
  Client,
  Consensus,
  createEvidence,
  DagTransfer,
  describeEvidence,
  type Evidence,
  generateAccount,
  httpTransport,
  inspectEvidence,
  verifyEvidence,
} from '../src/index.ts'
import { atEnd } from './support.ts'

const LONG = { tags: 'long', timeout: 120_000 }
const UNTRUSTED = expect.objectContaining({ code: 'SDK_UNTRUSTED_EVIDENCE' })
const INVALID = expect.objectContaining({ code: 'SDK_INVALID_EVIDENCE' })

async function start(size: number, init: Partial<MemoryNodesInit> = {}, isGuomi = false) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-evidence-'))
  const suites = await createNodeSuites()
  const suite = isGuomi ? suites.guomi : suites.standard
  const servers: HttpServer[] = []
  const members = memoryNodes({
    folder,
    size,
    suites,
    suite,
    groups: { 1: Array.from({ length: size }, (_, at) => at) },
    servers: ({ rpc, logger }, at) => [
      (servers[at] = new HttpServer({ host: '127.0.0.1', port: 0 }, { rpc, logger })),
    ],
    onFailure: () => {},
    ...init,
  })
  const nodes = members.map((one) => one.create())
  await startAll(nodes)
  atEnd(async () => {
    await stopAll(nodes)
    rmSync(folder, { recursive: true })
  })
  const client = new Client({
    transport: httpTransport({ url: `http://127.0.0.1:${servers[0]?.port}` }),
  })
  const account = generateAccount(suite)
  const send = async (via = client): Promise<string> =>
    (await new DagTransfer({ client: via, account }).userAdd('a\n\u001b[2J', 5)).receipt
      .transactionHash
  const block = async (number: number) => ({ blockHash: await client.getBlockHashByNumber(number) })
  return { client, account, suite, send, block, ids: members.map(({ nodeId }) => nodeId) }
}

/** Copies of a value, each with a change in one place. */
function* changed(value: unknown): Generator {
  if (typeof value === 'string') {
    for (const at of new Set([2, value.length >> 1, value.length - 1])) {
      yield value.slice(0, at) + (value[at] === '1' ? '2' : '1') + value.slice(at + 1)
    }
    yield `${value}00`
  } else if (Array.isArray(value)) {
    for (const [at, item] of value.entries())
      for (const one of changed(item)) yield value.with(at, one)
  } else if (typeof value === 'object' && value !== null) {
    yield { ...value, amount: 1 }
    for (const [name, item] of Object.entries(value))
      for (const one of changed(item)) yield { ...value, [name]: one }
  } else yield typeof value === 'number' ? value + 1 : value !== true
}

it.each([false, true])(
  'proves a transaction, and refuses every change (SM: %s)',
  LONG,
  async (isGuomi) => {
    const { client, account, send, block, ids } = await start(1, {}, isGuomi)
    const [hash] = await Promise.all([send(), send(), send()])
    const genesis = await block(0)
    await send()
    const names = { [`0x${account.address}`]: 'Bank A' }
    const evidence = await createEvidence(client, hash, { names })
    const proven = verifyEvidence(`\uFEFF${JSON.stringify(evidence, undefined, '\r\n')}`, genesis)
    expect(proven).toMatchObject({
      summary: { transactionHash: hash, sender: `0x${account.address}` },
      signers: ids,
      isFinal: true,
      trustedBlock: 0,
    })
    expect(describeEvidence(proven)).toContainEqual([
      '  decoded *',
      expect.stringMatching(/^userAdd\(\w+: "a\\n\\u001b\[2J", \w+: 5\)$/),
    ])
    expect(verifyEvidence(evidence, { sealers: ids }).provenBy).toBe('signatures')
    for (const one of changed(evidence)) expect(() => verifyEvidence(one, genesis)).toThrow(INVALID)
    expect(() => inspectEvidence(JSON.stringify(evidence).slice(0, -9))).toThrow(INVALID)
    await expect(createEvidence(client, `0x${'12'.repeat(32)}`)).rejects.toMatchObject({
      code: 'SDK_NO_EVIDENCE',
    })
  },
)

it('does not believe the sealers of a forger, also with the true genesis block', async () => {
  const [honest, forger] = await Promise.all([start(1), start(1)])
  await forger.send()
  const forged = await createEvidence(forger.client, await forger.send())
  const { anchors } = await createEvidence(honest.client, await honest.send())
  for (const one of [forged, { ...forged, anchors }]) {
    expect(inspectEvidence(one).signers).toEqual(forger.ids)
    for (const anchor of [await honest.block(0), { sealers: honest.ids }]) {
      expect(() => verifyEvidence(one, anchor)).toThrow(UNTRUSTED)
    }
  }
  // One of two members cannot prove anything alone.
  expect(() => verifyEvidence(forged, { sealers: [...honest.ids, ...forger.ids] })).toThrow(
    UNTRUSTED,
  )
})

it('does not take a block of another group with the same sealers', LONG, async () => {
  const { client, send, block } = await start(1, {
    groups: { 1: [0], 2: [0] },
    supportedVersion: '2.7.0',
  })
  const { anchors } = await createEvidence(client, await send())
  await send(client.group(2))
  const other = await createEvidence(client.group(2), await send(client.group(2)))
  const genesis = await block(0)
  expect(() => verifyEvidence({ ...other, anchors }, genesis)).toThrow(/not one of group 1/)
})

it('follows changes of the sealers', LONG, async () => {
  const { client, account, send, block, ids } = await start(5)
  const consensus = new Consensus({ client, account })
  for (const id of ids.slice(2)) {
    await consensus.addObserver(id)
    await send()
  }
  const hash = await send()
  const genesis = await block(0)
  const evidence = await createEvidence(client, hash)
  expect(verifyEvidence(evidence, genesis)).toMatchObject({ changes: 2, isFinal: false })
  expect(() => verifyEvidence({ ...evidence, changes: [] }, genesis)).toThrow(UNTRUSTED)
  for (const changes of changed(evidence.changes))
    expect(() => verifyEvidence({ ...evidence, changes }, genesis)).toThrow(INVALID)
  const short = await createEvidence(client, hash, { trustedBlock: 6 })
  expect(verifyEvidence(short, await block(6))).toMatchObject({ changes: 0, trustedBlock: 6 })
})

it('follows the rotation of rPBFT from block 1', LONG, async () => {
  const { client, send, block } = await start(5, {
    alterGenesis: (text) =>
      text
        .replace('=pbft', '=rpbft')
        .replace('sealer_num=5', 'sealer_num=3')
        .replace('block_num=1000', 'block_num=2'),
  })
  for (let count = 0; count < 8; count++) await send()
  const evidence = await createEvidence(client, await send())
  const [genesis, first] = [await block(0), await block(1)]
  expect(() => verifyEvidence(evidence, genesis)).toThrow(/trust block 1/)
  expect(verifyEvidence(evidence, first).provenBy).toBe('signatures')
})

it('proves a block of Raft only by the hash of a later one', LONG, async () => {
  const { client, send, block, ids } = await start(1, {
    alterGenesis: (text) => text.replace('=pbft', '=raft'),
  })
  const [hash] = [await send(), await send(), await send()]
  const evidence = await createEvidence(client, hash, { trustedBlock: 3 })
  for (const anchor of [await block(0), { sealers: ids }])
    expect(() => verifyEvidence(evidence, anchor)).toThrow(/trust the hash of block 1/)
  const last = await block(3)
  expect(verifyEvidence(evidence, last)).toMatchObject({ provenBy: 'hashes', signers: [] })
  const header = decodeHeader(decodeList(fromHex(evidence.block.headers[0] ?? '')))
  const headers = [to0x(encodeHeader({ ...header, timestamp: 1n }))]
  const moved: Evidence = { ...evidence, block: { ...evidence.block, headers } }
  expect(() => verifyEvidence(moved, last)).toThrow(INVALID)
})

it('proves a transaction of Ethereum', LONG, async () => {
  const { client, suite, block } = await start(1, {
    alterGenesis: (text) => `${text}[extensions]\nethereum=true\nethereum_chain_id=77\n`,
  })
  const key = suite.keyPair(new Uint8Array(32).fill(7))
  const items = [
    ...[77, 0, 0, 0, 100_000].map(encodeInteger),
    encodeBytes(new Uint8Array(20).fill(9)),
    encodeInteger(0),
    encodeBytes(new Uint8Array()),
    encodeList([]),
  ]
  const encode = (...last: readonly bigint[]) =>
    concatBytes(Uint8Array.of(2), encodeList([...items, ...last.map(encodeInteger)]))
  const signature = suite.sign(suite.hash(encode()), key)
  const raw = encode(
    BigInt(signature[64] ?? 0),
    bytesToBigInt(signature, 0, 32),
    bytesToBigInt(signature, 32, 64),
  )
  await client.transport.request('eth_sendRawTransaction', [to0x(raw)])
  const hash = to0x(suite.hash(raw))
  await expect.poll(() => client.getTransactionReceipt(hash), { timeout: 60_000 }).toBeDefined()
  const { summary } = verifyEvidence(await createEvidence(client, hash), await block(0))
  expect(summary).toMatchObject({
    transactionHash: hash,
    group: null,
    chainId: '77',
    outcome: 'success',
  })
})
