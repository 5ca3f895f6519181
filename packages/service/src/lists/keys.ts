/**
 * The idempotency keys of rows. A key comes only from the name of the list, from what a row means, and from its serial number or
 * the count of equal rows. So a file has the same keys after a lost journal. Any change to this file would pay existing lists twice.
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

/** A spreadsheet drops the zeros before a number, an encoding drops accents, and people change the case and the width of letters. */
export const comparable = (reference = ''): string =>
  reference
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/ |[\u0300-\u036F]/g, '')
    .replace(/^0+(?=\d+$)/, '')

/** A short number may only count the rows of its file, and change when they are sorted. */
export const isLasting = (serial = ''): boolean => !/^\d{0,5}$/.test(serial)

export const isListRow = ({
  kind,
  key,
}: {
  readonly kind: string
  readonly key: string
}): boolean => (kind === 'pay' || kind === 'repayReceivable') && /^list-[\da-f]{40}-/.test(key)

/** The terms of a payment, with the receiver and the reference that its row had. */
export const listedTerms = (terms: Terms): Terms => ({
  ...terms,
  to: terms.list?.to ?? terms.to,
  reference: terms.list?.reference ?? terms.reference,
})

/** The digest in the key of a row. `batch` is the name of the list, or an empty text. */
export function contentOf(
  batch: string,
  { request, units }: RowContent,
  reference: string | undefined = request.reference,
): string {
  const { to, asset, account } = request
  return digestOf([batch, to, String(units), bareAsset(asset), comparable(reference), account])
}

export const contentIn = (key: string): string => key.split('-')[1] ?? ''

/** Gives out the keys of each content in their order, except for those that are taken. */
export function keyMaker(
  isTaken: (key: string) => boolean = () => false,
): (content: string, serial?: string) => string {
  const counts = new Map<string, number>()
  return (content, serial = '') => {
    if (isLasting(serial)) return `list-${content}-s${digestOf(serial).slice(0, 20)}`
    for (let count = (counts.get(content) ?? 0) + 1; ; count++) {
      const key = `list-${content}-${count}`
      counts.set(content, count)
      if (!isTaken(key)) return key
    }
  }
}
