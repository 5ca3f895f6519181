/**
 * Computes the idempotency keys of the rows of a payment list. A key depends only on the list's name, the row's
 * content, and its serial number or its position among equal rows. So a file gets the same keys even after the journal
 * is lost. Any change to these formulas would pay existing lists twice.
 * @module
 */
import type { Requests } from '../api/types.ts'
import { digestOf } from '../store/digest.ts'
import { comparable, isStableSerial } from '../store/list-rows.ts'
import { bareAsset } from '../store/request-identity.ts'

/**
 * The content of a payment list's row that goes into its idempotency key, besides the list's name and the row's serial
 * number.
 */
export interface RowContent {
  readonly request: Requests['pay']
  readonly units: bigint
}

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
