import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { ChainIndex, IndexedTransfer, TransferFilter } from '@bcos-ts/protocol/internal/ports'
import { parseAmount } from '../contract/amounts.ts'

/** Decrypts amounts, in their order, such as `auditedAmounts` of `@bcos-ts/privacy` with a viewing key. */
export type AmountReader = (
  payments: readonly { readonly asset: string; readonly encryptedAmount: string }[],
) => readonly (bigint | undefined)[] | Promise<readonly (bigint | undefined)[]>

/**
 * Wraps a query of payments so that it fills in the hidden amounts that `read` can decrypt. The limits of a filter then apply to those
 * amounts too, and the node does not learn them. Amounts that stay hidden are still reported as a gap.
 */
export function withHiddenAmounts(
  query: ChainIndex['transfers'],
  read: AmountReader,
): ChainIndex['transfers'] {
  return async (filter = {}) => {
    const { gaps: given = [], ...page } = await query(filter)
    const asked = page.items.flatMap((item) => {
      const { asset = '', encryptedAmount } = item
      return encryptedAmount === undefined ? [] : [{ item, asset, encryptedAmount }]
    })
    const amounts = asked.length === 0 ? [] : await read(asked)
    const known = new Map(asked.map(({ item }, at) => [item, amounts[at]]))
    const items = page.items.flatMap((item): IndexedTransfer[] => {
      const amount = known.get(item)
      if (amount === undefined) return [item]
      const isWanted = isWithin(amount, item.token, filter)
      return isWanted ? [{ ...item, amount: String(amount), isAmountHidden: false }] : []
    })
    const isHidden = items.some(({ isAmountHidden }) => isAmountHidden === true)
    const gaps = given.filter(({ kind }) => isHidden || kind !== 'hidden-amounts')
    return { ...page, items, ...(gaps.length > 0 && { gaps }) }
  }
}

function isWithin(amount: bigint, token: string, filter: TransferFilter): boolean {
  const isOfToken = (text: string): boolean => token.endsWith(text.slice(-40).toLowerCase())
  const own = filter.limits?.filter((limit) => isOfToken(limit.token)) ?? []
  return (own.length > 0 ? own : [{ min: undefined, max: undefined }]).some(
    ({ min = filter.minAmount, max = filter.maxAmount }) =>
      amount >= BigInt(min ?? 0) && (max === undefined || amount <= BigInt(max)),
  )
}

/**
 * Applies the limits of an audit to hidden assets in whole units. The node cannot do that, because
 * all hidden assets have one address.
 */
export function withHiddenLimits(
  query: ChainIndex['transfers'],
  { min = '', max = '' }: { readonly min?: string | undefined; readonly max?: string | undefined },
  decimalsOf: (asset: string) => Promise<number | undefined>,
): ChainIndex['transfers'] {
  const isWanted = async ({ asset, amount, isAmountHidden }: IndexedTransfer): Promise<boolean> => {
    if (asset === undefined || isAmountHidden === true) return true
    const [units, decimals] = [BigInt(amount), await decimalsOf(asset)]
    if (decimals === undefined) return true
    const [low = 0n, high = units] = [
      parseAmount(min.trim(), decimals, 'up'),
      parseAmount(max.trim(), decimals, 'down'),
    ]
    return units >= low && units <= high
  }
  return async (filter = {}) => {
    if (filter.limits === undefined) return query(filter)
    const limits = filter.limits.map((one) =>
      one.token === `0x${HIDDEN_ASSET_ADDRESS}` ? { token: one.token } : one,
    )
    const page = await query({ ...filter, limits })
    const wanted = await Promise.all(page.items.map(isWanted))
    return { ...page, items: page.items.filter((_, at) => wanted[at]) }
  }
}
