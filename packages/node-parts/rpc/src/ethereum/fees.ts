/**
 * Methods about prices. They agree with each other: the base fee is fixed, and a tip buys nothing.
 * @module
 */
import { whenLoaded } from '@bcos-ts/common/internal'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { quantity } from '../views/format.ts'
import { openListing } from './block-listing.ts'
import type { Context, Methods } from './context.ts'
import { invalidParams } from './errors.ts'
import { effectivePrice, type ListedBlock, listedBlock } from './listed-block.ts'
import { knownBlock, listOf, optional, readQuantity, unexpected } from './params.ts'
import { baseFeeOf } from './settings.ts'
import { blockGasLimit } from './views.ts'

/** Maximum numbers of blocks and of percentiles in `eth_feeHistory`, both as in geth. A request for more blocks is cut to the maximum. */
const HISTORY_BLOCKS_MAX = 1024
const PERCENTILES_MAX = 100

function readPercentile(value: JsonValue | undefined, name: string): number {
  if (typeof value === 'number' && value >= 0 && value <= 100) return value
  throw unexpected(value, name, 'a number from 0 to 100')
}

function readPercentiles(value: JsonValue | undefined): readonly number[] {
  const all = optional(listOf(readPercentile), value, 'percentiles') ?? []
  if (all.length > PERCENTILES_MAX || all.some((one, at) => one < (all[at - 1] ?? 0))) {
    throw invalidParams(`invalid percentiles: expected at most ${PERCENTILES_MAX}, ascending`)
  }
  return all
}

/** The tip at each percentile of the block's gas, with the transactions sorted by their tips. */
function rewardsOf(block: ListedBlock, percentiles: readonly number[]): JsonValue {
  const { baseFee } = block
  const tips = block.transactions
    .map((one) => ({ tip: effectivePrice(one, baseFee) - baseFee, gas: Number(one.gasUsed) }))
    .toSorted((a, b) => Number(a.tip - b.tip))
  let at = 0
  let gas = tips[0]?.gas ?? 0
  return percentiles.map((percentile) => {
    const wanted = (Number(block.gasUsed) * percentile) / 100
    while (gas < wanted && at < tips.length - 1) gas += tips[++at]?.gas ?? 0
    return quantity(tips[at]?.tip ?? 0n)
  })
}

/** One block of a history. Only tips need its transactions, and with a base fee of 0 nobody pays one. */
function feesOf(context: Context, number: number, percentiles: readonly number[]) {
  const listing = openListing(context, number)
  const [{ baseFee }, gasUsed] = [listing, listing.gasUsed()]
  const hasTips = baseFee > 0n && percentiles.length > 0
  return {
    baseFee,
    ratio: Number(gasUsed) / Number(blockGasLimit(context, gasUsed)),
    rewards: hasTips
      ? rewardsOf(listedBlock(context, number), percentiles)
      : percentiles.map(() => '0x0'),
  }
}

export const feeMethods: Methods = {
  eth_gasPrice: {
    access: 'read',
    target: 'group',
    run: ({ group }) => quantity(baseFeeOf(group.chain)),
  },
  eth_baseFee: {
    access: 'read',
    target: 'group',
    run: ({ group }) => quantity(baseFeeOf(group.chain)),
  },
  eth_maxPriorityFeePerGas: { access: 'read', target: 'group', run: () => '0x0' },
  eth_blobBaseFee: { access: 'read', target: 'group', run: () => '0x1' },
  eth_feeHistory: {
    access: 'read',
    target: 'group',
    run: async (context, [count, newest, given]) => {
      const { chain } = context.group
      // geth also takes decimal text.
      const asked = typeof count === 'string' && /^\d{1,9}$/.test(count) ? Number(count) : count
      const blocks = Math.min(Number(readQuantity(asked, 'block count')), HISTORY_BLOCKS_MAX)
      const percentiles = readPercentiles(given)
      const last = knownBlock(chain, newest)
      const first = Math.max(0, last + 1 - blocks)
      const baseFeePerGas: string[] = []
      const gasUsedRatio: number[] = []
      const reward: JsonValue[] = []
      for (let number = first; number <= last; number++) {
        const read = () => feesOf(context, number, percentiles)
        const { baseFee, ratio, rewards } = await context.turns.run(() => whenLoaded(read))
        baseFeePerGas.push(quantity(baseFee))
        gasUsedRatio.push(ratio)
        reward.push(rewards)
      }
      return {
        oldestBlock: quantity(first),
        baseFeePerGas: [...baseFeePerGas, quantity(baseFeeOf(chain, last + 1))],
        gasUsedRatio,
        reward: percentiles.length === 0 ? undefined : reward,
      }
    },
  },
}
