/**
 * A *legacy payment* is a stored row of a payment list without `terms.list`. It does not name its list,
 * so only its idempotency key and its time show which list it belongs to. The key has no serial number.
 * @module
 */
import type { Terms } from '../../api/types.ts'
import { isListRow } from '../../store/list-rows.ts'
import { contentOf, type RowContent } from '../keys.ts'
import type { LegacyReading } from './reading.ts'

/** A row of a payment list, together with its reading by the legacy headers. */
export interface RowWithLegacy extends RowContent {
  readonly legacy: LegacyReading
}

/**
 * Whether this is a legacy payment: it has the idempotency key of a row of a payment list,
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
 * Computes the content digest in a row's idempotency key with the reference under the legacy headers. `batch` is
 * the name of the payment list.
 */
export const legacyContentOf = (batch: string, row: RowWithLegacy): string =>
  contentOf(batch, row, row.legacy.reference)
