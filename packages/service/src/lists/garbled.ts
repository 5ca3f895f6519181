/**
 * Recognises a reference that was read in a wrong encoding. Korean text in EUC-KR is also valid GBK, so one file can give
 * rows with other references, which have other idempotency keys.
 * @module
 */
import { groupBy, utf8 } from '@bcos-ts/common/internal'
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js'
import { windows1252fromString } from '@exodus/bytes/single-byte.js'
import type { Entry } from './entries.ts'
import type { Row } from './listed-file.ts'

const ENCODERS = [
  utf8,
  windows1252fromString,
  ...['gb18030', 'big5', 'euc-kr', 'shift_jis'].map((name) => createMultibyteEncoder(name)),
]

/** The bytes of a text in each encoding that has its characters. None for ASCII, which every encoding reads alike. */
function bytesOf(text = ''): readonly string[] {
  if (!/\P{ASCII}/u.test(text)) return []
  return ENCODERS.flatMap((encode) => {
    try {
      return encode(text).toHex()
    } catch {
      return []
    }
  })
}

/**
 * Returns a function that finds, among `entries`, a payment with the receiver and the amount of a row, and with a
 * different reference that has the same bytes in another encoding.
 */
export function garbledPaymentFinder(entries: readonly Entry[]): (row: Row) => Entry | undefined {
  const byMoney = groupBy(entries, ({ money }) => money)
  const byBytes = new Map<string, ReadonlyMap<string, Entry>>()
  const indexOf = (same: readonly Entry[]): ReadonlyMap<string, Entry> =>
    new Map(same.flatMap((entry) => bytesOf(entry.terms.reference).map((one) => [one, entry])))
  return ({ money, request: { reference } }) => {
    const known = byBytes.getOrInsertComputed(money, () => indexOf(byMoney.get(money) ?? []))
    if (known.size === 0) return undefined
    return bytesOf(reference)
      .map((one) => known.get(one))
      .find((entry) => entry !== undefined && entry.terms.reference !== reference)
  }
}
