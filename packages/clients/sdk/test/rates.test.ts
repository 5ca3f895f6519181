/** An honest program with a token that has a rate. The client and the rate have simulated time. */
import { Buffer } from 'node:buffer'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { concatBytes, fromHex, to0x, toHex, utf8 } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import type { DocumentRecord, DocumentService } from '@bcos-ts/protocol/internal/documents'
import { TokenFolder } from '@bcos-ts/rpc/internal'
import { describe, expect, it } from 'vitest'
import { openContent, Upload } from '../src/documents/content.ts'
import {
  type Client,
  generateAccount,
  httpTransport,
  isOutcomeUnknown,
  NoConnectionError,
  RpcError,
  type Transport,
} from '../src/internal.ts'
import { webSocketTransport } from '../src/websocket.ts'
import { atEnd, clientOf, notesCode } from './support.ts'
import { suiteOf, testGroup } from './test-chain.ts'
import { startTestNode } from './test-node.ts'

const SEED = process.env['BCOS_TS_SEED'] ?? '30'
const STEP_MS = 50
const BLOCK_MS = 500
const suite = suiteOf('standard')
const account = generateAccount(suite)

/** Keeps one document in memory. Its places are taken at the first attempts. */
function oneDocument(): DocumentService {
  const pieces: Uint8Array[] = []
  let refusals = 3
  return {
    member: () => undefined,
    copyOf: () => 'here',
    begin: async (_account, manifest) => {
      if (refusals-- > 0) throw new Error('64 uploads are open; try again later')
      return toHex(suite.hash((pieces[0] = manifest)))
    },
    put: async (_id, index, piece) => void (pieces[index] = piece),
    piece: async (_id, index) => pieces[index]!,
    check: () => Promise.reject(new Error('not checked')),
  }
}

async function simulate(rate: number | undefined, kind: 'http' | 'websocket' = 'http') {
  const [clock, group] = [new ManualClock(), await testGroup()]
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-rates-'))
  atEnd(() => rmSync(folder, { recursive: true }))
  atEnd(() => group.group.stop())
  group.hold(true)
  Object.assign(group.group, { documents: oneDocument() })
  const node = await startTestNode({ groups: [group], tokens: { folder, clock } })
  atEnd(() => node.stop())
  const methods = ['read', 'send', 'documents']
  const token = new TokenFolder(folder).create({ name: 'shop', methods, ...(rate && { rate }) })
  const options = { token, timeoutMs: 600_000 }
  const transport: Transport =
    kind === 'http'
      ? httpTransport({ url: node.httpUrl, ...options })
      : webSocketTransport({ url: node.webSocketUrl, ...options })
  const [asked, open] = [[] as string[], new Set<Promise<unknown>>()]
  const counted = <T>(method: string, answer: Promise<T>): Promise<T> => {
    const done: Promise<unknown> = answer.catch(() => {}).finally(() => open.delete(done))
    asked.push(method)
    open.add(done)
    return answer
  }
  const [request, submit] = [
    transport.request.bind(transport),
    transport.push?.submit.bind(transport.push),
  ]
  transport.request = (method, params) => counted(method, request(method, params))
  if (submit) transport.push!.submit = (method, params) => counted(method, submit(method, params))
  const client = clientOf(transport, { suite, clock, timers: clock, pollMs: 1000 })
  /** Time passes only while no request is in progress. */
  const finish = async <T>(work: Promise<T>): Promise<T> => {
    const state = { isOver: false }
    void work.catch(() => {}).finally(() => (state.isOver = true))
    for (await setImmediate(); !state.isOver; await setImmediate()) {
      if (open.size > 0) await Promise.all(open)
      else {
        clock.advance(STEP_MS)
        if (clock.nowMs() % BLOCK_MS === 0 && group.group.pool.size() > 0) await group.mine()
      }
    }
    return work
  }
  return { client, clock, asked, finish }
}

const note = (to: string, value: number) => ({
  to,
  data: fromHex(`00000000${value.toString(16).padStart(64, '0').repeat(2)}`),
})

async function payAndWatch(client: Client, count: number): Promise<void> {
  const { contractAddress } = await client.send(account, { data: notesCode() })
  const seen: string[] = []
  const allSeen = new Promise<void>((resolve, reject) => {
    const onLogs = (logs: readonly { transactionHash: string }[]): void => {
      if (seen.push(...logs.map((log) => log.transactionHash)) >= count) resolve()
    }
    client.watchEvents({ addresses: [contractAddress], from: 1 }, onLogs, { onError: reject })
  })
  const sent = Array.from({ length: count }, (_, i) =>
    client.send(account, note(contractAddress, i)),
  )
  const [receipts] = await Promise.all([Promise.all(sent), allSeen])
  expect(seen.toSorted()).toEqual(receipts.map((one) => one.transactionHash).toSorted())
  expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: count + 1 })
}

async function sendAndRead(client: Client, content: Uint8Array): Promise<void> {
  const hash = to0x(await new Upload(client, { name: 'scan.pdf', content }).run(account.address))
  const pieces: Uint8Array[] = []
  const document = await openContent(client, { id: hash, hash } as DocumentRecord)
  for await (const piece of document.pieces()) pieces.push(piece)
  expect(Buffer.compare(concatBytes(...pieces), content)).toBe(0)
}

const random = suite.hash(utf8(SEED))
const [low = 0, high = 0, payments = 0] = random

it.each([
  ['http', 1, 20],
  ['websocket', 2 + (low % 18), 20],
  ['http', 20 + high, 1],
  ['websocket', 1, 1],
] as const)(
  'over %s with a rate of %i, payments, their events and a document of %i MB finish',
  { tags: 'long' },
  async (kind, rate, megabytes) => {
    const { client, finish } = await simulate(rate, kind)
    const content = new Uint8Array(Buffer.alloc(megabytes * 1e6, random.subarray(1)))
    await finish(
      Promise.all([payAndWatch(client, 40 + (payments % 20)), sendAndRead(client, content)]),
    )
  },
)

it('a queue may be longer than the time limit for a receipt', async () => {
  const { client, clock, finish } = await simulate(1, 'websocket')
  await finish(payAndWatch(client, 50))
  expect(clock.nowMs()).toBeGreaterThan(40_000)
})

it('waiting transactions share their requests', async () => {
  const { client, asked, finish } = await simulate(undefined)
  const payAll = () =>
    Promise.all(
      Array.from({ length: 40 }, (_, i) => client.transact(account, note('1'.repeat(40), i))),
    )
  await finish(payAll())
  asked.length = 0
  await finish(payAll())
  expect(asked.length).toBeLessThan(2 * 40 + 20)
})

describe('a transaction that the rate has refused', () => {
  const over = () =>
    new RpcError('sendRawTransaction', -40_011, 'Over QPS limit; try again in 900 ms')

  async function errorAfter(later: () => Error, act?: (client: Client) => unknown) {
    const clock = new ManualClock()
    let count = 0
    const request = async (method: string) => {
      if (method === 'getBlockNumber') return '0x1'
      throw count++ === 0 ? over() : later()
    }
    const init = { clock, timers: clock, suite, chainId: 1, rateTimeoutMs: 5000 }
    const client = clientOf({ request, close: async () => {} }, init)
    const sent = client.submit(account, note('1'.repeat(40), 1)).catch((error: unknown) => error)
    await expect.poll(() => count).toBe(1)
    await act?.(client)
    for (let second = 0; second < 10; second++, await setImmediate()) clock.advance(1000)
    return sent
  }

  it('has an unknown outcome when the node then vanishes, goes on refusing, or the client is closed', async () => {
    const away = () => new NoConnectionError('node', 'ECONNREFUSED', { wasSent: false })
    expect(await errorAfter(away)).toSatisfy(isOutcomeUnknown)
    expect(await errorAfter(over)).toSatisfy(isOutcomeUnknown)
    expect(await errorAfter(away, (client) => client.close())).toSatisfy(isOutcomeUnknown)
  })
})
