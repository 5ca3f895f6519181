/** One suite for the entrance of a group, on the thread of its node and on its own. */
import { fromHex, to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import {
  encodeSigned,
  signTransaction,
  Transaction,
  TransactionStatus,
} from '@bcos-ts/protocol/internal'
import type { ParsedRequest, SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const suite = suites.standard
const SECRET = new Uint8Array(32).fill(1)
const payer = privateKeyToAccount(to0x(SECRET) as Hex)
const PAYEE = 'ab'.repeat(20)
const EXTENSION = `\n[extensions]\nethereum=true\nethereum_chain_id=7001\nbalance.0=${payer.address}:100\n`

function of2x(nonce: bigint): Transaction {
  const terms = { gasPrice: 1n, gas: 300_000n, blockLimit: 500n, chainId: 1n, groupId: 1n }
  const content = { to: PAYEE, value: 0n, data: new Uint8Array(4), extraData: new Uint8Array(0) }
  return signTransaction({ ...terms, ...content, nonce }, suite.keyPair(SECRET), suite)
}

const payment = (nonce: number): Promise<Hex> =>
  payer.signTransaction({ type: 'eip1559', chainId: 7001, gas: 21_000n, to: `0x${PAYEE}`, nonce })

const request = (method: string, ...params: JsonValue[]): ParsedRequest => {
  return { dialect: method.startsWith('eth_') ? 'ethereum' : '2.x', id: method, method, params }
}

describe.each([
  ['the thread of its node', []],
  ['its own thread', [0]],
])('a group on %s', (_, ownThreads) => {
  const alterGenesis = (text: string) => text + EXTENSION
  const cluster = new Cluster({ size: 1, groups: { 1: [0] }, ownThreads, alterGenesis })
  const node = cluster.nodes[0]!
  const entrance = () => node.running.entrance(1)!
  const answer = async (...requests: ParsedRequest[]) =>
    (await entrance().answer(requests)).map((text) => JSON.parse(text))
  const batch = async (...requests: ParsedRequest[]) => {
    const all = requests.map(({ id, method, params }) => ({ jsonrpc: '2.0', id, method, params }))
    return JSON.parse(await node.handle(JSON.stringify(all), { path: '/' }))
  }
  const nextNonce = async () => {
    const [count] = await answer(request('eth_getTransactionCount', payer.address, 'pending'))
    return Number(count.result)
  }

  beforeAll(() => cluster.start())
  afterAll(() => cluster.stop())

  it.each([
    ['2.x', async () => of2x(1n)],
    [
      'Ethereum',
      async () => decodeAnyTransaction(fromHex(await payment(await nextNonce())), suite),
    ],
  ])('takes a transaction of %s once, and reports its block', async (_kind, create) => {
    const transaction = await create()
    const outcomes: SubmissionOutcome[] = []
    const committed: string[] = []
    const stop = entrance().onCommit(({ block }) =>
      committed.push(...block.transactions.map(({ hashText }) => hashText)),
    )
    const one = { transaction, onOutcome: (outcome: SubmissionOutcome) => outcomes.push(outcome) }
    const results = entrance().submit([one, one])
    const hash = `0x${transaction.hashText}`
    expect(await answer(request('eth_getTransactionByHash', hash))).toMatchObject([
      { result: { hash } },
    ])
    expect(await results).toMatchObject([{ status: 0 }, { status: TransactionStatus.alreadyKnown }])
    expect(await entrance().whenHeld(transaction.hashText, 60_000)).toBe(true)
    await until('it is mined', () => outcomes.length > 0)
    stop()
    expect(await entrance().submit([one])).not.toMatchObject([{ status: 0 }])
    expect(outcomes).toMatchObject([{ type: 'mined', transaction }])
    expect(committed).toContain(transaction.hashText)
    const { height, role } = await entrance().status()
    expect([height > 0, role]).toEqual([true, 'sealer'])
  })

  it('refuses an invalid signature, and takes the rest of the batch', async () => {
    const signature = new Uint8Array(65)
    const forged = new Transaction(encodeSigned(of2x(2n), signature), suite)
    const [first, second] = await entrance().submit([
      { transaction: forged },
      { transaction: of2x(3n) },
    ])
    expect([first, second]).toMatchObject([{ status: expect.toSatisfy(Boolean) }, { status: 0 }])
  })

  it('answers calls and errors in the dialect of each request, and only about itself', async () => {
    const answers = await answer(
      request('call', 1, { from: payer.address, to: `0x${'4'.padStart(40, '0')}`, data: '0x12' }),
      request('eth_call', { data: '0x60006000fd' }),
      request('getBlockNumber', 2),
      request('stopGroup', 1),
    )
    expect(answers).toMatchObject([
      { id: 'call', result: { output: '0x12' } },
      { id: 'eth_call', error: { code: 3, data: '0x' } },
      { error: { code: -40_001, data: null } },
      { error: { code: -32_601 } },
    ])
  })

  it('gets both kinds from one batch, before its later requests', async () => {
    const nonce = await nextNonce()
    const [raw, held] = [await payment(nonce), to0x(of2x(4n).raw)]
    const answers = await batch(
      request('eth_sendRawTransaction', raw),
      request('sendRawTransaction', 1, raw),
      request('sendRawTransactionAndHold', 1, held),
      request('eth_sendRawTransaction', held),
      request('eth_getTransactionCount', payer.address, 'pending'),
    )
    expect(answers).toMatchObject([
      { result: to0x(suite.hash(fromHex(raw))) },
      { error: { message: expect.stringContaining('use eth_sendRawTransaction') } },
      { result: `0x${of2x(4n).hashText}` },
      { error: { code: -32_000 } },
      { result: `0x${(nonce + 1).toString(16)}` },
    ])
  })

  it('answers eth_sendRawTransactionSync with the receipt, or with the hash after the timeout', async () => {
    const nonce = await nextNonce()
    const [next, ahead] = [await payment(nonce), await payment(nonce + 50)]
    const answers = await batch(
      request('eth_sendRawTransactionSync', next, 60_000),
      request('eth_sendRawTransactionSync', ahead, '0x1'),
    )
    expect(answers).toMatchObject([
      { result: { status: '0x1', transactionHash: to0x(suite.hash(fromHex(next))) } },
      { error: { code: 4, data: to0x(suite.hash(fromHex(ahead))) } },
    ])
  })
})
