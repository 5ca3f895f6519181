/**
 * Decodes blocks of peers. Their content is untrusted, so lengths are limited before anything is allocated.
 * @module
 */
import { equalBytes, isBcosError, toHex } from '@bcos-ts/common'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import {
  type CryptoSuite,
  type DecodedBlock,
  decodeHeader,
  decodeList,
  decodeSignatures,
  type HashText,
  InvalidBlockError,
  type RlpList,
  splitTransactionList,
} from '@bcos-ts/protocol/internal'
import type { SuccessorClaim } from '@bcos-ts/protocol/internal/ports'

const BLOCK_ITEMS = 5
const HEADER_ITEMS = 13
const NUMBER_ITEM = 6
/** Size limits for a block's header and signature list, enough for thousands of sealers. */
const HEADER_BYTES_MAX = 262_144
const SIGNATURES_BYTES_MAX = 524_288

/** Number and header hash of an encoded block. Throws `PROTOCOL_INVALID_RLP` or `PROTOCOL_INVALID_BLOCK`. */
export function pointOfBlock(
  bytes: Uint8Array,
  { hash }: Pick<CryptoSuite, 'hash'>,
): { readonly number: number; readonly hash: HashText } {
  const list = decodeList(bytes, BLOCK_ITEMS)
  const number = headerOf(list).number(NUMBER_ITEM)
  return { number, hash: toHex(hash(list.raw(0))) }
}

/**
 * Reads from an encoded block what it says about its parent: the parent hash, with its own hash and signatures.
 * `undefined` if the block cannot be decoded.
 */
export function successorOf(
  bytes: Uint8Array,
  { hash }: Pick<CryptoSuite, 'hash'>,
): SuccessorClaim | undefined {
  try {
    const list = decodeList(bytes, BLOCK_ITEMS)
    const { number, parentHash } = decodeHeader(headerOf(list))
    const signatures = decodeSignatures(bounded(list, 3, SIGNATURES_BYTES_MAX).list(3))
    return { number, parentHash, hash: hash(list.raw(0)), signatures }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/**
 * Header, transactions and signatures of an encoded block with a matching header hash. Receipts are ignored, because
 * execution creates them again. Throws `PROTOCOL_INVALID_RLP`, `PROTOCOL_INVALID_BLOCK` or
 * `PROTOCOL_INVALID_TRANSACTION`.
 */
export function readSyncedBlock(
  bytes: Uint8Array,
  { suite, transactionsMax }: { readonly suite: CryptoSuite; readonly transactionsMax: number },
): DecodedBlock {
  const list = decodeList(bytes, BLOCK_ITEMS)
  const header = decodeHeader(headerOf(list))
  const hash = suite.hash(list.raw(0))
  if (!equalBytes(hash, list.bytes(2))) {
    throw new InvalidBlockError('header hash', 'it is not the hash of the header')
  }
  const signatures = decodeSignatures(bounded(list, 3, SIGNATURES_BYTES_MAX).list(3))
  const raws = splitTransactionList(list.bytes(1), transactionsMax)
  const transactions = raws.map((raw) => decodeAnyTransaction(raw, suite))
  return { block: { header, transactions, receipts: [], signatures }, hash }
}

function headerOf(list: RlpList): RlpList {
  return bounded(list, 0, HEADER_BYTES_MAX).list(0, HEADER_ITEMS)
}

function bounded(list: RlpList, index: number, bytesMax: number): RlpList {
  const { length } = list.raw(index)
  if (length > bytesMax) {
    throw new InvalidBlockError(`item ${index}`, `${length} bytes, ${bytesMax} allowed`)
  }
  return list
}
