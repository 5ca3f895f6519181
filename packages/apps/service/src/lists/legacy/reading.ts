/**
 * Reads the file of a payment list by the *legacy headers*, from which legacy payments (`keys.ts`)
 * were made. These headers are fewer, so they can lead to other columns for the receiver, the amount, the asset or the reference.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk/internal/text'
import type { Asset, Requests } from '../../api/types.ts'
import { readingsOf, requestMoney } from '../../chain/typed-amount.ts'
import { partyName } from '../../text.ts'
import { withoutUnits } from '../reading/words.ts'

/**
 * The legacy headers of a payment's reference. The idempotency keys of legacy payments contain that reference,
 * so the patterns must not change.
 */
export const LEGACY_REFERENCE_HEADERS: readonly [RegExp, RegExp] = [
  /^(?:(?:payment)?ref(?:erence)?|参考号?)$/,
  /^(?:memo|notes?|remarks?|purpose|description|comment|备注|附言|用途|摘要|说明)$/,
]

/** The legacy headers of the receiver, the amount and the asset, in this order. */
const MONEY_HEADERS = [
  /^(?:(?:receiver|recipient|payee|beneficiary|member)(?:name)?|(?:pay)?to|(?:收款|接收)(?:人|方|单位|机构|成员|行)(?:名称)?|成员)$/,
  /^(?:(?:payment)?amount|sum|value|(?:付款|支付|转账|交易)?金额|数额)$/,
  /^(?:asset|currency|ccy|token|资产(?:名称)?|币种|币别|货币)$/,
] as const

/**
 * The indexes of the columns that the legacy headers find in a payment list. An index is -1 if the file has no such
 * column.
 */
export interface LegacyColumns {
  readonly reference: number
  /**
   * The columns of receiver, amount and asset. Empty if the present headers find the
   * same three columns.
   */
  readonly money: readonly number[]
}

/** The texts under the legacy headers in one row of a payment list. */
export interface LegacyCells {
  readonly reference: string
  readonly money: readonly string[]
}

/**
 * What a legacy payment for one row of a payment list can be. The array is empty if the legacy headers find the
 * same receiver, amount and asset as the present ones.
 */
export interface LegacyReading {
  readonly reference: string
  /**
   * Each legacy payment that may exist for this row, in any asset of the group. The journal is searched for
   * these payments.
   */
  readonly inAnyAsset: readonly Pick<Requests['pay'], 'to' | 'amount' | 'reference'>[]
}

/**
 * Finds the columns that the legacy headers find in a payment list. `headers` have only letters and digits.
 * `present` are the indexes of the receiver, the amount and the asset by the present headers.
 */
export function legacyColumnsOf(
  headers: readonly string[],
  present: readonly number[],
): LegacyColumns {
  const indexOf = (pattern: RegExp): number => headers.findIndex((name) => pattern.test(name))
  const money = MONEY_HEADERS.map(indexOf)
  return {
    reference: LEGACY_REFERENCE_HEADERS.map(indexOf).find((at) => at >= 0) ?? -1,
    money: money.every((at, index) => at === present[index]) ? [] : money,
  }
}

export const legacyCellsOf = (columns: LegacyColumns, cells: readonly string[]): LegacyCells => ({
  reference: cells[columns.reference] ?? '',
  money: columns.money.map((index) => cells[index] ?? ''),
})

/** The receivers and assets of the group, as the reader of the file has looked them up. */
interface KnownNames {
  readonly receivers: ReadonlyMap<string, string>
  readonly samples: readonly Asset[]
}

/**
 * Reads one row of a payment list by the legacy headers. Its cells can mean one payment for each asset and each reading
 * of the amount, since "1,250" can be 1250 or 1.25.
 */
export function legacyReadingOf(
  { reference: typedReference, money: [name = '', typed = ''] }: LegacyCells,
  { receivers, samples }: KnownNames,
): LegacyReading {
  const reference = typedReference.replaceAll(/\s+/g, ' ')
  const to = receivers.get(partyName(name))
  if (to === undefined) return { reference, inAnyAsset: [] }
  const inAnyAsset = readingsOf(withoutUnits(typed).trim()).flatMap((number) =>
    samples.map((asset) => {
      const { amount } = requestMoney(parseAmount(number, asset.decimals) ?? 0n, asset)
      return { to, amount, reference }
    }),
  )
  return { reference, inAnyAsset }
}
