/**
 * Works out how release 0.2.0 would read the file of a payment list. That release knew fewer headers, so it may have
 * taken the receiver, the amount, the asset or the reference of a row from other columns. Its payments can only be
 * found by reading the file as it did.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk/internal/text'
import type { Asset, Requests } from '../../api/types.ts'
import { readingsOf, requestMoney } from '../../business/typed-amount.ts'
import { partyName } from '../../text.ts'
import type { RowContent } from '../keys.ts'
import { withoutUnits } from '../reading/words.ts'

/**
 * The column headers from which release 0.2.0 read a payment's reference. Its idempotency keys contain that reference,
 * so the patterns must not change.
 */
export const LEGACY_REFERENCE_HEADERS: readonly [RegExp, RegExp] = [
  /^(?:(?:payment)?ref(?:erence)?|参考号?)$/,
  /^(?:memo|notes?|remarks?|purpose|description|comment|备注|附言|用途|摘要|说明)$/,
]

/** The column headers from which release 0.2.0 read the receiver, the amount and the asset, in this order. */
const MONEY_HEADERS = [
  /^(?:(?:receiver|recipient|payee|beneficiary|member)(?:name)?|(?:pay)?to|(?:收款|接收)(?:人|方|单位|机构|成员|行)(?:名称)?|成员)$/,
  /^(?:(?:payment)?amount|sum|value|(?:付款|支付|转账|交易)?金额|数额)$/,
  /^(?:asset|currency|ccy|token|资产(?:名称)?|币种|币别|货币)$/,
] as const

/**
 * The indexes of the columns that release 0.2.0 would read from a payment list. An index is -1 if the file has no such
 * column.
 */
export interface LegacyColumns {
  readonly reference: number
  /**
   * The columns from which release 0.2.0 would read receiver, amount and asset. Empty if the present release reads the
   * same three columns.
   */
  readonly money: readonly number[]
}

/** The texts that release 0.2.0 would read from one row of a payment list. */
export interface LegacyCells {
  readonly reference: string
  readonly money: readonly string[]
}

/**
 * What release 0.2.0 would have paid for one row of a payment list. Both arrays are empty if it read the same receiver,
 * amount and asset as the present release.
 */
export interface LegacyReading {
  readonly reference: string
  /**
   * Each payment that release 0.2.0 may have made for this row, in any asset of the group. The journal is searched for
   * these payments.
   */
  readonly inAnyAsset: readonly Pick<Requests['pay'], 'to' | 'amount' | 'reference'>[]
  /**
   * The payments that release 0.2.0 may have made for the row, in the asset that it would choose. Its idempotency keys
   * are computed from these.
   */
  readonly inChosenAsset: readonly RowContent[]
}

/**
 * Finds the columns that release 0.2.0 would read from a payment list. `headers` have only letters and digits.
 * `present` are the indexes of the receiver, the amount and the asset as the present release reads them.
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

/**
 * Returns the name of the asset in which release 0.2.0 would pay a row. Empty if that release read the same columns as
 * the present one.
 */
export const legacyAssetOf = ({ money }: LegacyCells, defaultAsset = ''): string =>
  money.length === 0 ? '' : (money[2] || defaultAsset).normalize('NFKC')

/** The receivers and assets of the group, as the reader of the file has looked them up. */
interface KnownNames {
  readonly receivers: ReadonlyMap<string, string>
  readonly assets: ReadonlyMap<string, Asset | string>
  readonly samples: readonly Asset[]
}

/** Reads one row of a payment list as release 0.2.0 would. `defaultAsset` is the value of `--asset`. */
export function legacyReadingOf(
  cells: LegacyCells,
  known: KnownNames,
  defaultAsset: string | undefined,
): LegacyReading {
  const reference = cells.reference.replaceAll(/\s+/g, ' ')
  const chosen = known.assets.get(legacyAssetOf(cells, defaultAsset))
  return {
    reference,
    inAnyAsset: possiblePayments(cells, known, known.samples).map(
      ({ request: { to, amount } }) => ({ to, amount, reference }),
    ),
    inChosenAsset: possiblePayments(cells, known, typeof chosen === 'object' ? [chosen] : []),
  }
}

/**
 * Returns every payment that a row's cells could mean: one for each of `assets` and each reading of the amount, since
 * "1,250" can be 1250 or 1.25.
 */
function possiblePayments(
  { money: [name = '', typed = ''] }: LegacyCells,
  { receivers }: KnownNames,
  assets: readonly Asset[],
): readonly RowContent[] {
  const to = receivers.get(partyName(name))
  if (to === undefined) return []
  return readingsOf(withoutUnits(typed).trim()).flatMap((number) =>
    assets.map((asset) => {
      const units = parseAmount(number, asset.decimals) ?? 0n
      return { request: { to, ...requestMoney(units, asset) }, units }
    }),
  )
}
