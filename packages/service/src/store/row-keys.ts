/**
 * Computes the idempotency keys of the rows of a payment list. A key depends only on the list's name, the row's
 * content, and its serial number or its position among equal rows. So a file gets the same keys even after the journal
 * is lost. Any change to these formulas would pay existing lists twice.
 * @module
 */
import type { Requests, Terms } from '../api/types.ts'
import { digestOf } from './digest.ts'
import { bareAsset } from './request-identity.ts'

/**
 * The content of a payment list's row that goes into its idempotency key, besides the list's name and the row's serial
 * number.
 */
export interface RowContent {
  readonly request: Requests['pay']
  readonly units: bigint
}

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

/**
 * Computes the digest of a row's content that is part of its idempotency key. `batch` is the name of the payment list,
 * or an empty text.
 */
export function contentOf(
  batch: string,
  { request, units }: RowContent,
  reference: string | undefined = request.reference,
): string {
  const { to, asset, account } = request
  return digestOf([batch, to, String(units), bareAsset(asset), comparable(reference), account])
}

export const contentIn = (key: string): string => key.split('-')[1] ?? ''

/**
 * Returns a function that gives each row of a payment list its idempotency key. A row with a unique serial number gets
 * a key from that number. Other rows with equal content are numbered 1, 2, 3 and so on, skipping the keys for which
 * `isTaken` is true.
 */
export function keyMaker(
  isTaken: (key: string) => boolean = () => false,
): (content: string, serial?: string) => string {
  const counts = new Map<string, number>()
  return (content, serial = '') => {
    if (isStableSerial(serial)) return `list-${content}-s${digestOf(serial).slice(0, 20)}`
    for (let count = (counts.get(content) ?? 0) + 1; ; count++) {
      const key = `list-${content}-${count}`
      counts.set(content, count)
      if (!isTaken(key)) return key
    }
  }
}
