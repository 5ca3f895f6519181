/** A node changes each part of each of its answers in turn. A verifying client returns the honest result, or refuses. */
import { Buffer } from 'node:buffer'
import { deflateSync, inflateSync } from 'node:zlib'
import { to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { merkleLeaf } from '@bcos-ts/protocol'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { rememberSigners } from '../src/evidence/contents.ts'
import {
  type BlockHeaderView,
  Client,
  Contract,
  generateAccount,
  httpTransport,
  type Transport,
  verifyReceiptProof,
  verifyTransactionProof,
} from '../src/index.ts'
import type { TrustedPoint } from '../src/verify/verify-init.ts'
import { NOTES_ABI, notesCode } from './support.ts'
import { testGroup, type TestGroup } from './test-chain.ts'
import { startTestNode, type TestNode } from './test-node.ts'

const suite = rememberSigners(standardSuite)
let group: TestGroup
let node: TestNode
let honest: Client
let trusted: TrustedPoint
/** A transaction with an event, and its block, which has another transaction too. */
let hash = ''
let block = 0

beforeAll(async () => {
  group = await testGroup('standard')
  node = await startTestNode({ suite: 'standard', groups: [group] })
  honest = new Client({ transport: httpTransport({ url: node.httpUrl }), suite, pollMs: 20 })
  const account = generateAccount(suite)
  const notes = await Contract.deploy({ client: honest, account, abi: NOTES_ABI }, notesCode())
  group.hold(true)
  const sent = Promise.all([notes.send('note', 1, 2), notes.send('note', 3, 4)])
  await until('both wait', async () => (await honest.getPendingTxSize()) === 2)
  await group.mine()
  group.hold(false)
  const [{ receipt }] = await sent
  hash = receipt.transactionHash
  block = receipt.blockNumber
  trusted = { number: block, hash: receipt.blockHash }
})
afterAll(async () => {
  await node.stop()
  await group.group.stop()
})

const isPacked = (method: string): boolean => method.startsWith('getBatchReceipts')
const unpacked = (answer: unknown): unknown =>
  JSON.parse(inflateSync(Buffer.from(String(answer), 'base64')).toString())
const packed = (answer: unknown): string => deflateSync(JSON.stringify(answer)).toString('base64')

const known = new Map<string, Promise<unknown>>()

/** A client whose node passes each honest answer through `change`. `turn` counts the requests. */
function clientWith(change: (answer: unknown, method: string, turn: number) => unknown): Client {
  let turns = 0
  const request: Transport['request'] = async (method, params) => {
    const [turn, key] = [turns++, JSON.stringify([method, params])]
    if (!known.has(key)) known.set(key, honest.transport.request(method, params))
    const answer = await known.get(key)
    return isPacked(method)
      ? packed(change(unpacked(answer), method, turn))
      : change(answer, method, turn)
  }
  return new Client({ transport: { request, close: async () => {} }, suite, verify: { trusted } })
}

/** No hash covers the signatures of a block, and its type says that they are as the node reports them. */
const withoutSignatures = async (view: Promise<BlockHeaderView>) => ({
  ...(await view),
  signatures: undefined,
})

describe('a client that verifies', () => {
  /** Each question with the method whose answers are changed. */
  const QUESTIONS: readonly [string, string, (client: Client) => Promise<unknown>][] = [
    ['a header', 'getBlockHeaderBy', (one) => withoutSignatures(one.getBlockHeaderByNumber(block))],
    ['a block', 'getBlockBy', (one) => withoutSignatures(one.getBlockByNumber(block))],
    ['a full block', 'getBlockBy', (one) => withoutSignatures(one.getFullBlock(block))],
    ['a transaction', 'getTransactionBy', (one) => one.getTransactionByHashWithProof(hash)],
    ['a receipt', 'getTransactionReceipt', (one) => one.getTransactionReceiptByHashWithProof(hash)],
    ['all receipts', 'getBatch', (one) => one.getBatchReceiptsByBlockNumberAndRange(block)],
    [
      'some receipts',
      'getBatch',
      (one) => one.getBatchReceiptsByBlockNumberAndRange(block, { from: 1, count: 1 }),
    ],
  ]

  it.each(QUESTIONS)('returns no changed part of %s', async (_, prefix, ask) => {
    const answers = new Map<number, unknown>()
    await ask(
      clientWith((answer, method, turn) => {
        if (method.startsWith(prefix)) answers.set(turn, answer)
        return answer
      }),
    )
    for (const [changedTurn, message] of answers) {
      const receive = (changed: unknown) =>
        ask(clientWith((answer, __, turn) => (turn === changedTurn ? changed : answer)))
      expect(await uncoveredAlterations({ message, receive })).toEqual([])
    }
  })
})

describe('a proof that an application checks', () => {
  it('holds for no changed transaction', async () => {
    const { transactionsRoot } = await honest.getBlockHeaderByNumber(block)
    const found = await uncoveredAlterations({
      message: (await honest.getTransactionByHashWithProof(hash))!,
      isTried: (name) => keepsFields(name) && !/further field|block(?:Hash|Number)/.test(name),
      receive: (one) => (verifyTransactionProof(one, transactionsRoot, suite) ? one : undefined),
    })
    expect(found).toEqual([])
  })

  it('holds for no changed result', async () => {
    const { receiptsRoot } = await honest.getBlockHeaderByNumber(block)
    const found = await uncoveredAlterations({
      message: (await honest.getTransactionReceiptByHashWithProof(hash))!,
      isTried: (name) => keepsFields(name) && !name.includes('further field'),
      receive: (one) => {
        if (!verifyReceiptProof(one, receiptsRoot, suite)) return undefined
        const { transactionIndex, status, output, logs, contractAddress, gasUsed } = one.receipt
        return { transactionIndex, status, output, logs, contractAddress, gasUsed }
      },
    })
    expect(found).toEqual([])
  })

  it('does not hold for a transaction that was never sent, whose hash is in the data of another', async () => {
    const { transaction } = (await honest.getTransactionByHashWithProof(hash))!
    const leaf = merkleLeaf(7, suite.hash(Uint8Array.of(1)))
    const account = generateAccount(suite)
    const carrier = await honest.sign(account, { to: account.address, data: leaf })
    const { blockNumber } = await honest.transactRaw(carrier.raw)
    const { transactionsRoot } = await honest.getBlockHeaderByNumber(blockNumber)
    const at = Buffer.from(carrier.raw).indexOf(leaf)
    const proof = [
      { left: [carrier.raw.slice(0, at)], right: [carrier.raw.slice(at + leaf.length)] },
      { left: [Uint8Array.of(0x80)], right: [] },
    ]
    const invented = { ...transaction, transactionIndex: 7, hash: to0x(leaf.slice(1)) }
    expect(verifyTransactionProof({ transaction: invented, proof }, transactionsRoot, suite)).toBe(
      false,
    )
  })
})
