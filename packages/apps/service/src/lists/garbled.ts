/**
 * Recognises a row that was read in a wrong encoding. Korean text in EUC-KR is also valid GBK, so one file can give rows
 * with other texts, which have other idempotency keys.
 * @module
 */
import { groupBy, utf8 } from '@bcos-ts/common/internal'
import { TextDecoder } from '@exodus/bytes/encoding.js'
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js'
import { windows1252fromString } from '@exodus/bytes/single-byte.js'
import { type Entry, type Traits, traitsOf } from './entries.ts'
import { type ListedPayment, withTexts } from './reading/payments.ts'

type Row = ListedPayment & Traits

/** What identifies a row, as it is read in one encoding. */
export type RowReading = Pick<Row, 'request' | 'units' | 'debt' | 'serial' | 'details'>

const MULTIBYTE = ['gb18030', 'big5', 'euc-kr', 'shift_jis']
const ENCODERS = [
  utf8,
  windows1252fromString,
  ...MULTIBYTE.map((name) => createMultibyteEncoder(name)),
]
const DECODERS = ['utf-8', 'windows-1252', ...MULTIBYTE].map((name) => new TextDecoder(name))

/** The bytes of a text in each encoding that has its characters. None for ASCII, which every encoding reads alike. */
function bytesOf(text = ''): readonly Uint8Array[] {
  if (!/\P{ASCII}/u.test(text)) return []
  return ENCODERS.flatMap((encode) => {
    try {
      return [encode(text)]
    } catch {
      return []
    }
  })
}

/** What the bytes of a row give in other encodings. */
export function otherReadingsOf(row: ListedPayment): readonly RowReading[] {
  const { texts } = row
  const own = [texts.reference, texts.serial, ...texts.details].join('\0')
  const all = bytesOf(own).flatMap((bytes) => DECODERS.map((decoder) => decoder.decode(bytes)))
  return [...new Set(all)]
    .filter((text) => text !== own && !text.includes('\uFFFD'))
    .map((text) => {
      const [reference = '', serial = '', ...details] = text.split('\0')
      const read = withTexts(row, { reference, serial, details })
      const { debt } = traitsOf({ ...read.request, asset: row.asset.name })
      return Object.assign(read, { units: row.units, debt })
    })
}

const indexOf = (entries: readonly Entry[]): ReadonlyMap<string, Entry> =>
  new Map(
    entries.flatMap((entry) => bytesOf(entry.terms.reference).map((one) => [one.toHex(), entry])),
  )

/**
 * Returns a function that finds, among `entries`, a payment with the receiver and the amount of a row, and with a
 * different reference that has the same bytes in another encoding.
 */
export function garbledPaymentFinder(entries: readonly Entry[]): (row: Row) => Entry | undefined {
  const byMoney = groupBy(entries, ({ money }) => money)
  const byBytes = new Map<string, ReadonlyMap<string, Entry>>()
  return ({ money, request: { reference } }) => {
    const known = byBytes.getOrInsertComputed(money, () => indexOf(byMoney.get(money) ?? []))
    if (known.size === 0) return undefined
    return bytesOf(reference)
      .map((one) => known.get(one.toHex()))
      .find((entry) => entry !== undefined && entry.terms.reference !== reference)
  }
}
