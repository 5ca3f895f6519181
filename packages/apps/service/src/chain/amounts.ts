import { formatAmount, parseAmount } from '@bcos-ts/sdk/internal/text'
import { refuse } from '../errors.ts'

interface Unit {
  readonly name: string
  readonly decimals: number
  readonly isHidden: boolean
}

/** Converts a decimal amount into the asset's smallest unit. Throws `SERVICE_INVALID_REQUEST` rather than round it. */
export function unitsOf(amount: string, { name, decimals, isHidden }: Unit): bigint {
  const units = parseAmount(amount, decimals)
  if (units === undefined || units !== parseAmount(amount, decimals, 'up'))
    refuse('tooManyDecimals', { asset: name, decimals, amount })
  if (units >= 2n ** (isHidden ? 64n : 256n)) refuse('amountTooLarge', { amount, asset: name })
  return units
}

/**
 * Formats an amount that is given in smallest units. An asset with up to four decimals shows them all, as people write money. With
 * more decimals, trailing zeros are left out.
 */
export function amountText(units: bigint | string, { decimals }: Pick<Unit, 'decimals'>): string {
  const [whole = '', fraction = ''] = formatAmount(units, decimals).split('.')
  const digits = fraction.padEnd(decimals > 4 ? 0 : decimals, '0')
  return digits === '' ? whole : `${whole}.${digits}`
}

/** Formats money for a sentence, as in `47,318,642.57 cny`. */
export function moneyText(amount: string | undefined, asset: string | undefined): string {
  if (amount === undefined) return `a hidden amount of ${asset}`
  return `${amount.replace(/^\d+/, (whole) => whole.replaceAll(/\B(?=(?:\d{3})+$)/g, ','))} ${asset}`
}
