/**
 * How the journal stores its keys and values: as they are, or encrypted (protocol/key-files §5).
 * @module
 */
import { Buffer } from 'node:buffer'
import { fromUtf8, utf8 } from '@bcos-ts/common/internal'
import type { MemberCipher } from '@bcos-ts/shell/internal/secrets'
import { fail } from '../errors.ts'

/**
 * Finds the confidential part of a journal key: an amount, the number of an invoice or of a payment list's row, or a
 * digest that could be guessed. An encrypted journal hides only that part, because range queries need the rest in
 * order. So a range can cover all keys with the same prefix before that part, or all with the same part. Add a pattern
 * here for each new key of that kind.
 */
const SECRET_PART = new RegExp(
  [
    String.raw`(?<=^(?:repaid|invoice|batchSerial)/\d+/|^listed/\d+/(?:hint|paid)/)(?!~$).+`,
    String.raw`(?<=^(?:batchOfList|mention)/\d+/|^listed/\d+/row/)[^/]+(?=/)`,
    String.raw`(?<=^counter/\d+/confirmed/)[\w-]{43}$`,
  ].join('|'),
  's',
)
const MARK = '#'

export interface JournalForm {
  /** The stored form of a key, or of the bound of a range. */
  keyOf(key: string): string
  /** Whether part of this stored key is hidden. The original key can then only be read from the encrypted value. */
  isHidden(key: string): boolean
  seal(key: string, value: string): string
  /**
   * Decrypts a record, given its key in original or stored form. Throws `SERVICE_DAMAGED` if the value does not
   * decrypt, or belongs to another key.
   */
  open(key: string, stored: string): readonly [key: string, value: string]
}

export const PLAIN: JournalForm = {
  keyOf: (key) => key,
  isHidden: () => false,
  seal: (_, value) => value,
  open: (key, stored) => [key, stored],
}

/**
 * Returns the form of an encrypted journal. Each encrypted value includes its key, so that it cannot be swapped with the value of
 * another key.
 */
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
