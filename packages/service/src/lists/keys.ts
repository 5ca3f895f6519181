/**
 * The idempotency keys of rows. A key depends only on the list name, the content of the row, and its serial number or its position
 * among equal rows. So a file gets the same keys even after the journal is lost. Any change to these formulas would pay existing
 * lists twice.
 * @module
 */
import type { Requests, Terms } from '../api/types.ts'
import { digestOf } from '../digest.ts'
import { bareAsset } from '../operations/request-identity.ts'

/** What the key of a row depends on, besides its list and its serial number. */
export interface RowContent {
  readonly request: Requests['pay']
  readonly units: bigint
}

/**
 * Normalises a reference for comparison. Spreadsheets drop leading zeros, encodings drop accents, and people change blanks and the
 * case and width of letters.
 */
export const comparable = (reference = ''): string =>
  reference
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/ |[\u0300-\u036F]/g, '')
    .replace(/^0+(?=\d+$)/, '')

/**
 * Whether a serial number identifies its row across files. An empty one, or one of up to five digits, may only count the rows, and
 * change when they are sorted.
 */
export const isStableSerial = (serial = ''): boolean => !/^\d{0,5}$/.test(serial)

export const isListRow = ({
  kind,
  key,
}: {
  readonly kind: string
  readonly key: string
}): boolean => (kind === 'pay' || kind === 'repayReceivable') && /^list-[\da-f]{40}-/.test(key)

/** Returns the terms of a payment with the receiver and the reference that its row had in the file. An invoice can have changed both. */
export const listedTerms = (terms: Terms): Terms => ({
  ...terms,
  to: terms.list?.to ?? terms.to,
  reference: terms.list?.reference ?? terms.reference,
})

/** Computes the content digest in the idempotency key of a row. `batch` is the name of the list, or an empty text. */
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
 * Returns a function that gives each row its idempotency key. A row with a stable serial number gets a key from that number. Other
 * equal rows are numbered in order, skipping the keys that are taken.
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
