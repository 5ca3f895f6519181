// @module-tag system
/** Whole nodes find and drop the transactions on which they cannot agree, and commit all others. */
import { join } from 'node:path'
import { damageOfGroup } from '@bcos-ts/chain-data/internal'
import { concatBytes, toHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { DEFECTIVE, defectiveContract } from '@bcos-ts/fixtures/node/defective-contract'
import { chainContracts } from '@bcos-ts/node'
import { signTransaction } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import type { SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it, onTestFinished } from 'vitest'

const suite = suites.standard

/** `localValues` has what `stamp()` stores on each sealer. */
async function start(engine: string, localValues: readonly bigint[] = [1n, 2n, 3n, 4n]) {
  const cluster = new Cluster({
    size: localValues.length,
    groups: { 1: [...localValues.keys()] },
    speed: 4,
    // With rPBFT, every second block begins with a rotation.
    alterGenesis: (text) =>
      withKeys(text, 'consensus', {
        consensus_type: engine,
        epoch_sealer_num: '4',
        epoch_block_num: '2',
      }),
    contracts: (position) =>
      chainContracts(suites, [defectiveContract(() => localValues[position]!)]),
  })
  onTestFinished(() => cluster.stop())
  await cluster.start()
  const group = (position: number) => cluster.nodes[position]!.running.service.group(1)!
  let nonce = 0n
  /** Sends a call of an account to node 0. Its outcome is `mined`, or the reason of its drop. */
  const send = (account: number, signature: string, ...numbers: readonly bigint[]) => {
    const data = concatBytes(
      selectorOf(signature, suite),
      encodeAbi(
        numbers.map(() => 'uint256'),
        numbers,
      ),
    )
    const keys = suite.keyPair(new Uint8Array(32).fill(account))
    const unused = { gasPrice: 1n, gas: 1n, value: 0n, extraData: new Uint8Array(0) }
    const place = { nonce: (nonce += 1n), blockLimit: 900n, chainId: 1n, groupId: 1n }
    const transaction = signTransaction({ ...unused, ...place, to: DEFECTIVE, data }, keys, suite)
    const { promise, resolve } = Promise.withResolvers<SubmissionOutcome>()
    expect(group(0).pool.submit(transaction, resolve).status).toBe(0)
    const outcome = promise.then((one) => (one.type === 'mined' ? one.type : one.reason))
    return { hash: transaction.hashText, sender: toHex(suite.address(keys.publicKey)), outcome }
  }
  const expectAllInStep = async (): Promise<void> => {
    expect(await send(99, 'count()').outcome).toBe('mined')
    await cluster.allReach(1, group(0).chain.height())
  }
  await expectAllInStep()
  return { cluster, group, send, expectAllInStep }
}

const DIFFERS = /^TransactionDefective: sealers get different results/

describe.each(['pbft', 'raft'])('sealers of %s', (engine) => {
  it('drop a transaction with different results and one that overflows the stack, and commit the others', async () => {
    const { cluster, send, expectAllInStep } = await start(engine)
    const before = [1, 2, 3].map((account) => send(account, 'count()'))
    const stamp = send(3, 'stamp()')
    const deep = send(4, 'readRecursively()')
    const after = [3, 4, 5].map((account) => send(account, 'count()'))
    const shallow = send(6, 'recurse(uint256)', 10n)
    for (const { outcome } of [...before, ...after, shallow]) expect(await outcome).toBe('mined')
    expect(await stamp.outcome).toMatch(DIFFERS)
    expect(await deep.outcome).toMatch(/^TransactionDefective: .* stack overflow/)
    for (const { folder } of cluster.nodes)
      expect(damageOfGroup(join(folder, 'data/group1'))).toEqual([])
    await expectAllInStep()
    const named = {
      hash: `0x${stamp.hash}`,
      sender: `0x${stamp.sender}`,
      contract: `0x${DEFECTIVE}`,
    }
    expect(await cluster.nodes[0]!.result('getGroupFaults', 1)).toMatchObject({
      defectiveTransactions: expect.arrayContaining([
        expect.objectContaining({ ...named, defect: 'differentResults', isDropped: true }),
      ]),
    })
    await expect(
      cluster.nodes[0]!.result('getTransactionReceipt', 1, `0x${stamp.hash}`),
    ).rejects.toThrow('TransactionDefective')
  })

  it('find a transaction that differs on half of them, and only after another one', async () => {
    const { send, expectAllInStep } = await start(engine, [1n, 1n, 2n, 2n])
    const [arm, stamp, count] = [send(1, 'arm()'), send(1, 'stampIfArmed()'), send(2, 'count()')]
    expect([await arm.outcome, await count.outcome]).toEqual(['mined', 'mined'])
    expect(await stamp.outcome).toMatch(DIFFERS)
    await expectAllInStep()
  })

  it('drop nothing while one sealer could be the cause, and decide when the absent one returns', async () => {
    const { cluster, group, send } = await start(engine, [1n, 1n, 2n, 1n])
    await cluster.nodes[3]!.stop()
    const stamp = send(1, 'stamp()')
    const isSetAside = (position: number): boolean =>
      group(position)
        .pool.suspects!.defective()
        .some(({ hash }) => hash === stamp.hash)
    await until('a sealer sets the transaction aside', () => [0, 1, 2].some(isSetAside))
    expect(await send(1, 'count()').outcome).toBe('mined')
    expect(group(0).pool.has(stamp.hash)).toBe(true)
    await cluster.nodes[3]!.start()
    expect(await stamp.outcome).toBe('mined')
  })

  it(
    'drop a transaction that does not end, and commit a slow one that does',
    { tags: 'long' },
    async () => {
      const { send, expectAllInStep } = await start(engine)
      const [endless, count] = [send(1, 'loop()'), send(2, 'count()')]
      expect(await count.outcome).toBe('mined')
      expect(await endless.outcome).toMatch(/^TransactionDefective: .* consensus_timeout/)
      expect(await send(3, 'wait(uint256)', 1400n).outcome).toBe('mined')
      await expectAllInStep()
    },
  )
})

it('sealers of rpbft drop a transaction with different results, also while a rotation is due', async () => {
  const { send, expectAllInStep } = await start('rpbft', [1n, 2n, 3n, 4n, 5n])
  for (const account of [1, 2, 3]) {
    expect(await send(account, 'stamp()').outcome).toMatch(DIFFERS)
    await expectAllInStep()
  }
})
