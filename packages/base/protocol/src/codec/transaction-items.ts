import type { SuiteName } from '@bcos-ts/common/crypto'
/**
 * Checks the encoding of a 2.x transaction, and finds its items (protocol/transactions §1).
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { InvalidRlpError, InvalidTransactionError } from '../errors.ts'
import {
  LIST_OFFSET,
  numberIn,
  payloadOfItem,
  RlpCursor,
  SHORT_MAX,
  STRING_OFFSET,
} from './rlp-cursor.ts'
import { enterList } from './rlp.ts'

const FIELD_NAMES = [
  'nonce',
  'gasPrice',
  'gas',
  'blockLimit',
  'to',
  'value',
  'data',
  'chainId',
  'groupId',
  'extraData',
  'signature',
  'signature',
  'signature',
] as const

const SIGNED_ITEMS = 13
/** Additional items are ignored, as in C++ nodes, up to this limit. */
const ITEMS_MAX = 64
export const ADDRESS_BYTES = 20
export const INTEGER_BYTES = 32
export const PUBLIC_KEY_BYTES = 64
const UNUSUAL = -1

export const Field = {
  nonce: 0,
  gasPrice: 1,
  gas: 2,
  blockLimit: 3,
  to: 4,
  value: 5,
  data: 6,
  chainId: 7,
  groupId: 8,
  extraData: 9,
  /** `v`, or the public key. */
  head: 10,
  r: 11,
  s: 12,
} as const

const cursor = new RlpCursor()
/** A bit for each field that can be longer than an integer. */
const BYTE_FIELDS = (1 << Field.data) | (1 << Field.extraData) | (1 << Field.head)
/** Where the items of the last checked transaction start. */
export const starts: Int32Array = new Int32Array(ITEMS_MAX)

/** Returns whether the encoding is canonical. Throws `PROTOCOL_INVALID_TRANSACTION`. */
export function checkItems(raw: Uint8Array, suite: SuiteName): boolean {
  return isPlainlyCanonical(raw, suite) || checkEachItem(raw, suite)
}

/** Accepts nearly all transactions in one short loop. {@link checkEachItem} decides about the others. */
function isPlainlyCanonical(raw: Uint8Array, suite: SuiteName): boolean {
  const { length } = raw
  if (length <= SHORT_MAX || raw[0]! < LIST_OFFSET || endOfLong(raw, 0) !== length) return false
  let at = payloadOfItem(raw, 0)
  for (let field = 0; field < SIGNED_ITEMS; field++) {
    // The shortest signatures are left out, so that two bytes of each item can be read.
    if (at === UNUSUAL || at + 1 >= length) return false
    starts[field] = at
    at = endOfField(raw, at, field)
  }
  return at === length && hasUsualHead(raw, suite)
}

function hasUsualHead(raw: Uint8Array, suite: SuiteName): boolean {
  const at = starts[Field.head]!
  const length = starts[Field.r]! - payloadOfItem(raw, at)
  return suite === 'standard' ? length === 1 && raw[at] !== 0 : length === PUBLIC_KEY_BYTES
}

function endOfField(raw: Uint8Array, at: number, field: number): number {
  const length = raw[at]! - STRING_OFFSET
  if (length === 0) return at + 1
  if (field === Field.to) return length === ADDRESS_BYTES ? at + 1 + length : UNUSUAL
  if (length < 0) return raw[at] === 0 ? UNUSUAL : at + 1
  if (length === 1) return raw[at + 1]! < STRING_OFFSET ? UNUSUAL : at + 2
  if (((1 << field) & BYTE_FIELDS) === 0)
    return length > INTEGER_BYTES || raw[at + 1] === 0 ? UNUSUAL : at + 1 + length
  if (length <= SHORT_MAX) return at + 1 + length
  return raw[at]! < LIST_OFFSET ? endOfLong(raw, at) : UNUSUAL
}

/** Of an item with a length of one or two bytes. */
function endOfLong(raw: Uint8Array, at: number): number {
  const payload = payloadOfItem(raw, at)
  if (payload > at + 3 || payload > raw.length || raw[at + 1] === 0) return UNUSUAL
  const length = numberIn(raw, at + 1, payload)
  return length > SHORT_MAX ? payload + length : UNUSUAL
}

function checkEachItem(raw: Uint8Array, suite: SuiteName): boolean {
  let count = 0
  let isCanonical = true
  let flaw: { readonly field: number; readonly reason: string } | undefined
  try {
    enterList(cursor, raw)
    for (; !cursor.isAtEnd; count++) {
      if (count === ITEMS_MAX) throw new InvalidRlpError(`more than ${ITEMS_MAX} items`, cursor.end)
      cursor.next()
      starts[count] = cursor.start
      const reason = count < SIGNED_ITEMS ? flawOf(count, raw, suite) : undefined
      if (reason !== undefined) flaw ??= { field: count, reason }
      isCanonical &&= isUsualForm(count, suite)
    }
  } catch (error) {
    throw new InvalidTransactionError('rlp', messageOf(error), error)
  }
  if (count < SIGNED_ITEMS) flaw = { field: count, reason: `item ${count} is missing` }
  if (flaw !== undefined) {
    throw new InvalidTransactionError(FIELD_NAMES[flaw.field] ?? '?', flaw.reason)
  }
  return isCanonical && count === SIGNED_ITEMS
}

/** Whether the current item, if valid, has a canonical encoding. */
function isUsualForm(field: number, suite: SuiteName): boolean {
  if (field === Field.to) return !cursor.isList
  const headBytes = suite === 'standard' ? 1 : PUBLIC_KEY_BYTES
  return field !== Field.head || cursor.end - cursor.payload === headBytes
}

/** What is invalid in the current item, if anything. */
function flawOf(field: number, raw: Uint8Array, suite: SuiteName): string | undefined {
  const { payload, end, isList } = cursor
  const length = end - payload
  // Both `80` and `c0` mean a creation (protocol/transactions §1).
  if (field === Field.to && length === 0) return undefined
  if (isList) return 'expected bytes, found a list'
  if (field === Field.to) {
    return length === ADDRESS_BYTES ? undefined : `${length} bytes instead of ${ADDRESS_BYTES}`
  }
  if (field === Field.data || field === Field.extraData) return undefined
  if (field === Field.head && suite === 'guomi') {
    return length <= PUBLIC_KEY_BYTES
      ? undefined
      : `a public key of more than ${PUBLIC_KEY_BYTES} bytes`
  }
  if (length > 0 && raw[payload] === 0) return 'an integer with a leading zero byte'
  const bytesMax = field === Field.head ? 1 : INTEGER_BYTES
  return length <= bytesMax ? undefined : `an integer of more than ${bytesMax} bytes`
}
