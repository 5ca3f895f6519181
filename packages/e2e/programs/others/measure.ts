import { join } from 'node:path'
import {
  bench,
  type BenchChain,
  type LoadPlan,
  type Measurement,
  ownChain,
  type OwnChainInit,
  WORKLOADS,
} from '@bcos-ts/bench/internal'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { JavaSdkSender } from './java-sdk.ts'
import { LOAD } from './load.ts'

export const median = (all: readonly number[]): number =>
  all.toSorted((a, b) => a - b)[Math.floor(all.length / 2)] ?? 0

/** A chain and its clients. */
export interface Setup extends Pick<OwnChainInit, 'program' | 'isChannel' | 'isGuomiChannel'> {
  readonly isGuomi?: boolean
  /** A folder with the jars of java-sdk, which then sends the load. Needs `isChannel`. */
  readonly javaSdk?: string | undefined
  /** Replaces parts of the usual load. */
  readonly load?: Partial<LoadPlan>
}

/** A new chain of bcos-ts, or of the C++ node `setup.program`. */
async function chainOf(nodeCount: number, setup: Setup): Promise<BenchChain> {
  const command = join(folderOf('cli'), 'bin/bcos-ts.js')
  const plain = { isProfiled: false, keptProfiles: undefined, isOneProcess: false, isGuomi: false }
  const chain = await ownChain({ ...plain, ...setup, nodeCount, command })
  const { javaSdk } = setup
  if (javaSdk === undefined || chain.channel === undefined) return chain
  return {
    ...chain,
    channel: { ...chain.channel, senderOf: (init) => new JavaSdkSender(javaSdk, init) },
  }
}

/** Measures `WORKLOAD:NODES`, or `WORKLOAD:NODES:ROWS`, on a new chain. */
export async function measure(
  name: string,
  transactions: number,
  setup: Setup = {},
): Promise<Measurement> {
  const [workload, nodes = '4', rows] = name.split(':')
  const stateSize = rows === undefined ? undefined : Number(rows)
  const { measurements } = await bench(
    {
      openChain: () => chainOf(Number(nodes), setup),
      workloads: WORKLOADS.filter((one) => one.name === workload),
      plan: { ...LOAD, transactions, rate: undefined, conflicts: 0, stateSize, ...setup.load },
      accountCount: 16,
      seed: name,
      command: 'bench',
      onProgress: () => {},
    },
    0,
  )
  const [result] = measurements
  if (result === undefined) throw new Error(`there is no workload ${workload}`)
  if (result.failed > 0 || result.accepted < result.transactions) {
    throw new Error(
      `${name}: ${result.accepted} accepted, ${result.failed} failed, refused: ${JSON.stringify(result.refused)}`,
    )
  }
  return result
}
