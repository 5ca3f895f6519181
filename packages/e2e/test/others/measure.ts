import { join } from 'node:path'
import { bench } from '../../../bench/src/bench.ts'
import type { Measurement } from '../../../bench/src/measurement.ts'
import { ownChain } from '../../../bench/src/target.ts'
import { WORKLOADS } from '../../../bench/src/workload.ts'
import { LOAD } from './load.ts'

export const median = (all: readonly number[]): number =>
  all.toSorted((a, b) => a - b)[Math.floor(all.length / 2)] ?? 0

/** Measures `WORKLOAD:NODES` on a new chain of bcos-ts, or of the C++ node `program`. */
export async function measure(
  name: string,
  transactions: number,
  program?: string,
): Promise<Measurement> {
  const [workload, nodes = '4'] = name.split(':')
  const command = join(import.meta.dirname, '..', '..', '..', 'cli', 'bin', 'bcos-ts.js')
  const plain = { isProfiled: false, keptProfiles: undefined, isOneProcess: false, isGuomi: false }
  const { measurements } = await bench(
    {
      openChain: () => ownChain({ ...plain, nodeCount: Number(nodes), command, program }),
      workloads: WORKLOADS.filter((one) => one.name === workload),
      plan: { ...LOAD, transactions, rate: undefined, conflicts: 0 },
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
    throw new Error(`${name}: ${result.accepted} accepted, ${result.failed} failed`)
  }
  return result
}
