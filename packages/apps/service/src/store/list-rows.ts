/**
 * Recognises and compares the stored operations that pay rows of payment lists.
 * @module
 */
import type { Terms } from '../api/types.ts'

/**
 * Normalises a payment's reference text, so that a row still matches after its file was saved again. Spreadsheets drop
 * leading zeros, encodings drop accents, and people change blanks and the case and width of letters.
 */
export const comparable = (reference = ''): string =>
  reference
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/ |[\u0300-\u036F]/g, '')
    .replace(/^0+(?=\d+$)/, '')

/**
 * Whether the serial number of a payment list's row identifies that row across files. An empty one, or one of up to
 * five digits, may be just a row counter, which changes when the rows are sorted.
 */
export const isStableSerial = (serial = ''): boolean => !/^\d{0,5}$/.test(serial)

export const isListRow = ({
  kind,
  key,
}: {
  readonly kind: string
  readonly key: string
}): boolean => (kind === 'pay' || kind === 'repayReceivable') && /^list-[\da-f]{40}-/.test(key)

/** Whether an operation pays a row of a payment list, and was stored without a batch. No request creates such a row. */
export const isUnbatchedRow = (operation: {
  readonly kind: string
  readonly key: string
  readonly terms: Terms
}): boolean =>
  operation.kind === 'pay' && operation.terms.list?.batchId === undefined && isListRow(operation)

/**
 * Returns the fields of a payment, with the receiver and the reference as they were written in its payment list. The
 * real ones can differ: a payment for an invoice goes to the invoice's owner, and gets its number in the reference.
 */
export const listedTerms = (terms: Terms): Terms => ({
  ...terms,
  to: terms.list?.to ?? terms.to,
  reference: terms.list?.reference ?? terms.reference,
})
