/**
 * The block in a prepare, complete or by transaction hashes (protocol/pbft §3, §6).
 * @module
 */
import {
  bytesArgument,
  concatBytes,
  equalBytes,
  fromHex,
  messageOf,
  toHex,
} from '@bcos-ts/common/internal'
import {
  type Block,
  decodeBlock,
  decodeHeader,
  decodeList,
  encodeBlock,
  encodeBytes,
  encodeHeader,
  encodeHexList,
  type HashText,
  type RlpList,
  transactionsRoot,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { hashesOf, merkleRootOfDigests } from '@bcos-ts/protocol/internal/codecs'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { InvalidPacketError } from '../errors.ts'
import { listOf } from '../wrapped.ts'
import { hashItemsOf, readHashList } from './hash-list.ts'
import type { Proposal } from './messages.ts'

/** A proposal with all its transactions. */
export interface CompleteProposal extends Proposal {
  readonly block: Block
}

/** The block as proposed, without the receipts and signatures that it may have by now. */
export function completeProposal(block: Block, suite: CryptoSuite): CompleteProposal {
  return {
    hash: toHex(suite.hash(encodeHeader(block.header))),
    header: block.header,
    transactionHashes: block.transactions.map((one) => one.hashText),
    block: { ...block, receipts: [], signatures: [] },
  }
}

/** Encoded proposals by block. One encoding is sent to several sealers, used in a lock proof and persisted. */
const encoded = new WeakMap<Block, Uint8Array>()

/** The block with its transactions, without receipts and signatures. Encoded once for each block object. */
export function encodeWholeProposal(block: Block, suite: CryptoSuite): Uint8Array {
  const known = encoded.get(block)
  if (known !== undefined) return known
  const bytes = encodeBlock({ ...block, receipts: [], signatures: [] }, suite)
  encoded.set(block, bytes)
  return bytes
}

/** The largest proposal that is repeated whole. A larger one is repeated by hashes, because the other sealers have most of its transactions. */
const REPEATED_BYTES_MAX = 65_536

export function isLarge({ transactions }: Block): boolean {
  let bytes = 0
  for (const { raw } of transactions) {
    bytes += raw.length
    if (bytes > REPEATED_BYTES_MAX) return true
  }
  return false
}

/** Encodes a proposal by hashes: `[header, [hash, …], header hash]`. Recordings show that empty proposals use this form too. */
export function encodeHashedProposal(proposal: Proposal): Uint8Array {
  const { header, block, transactionHashes, hash } = proposal
  const hashes = block
    ? listOf(hashItemsOf(block.transactions))
    : [encodeHexList(transactionHashes)]
  return concatBytes(...listOf(encodeHeader(header), ...hashes, encodeBytes(fromHex(hash))))
}

/** Limits and rules for a proposal. */
export interface ProposalTerms {
  readonly hash: HashText
  readonly txCountLimit: number
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
}

/**
 * Decodes a proposal, whole or by hashes. Also checks what C++ nodes do not: the header has the announced hash (W7), and the transactions
 * root matches the transactions (W13). Throws {@link InvalidPacketError}.
 */
export function decodeProposal(
  bytes: Uint8Array,
  terms: ProposalTerms,
  suite: CryptoSuite,
): Proposal {
  const { proposal, leaves } = readProposal(bytesArgument(bytes, 'bytes'), suite)
  const count = proposal.transactionHashes.length
  if (count > terms.txCountLimit) {
    throw new InvalidPacketError('proposal', `${count} transactions, above ${terms.txCountLimit}`)
  }
  if (proposal.hash !== terms.hash) {
    throw new InvalidPacketError('proposal', 'the announced hash is not the hash of the header')
  }
  const isRootGood =
    terms.rules?.hasHashTrees === false
      ? hasListRoot(proposal, suite, terms.rules)
      : equalBytes(merkleRootOfDigests(leaves, suite), proposal.header.transactionsRoot)
  if (!isRootGood) {
    throw new InvalidPacketError(
      'proposal',
      'the transactions root is not that of the transactions',
    )
  }
  return proposal
}

/** The hash that an encoded proposal names, whether it is whole or by hashes. Throws for malformed bytes. */
export function announcedHash(bytes: Uint8Array): HashText {
  return toHex(decodeList(bytes).fixed(2, 32))
}

/**
 * Whether the transactions root is right, as far as it can be checked. Before 2.2 it covers the complete list of transactions, so all of
 * them must be known.
 */
export function hasListRoot(
  { header, block }: Pick<Proposal, 'header' | 'block'>,
  suite: CryptoSuite,
  rules: VersionRules,
): boolean {
  if (block === undefined) return true
  return equalBytes(transactionsRoot(block.transactions, suite, rules), header.transactionsRoot)
}

interface Reading {
  readonly proposal: Proposal
  /** Hashes of the transactions, one after the other. */
  readonly leaves: Uint8Array
}

function readProposal(bytes: Uint8Array, suite: CryptoSuite): Reading {
  try {
    const list = decodeList(bytes)
    if (list.isList(1)) return readHashed(list, suite)
    const proposal = completeProposal(decodeBlock(bytes, suite).block, suite)
    return { proposal, leaves: hashesOf(proposal.block.transactions) }
  } catch (error) {
    throw new InvalidPacketError('proposal', messageOf(error), error)
  }
}

function readHashed(list: RlpList, suite: CryptoSuite): Reading {
  const header = decodeHeader(list.list(0))
  // With further items in its header, the proposal would have another hash in a lock proof and on disk.
  const hash = suite.hash(encodeHeader(header))
  if (!equalBytes(hash, list.fixed(2, 32))) {
    throw new InvalidPacketError('proposal', 'it does not carry the hash of its header')
  }
  const { digests: leaves, texts } = readHashList(list, 1)
  const isComplete = leaves.length === 0
  const proposal: Proposal = {
    hash: toHex(hash),
    header,
    transactionHashes: texts,
    block: isComplete ? { header, transactions: [], receipts: [], signatures: [] } : undefined,
  }
  return { proposal, leaves }
}
