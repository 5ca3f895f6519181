// @module-tag system
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToBigInt, fromHex, startAll, stopAll, to0x } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { recoverEachSignatureOnce } from '@bcos-ts/fixtures/sdk/known-signers'
import older from '@bcos-ts/fixtures/sdk/vectors/older-evidence.json' with { type: 'json' }
import { memoryNodes, type MemoryNodesInit } from '@bcos-ts/node/internal'
import {
  decodeHeader,
  decodeList,
  encodeBytes,
  encodeHeader,
  encodeInteger,
  encodeList,
  type TransactionFields,
} from '@bcos-ts/protocol/internal'
import { HttpServer } from '@bcos-ts/rpc/http'
import { expect, it } from 'vitest'
import { inspectEvidence } from '../src/evidence/verify.ts'
import { verifyInclusion } from '../src/evidence/verify.ts'
import {
  Client,
  Consensus,
  Contract,
  createEvidence,
  DagTransfer,
  describeEvidence,
  type Evidence,
  generateAccount,
  Governance,
  httpTransport,
  SystemConfig,
  verifyEvidence,
} from '../src/index.ts'
import { exportReport } from '../src/internal.ts'
import { atEnd, NOTES_ABI, notesCode } from './support.ts'

recoverEachSignatureOnce()

const LONG = { tags: 'long' }
const UNTRUSTED = expect.objectContaining({ code: 'SDK_UNTRUSTED_EVIDENCE' })
const INVALID = expect.objectContaining({ code: 'SDK_INVALID_EVIDENCE' })
const urls = new WeakMap<object, string>()
const doubt = (name: string) =>
  expect.objectContaining({
    code: 'SDK_INCONCLUSIVE_EVIDENCE',
    details: expect.objectContaining({ doubt: name }),
  })

const acceptingUndoneWrites = (text: string): string =>
  `${text.replace(/(min_block_generation_time)=\d*/, '$1=20')}\n[tx_execute]\nrefuse_undone_writes=false\n`

async function start(size: number, init: Partial<MemoryNodesInit> = {}, isGuomi = false) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-evidence-'))
  const suites = await createNodeSuites()
  const suite = isGuomi ? suites.guomi : suites.standard
  const servers: HttpServer[] = []
  const ports: number[] = []
  const members = memoryNodes({
    folder,
    size,
    suites,
    suite,
    groups: { 1: Array.from({ length: size }, (_, at) => at) },
    servers: ({ rpc, logger }, at) => [
      (servers[at] = new HttpServer({ host: '127.0.0.1', port: ports[at] ?? 0 }, { rpc, logger })),
    ],
    alterSettings: (text) => text.replace(/(min_block_generation_time)=\d*/, '$1=20'),
    onFailure: () => {},
    ...init,
  })
  let nodes = members.map((one) => one.create())
  await startAll(nodes)
  const port = servers[0]?.port ?? 0
  atEnd(async () => {
    await stopAll(nodes)
    rmSync(folder, { recursive: true })
  })
  const client = new Client({
    transport: httpTransport({ url: `http://127.0.0.1:${servers[0]?.port}` }),
    groupId: Number(Object.keys(init.groups ?? {})[0] ?? 1),
  })
  urls.set(client.transport, `http://127.0.0.1:${servers[0]?.port}`)
  const account = generateAccount(suite)
  let users = 0
  const send = async (via = client): Promise<string> =>
    (await new DagTransfer({ client: via, account }).userAdd(`a\n\u001b[2J${users++ || ''}`, 5))
      .receipt.transactionHash
  const block = async (number: number) => ({ blockHash: await client.getBlockHashByNumber(number) })
  /** The first node has neither an index nor notes in memory afterwards, as after a restore. */
  const loseIndex = async (): Promise<void> => {
    await stopAll(nodes)
    rmSync(join(members[0]!.folder, 'data/group1/index'), { recursive: true })
    ports[0] = port
    nodes = members.map((one) => one.create())
    await startAll(nodes)
  }
  return {
    client,
    account,
    suite,
    send,
    block,
    loseIndex,
    ids: members.map(({ nodeId }) => nodeId),
  }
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

it('creates evidence with a suite whose methods are inherited, like those of a class', async () => {
  const { client, send, block } = await start(1)
  const suite = Object.create(await client.suite())
  const hash = await send()
  const evidence = await createEvidence(new Client({ transport: client.transport, suite }), hash)
  expect(verifyEvidence(evidence, await block(0)).summary.transactionHash).toBe(hash)
})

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
  const evidence = await createEvidence(client, hash, { makeBlockWith: account })
  expect(verifyEvidence(evidence, genesis)).toMatchObject({ changes: 2, isFinal: true })
  expect(() => verifyEvidence({ ...evidence, changes: [] }, genesis)).toThrow(UNTRUSTED)
  for (const changes of changed(evidence.changes))
    expect(() => verifyEvidence({ ...evidence, changes }, genesis)).toThrow(INVALID)
  const short = await createEvidence(client, hash, { trustedBlock: 6 })
  expect(verifyEvidence(short, await block(6))).toMatchObject({ changes: 0, trustedBlock: 6 })
})

it.each([1, 2])('follows the rotation of rPBFT from block 1, in group %i', LONG, async (id) => {
  const { client, account, send, block } = await start(5, {
    groups: { [id]: [0, 1, 2, 3, 4] },
    alterGenesis: (text) =>
      text
        .replace('=pbft', '=rpbft')
        .replace('sealer_num=5', 'sealer_num=3')
        .replace('block_num=1000', 'block_num=2'),
  })
  for (let count = 0; count < 8; count++) await send()
  const evidence = await createEvidence(client, await send(), { makeBlockWith: account })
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

const withEthereum = (text: string, chainId: number): string =>
  `${text}[extensions]\nethereum=true\nethereum_chain_id=${chainId}\n`

/** A call with a chain id, or a creation without one. */
async function sendEthereum(client: Client, nonce: number, chainId?: number): Promise<string> {
  const suite = await client.suite()
  const key = suite.keyPair(new Uint8Array(32).fill(7))
  const to = encodeBytes(new Uint8Array(chainId === undefined ? 0 : 20).fill(9))
  const items = [...[nonce, 0, 100_000].map(encodeInteger), to, ...[0, 0].map(encodeInteger)]
  const encode = (...last: readonly bigint[]) => encodeList([...items, ...last.map(encodeInteger)])
  const signed = chainId === undefined ? encode() : encode(BigInt(chainId), 0n, 0n)
  const signature = suite.sign(suite.hash(signed), key)
  const raw = encode(
    BigInt((signature[64] ?? 0) + (chainId === undefined ? 27 : 35 + 2 * chainId)),
    bytesToBigInt(signature, 0, 32),
    bytesToBigInt(signature, 32, 64),
  )
  const transport = httpTransport({ url: `${urls.get(client.transport)}/eth/${client.groupId}` })
  await transport.request('eth_sendRawTransaction', [to0x(raw)])
  return (await client.waitForReceipt(to0x(suite.hash(raw)))).transactionHash
}

it('proves a transaction of Ethereum', LONG, async () => {
  const { client, block } = await start(1, { alterGenesis: (text) => withEthereum(text, 77) })
  const hash = await sendEthereum(client, 0, 77)
  const { summary } = verifyEvidence(await createEvidence(client, hash), await block(0))
  expect(summary).toMatchObject({
    transactionHash: hash,
    group: null,
    chainId: '77',
    outcome: 'success',
  })
})

it('confirms a block only for its own group, with every kind of anchor', async () => {
  const { client, send, block, ids } = await start(1, {
    groups: { 1: [0], 2: [0] },
    alterGenesis: (text) => (/^\s*id=2/m.test(text) ? withEthereum(text, 77) : text),
  })
  const test = client.group(2)
  for (let count = 0; count < 2; count++) await Promise.all([send(), send(test)])
  const real = await createEvidence(client, await send(), { trustedBlock: 2 })
  expect(verifyEvidence(real, await block(2)).group).toBe(1)
  await send(test)
  const hashes = [await send(test), await sendEthereum(test, 0, 77), await sendEthereum(test, 1)]
  for (const hash of hashes) {
    const evidence = await createEvidence(test, hash)
    const genesis = { blockHash: await test.getBlockHashByNumber(0) }
    for (const anchor of [genesis, { sealers: ids, group: 2 }, { sealers: ids }])
      expect(verifyEvidence(evidence, anchor).group).toBe(2)
    for (const lineages of changed(evidence.lineages ?? []))
      expect(() => verifyEvidence({ ...evidence, lineages }, genesis)).toThrow(INVALID)
    // The genesis block of the other group, and a later block of this one.
    const mixed = {
      headers: real.anchors.headers.with(0, evidence.anchors.headers[0] ?? ''),
      hashes: real.anchors.hashes.with(0, genesis.blockHash),
    }
    const files = [evidence.lineages ?? [], real.lineages ?? [], []].flatMap((lineages) => [
      { ...evidence, anchors: real.anchors, lineages },
      { ...evidence, anchors: mixed, lineages },
    ])
    const refused = expect.objectContaining({ code: expect.stringMatching(/INVALID|UNTRUSTED/) })
    for (const anchor of [await block(0), await block(2), { sealers: ids, group: 1 }])
      for (const file of files) expect(() => verifyEvidence(file, anchor)).toThrow(refused)
  }
})

it('proves a block of several sealers only with a successor or with its own hash', async () => {
  const { client, account, send, block, ids } = await start(2)
  const hash = await send()
  const early = await createEvidence(client, hash)
  for (const anchor of [await block(0), { sealers: ids }])
    expect(() => verifyEvidence(early, anchor)).toThrow(doubt('notFinal'))
  expect(verifyEvidence(early, await block(1)).provenBy).toBe('hashes')
  const evidence = await createEvidence(client, hash, { makeBlockWith: account })
  const genesis = await block(0)
  expect(verifyEvidence(evidence, genesis).isFinal).toBe(true)
  const unsigned = { ...evidence, later: { ...evidence.later, signatures: [] } }
  expect(() => verifyEvidence(unsigned, genesis)).toThrow(doubt('notFinal'))
})

it('does not prove events whose writes a refused CREATE has undone', async () => {
  const { client, account, suite, block } = await start(1, {
    alterSettings: acceptingUndoneWrites,
  })
  const deploy = async (code: string) => {
    const data = fromHex(
      `60${(code.length / 2).toString(16).padStart(2, '0')}80600b6000396000f3${code}`,
    )
    return (await client.send(account, { data })).contractAddress.slice(2)
  }
  // Writes a slot, emits an event, and runs CREATE. The second contract calls it with little gas.
  const till = await deploy('600160005560006000a0600060006000f000')
  const careful = await deploy(`6000600060006000600073${till}62020000f100`)
  const notes = await Contract.deploy({ client, account, abi: NOTES_ABI }, notesCode())
  await new Governance({ client, account }).grantCommitteeMember(account.address)
  await new Governance({ client, account }).grantOperator(generateAccount(suite).address)
  const genesis = await block(0)
  const evidenceOf = async (to: string) =>
    createEvidence(
      client,
      (await client.send(account, { to, data: new Uint8Array() })).transactionHash,
    )
  const [plain, concealed] = [await evidenceOf(till), await evidenceOf(careful)]
  for (const evidence of [plain, concealed, { ...plain, hasUndoneWrites: undefined }])
    expect(() => verifyEvidence(evidence, genesis)).toThrow(doubt('undone'))
  const stripped = verifyEvidence({ ...concealed, hasUndoneWrites: undefined }, genesis)
  expect(describeEvidence(stripped)).toContainEqual(['limit', expect.stringContaining('undone')])
  expect(verifyEvidence(await evidenceOf(notes.address), genesis).unproven.isTraced).toBe(true)
})

it.each([
  ['history=1', 'enable=true', ['found', 'found', 'none']],
  ['history=0', 'enable=true', ['possible', 'possible', 'unknown']],
  ['history=1', 'enable=false', ['unknown', 'unknown', 'unknown']],
])(
  'judges undone writes without a trace, with %s and an index with %s',
  async (history, index, verdicts) => {
    const { client, account, suite, send, block, loseIndex } = await start(1, {
      alterSettings: (text) =>
        `${acceptingUndoneWrites(text).replace('[storage]', `[storage]\n${history}`)}[index]\n${index}\n`,
    })
    const deploy = async (code: string) => {
      const data = fromHex(`60${(code.length / 2).toString(16)}80600b6000396000f3${code}`)
      return (await client.send(account, { data })).contractAddress.slice(2)
    }
    const till = await deploy('600160005560006000a0600060006000f000')
    const careful = await deploy(`6000600060006000600073${till}62020000f100`)
    // Without data it writes, emits an event, and calls itself with little gas to run CREATE.
    const sly = await deploy(
      '36601e57600160005560006000a06000600060016000803062020000f1005b600060006000f000',
    )
    // Its bytes 0xf0 are constants.
    const token = await deploy('60f060005560006000a000f0f0f0f0f0f0')
    await new Governance({ client, account }).grantCommitteeMember(account.address)
    await new Governance({ client, account }).grantOperator(generateAccount(suite).address)
    const hashes: string[] = []
    for (const to of [careful, sly, token])
      hashes.push((await client.send(account, { to, data: new Uint8Array() })).transactionHash)
    for (let count = 0; count < 3; count++) await send()
    if (history === 'history=0') await loseIndex()
    if (index === 'enable=true') {
      const listed = async () => (await client.index.transactions({ transaction: hashes[2] })).items
      await expect.poll(listed).toMatchObject([{ transactionHash: hashes[2] }])
    }
    const genesis = await block(0)
    for (const [at, hash] of hashes.entries()) {
      expect(await client.getTransactionTrace(hash)).not.toHaveProperty('call')
      const evidence = await createEvidence(client, hash)
      const verdict = verdicts[at]!
      const verified = Promise.resolve().then(() => verifyEvidence(evidence, genesis))
      expect(await verified.catch((error: unknown) => error)).toEqual(
        ['found', 'possible'].includes(verdict)
          ? doubt('undone')
          : expect.objectContaining({ isFinal: true }),
      )
      expect(exportReport(evidence, 'file').join().includes('bcos-ts index rebuild')).toBe(
        ['possible', 'unknown'].includes(verdict),
      )
    }
  },
)

it('shows no payment for a value that has not moved, a failure, or a refusal', async () => {
  const { client, account, send, block } = await start(1)
  const linesOf = async (hash: string) =>
    Object.fromEntries(
      describeEvidence(verifyInclusion(await createEvidence(client, hash), await block(0))),
    )
  const withValue = {
    ...account,
    sign: (fields: TransactionFields) => account.sign({ ...fields, value: 500n }),
  }
  const notes = await Contract.deploy({ client, account, abi: NOTES_ABI }, notesCode())
  const { receipt } = await notes.as(withValue).send('note', 1, 2)
  expect((await linesOf(receipt.transactionHash))['value']).toMatch(/^no payment/)
  const failed = await client.transact(withValue, { to: account.address, data: new Uint8Array() })
  expect(await linesOf(failed.transactionHash)).toMatchObject({
    value: expect.stringMatching(/^0;/),
    result: expect.stringMatching(/^failed.*paid nothing/),
  })
  const hash = await new SystemConfig({ client, account }).setValueByKey('unknown', '1').then(
    () => expect.unreachable(),
    async () => (await client.getBlockByNumber(await client.getBlockNumber())).transactions[0]!,
  )
  expect(await linesOf(hash)).toMatchObject({
    result: expect.stringMatching(/^refused/),
    '  NOT DONE': 'the sender has only asked for this',
  })
  for (const one of [failed.transactionHash, hash]) {
    const [evidence, genesis] = [await createEvidence(client, one), await block(0)]
    expect(() => verifyEvidence(evidence, genesis)).toThrow(doubt('failed'))
  }
  expect((await linesOf(await send()))['value']).toBe('0')
})

it('verifies files of older releases as far as they show a final block of the group', () => {
  const { plain, ethereum, rotated, singleSealer, withoutSuccessor, fromBlock2 } = older.cases
  for (const { evidence, anchor } of [plain, ethereum, rotated, singleSealer])
    expect(verifyEvidence(evidence, { blockHash: anchor }).isFinal).toBe(true)
  const { sealers } = inspectEvidence(ethereum.evidence)
  expect(
    verifyEvidence(ethereum.evidence, { sealers, group: 2, ethereumChainId: 7002 }).group,
  ).toBe(2)
  expect(verifyEvidence(ethereum.evidence, { sealers }).group).toBeUndefined()
  const { evidence, anchor } = withoutSuccessor
  expect(() => verifyEvidence(evidence, { blockHash: anchor })).toThrow(doubt('notFinal'))
  expect(verifyEvidence(evidence, { blockHash: evidence.summary.blockHash }).isFinal).toBe(true)
  const blockHash = fromBlock2.anchor
  expect(() => verifyEvidence(fromBlock2.evidence, { blockHash })).toThrow(/Name the group/)
  expect(verifyEvidence(fromBlock2.evidence, { blockHash, group: 1 }).trustedBlock).toBe(2)
})
