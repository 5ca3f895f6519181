/**
 * The idempotency keys that release 0.2.0 gives the rows of a list. A *legacy payment* is a row that this release has paid.
 * Such a payment does not name its list, so only its key and its time show which list it belongs to.
 * @module
 */
import type { Terms } from '../../api/types.ts'
import { contentOf, isListRow, type RowContent } from '../keys.ts'
import type { LegacyReading } from './reading.ts'

/** The id under which the index of lists keeps all legacy payments. The text is part of keys in the journal. */
export const LEGACY_LIST = 'former'

/** A row of a file, together with how 0.2.0 would read it. */
export interface RowWithLegacy extends RowContent {
  readonly legacy: LegacyReading
}

/** Whether 0.2.0 has made this payment for a row of a list: it has the key of a row, but does not name a list. */
export const isLegacyPayment = ({
  key,
  terms,
}: {
  readonly key: string
  readonly terms: Terms
}): boolean => terms.list === undefined && isListRow({ kind: 'pay', key })

/** The digest in the key of a row, computed with the reference that 0.2.0 would read. `batch` is the name of the list. */
export const legacyContentOf = (batch: string, row: RowWithLegacy): string =>
  contentOf(batch, row, row.legacy.reference)

/**
 * The digests in all keys that 0.2.0 might give a row in lists with these names. The service stores them with the payment, and
 * refuses such a key later, so that 0.2.0 cannot pay the row again. `undefined` if 0.2.0 would find the payment under `key` anyway.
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
