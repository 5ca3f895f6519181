import { allocBytes, concatBytes, equalBytes, fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { Block, BlockHeader, BlockSignature } from '../block.ts'
import { InvalidBlockError } from '../errors.ts'
import { DEFAULT_RULES, type VersionRules } from '../version.ts'
import { NO_RECEIPTS, ReceiptList } from './receipt-list.ts'
import { decodeReceipt } from './receipt.ts'
import { LIST_OFFSET, STRING_OFFSET } from './rlp-cursor.ts'
import { headerBytes, RlpWriter, writeHeader } from './rlp-writer.ts'
import { decodeList, encodeBytes, encodeInteger, encodeList, type RlpList } from './rlp.ts'
import { transactionListBytes, writeTransactionList } from './transaction-list-writer.ts'
import { decodeTransactionList } from './transaction-list.ts'

const own = new RlpWriter()

/** RLP of the 13 header fields (protocol/blocks §1). Its hash is the block hash. */
export function encodeHeader(header: BlockHeader): Uint8Array {
  own.clear()
  const list = own.beginList()
  own.bytes(header.parentHash)
  own.bytes(header.stateRoot)
  own.bytes(header.transactionsRoot)
  own.bytes(header.receiptsRoot)
  own.bytes(header.dbHash)
  own.bytes(header.logBloom)
  own.integer(header.number)
  own.integer(header.gasLimit)
  own.integer(header.gasUsed)
  own.integer(header.timestamp)
  const extraData = own.beginList()
  for (const one of header.extraData) own.bytes(one)
  own.endList(extraData)
  own.integer(header.sealer)
  const sealers = own.beginList()
  for (const id of header.sealerList) own.bytes(fromHex(id))
  own.endList(sealers)
  own.endList(list)
  return own.take()
}

/** The block hash. The signatures of the sealers are not part of it. */
export function hashHeader(header: BlockHeader, suite: CryptoSuite): Uint8Array {
  return suite.hash(encodeHeader(header))
}

/** Throws `PROTOCOL_INVALID_RLP` or `PROTOCOL_INVALID_BLOCK`. */
export function decodeHeader(list: RlpList): BlockHeader {
  const extraData = list.list(10)
  const sealerList = list.list(12)
  return {
    parentHash: list.fixed(0, 32),
    stateRoot: list.fixed(1, 32),
    transactionsRoot: list.fixed(2, 32),
    receiptsRoot: list.fixed(3, 32),
    dbHash: list.fixed(4, 32),
    logBloom: list.fixed(5, 256),
    number: list.number(6),
    gasLimit: list.bigint(7),
    gasUsed: list.bigint(8),
    timestamp: list.bigint(9),
    extraData: extraData.items.map((_, i) => extraData.bytes(i)),
    sealer: list.bigint(11),
    sealerList: sealerList.items.map((_, i) => toHex(sealerList.fixed(i, 64))),
  }
}

/** Pairs of sealer index and signature (protocol/blocks §2). */
export function encodeSignatures(signatures: readonly BlockSignature[]): Uint8Array {
  return encodeList(
    signatures.map((one) => encodeList([encodeInteger(one.index), encodeBytes(one.signature)])),
  )
}

/** Reads the pairs of sealer index and signature of a block. It verifies none. */
export function decodeSignatures(list: RlpList): BlockSignature[] {
  return list.items.map((_, i) => {
    const pair = list.list(i)
    return { index: pair.number(0), signature: pair.bytes(1) }
  })
}

/** `[header, transactions, header hash, signatures, receipts]` (protocol/blocks §2). */
export function encodeBlock(
  block: Block,
  suite: CryptoSuite,
  rules: VersionRules = DEFAULT_RULES,
): Uint8Array {
  // A proposal is encoded between execution and commit. A new list would displace the one that the commit needs.
  const receipts =
    block.receipts.length === 0 ? NO_RECEIPTS : new ReceiptList(block.receipts, rules)
  return writeBlock(block, receipts, suite, allocBytes)
}

/** Writes {@link encodeBlock} straight into the memory that `reserve` gives for its length, and returns that. */
export function writeBlock(
  { header: fields, transactions, signatures }: Block,
  receipts: ReceiptList,
  suite: CryptoSuite,
  reserve: (length: number) => Uint8Array,
): Uint8Array {
  const header = encodeHeader(fields)
  const seal = concatBytes(encodeBytes(suite.hash(header)), encodeSignatures(signatures))
  const listBytes = transactionListBytes(transactions)
  const length = header.length + itemBytes(listBytes) + seal.length + itemBytes(receipts.byteLength)
  const bytes = reserve(itemBytes(length))
  const headerAt = writeHeader(bytes, 0, LIST_OFFSET, length)
  bytes.set(header, headerAt)
  const listAt = writeHeader(bytes, headerAt + header.length, STRING_OFFSET, listBytes)
  const sealAt = listAt + listBytes
  writeTransactionList(transactions, bytes.subarray(listAt, sealAt))
  bytes.set(seal, sealAt)
  receipts.write(bytes, writeHeader(bytes, sealAt + seal.length, LIST_OFFSET, receipts.byteLength))
  return bytes
}

const itemBytes = (content: number): number => headerBytes(content) + content

/** A block with the hash of its header. */
export interface DecodedBlock {
  readonly block: Block
  readonly hash: Uint8Array
}

/**
 * Decodes a complete block and checks its header hash. Throws `PROTOCOL_INVALID_RLP`, `PROTOCOL_INVALID_BLOCK` or
 * `PROTOCOL_INVALID_TRANSACTION`. The block shares the memory of `bytes`.
 */
export function decodeBlock(bytes: Uint8Array, suite: CryptoSuite): DecodedBlock {
  const list = decodeList(bytes)
  const hash = suite.hash(list.raw(0))
  if (!equalBytes(hash, list.bytes(2))) {
    throw new InvalidBlockError('header hash', 'it is not the hash of the header')
  }
  const receipts = list.list(4)
  const block: Block = {
    header: decodeHeader(list.list(0)),
    transactions: decodeTransactionList(list.bytes(1), suite),
    signatures: decodeSignatures(list.list(3)),
    receipts: receipts.items.map((_, i) => decodeReceipt(receipts.list(i))),
  }
  return { block, hash }
}
