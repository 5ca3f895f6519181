// @module-tag long
/** Four processes with a native contract that has mistakes: the group goes on, and tells the sender and the operator. */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { DEFECTIVE, defectiveContract } from '@bcos-ts/fixtures/node/defective-contract'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { Contract, generateAccount } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { allReach, expectEqualBlocks } from '../support/load.ts'
import { logOf, setKeys } from '../support/node-files.ts'

const MODULE = join(folderOf('fixtures'), 'node', 'defective-parts.ts')
const contract = defectiveContract(() => 0n)

describe.each(['pbft', 'raft'] as const)('four processes with %s', (consensus) => {
  let chain: TestChain
  /** The contract for a new account, because a sender is paused after a defect. */
  const contractAt = (index: number) =>
    new Contract(DEFECTIVE, {
      abi: contract.abi,
      client: chain.nodes[index]!.client,
      account: generateAccount(standardSuite),
    })

  beforeAll(async () => {
    chain = await startTestChain({
      consensus,
      prepare: ({ nodes }) => {
        for (const { folder } of nodes) {
          setKeys(join(folder, 'config.ini'), { 'parts.module': MODULE })
          setKeys(join(folder, 'conf', 'group.1.ini'), { 'tx_execute.call_time_limit': 2 })
        }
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

  it('commit a sound transaction although all of them were paused for longer than its limit', async () => {
    const signal = (name: NodeJS.Signals): void =>
      chain.nodes.forEach((node) => process.kill(node.pid!, name))
    const sent = contractAt(0).send('wait', 700n)
    // The leader has tried the transaction by then, and the others execute it.
    await sleep(1100)
    signal('SIGSTOP')
    await sleep(4000)
    signal('SIGCONT')
    expect((await sent).receipt.status).toBe(0)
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

  it('end calls that hang, answer a getter before them, and keep equal blocks', async () => {
    await contractAt(1).call('load', 1n)
    const ended: string[] = []
    const hang = (): Promise<unknown> =>
      contractAt(1)
        .call('hang')
        .catch((error: unknown) => ended.push(String(error)))
    const hanging = [hang(), hang(), hang()]
    await Promise.race(hanging)
    await contractAt(1).call('load', 1n)
    expect(ended.length).toBeLessThan(hanging.length)
    expect(ended[0]).toMatch(/time/)
    await Promise.all(hanging)
    await contractAt(1).send('count')
    const height = (await chain.nodes[1]!.height()) ?? 0
    await allReach(chain, height)
    await expectEqualBlocks(chain, height)
  })
})
