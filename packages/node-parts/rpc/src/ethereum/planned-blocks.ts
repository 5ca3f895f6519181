/**
 * Reads the blocks of `eth_simulateV1`, and fills in their numbers, times and hashes.
 * @module
 */
import { concatBytes, utf8 } from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type {
  AccountOverride,
  BlockOverride,
  BlockStore,
  Simulation,
} from '@bcos-ts/protocol/internal/ports'
import { refusedAs } from './errors.ts'
import { listOf, optional, readFlag, readObject, readQuantity } from './params.ts'
import { baseFeeOf } from './settings.ts'
import { readBlockOverride, readCall, readOverrides } from './simulation.ts'
import { seconds } from './views.ts'

const BLOCKS_MAX = 256
const CALLS_MAX = 1000
const INTERVAL_MS = 1000n

export type PlannedCall = Omit<Simulation, 'block'> & { readonly nonce: bigint | undefined }

export interface PlannedBlock {
  readonly header: BlockOverride & {
    readonly number: number
    readonly timestamp: bigint
    readonly baseFee: bigint
  }
  readonly parentHash: Uint8Array
  readonly hash: Uint8Array
  readonly overrides: readonly AccountOverride[]
  readonly calls: readonly PlannedCall[]
}

const tooMany = () =>
  refusedAs(
    -38_026,
    `a simulation has at most ${BLOCKS_MAX} blocks, with those in gaps, and ${CALLS_MAX} calls`,
  )

function readPlannedCall(value: JsonValue | undefined, name: string): PlannedCall {
  return {
    ...readCall(value),
    nonce: optional(readQuantity, readObject(value, name)['nonce'], 'nonce'),
  }
}

/** Reads the blocks of a request, and fills the gaps between their numbers with empty blocks. */
function readBlocks({ blockStateCalls }: JsonObject, chain: BlockStore, parent: number) {
  const blocks: (Pick<PlannedBlock, 'overrides' | 'calls'> & { readonly header: BlockOverride })[] =
    []
  let count = 0
  for (const { blockOverrides, stateOverrides, calls } of listOf(readObject)(
    blockStateCalls,
    'blockStateCalls',
  )) {
    const header = readBlockOverride(blockOverrides, chain, parent)
    const last = parent + blocks.length
    const { number = last + 1 } = header
    if (number <= last)
      throw refusedAs(-38_020, `block numbers must be in order: ${number} <= ${last}`)
    count += Array.isArray(calls) ? calls.length : 0
    if (number - parent > BLOCKS_MAX || count > CALLS_MAX) throw tooMany()
    for (let gap = last + 1; gap < number; gap++)
      blocks.push({ header: {}, overrides: [], calls: [] })
    blocks.push({
      header,
      overrides: optional(readOverrides, stateOverrides, 'stateOverrides') ?? [],
      calls: optional(listOf(readPlannedCall), calls, 'calls') ?? [],
    })
  }
  return blocks
}

/** Plans the blocks that a request simulates. The first block has the time `startMs`, unless the request names an earlier one. */
export function planBlocks(
  request: JsonObject,
  chain: BlockStore,
  parent: number,
  startMs: bigint,
): readonly PlannedBlock[] {
  const blocks = readBlocks(request, chain, parent)
  const price = readFlag(request['validation'], 'validation') ? baseFeeOf(chain, parent + 1) : 0n
  const isEarlier = blocks.some(
    ({ header: { timestamp } }, at) =>
      timestamp !== undefined && timestamp < startMs + BigInt(at) * INTERVAL_MS,
  )
  let lastMs = 1000n * BigInt(seconds(chain.header(parent)!))
  let hash = chain.hashOf(parent)!
  return blocks.map(({ header, overrides, calls }, at) => {
    const usualMs = !isEarlier && startMs > lastMs ? startMs : lastMs + INTERVAL_MS
    const { timestamp = usualMs, baseFee = price } = header
    if (timestamp < lastMs) {
      throw refusedAs(
        -38_021,
        `block timestamps must be in order: ${timestamp / 1000n} < ${lastMs / 1000n}`,
      )
    }
    const parentHash = hash
    lastMs = timestamp
    hash = keccak256(concatBytes(parentHash, utf8(`simulated at ${timestamp}`)))
    return {
      header: { ...header, number: parent + 1 + at, timestamp, baseFee },
      parentHash,
      hash,
      overrides,
      calls,
    }
  })
}
