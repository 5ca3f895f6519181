import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { bytesToBigInt, concatBytes, fromHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { deployer, memoryChain } from '@bcos-ts/fixtures/node/memory-chain'
import { chainContracts } from '@bcos-ts/node'
import { defineContract, nativeAddress, type NativeContract } from '@bcos-ts/precompiled'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { describe, expect, it, onTestFinished } from 'vitest'
import { chainWithLanes } from '../execution/chain-with-lanes.ts'

const ADDRESS = nativeAddress(0x5100)
const inputOf = (signature: string): Uint8Array => selectorOf(signature, suites.standard)
const add = (key: number): Uint8Array =>
  concatBytes(inputOf('add(uint8)'), encodeAbi(['uint8'], [BigInt(key)]))

/** A counter that adds `step`. */
const counter = (since: number, step: bigint) =>
  defineContract({
    name: 'Counter',
    address: 0x5100,
    since,
    state: { totals: 'mapping(uint8 => uint64)' },
    functions: {
      'add(uint8 key) returns (uint64)': {
        criticalFields: (key) => [key],
        run: ({ state }, key) => (
          state.totals.set(key, state.totals.get(key) + step),
          state.totals.get(key)
        ),
      },
      'step() view returns (uint64)': () => step,
      'height() view returns (uint64)': ({ blockNumber }) => blockNumber,
    },
  })

describe('a contract with versions', () => {
  it('leaves earlier blocks as they were, also for a contract that asks for its code', async () => {
    const rootsWith = async (contracts: readonly NativeContract[]) => {
      const chain = await memoryChain({ contracts: chainContracts(suites, contracts) })
      // The constructor stores EXTCODESIZE of the address.
      const probe = fromHex('6151003b600055')
      const { block } = await chain.mine(
        chain.transaction(ADDRESS, add(1)),
        chain.transaction(undefined, probe),
      )
      return [block.header.stateRoot, block.header.receiptsRoot]
    }
    expect(await rootsWith([counter(2, 1n)])).toEqual(await rootsWith([]))
    expect(await rootsWith([counter(1, 1n)])).not.toEqual(await rootsWith([]))
  })

  it('changes at its block on every lane, and keeps the state', async () => {
    const { chain, jobs } = await chainWithLanes([
      counter(3, 100n),
      counter(0, 1n),
      counter(2, 10n),
    ])
    for (const total of [1n, 11n, 111n, 211n]) {
      const { block } = await chain.mine(
        ...[1, 2, 3, 4].map((key) => chain.transaction(ADDRESS, add(key))),
      )
      expect(block.receipts.map(({ output }) => bytesToBigInt(output))).toEqual([
        total,
        total,
        total,
        total,
      ])
    }
    expect(jobs()).toBeGreaterThan(0)
  })

  it('is read in the version and with the number of the latest block, as Solidity is', async () => {
    const chain = await memoryChain({
      contracts: chainContracts(suites, [counter(0, 1n), counter(2, 10n)]),
    })
    const { contractAddress: solidity } = await chain.send(
      undefined,
      deployer('4360005260206000f3'),
    )
    const read = (to: string, signature: string): bigint =>
      bytesToBigInt(
        chain.executor.call({ from: to, to, value: 0n, data: inputOf(signature) }).output,
      )
    const seen = () => [read(solidity, ''), read(ADDRESS, 'height()'), read(ADDRESS, 'step()')]
    expect(seen()).toEqual([1n, 1n, 1n])
    await chain.send(ADDRESS, add(1))
    expect(seen()).toEqual([2n, 2n, 10n])
  })
})

/** Sealers whose contracts a test replaces between their starts. */
async function clusterWith(size: number, contracts: readonly NativeContract[]) {
  const ofNodes = Array.from({ length: size }, () => contracts)
  const cluster = new Cluster({
    size,
    groups: { 1: [...ofNodes.keys()] },
    speed: 4,
    contracts: (position) => chainContracts(suites, ofNodes[position]),
  })
  onTestFinished(() => cluster.stop())
  await cluster.start()
  const restart = async (position: number, next: readonly NativeContract[]): Promise<void> => {
    await cluster.nodes[position]!.stop()
    ofNodes[position] = next
    await cluster.nodes[position]!.start()
  }
  const mine = async (nodes = cluster.nodes): Promise<void> => {
    const height = nodes[0]!.heightOf(1) + 1
    nodes[0]!.submit(1, ADDRESS, add(1))
    await cluster.allReach(1, height, nodes)
  }
  return { cluster, restart, mine }
}

const recordOf = ({ folder }: ClusterNode): string => join(folder, 'data', 'group1', 'parts.json')

describe('the start of a node with two blocks', () => {
  const first = counter(0, 1n)
  const started = async (contracts: readonly NativeContract[]) => {
    const { cluster, restart, mine } = await clusterWith(1, contracts)
    await mine()
    await mine()
    return {
      node: cluster.nodes[0]!,
      mine,
      startWith: (...next: NativeContract[]) => restart(0, next),
    }
  }

  it('refuses contracts that would execute them differently, and takes later ones', async () => {
    const { mine, startWith } = await started([first])
    await expect(startWith()).rejects.toThrow('an own contract 0x5100, which this node lacks')
    await expect(startWith(counter(1, 1n))).rejects.toThrow('which this node lacks')
    await expect(startWith(first, counter(2, 5n))).rejects.toMatchObject({
      code: 'NODE_OTHER_PARTS',
      message: expect.stringContaining('without the contract 0x5100 in its version of block 2'),
    })
    // A version that has not begun can still be moved, changed or withdrawn.
    for (const later of [[counter(9, 5n)], [], [counter(3, 6n)]]) await startWith(first, ...later)
    await mine()
    await expect(startWith(first)).rejects.toThrow('version of block 3, which this node lacks')
  })

  it('refuses edited code, unless the version says that its results are the same', async () => {
    const { startWith } = await started([first])
    const refusal = await startWith(counter(0, 2n)).then(String, String)
    const [, sameResultsAs = ''] = /other code.*sameResultsAs: '(\w+)'/.exec(refusal) ?? []
    await startWith({ ...counter(0, 2n), sameResultsAs })
    await startWith(counter(0, 1n))
  })

  it('needs a height for the first contract of a running chain', async () => {
    const { startWith } = await started([])
    await expect(startWith(first)).rejects.toThrow('give it a "since" above 2')
    await startWith(counter(3, 1n))
  })

  it('reads the record of release 0.5.0, which has only addresses', async () => {
    const { node, startWith } = await started([first])
    writeFileSync(recordOf(node), '{"execution":["contract 0x5100"]}\n')
    await expect(startWith()).rejects.toThrow('an own contract 0x5100, which this node lacks')
    await expect(startWith(first, { ...first, address: 0x5101 })).rejects.toThrow('0x5101')
    await startWith(first, counter(2, 1n))
    await expect(startWith(first)).rejects.toThrow('version of block 2')
  })

  it('reads a record with versions', async () => {
    const { node, startWith } = await started([first])
    const versions = '[{"address":20736,"since":0,"fingerprint":"0123456789abcdef"}]'
    writeFileSync(
      recordOf(node),
      `{"execution":[],"contracts":${versions},"contractsOfGroup":[]}\n`,
    )
    await expect(startWith(first)).rejects.toThrow("sameResultsAs: '0123456789abcdef'")
    writeFileSync(recordOf(node), '{"contracts":[{"address":"0x5100"}]}')
    await expect(startWith(first)).rejects.toThrow('damaged parts.json')
  })
})

describe('four sealers', { tags: 'system' }, () => {
  it.for([
    ['its first contract', []],
    ['a second version', [counter(0, 1n)]],
  ] as const)('notice a node without %s, which catches up once it has it', async ([, before]) => {
    const { cluster, restart, mine } = await clusterWith(4, before)
    const [upgraded, late] = [cluster.nodes.slice(0, 3), cluster.nodes[3]!]
    await mine()
    const after = [...before, counter(3, 10n)]
    for (const position of upgraded.keys()) await restart(position, after)
    await expect
      .poll(() => upgraded[0]!.result('getContractVersions', 1))
      .toMatchObject({
        height: 1,
        versions: after.map(({ since }) => ({ address: 0x5100, since })),
        members: expect.arrayContaining([
          {
            nodeId: late.nodeId,
            versions: before.map(() => expect.objectContaining({ since: 0 })),
          },
        ]),
      })
    await until('the late node has heard of it', () =>
      /contractsOfGroup.*"since":3/.test(readFileSync(recordOf(late), 'utf8')),
    )
    await mine()
    // Block 3 does not call the contract, so the late node passes the height.
    upgraded[0]!.submit(1, nativeAddress(0x6000), add(1))
    await cluster.allReach(1, 3)
    await mine(upgraded)
    await until(
      'the late node halts',
      () => late.running.service.group(1)?.sync.difference() !== undefined,
    )
    await expect(restart(3, [...before, counter(3, 11n)])).rejects.toThrow('differently')
    await restart(3, after)
    await cluster.allReach(1, 4)

    await late.stop()
    rmSync(join(late.folder, 'data'), { recursive: true })
    await late.start()
    await cluster.allReach(1, 4)
    expect(late.hashAt(1, 4)).toBe(upgraded[0]!.hashAt(1, 4))
  })
})
