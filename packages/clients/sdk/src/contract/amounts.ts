/**
 * Amounts of tokens as people write them.
 * @module
 */
import {
  halfWidth,
  integerArgument,
  integerOf,
  InvalidArgumentError,
  textArgument,
} from '@bcos-ts/common/internal'

const AMOUNT = /^(\d{1,78}|[1-9]\d{0,2}(?:[, ]\d{3}){1,25})(?:\.(\d{1,78}))?$/

/** An amount in the smallest unit as whole tokens, without rounding: `1500000` with 6 decimals is `1.5`. */
export function formatAmount(amount: bigint | string, decimals: number): string {
  decimals = integerArgument(decimals, 'decimals')
  const text = integerOf(amount)?.toString()
  if (text === undefined)
    throw new InvalidArgumentError('amount', 'must be an integer in the smallest unit')
  if (text.startsWith('-')) return `-${formatAmount(text.slice(1), decimals)}`
  const digits = text.padStart(decimals + 1, '0')
  const point = digits.length - decimals
  const fraction = digits.slice(point).replace(/0+$/, '')
  return fraction === '' ? digits.slice(0, point) : `${digits.slice(0, point)}.${fraction}`
}

/**
 * Whole tokens, such as `1,000.50`, in the smallest unit; `undefined` for other text. Further digits are rounded down, or
 * up for a lower limit.
 */
export function parseAmount(
  text: string,
  decimals: number,
  rounding: 'down' | 'up' = 'down',
): bigint | undefined {
  textArgument(text, 'text')
  decimals = integerArgument(decimals, 'decimals')
  const [, whole, fraction = ''] =
    AMOUNT.exec(
      halfWidth(text)
        .replaceAll(/\p{Zs}/gu, ' ')
        .trim(),
    ) ?? []
  if (whole === undefined) return undefined
  const amount = BigInt(
    whole.replaceAll(/\D/g, '') + fraction.slice(0, decimals).padEnd(decimals, '0'),
  )
  return rounding === 'up' && /[1-9]/.test(fraction.slice(decimals)) ? amount + 1n : amount
}
