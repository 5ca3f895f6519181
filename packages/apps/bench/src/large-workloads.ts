/**
 * Workloads whose calls go to random places of a state of any size.
 * @module
 */
import { encodeCall } from '@bcos-ts/protocol/abi'
import { deploy, itemOf } from './deploy.ts'
import { progressBar } from './progress-bar.ts'
import type { BenchCall, Workload, WorkloadSetup } from './workload-types.ts'

const STATE_DEFAULT = 1000
/** The entries that are sent before the command waits for their blocks. Fewer would mostly wait for the next block. */
const FILLED_AT_ONCE = 25_000

/** Two holders that are spread over the whole state, and are the same in each run. */
function pairOf(index: number, size: number): readonly [bigint, bigint] {
  const mixed = (salt: number): bigint => {
    const first = Math.imul(index ^ (index >>> 15) ^ salt, 0x2c1b_3c6d)
    const second = Math.imul(first ^ (first >>> 12), 0x297a_2d39)
    return BigInt(((second ^ (second >>> 15)) >>> 0) % size)
  }
  return [mixed(0x1234_5678), mixed(0x7654_3210)]
}

/** A contract with `fill(first, count)` and `move(from, to, value)`. `perCall` entries fit the limits of a transaction. */
async function prepareMoves(
  setup: WorkloadSetup,
  { contract, perCall }: { readonly contract: string; readonly perCall: number },
): Promise<(index: number) => BenchCall> {
  const { suite, sendAll, onProgress, stateSize: size = STATE_DEFAULT } = setup
  const { abi, address } = await deploy(contract, setup)
  const callOf = (name: string) => {
    const item = itemOf(abi, name)
    return (...values: readonly bigint[]): BenchCall => ({
      to: address,
      data: encodeCall(item, values, suite),
    })
  }
  const [fill, move] = [callOf('fill'), callOf('move')]
  for (let done = 0; done < size;) {
    onProgress?.(`filling the state: ${progressBar(done, size)}`)
    const calls: BenchCall[] = []
    for (; calls.length * perCall < FILLED_AT_ONCE && done < size; done += perCall)
      calls.push(fill(BigInt(done), BigInt(Math.min(perCall, size - done))))
    await sendAll(calls)
  }
  return (index) => move(...pairOf(index, size), 1n)
}

export const LARGE_WORKLOADS: readonly Workload[] = [
  {
    name: 'holders',
    description: 'Solidity token transfer between two random holders (--state)',
    hasStateSize: true,
    prepare: (setup) => prepareMoves(setup, { contract: 'Holders', perCall: 250 }),
  },
  {
    name: 'records',
    description: 'Solidity transfer between two random rows of a table (--state)',
    hasStateSize: true,
    prepare: (setup) => prepareMoves(setup, { contract: 'Records', perCall: 25 }),
  },
]
