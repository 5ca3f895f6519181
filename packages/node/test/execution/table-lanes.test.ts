import { deepStrictEqual } from 'node:assert'
import { concatBytes, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import type { LaneComponents, LanePool, ParallelInit, Profile } from '@bcos-ts/executor/internal'
import { inlineLanes } from '@bcos-ts/fixtures/node/inline-lanes'
import {
  memoryChain,
  type MemoryChain,
  type MemoryChainInit,
  suite,
} from '@bcos-ts/fixtures/node/memory-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { TABLE_CONTRACTS } from '@bcos-ts/fixtures/node/table-contracts'
import { type Transaction, versionRules } from '@bcos-ts/protocol'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { WorkWatch } from '@bcos-ts/protocol/internal/ports'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

const PERMISSION = '1005'.padStart(40, '0')
const codes = compiled(TABLE_CONTRACTS)
/** The first one is the chain's own account. */
const signers = [7, 2].map((n) => suite.keyPair(new Uint8Array(32).fill(n)))

const addressOf = ({ publicKey }: KeyPair): string => toHex(suite.address(publicKey))

function call(signature: string, ...values: readonly AbiValue[]): Uint8Array {
  const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
  return concatBytes(selectorOf(signature, suite), encodeAbi(types, values))
}

const trusting: Profile = {
  costOf: () => 1000,
  noteCost: () => {},
  mayRunBeside: () => true,
  noteConflict: () => {},
}

/** The same chain twice: one executes serially, the other with the lanes of the given number of cores. */
async function pairOf(init: MemoryChainInit, cores: number, profile = trusting) {
  const storage = createMemoryStorage()
  const opened: { pool?: ReturnType<typeof inlineLanes> } = {}
  const pool: LanePool = {
    size: cores - 1,
    ready: () => cores - 1,
    begin: (job) => opened.pool!.begin(job),
  }
  const parallel: ParallelInit = {
    pool,
    now: () => 0,
    overhead: { segment: 0, transaction: 0 },
    payoff: { mayTry: () => true, note: () => {} },
    profile,
  }
  const serial = await memoryChain(init)
  const lanes = await memoryChain({ ...init, storage, parallel })
  const { world, stateHash: hash } = lanes.inspected!
  const components: LaneComponents = {
    ...world,
    openTables: (parentNumber) =>
      createBlockTables({ storage, parentNumber, hash, rules: world.rules }),
    hashOf: (number) => lanes.store.hashOf(number),
  }
  const turns = Array.from({ length: cores }, (_, turn) => turn + 1)
  opened.pool = inlineLanes(components, () => turns, cores - 1)
  /** Compares everything about the block, and tells how it was executed. */
  const mine = async (...transactions: readonly Transaction[]) => {
    const before = opened.pool!.jobs()
    const expected = await mineCounted(serial, transactions)
    const { inLanes, passes, ...actual } = await mineCounted(lanes, transactions)
    deepStrictEqual({ ...actual, inLanes: 0, passes: 1 }, expected)
    return { receipts: actual.receipts, inLanes, passes, jobs: opened.pool!.jobs() - before }
  }
  const deploy = async (name: string): Promise<string> =>
    (await mine(serial.transaction(undefined, codes.get(name)!))).receipts[0]!.contractAddress
  return { serial, lanes, mine, deploy }
}

async function mineCounted(chain: MemoryChain, transactions: readonly Transaction[]) {
  const seen = { work: [] as number[][], inLanes: 0, passes: 0 }
  let index = 0
  const watch: WorkWatch = {
    laneMs: 0,
    startPass: () => void Object.assign(seen, { inLanes: 0, passes: seen.passes + 1 }),
    begin: (next, isOfLane) => {
      index = next
      if (isOfLane) seen.inLanes += 1
    },
    note: (work, tables, bytes) => void (seen.work[index] = [work, tables, bytes]),
  }
  const options = { isWorkLimited: true, watch }
  const executed = chain.executor.execute(chain.proposal(...transactions), options)
  await chain.store.commit(executed, [])
  return { ...seen, hash: toHex(executed.hash), receipts: executed.block.receipts }
}

async function rowsOf({ storage }: MemoryChain): Promise<ReadonlyMap<string, unknown>> {
  const rows = new Map<string, unknown>()
  for await (const one of storage.scan()) rows.set(`${one.table} ${one.key}`, one.rows)
  return rows
}

const KEYS = 12
const key = fc.nat(KEYS - 1).map((n) => `k${n}`)
const table = fc.constantFrom('wide', 'wide', 'wide', 'narrow', 'narrow', 'k0')
/** The lower four bits name an operation of `Script`. Those from 13 on use objects of other transactions. */
const operation = fc
  .tuple(fc.oneof({ weight: 20, arbitrary: fc.nat(12) }, fc.nat(15)), fc.nat(15))
  .map(([code, value]) => 16 * value + code)
const script = fc
  .tuple(table, key, fc.array(operation, { minLength: 1, maxLength: 4 }))
  .map(([name, of, list]) => call('run(string,string,bytes)', name, of, Uint8Array.from(list)))
const permission = fc
  .tuple(fc.constantFrom('insert', 'remove'), table)
  .map(([name, of]) => call(`${name}(string,string)`, of, `0x${addressOf(signers[0]!)}`))
const step = fc.record({
  // The second contract does not own the tables.
  sent: fc.oneof(
    { weight: 24, arbitrary: fc.tuple(fc.constant(0), script) },
    { weight: 3, arbitrary: fc.tuple(fc.constant(1), script) },
    fc.tuple(fc.constant(2), permission),
  ),
  signer: fc.nat(1),
})

const OWNED: MemoryChainInit = {
  sealers: ['ab'.repeat(64), 'cd'.repeat(64)],
  closed: { approvals: 'majority', members: signers.map(addressOf) },
  extensions: ['table_owners'],
}
const CHAINS: readonly (readonly [string, MemoryChainInit])[] = [
  ['2.9', {}],
  ['2.6', { rules: versionRules('2.6.0') }],
  ['2.11', { rules: versionRules('2.11.0') }],
  ['table_owners', OWNED],
  ['ethereum', { ethereum: { chainId: 7, balances: [] } }],
  ['both', { ethereum: { chainId: 7, balances: [] }, ...OWNED }],
]

describe('contracts with tables in lanes', () => {
  it.each(CHAINS)('give the receipts, work and rows of serial execution: %s', async (_, init) => {
    let inLanes = 0
    await fc.assert(
      fc.property(
        fc.array(fc.array(step, { minLength: 2, maxLength: 16 }), { minLength: 4, maxLength: 6 }),
        fc.constantFrom(2, 8),
        fc.integer({ min: 3, max: 9 }),
        async (blocks, cores, segment) => {
          let asked = 0
          const profile = { ...trusting, mayRunBeside: () => (asked += 1) % segment !== 0 }
          const { serial, lanes, mine, deploy } = await pairOf(init, cores, profile)
          const targets = [await deploy('Script'), await deploy('Script'), PERMISSION]
          await mine(
            serial.transaction(targets[0], call('create(string,string)', 'wide', 'a,b')),
            serial.transaction(targets[0], call('create(string,string)', 'narrow', 'a')),
          )
          for (const block of blocks) {
            const transactions = block.map(({ sent: [to, data], signer }) =>
              serial.transaction(targets[to], data, signers[signer]),
            )
            inLanes += (await mine(...transactions)).inLanes
          }
          deepStrictEqual(await rowsOf(lanes), await rowsOf(serial))
        },
      ),
      { numRuns: Number(process.env['RUNS'] ?? 6) },
    )
    expect(inLanes).toBeGreaterThan(20)
  })

  it('run once on eight cores, twice after an unusual call, and learn their keys from a conflict', async () => {
    const { serial, mine, deploy } = await pairOf({}, 8)
    const accounts = await deploy('Accounts')
    const names = Array.from({ length: 64 }, (_, i) => `user${i}`)
    const pay = (from: string, to: string): Transaction =>
      serial.transaction(accounts, call('pay(string,string,int256,uint256)', from, to, 5n, 1n))
    const payments = () => names.slice(0, 32).map((name, i) => pay(name, names[32 + i]!))
    await mine(...names.map((name) => serial.transaction(accounts, call('open(string)', name))))
    await mine(...payments())
    expect(await mine(...payments())).toMatchObject({ inLanes: 32, jobs: 1 })
    expect(await mine(pay('nobody', 'user0'), ...payments())).toMatchObject({
      inLanes: 33,
      jobs: 2,
    })
    expect(await mine(pay('user32', 'user1'), ...payments())).toMatchObject({ inLanes: 0 })
    expect(await mine(pay('user40', 'user3'), ...payments())).toMatchObject({ inLanes: 33 })
  })

  it('are executed again when a later call uses the object of a lane', async () => {
    const { serial, mine, deploy } = await pairOf({}, 2)
    const address = await deploy('Script')
    await mine(serial.transaction(address, call('create(string,string)', 'wide', 'a,b')))
    const run = (of: string, ...list: number[]): Transaction =>
      serial.transaction(
        address,
        call('run(string,string,bytes)', 'wide', of, Uint8Array.from(list)),
      )
    // The last call changes the row that the first one has inserted, through its entry.
    const barrier = serial.transaction(undefined, new Uint8Array(0))
    const block = [run('k0', 0x10, 0x09), run('k1', 0x10), barrier, run('k0', 0x7d)]
    expect(await mine(...block)).toMatchObject({ inLanes: 0, passes: 2 })
    const [row] = serial.storage.select('u_wide', 'k0')
    expect(row?.fields.get('a')).toBe('7')
    // Without the barrier, a lane meets the object of an earlier transaction.
    const together = [run('k2', 0x10, 0x09), run('k3', 0x10), run('k2', 0x7d)]
    expect(await mine(...together)).toMatchObject({ inLanes: 0, passes: 1 })
    expect(await mine(run('k4', 0x10), run('k5', 0x10), run('k6', 0x0e))).toMatchObject({
      inLanes: 0,
    })
  })
})
