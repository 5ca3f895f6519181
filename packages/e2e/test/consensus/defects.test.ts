// @module-tag long
/** Four processes with a native contract that has mistakes: the group goes on, and tells the sender and the operator. */
import { join } from 'node:path'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { DEFECTIVE } from '@bcos-ts/fixtures/node/defective-contract'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { Contract, generateAccount } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { allReach, expectEqualBlocks } from '../support/load.ts'
import { logOf, setKeys } from '../support/node-files.ts'

const MODULE = join(folderOf('fixtures'), 'node', 'defective-parts.ts')
const abi = parseAbi([
  'function count()',
  'function stamp()',
  'function recurse(uint256 depth)',
  'function loop()',
  'function hang() view',
])

describe.each(['pbft', 'raft'] as const)('four processes with %s', (consensus) => {
  let chain: TestChain
  /** The contract for a new account, because a sender is paused after a defect. */
  const contractAt = (index: number) =>
    new Contract(DEFECTIVE, {
      abi,
      client: chain.nodes[index]!.client,
      account: generateAccount(standardSuite),
    })

  beforeAll(async () => {
    chain = await startTestChain({
      consensus,
      prepare: ({ nodes }) => {
        for (const { folder } of nodes)
          setKeys(join(folder, 'config.ini'), { 'parts.module': MODULE })
      },
    })
  })
  afterAll(() => chain.dispose())

  it.each([
    ['stamp', () => contractAt(0).send('stamp'), /different results/],
    ['recurse', () => contractAt(0).send('recurse', 1_000_000n), /stack overflow/],
    ['loop', () => contractAt(0).send('loop'), /time/],
  ])('drop a call of %s, and commit the transactions beside it', async (_, send, reason) => {
    const [defective, ...honest] = await Promise.allSettled([
      send(),
      ...[0, 1, 2, 3].map((index) => contractAt(index).send('count')),
    ])
    expect(honest.map(({ status }) => status)).toEqual(Array(4).fill('fulfilled'))
    const message = defective.status === 'rejected' ? String(defective.reason) : 'committed'
    expect(message).toContain('TransactionDefective')
    expect(message).toMatch(reason)
  })

  it('name the contract in the log, the metrics, why-stuck and doctor', async () => {
    const node = chain.nodes[0]!
    expect(logOf(node)).toContain(DEFECTIVE)
    const metrics = await fetch(`http://127.0.0.1:${chain.endpoints[0]!.rpc}/metrics`)
    expect(await metrics.text()).toMatch(
      new RegExp(`^bcos_defective_transaction_age_seconds.*${DEFECTIVE}`, 'm'),
    )
    for (const command of ['why-stuck', 'doctor'])
      expect((await bcosTs([command, node.folder])).out).toContain(DEFECTIVE)
  })

  it('end a call that hangs, and keep equal blocks', async () => {
    await expect(contractAt(1).call('hang')).rejects.toThrow(/time/)
    await contractAt(1).send('count')
    const height = (await chain.nodes[1]!.height()) ?? 0
    await allReach(chain, height)
    await expectEqualBlocks(chain, height)
  })
})
