/**
 * How the journal stores its keys and values: as they are, or encrypted (protocol/key-files §5).
 * @module
 */
import { Buffer } from 'node:buffer'
import { fromUtf8, utf8 } from '@bcos-ts/common'
import type { MemberCipher } from '@bcos-ts/shell/internal/secrets'
import { fail } from '../errors.ts'

/**
 * Keys keep their order, so they are not encrypted as a whole. Each pattern finds a part that has an amount, a
 * number of an invoice or a row, or a digest that guesses would find. Add a pattern for each new key of that kind.
 * A range can cover all keys before such a part, or those with the same part.
 */
const SECRET_PART = new RegExp(
  [
    String.raw`(?<=^(?:repaid|invoice|batchSerial)/\d+/|^listed/\d+/(?:hint|paid)/)(?!~$).+`,
    String.raw`(?<=^(?:batchOfList|mention)/\d+/|^listed/\d+/(?:row|former)/)[^/]+(?=/)`,
    String.raw`(?<=^counter/\d+/confirmed/)[\w-]{43}$`,
  ].join('|'),
  's',
)
const MARK = '#'

export interface JournalForm {
  /** The stored form of a key, or of the bound of a range. */
  keyOf(key: string): string
  /** Whether only the value tells the original of this stored key. */
  isHidden(key: string): boolean
  seal(key: string, value: string): string
  /** Takes either form of the key. Throws `SERVICE_DAMAGED`. */
  open(key: string, stored: string): readonly [key: string, value: string]
}

export const PLAIN: JournalForm = {
  keyOf: (key) => key,
  isHidden: () => false,
  seal: (_, value) => value,
  open: (key, stored) => [key, stored],
}

/** A value contains its key, so it cannot stand in for another one. */
export function encryptedForm(cipher: MemberCipher, folder: string): JournalForm {
  const keyOf = (key: string): string =>
    key.replace(SECRET_PART, (part) => MARK + cipher.hide(part))
  return {
    keyOf,
    isHidden: (key) => key.includes(MARK),
    seal: (key, value) => Buffer.from(cipher.seal(key, utf8(value))).toString('base64'),
    open(key, stored) {
      const entry = cipher.open(Buffer.from(stored, 'base64'))
      const name = entry === undefined ? '' : fromUtf8(entry.name)
      return entry !== undefined && (name === key || keyOf(name) === key)
        ? [name, fromUtf8(entry.value)]
        : fail('SERVICE_DAMAGED', `the journal ${folder} has a damaged record`)
    },
  }
}
