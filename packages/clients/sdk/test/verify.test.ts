import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { startDevNode, startMemoryChain } from '@bcos-ts/node'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  Client,
  DagTransfer,
  generateAccount,
  httpTransport,
  type Transport,
} from '../src/index.ts'
import type { TrustedPoint } from '../src/verify/verify-init.ts'
import { webSocketTransport } from '../src/websocket.ts'

type Lie = (answer: Record<string, unknown>) => unknown

/** A node that changes its answers to some methods. */
function lyingTransport(url: string, lies: Readonly<Record<string, Lie>>): Transport {
  const honest = httpTransport({ url })
  return {
    request: async (method, params) => {
      const answer: unknown = await honest.request(method, params)
      return lies[method]?.(answer as Record<string, unknown>) ?? answer
    },
    close: () => honest.close(),
  }
}

async function genesisOf(url: string): Promise<TrustedPoint> {
  const client = new Client({ transport: httpTransport({ url }) })
  return { number: 0, hash: await client.getBlockHashByNumber(0) }
}

const within =
  (name: string, change: Lie): Lie =>
  (answer) => ({ ...answer, [name]: change(answer[name] as Record<string, unknown>) })

describe('a client that verifies a group of four sealers', () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-verify-'))
  const account = generateAccount(standardSuite)
  let chain: Awaited<ReturnType<typeof startMemoryChain>>
  let trusted: TrustedPoint
  let hash = ''
  let url = ''

  beforeAll(async () => {
    chain = await startMemoryChain({ folder, size: 4, isGuomi: false })
    url = chain.urls[0] ?? ''
    trusted = await genesisOf(url)
    const client = new Client({ transport: httpTransport({ url }), verify: { trusted } })
    const transfer = new DagTransfer({ client, account })
    hash = (await transfer.userAdd('alice', 5)).receipt.transactionHash
    await transfer.userAdd('bob', 5)
  })
  afterAll(async () => {
    await chain.stop()
    rmSync(folder, { recursive: true })
  })

  it('accepts honest answers', async () => {
    const client = new Client({ transport: httpTransport({ url }), verify: { trusted } })
    const receipt = await client.getTransactionReceipt(hash)
    expect(receipt?.status).toBe(0)
    const { blockNumber, blockHash } = receipt!
    expect((await client.getTransactionByHash(hash))?.from).toBe(receipt?.from)
    expect((await client.getTransactionReceiptByHashWithProof(hash))?.receipt).toEqual(receipt)
    expect((await client.getTransactionByHashWithProof(hash))?.transaction.hash).toBe(hash)
    expect((await client.getTransactionByBlockNumberAndIndex(blockNumber, 0)).hash).toBe(hash)
    expect((await client.getTransactionByBlockHashAndIndex(blockHash, 0)).hash).toBe(hash)
    expect((await client.getBlockByNumber(blockNumber)).transactions).toEqual([hash])
    expect((await client.getFullBlock(blockHash)).transactions).toHaveLength(1)
    expect((await client.getBlockHeaderByNumber(0)).number).toBe(0)
    expect((await client.getBlockHeaderByHash(blockHash)).number).toBe(blockNumber)
    expect(await client.getBlockHashByNumber(blockNumber)).toBe(blockHash)
    expect(await client.getTransactionReceipt(`0x${'12'.repeat(32)}`)).toBeUndefined()
  })

  const LIES: readonly [
    string,
    Readonly<Record<string, Lie>>,
    (client: Client) => Promise<unknown>,
  ][] = [
    [
      'a changed status',
      {
        getTransactionReceiptByHashWithProof: within('transactionReceipt', (receipt) => ({
          ...receipt,
          status: '0x16',
        })),
      },
      (client) => client.getTransactionReceipt(hash),
    ],
    [
      'another sender of a receipt',
      {
        getTransactionReceiptByHashWithProof: within('transactionReceipt', (receipt) => ({
          ...receipt,
          from: `0x${'12'.repeat(20)}`,
        })),
      },
      (client) => client.getTransactionReceipt(hash),
    ],
    [
      'another sender of a transaction',
      {
        getTransactionByHashWithProof: within('transaction', (transaction) => ({
          ...transaction,
          from: `0x${'12'.repeat(20)}`,
        })),
      },
      (client) => client.getTransactionByHash(hash),
    ],
    [
      'other data of a transaction',
      {
        getTransactionByHashWithProof: within('transaction', (transaction) => ({
          ...transaction,
          input: '0x1234',
        })),
      },
      (client) => client.getTransactionByHash(hash),
    ],
    [
      'a changed header',
      { getBlockHeaderByNumber: (header) => ({ ...header, stateRoot: `0x${'12'.repeat(32)}` }) },
      (client) => client.getBlockHeaderByNumber(1),
    ],
    [
      'headers without signatures',
      { getBlockHeaderByNumber: (header) => ({ ...header, signatureList: [] }) },
      (client) => client.getTransactionReceipt(hash),
    ],
    [
      'a missing transaction in a block',
      { getBlockByNumber: (block) => ({ ...block, transactions: [] }) },
      (client) => client.getBlockByNumber(1),
    ],
    [
      'another block than the requested one',
      {
        getBlockByNumber: () =>
          httpTransport({ url }).request('getBlockByNumber', [1, '0x1', false]),
      },
      (client) => client.getBlockByNumber(2),
    ],
    [
      'text instead of a hash',
      { getBlockByNumber: (block) => ({ ...block, stateRoot: 'none' }) },
      (client) => client.getBlockByNumber(1),
    ],
  ]

  it.each(LIES)('refuses %s', async (_, lies, ask) => {
    const client = new Client({ transport: lyingTransport(url, lies), verify: { trusted } })
    await expect(ask(client)).rejects.toMatchObject({ code: 'SDK_UNVERIFIED' })
  })

  it('refuses a chain with another trusted block', async () => {
    const verify = { trusted: { number: 0, hash: `0x${'12'.repeat(32)}` } }
    const client = new Client({ transport: httpTransport({ url }), verify })
    await expect(client.getTransactionReceipt(hash)).rejects.toThrow(/not the trusted one/)
    expect(() => client.group(2)).toThrow(expect.objectContaining({ code: 'SDK_UNVERIFIED' }))
  })

  it('returns a receipt only after the next block, on request', async () => {
    const transport = httpTransport({ url })
    const other = new Client({ transport })
    const careful = new Client({ transport, verify: { trusted, isFinal: true } })
    const { receipt } = await new DagTransfer({ client: other, account }).userAdd('carol', 1)
    expect(await careful.getTransactionReceipt(receipt.transactionHash)).toBeUndefined()
    await expect(careful.getBlockHeaderByNumber(receipt.blockNumber)).rejects.toMatchObject({
      code: 'SDK_UNVERIFIED',
    })
    await new DagTransfer({ client: other, account }).userAdd('dave', 1)
    expect((await careful.getTransactionReceipt(receipt.transactionHash))?.status).toBe(0)
  })
})

it('verifies over WebSocket and with national cryptography', async () => {
  const node = await startDevNode({ isGuomi: true })
  const trusted = await genesisOf(node.url)
  const transport = webSocketTransport({ url: node.url.replace('http', 'ws') })
  const client = new Client({ transport, verify: { trusted } })
  const transfer = new DagTransfer({ client, account: generateAccount(guomiSuite) })
  expect((await transfer.userAdd('alice', 5)).receipt.status).toBe(0)
  await client.close()
  await node.stop()
})
