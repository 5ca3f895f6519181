// @module-tag system
/** Valid transactions that sealers refuse, because their receipts would deceive. */
import { concatBytes, EMPTY_BYTES, to0x, toHex } from '@bcos-ts/common/internal'
import { executeWithinLimit } from '@bcos-ts/consensus/internal'
import { Cluster, type ClusterInit } from '@bcos-ts/fixtures/node/cluster'
import {
  deployer,
  memoryChain,
  type MemoryChain,
  suite,
  suites,
} from '@bcos-ts/fixtures/node/memory-chain'
import { createTxPool } from '@bcos-ts/ledger'
import { signTransaction, type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it, onTestFinished } from 'vitest'
import { chainContracts } from '../../src/chain-crypto.ts'
import { chainWithLanes } from '../execution/chain-with-lanes.ts'

const OPERATOR = suite.keyPair(new Uint8Array(32).fill(7))
const CLERK = suite.keyPair(new Uint8Array(32).fill(8))
const PERMISSION = '1005'.padStart(40, '0')
const RESTRICT = concatBytes(
  selectorOf('insert(string,string)', suite),
  encodeAbi(
    ['string', 'string'],
    ['_sys_tables_', `0x${toHex(suite.address(OPERATOR.publicKey))}`],
  ),
)

const WRITE = '6001 32 55'
const CREATE = '6000 6000 6000 f0 50'
const REVERT = '6000 6000 fd'
/** Calls the contract, and ignores its failure. */
const calling = (address: string): string => `6000 6000 6000 6000 6000 73${address} 5a f1 50`

async function restricted(given?: MemoryChain) {
  const chain = given ?? (await memoryChain())
  await chain.send(PERMISSION, RESTRICT)
  const deploy = async (code: string): Promise<string> =>
    (await chain.send(undefined, deployer(code))).contractAddress
  return { chain, deploy }
}

const propose = (chain: MemoryChain, ...transactions: readonly Transaction[]) =>
  chain.executor.execute(chain.proposal(...transactions), { isWorkLimited: true }).block

const unsafe = (index: number): unknown =>
  expect.objectContaining({
    code: 'EXECUTOR_UNSAFE_TRANSACTION',
    details: { index, hazard: 'undoneWrites' },
  })

describe('a refused CREATE', () => {
  it.each([
    ['after a write', `${WRITE} ${CREATE}`, 'INNER'],
    ['in a call after a write', CREATE, `${WRITE} INNER`],
    ['in a failing call after a write', `${CREATE} ${REVERT}`, `${WRITE} INNER`],
    ['before another call fails', REVERT, `${WRITE} ${CREATE} INNER`],
  ])('%s spoils a proposal, and not a committed block', async (_, inner, outer) => {
    const { chain, deploy } = await restricted()
    const to = await deploy(outer.replace('INNER', calling(await deploy(inner))))
    const [allowed, refused] = [OPERATOR, CLERK].map((by) => chain.transaction(to, EMPTY_BYTES, by))
    expect(() => propose(chain, allowed!, refused!)).toThrow(unsafe(1))
    const { block } = await chain.mine(refused!)
    expect(block.receipts[0]?.status).toBe(0)
  })

  it.each([
    ['before the first write', CREATE, `INNER ${WRITE}`, 0],
    ['in a failing call that made all writes', `${WRITE} ${CREATE} ${REVERT}`, `INNER ${WRITE}`, 0],
    ['in a failing transaction', CREATE, `${WRITE} INNER ${REVERT}`, 22],
  ])('%s gets its receipt', async (_, inner, outer, status) => {
    const { chain, deploy } = await restricted()
    const to = await deploy(outer.replace('INNER', calling(await deploy(inner))))
    expect(propose(chain, chain.transaction(to, EMPTY_BYTES, CLERK)).receipts).toMatchObject([
      { status },
    ])
  })

  it('is found in a lane', async () => {
    const lanes = await chainWithLanes()
    const { chain, deploy } = await restricted(lanes.chain)
    const to = await deploy(`${WRITE} ${CREATE}`)
    const harmless = await deploy(WRITE)
    const sent = [harmless, harmless, to, harmless].map((one, index) =>
      chain.transaction(one, EMPTY_BYTES, suite.keyPair(new Uint8Array(32).fill(20 + index))),
    )
    expect(() => propose(chain, ...sent)).toThrow(unsafe(2))
    expect(lanes.jobs()).toBe(1)
  })
})

describe('a transaction that undoes writes', () => {
  it.each([
    ['pbft', 1, ''],
    ['raft', 1, ''],
  ])('leaves the pools of %s with %i nodes, and its sender learns why %s', expectDropped)
  it.each([
    ['pbft', 4, ''],
    ['raft', 3, 'own_thread=true'],
    ['rpbft', 4, 'own_thread=true'],
  ])('does the same with %s and %i nodes %s', { tags: 'long' }, expectDropped)

  it('is committed by sealers with refuse_undone_writes=false', async () => {
    const { submit, undoing } = await start('pbft', 1, 'refuse_undone_writes=false')
    expect(await submit(undoing)).toMatchObject({ type: 'mined', receipt: { status: 0 } })
  })

  it('is dropped by a tolerant sealer after a report, but only when two proposals with it have failed', async () => {
    const contracts = { ...chainContracts(suites), tolerated: ['undoneWrites'] as const }
    const { chain, deploy } = await restricted(await memoryChain({ contracts }))
    const pool = createTxPool(
      { chainId: 1, groupId: 1 },
      { suite, chain: chain.store, clock: { nowMs: () => 0 }, timers: { after: () => () => {} } },
    )
    const areDropped = async (code: string): Promise<boolean[]> => {
      const one = chain.transaction(await deploy(code), EMPTY_BYTES, CLERK)
      pool.noteHazard(one.hashText, 'undoneWrites')
      const parts = { executor: chain.executor, pool }
      return [1, 2, 3].map(() => 'hasDropped' in executeWithinLimit(chain.proposal(one), parts, {}))
    }
    expect(await areDropped(`${WRITE} ${CREATE}`)).toEqual([false, false, true])
    expect(await areDropped(WRITE)).toEqual([false, false, false])
  })
})

async function expectDropped(type: string, size: number, setting: string): Promise<void> {
  const { nodes, submit, signed, undoing } = await start(type, size, setting)
  const outcomes = await Promise.all([undoing, signed(PERMISSION, EMPTY_BYTES)].map(submit))
  expect(outcomes).toMatchObject([
    { type: 'dropped', status: TransactionStatus.permissionDenied },
    { type: 'mined' },
  ])
  for (const node of nodes) {
    // A leader can drop it before it has passed it on. The other nodes then know nothing of it.
    await node.ask('sendRawTransaction', 1, to0x(undoing.raw))
    await expect
      .poll(() => node.ask('getTransactionReceipt', 1, to0x(undoing.hash)))
      .toMatchObject({ error: { message: expect.stringContaining('TransactionUndoesWrites') } })
  }
}

async function start(type: string, size: number, setting: string) {
  const init: ClusterInit = {
    size,
    groups: { 1: Array.from({ length: size }, (_, position) => position) },
    alterGenesis: (text) => text.replace('consensus_type=pbft', `consensus_type=${type}`),
    alterSettings: (text) => `${text}\n[tx_execute]\n${setting}\n`,
    ...(setting === 'own_thread=true' && { ownThreads: [0] }),
  }
  const cluster = new Cluster(init)
  onTestFinished(() => cluster.stop())
  await cluster.start()
  const { nodes } = cluster
  let nonce = 0n
  const signed = (to: string | undefined, data: Uint8Array, by = OPERATOR): Transaction => {
    const ids = { chainId: 1n, groupId: 1n, nonce: (nonce += 1n), blockLimit: 500n }
    const fields = { ...ids, gasPrice: 1n, gas: 1n, value: 0n, extraData: EMPTY_BYTES }
    return signTransaction({ ...fields, to, data }, by, suite)
  }
  const submit = (one: Transaction): Promise<SubmissionOutcome> =>
    new Promise(
      (onOutcome) => void nodes[0]!.running.entrance(1)!.submit([{ transaction: one, onOutcome }]),
    )
  const [created] = await Promise.all([
    submit(signed(undefined, deployer(`${WRITE} ${CREATE}`))),
    submit(signed(PERMISSION, RESTRICT)),
  ])
  const to = created.type === 'mined' ? created.receipt.contractAddress : undefined
  return { nodes, submit, signed, undoing: signed(to, EMPTY_BYTES, CLERK) }
}
