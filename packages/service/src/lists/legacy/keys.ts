/**
 * The idempotency keys that release 0.2.0 gives the rows of a payment list. A *legacy payment* is a row that release
 * 0.2.0 has paid. Such a payment does not name its list, so only its key and its time show which list it belongs to.
 * @module
 */
import type { Terms } from '../../api/types.ts'
import { contentOf, isListRow, type RowContent } from '../keys.ts'
import type { LegacyReading } from './reading.ts'

/**
 * The list id under which the journal indexes all rows that release 0.2.0 has paid, because those name no payment list.
 * It is part of stored keys, so it must not change.
 */
export const LEGACY_LIST = 'former'

/** A row of a payment list, together with how release 0.2.0 would read it. */
export interface RowWithLegacy extends RowContent {
  readonly legacy: LegacyReading
}

/**
 * Whether release 0.2.0 has made this payment for a row of a payment list: it has the idempotency key of such a row,
 * but does not name a list.
 */
export const isLegacyPayment = ({
  key,
  terms,
}: {
  readonly key: string
  readonly terms: Terms
}): boolean => terms.list === undefined && isListRow({ kind: 'pay', key })

/**
 * Computes the content digest in a row's idempotency key with the reference that release 0.2.0 would read. `batch` is
 * the name of the payment list.
 */
export const legacyContentOf = (batch: string, row: RowWithLegacy): string =>
  contentOf(batch, row, row.legacy.reference)

/**
 * Returns the content digests of all idempotency keys that release 0.2.0 might give this row in payment lists with
 * these names. The service stores them with the payment and refuses those keys later, so that a 0.2.0 command cannot
 * pay the row again. `undefined` if 0.2.0 would use `key` itself, and so find the payment anyway.
 */
export function legacyContentsOf(
  batches: readonly string[],
  row: RowWithLegacy,
  key: string,
): readonly string[] | undefined {
  const readings = row.legacy.inChosenAsset.map(({ request, units }) => ({
    request: { ...row.request, ...request },
    units,
  }))
  const contents = [...new Set(batches)].flatMap((batch) =>
    [row, ...readings].map((one) => contentOf(batch, one, row.legacy.reference)),
  )
  const isFound = contents.every((content) => key.replace(/\d+$/, '') === `list-${content}-`)
  return isFound ? undefined : [...new Set(contents)]
}
