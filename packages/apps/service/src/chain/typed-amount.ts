/**
 * Parses amounts as people type them and as spreadsheets save them. An ambiguous amount is refused, and nothing is rounded.
 * @module
 */
import { halfWidth, messageOf } from '@bcos-ts/common/internal'
import { UsageError } from '@bcos-ts/shell/internal/client'
import type { Asset } from '../api/types.ts'
import { refuse } from '../errors.ts'
import { safe } from '../text.ts'
import { amountText } from './amounts.ts'

type Unit = Pick<Asset, 'name' | 'decimals' | 'isHidden'>

/** The character between the whole part of a number and its decimals. */
export type DecimalMark = '.' | ','

/** Signs of a currency, and the names of the assets that they can stand for. */
const CURRENCIES: readonly (readonly [sign: RegExp, asset: RegExp])[] = [
  [/^(?:cn¥|元|圆|cny|rmb|yuan|renminbi|人民币元?)$/, /cn[yh]|rmb|yuan|人民币|^元$/],
  [/^¥$/, /cn[yh]|rmb|yuan|人民币|^元$|jpy|yen|日元/],
  [/^(?:us\$|usd|us dollars?|美元|美金)$/, /usd|美元/],
  [/^(?:hk\$|hkd|港元|港币)$/, /hkd|港元|港币/],
  [/^(?:\$|dollars?)$/, /usd|hkd|sgd|aud|cad|dollar|美元|港元|港币/],
  [/^(?:€|eur|euros?|欧元)$/, /eur|欧元/],
  [/^(?:£|gbp|pounds|sterling|英镑)$/, /gbp|英镑/],
]

const NUMBER_FORMS: Readonly<Record<DecimalMark, RegExp>> = {
  '.': /^(\d*|[1-9]\d{0,2}([, '])\d{3}(?:\2\d{3})*)(?:\.(\d+))?$/,
  ',': /^(\d*|[1-9]\d{0,2}([. '])\d{3}(?:\2\d{3})*)(?:,(\d+))?$/,
}

/**
 * Matches numbers such as 1.234, whose separator can be a decimal mark or a thousands separator. A comma before four
 * digits is ambiguous too, because Chinese groups digits in fours.
 */
const AMBIGUOUS = /^(?:[1-9]\d{0,2}\.\d{3}|0*[1-9]\d*,\d{3,4})$/

const narrow = (text: string): string =>
  halfWidth(text).replaceAll(/\s+/g, ' ').replaceAll('’', "'").trim()

/** Whether a currency sign or a unit, such as `¥` or `元`, can mean this asset. */
export function isSignOf(text: string, { name }: Pick<Unit, 'name'>): boolean {
  const [sign, asset] = [narrow(text).toLowerCase(), name.toLowerCase().replace(/^.*\//, '')]
  return (
    sign === asset || CURRENCIES.some(([signs, assets]) => signs.test(sign) && assets.test(asset))
  )
}

/**
 * Returns the asset names, such as `cny` and `rmb`, that a currency word such as `人民币` can stand for. Empty for an
 * ambiguous one such as `$`.
 */
export const codesOf = (word: string): readonly string[] =>
  /^(?:[$¥]|dollars?)$/i.test(word)
    ? []
    : ['cny', 'rmb', 'usd', 'hkd', 'eur', 'gbp'].filter((name) => isSignOf(word, { name }))

/** Returns the values that a number can have with either decimal mark, without needless zeros. */
export function readingsOf(number: string): readonly string[] {
  return Object.values(NUMBER_FORMS).flatMap((form) => {
    const [, whole, , decimals = ''] = form.exec(narrow(number)) ?? []
    return whole === undefined
      ? []
      : `${BigInt(whole.replaceAll(/\D/g, ''))}.${decimals}`.replace(/\.?0*$/, '')
  })
}

/** As {@link parsedUnits}, for the argument `place` of a command. Throws `CLI_USAGE`. */
export function typedUnits(typed: string, unit: Unit, place: string, mark?: DecimalMark): bigint {
  try {
    return parsedUnits(typed, unit, mark)
  } catch (error) {
    throw new UsageError(place, safe(messageOf(error)))
  }
}

/** Parses a typed amount into the smallest unit of its asset. Refuses one that is malformed, ambiguous or out of range. */
export function parsedUnits(typed: string, unit: Unit, mark?: DecimalMark): bigint {
  const [cell, asset] = [typed.trim(), unit.name]
  const number = numberIn(cell, unit)
  if (mark === undefined && AMBIGUOUS.test(number))
    refuse('ambiguousTypedAmount', {
      cell,
      whole: number.replace(/\D/, ''),
      fraction: `${number.replace(',', '.')}0`,
    })
  const [, whole, , decimals = ''] =
    (mark === undefined ? (['.', ','] as const) : [mark])
      .map((one) => NUMBER_FORMS[one].exec(number))
      .find((found) => found !== null) ?? []
  if (whole === undefined) return refuse('misplacedSeparators', { cell })
  const fraction = decimals.replace(/0+$/, '')
  if (fraction.length > unit.decimals)
    refuse('manyTypedDecimals', { cell, asset, decimals: unit.decimals })
  const units = BigInt(whole.replaceAll(/\D/g, '') + fraction.padEnd(unit.decimals, '0'))
  if (units === 0n) refuse('zeroTypedAmount', { cell })
  if (units >= (unit.isHidden ? 2n ** 64n : 10n ** 60n)) refuse('hugeTypedAmount', { cell, asset })
  return units
}

/**
 * Returns the fields `amount` and `asset` for a request. The asset is given by its id, because its name can change over
 * time and between folders, and a repeated request must be identical to match its idempotency key.
 */
export const requestMoney = (
  units: bigint,
  asset: Asset,
): { readonly amount: string; readonly asset: string } => ({
  amount: amountText(units, asset),
  asset: asset.token ?? asset.assetId ?? asset.name,
})

/** Returns the digits and separators of a typed amount, and refuses a currency sign that does not fit the asset. */
function numberIn(cell: string, unit: Unit): string {
  const text = narrow(cell)
  if (/\de[+-]?\d/i.test(text)) refuse('amountWithExponent', { cell })
  const [, before = '', number, after = ''] =
    /^'?\+?([^\d.,]*)([.,]?\d(?:[\d.,' ]*\d)?)(\D*)$/.exec(text) ?? []
  if (number === undefined) return refuse('amountWithoutNumber', { cell })
  for (const sign of [before.trim(), after.trim()]) {
    if (sign === '' || isSignOf(sign, unit)) continue
    if (/[-−–()]/.test(sign)) refuse('negativeTypedAmount', { cell })
    refuse('otherCurrencySign', { cell, sign, asset: unit.name })
  }
  return number
}
