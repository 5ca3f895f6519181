/**
 * Checks that the parts of evidence fit together. That does not say whose chain they come from.
 * @module
 */
import { equalBytes, fromHex, to0x, toHex, utf8 } from '@bcos-ts/common'
import { isIncluded, signersOf, step } from '@bcos-ts/light-client/internal'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import {
  type BlockHeader,
  type CryptoSuite,
  decodeHeader,
  decodeList,
  decodeReceipt,
  encodeHeader,
  hashHeader,
  type MerkleLevel,
  type NodeId,
  outcomeOf,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { InvalidEvidenceError } from './errors.ts'
import {
  canonicalJson,
  type Evidence,
  type EvidenceBlocks,
  type EvidenceInclusion,
  type EvidenceNotes,
  type EvidenceProof,
  type EvidenceSummary,
} from './format.ts'

const TIME_MAX = 8_640_000_000_000_000n
export const NATIVE: RegExp = /^0x0{36}[^0]/
/** The contract that rotates the sealers of rPBFT. */
export const WORKING_SEALERS: string = /* @__PURE__ */ addressOfNative('workingSealerManager')

/** Linked headers. `signers` are a quorum of the sealers that the last one lists, or none. */
export interface SignedBlocks {
  readonly headers: readonly BlockHeader[]
  readonly signers: readonly NodeId[]
}

export interface Inclusion extends SignedBlocks {
  readonly header: BlockHeader
  readonly transaction: Transaction
  /** The chain id and the group id of the transaction. A rotation of rPBFT has them swapped (protocol/rpbft §2). */
  readonly ids: { readonly chain: bigint; readonly group: bigint }
}

/**
 * Whether more than half of the known sealers have signed. A light client accepts a third, but then one of two members could
 * make evidence alone.
 */
export function isMajority(known: readonly NodeId[], signers: readonly NodeId[]): boolean {
  const members = new Set(known)
  return 2 * signers.filter((id) => members.has(id)).length > members.size
}

export function headerOf(text: string): BlockHeader {
  const header = decodeHeader(decodeList(fromHex(text)))
  if (to0x(encodeHeader(header)) !== text)
    throw new InvalidEvidenceError('a header has other bytes')
  return header
}

/**
 * Recovers the key of each signature once. That is most of the work, and the light client asks for the same keys.
 * Only for the built-in suites: a copy of a custom one would lack the methods of its class.
 */
export function rememberSigners(suite: CryptoSuite): CryptoSuite {
  const keys = new Map<string, Uint8Array | undefined>()
  const recover: CryptoSuite['recover'] = (signature, digest) => {
    const id = to0x(signature) + to0x(digest)
    if (!keys.has(id)) keys.set(id, suite.recover(signature, digest))
    return keys.get(id)
  }
  return { ...suite, recover }
}

export function signedBlocksOf(blocks: EvidenceBlocks, suite: CryptoSuite): SignedBlocks {
  const headers = blocks.headers.map(headerOf)
  requireLinked(headers, suite)
  const last = headers.at(-1)
  if (blocks.signatures.length === 0) return { headers, signers: [] }
  if (last === undefined) throw new InvalidEvidenceError('it has signatures without a header')
  const { number, parentHash, sealerList } = last
  const signatures = blocks.signatures.map((one) => ({ index: 0, signature: fromHex(one) }))
  const signers = [...signersOf(hashHeader(last, suite), signatures, sealerList, suite)]
  if (signers.length !== signatures.length) {
    throw new InvalidEvidenceError(`a signature of block ${number} is not that of its sealers`)
  }
  const trusted = { number: number - 1, hash: parentHash, sealers: sealerList }
  const [effect] = step(
    { config: { suite }, trusted },
    { type: 'headers', headers: [last], signatures },
  ).effects
  if (effect?.type === 'refused') throw effect.error
  return { headers, signers }
}

export function requireLinked(headers: readonly BlockHeader[], suite: CryptoSuite): void {
  for (const [at, { number, parentHash }] of headers.entries()) {
    const parent = headers[at - 1]
    if (parent === undefined) continue
    if (parent.number + 1 !== number || !equalBytes(hashHeader(parent, suite), parentHash)) {
      throw new InvalidEvidenceError(`block ${number} does not follow block ${parent.number}`)
    }
  }
}

/** Decodes one transaction of the evidence with its blocks. Throws if they do not fit together. */
export function inclusionOf(given: EvidenceInclusion, suite: CryptoSuite): Inclusion {
  const blocks = signedBlocksOf(given, suite)
  const [header] = blocks.headers
  if (header === undefined) throw new InvalidEvidenceError('a transaction has no block')
  const transaction = decodeAnyTransaction(fromHex(given.transaction), suite)
  // Bytes that the hash does not cover could be changed unnoticed.
  const hash = suite.hash(transaction.raw)
  const claim = {
    index: given.index,
    hash,
    proof: levelsOf(given.proof),
    root: header.transactionsRoot,
  }
  if (!isIncluded(claim, suite)) {
    throw new InvalidEvidenceError(`the transaction is not in block ${header.number}`)
  }
  const { to, chainId, groupId, ethereum } = transaction
  const isRotation =
    to === WORKING_SEALERS &&
    ethereum === undefined &&
    given.index === 0 &&
    header.sealerList.some((id) => toHex(suite.address(fromHex(id))) === transaction.sender(suite))
  const ids = isRotation ? { chain: groupId, group: chainId } : { chain: chainId, group: groupId }
  return { ...blocks, header, transaction, ids }
}

function levelsOf(proof: EvidenceProof): MerkleLevel[] {
  return proof.map(({ left, right }) => ({
    left: left.map((one) => fromHex(one)),
    right: right.map((one) => fromHex(one)),
  }))
}

/**
 * The summary of the transaction and the receipt in evidence, from their bytes. A receipt belongs to the transaction at the same position
 * of the block.
 */
export function summaryOf(
  evidence: Pick<Evidence, 'block' | 'receipt' | 'receiptProof'>,
  { header, transaction, ids }: Inclusion,
  suite: CryptoSuite,
): EvidenceSummary {
  const bytes = fromHex(evidence.receipt)
  const claim = {
    index: evidence.block.index,
    hash: suite.hash(bytes),
    proof: levelsOf(evidence.receiptProof),
    root: header.receiptsRoot,
  }
  if (!isIncluded(claim, suite)) {
    throw new InvalidEvidenceError(`the receipt is not in block ${header.number}`)
  }
  const receipt = decodeReceipt(decodeList(bytes))
  const sender = transaction.sender(suite)
  if (sender === undefined) throw new InvalidEvidenceError('the transaction has no valid signature')
  if (header.timestamp > TIME_MAX) throw new InvalidEvidenceError('the block has no valid time')
  return {
    transactionHash: `0x${transaction.hashText}`,
    group: transaction.ethereum === undefined ? Number(ids.group) : null,
    chainId: String(ids.chain),
    blockNumber: header.number,
    blockHash: to0x(hashHeader(header, suite)),
    time: new Date(Number(header.timestamp)).toISOString(),
    sender: `0x${sender}`,
    contract: `0x${transaction.to ?? receipt.contractAddress}`,
    isCreation: transaction.to === undefined,
    value: String(transaction.value),
    input: to0x(transaction.data),
    outcome: outcomeOf(transaction.to, receipt),
    status: receipt.status,
    output: to0x(receipt.output),
    events: receipt.logs.map(({ address, topics, data }) => ({
      contract: `0x${address}`,
      topics: topics.map((one) => to0x(one)),
      data: to0x(data),
    })),
  }
}

export function checksumOf(notes: EvidenceNotes, suite: CryptoSuite): string {
  return to0x(suite.hash(utf8(canonicalJson(notes))).subarray(0, 8))
}
