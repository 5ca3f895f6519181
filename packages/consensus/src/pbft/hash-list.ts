/**
 * The RLP list of transaction hashes in a proposal. All its items have one length, so they need no parser.
 * @module
 */
import { rangeToHex } from '@bcos-ts/common/internal'
import type { HashText, RlpList, Transaction } from '@bcos-ts/protocol'

const HASH_BYTES = 32
const ITEM_BYTES = 1 + HASH_BYTES
const ITEM_HEADER = 0x80 + HASH_BYTES
/** The most items that any RLP list may have. */
const COUNT_MAX = 1_048_576

/** The encoded hashes of these transactions: the content of the RLP list, without its header. */
export function hashItemsOf(transactions: readonly Transaction[]): Uint8Array {
  const items = new Uint8Array(ITEM_BYTES * transactions.length).fill(ITEM_HEADER)
  const view = new DataView(items.buffer)
  transactions.forEach((transaction, i) => transaction.writeHash(view, ITEM_BYTES * i + 1))
  return items
}

/** Reads the list of hashes at `index`, as bytes and as texts. Throws a RangeError if it contains anything else. */
export function readHashList(
  outer: RlpList,
  index: number,
): { readonly digests: Uint8Array; readonly texts: readonly HashText[] } {
  const { source } = outer
  const { payload, end } = outer.item(index)
  const count = (end - payload) / ITEM_BYTES
  if (!Number.isInteger(count)) throw new RangeError(`a hash does not have ${HASH_BYTES} bytes`)
  if (count > COUNT_MAX) throw new RangeError(`more than ${COUNT_MAX} hashes`)
  const digests = new Uint8Array(HASH_BYTES * count)
  const from = new DataView(source.buffer, source.byteOffset, source.length)
  const to = new DataView(digests.buffer)
  const texts: HashText[] = []
  for (let i = 0; i < count; i++) {
    const start = payload + ITEM_BYTES * i + 1
    if (source[start - 1] !== ITEM_HEADER)
      throw new RangeError(`item ${i} is not a hash of ${HASH_BYTES} bytes`)
    for (let at = 0; at < HASH_BYTES; at += 4)
      to.setInt32(HASH_BYTES * i + at, from.getInt32(start + at, true), true)
    texts.push(rangeToHex(source, start, start + HASH_BYTES))
  }
  return { digests, texts }
}
