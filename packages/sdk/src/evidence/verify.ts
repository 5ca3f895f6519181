/**
 * Verifies evidence without a node.
 * @module
 */
import { bareHex, fromUtf8, isBcosError, to0x } from '@bcos-ts/common'
import { type CryptoSuite, guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { trustedBlock } from '@bcos-ts/light-client'
import { type BlockHeader, hashHeader, type NodeId } from '@bcos-ts/protocol'
import { InvalidEvidenceError, UntrustedEvidenceError } from '../errors.ts'
import {
  checksumOf,
  headerOf,
  type Inclusion,
  inclusionOf,
  isMajority,
  requireLinked,
  signedBlocksOf,
  type SignedBlocks,
  summaryOf,
} from './contents.ts'
import {
  canonicalJson,
  type Evidence,
  type EvidenceNotes,
  type EvidenceSummary,
  readEvidence,
} from './format.ts'

/**
 * What the verifier knows about the group from another source than the evidence: the hash of the genesis block or of
 * another block, or the node ids of sealers.
 */
export type EvidenceAnchor =
  | { readonly blockHash: string }
  | { readonly sealers: readonly string[]; readonly group?: number | undefined }

/** What evidence says. Anybody can make up evidence that fits together, with own sealers. */
export interface EvidenceContents {
  readonly summary: EvidenceSummary
  readonly suite: CryptoSuite
  /** The sealers that the block lists, and those that have signed it. */
  readonly sealers: readonly NodeId[]
  readonly signers: readonly NodeId[]
  /** The blocks whose hashes can serve as anchor. */
  readonly anchors: readonly { readonly number: number; readonly hash: string }[]
  readonly unproven: EvidenceNotes
}

/** What evidence proves to somebody who trusts the anchor. */
export interface ProvenEvidence extends EvidenceContents {
  /** Number of the trusted block; `undefined` for trusted sealers. */
  readonly trustedBlock: number | undefined
  /** `hashes`: the trusted block contains the hash of this one. `signatures`: trusted sealers or their successors signed. */
  readonly provenBy: 'hashes' | 'signatures'
  /** The changes of the sealers that lead from the anchor to the block. */
  readonly changes: number
  /** Whether a later block confirms it. Otherwise a quorum has signed it, but the group might still have replaced it. */
  readonly isFinal: boolean
}

interface Checked {
  readonly contents: EvidenceContents
  readonly starts: readonly BlockHeader[]
  readonly changes: readonly Inclusion[]
  readonly block: Inclusion
  readonly later: SignedBlocks
}

/**
 * Reads evidence or its JSON text, and checks that its parts fit together. This proves nothing: see {@link verifyEvidence}.
 * Throws `SDK_INVALID_EVIDENCE`.
 */
export function inspectEvidence(evidence: unknown): EvidenceContents {
  return checked(evidence).contents
}

/**
 * Verifies evidence or its JSON text. Throws `SDK_INVALID_EVIDENCE` for changed evidence, and `SDK_UNTRUSTED_EVIDENCE` when
 * nothing leads from the anchor to its block.
 */
export function verifyEvidence(evidence: unknown, anchor: EvidenceAnchor): ProvenEvidence {
  const all = checked(evidence)
  const { contents, starts, block } = all
  if ('sealers' in anchor) {
    const { group } = contents.summary
    if (anchor.group !== undefined && anchor.group !== (group ?? groupOf(starts[0]))) {
      throw new UntrustedEvidenceError(`it is not about group ${anchor.group}`)
    }
    return bySignatures(
      all,
      anchor.sealers.map((id) => bareHex(id).toLowerCase()),
      undefined,
    )
  }
  const hash = `0x${bareHex(anchor.blockHash).toLowerCase()}`
  const number = contents.anchors.findLast((one) => one.hash === hash)?.number
  const isTrusted = (one: BlockHeader): boolean => to0x(hashHeader(one, contents.suite)) === hash
  if ([block.header, ...all.later.headers].some(isTrusted)) {
    return { ...contents, trustedBlock: number, provenBy: 'hashes', changes: 0, isFinal: true }
  }
  const start = starts.find(isTrusted)
  if (start === undefined) {
    throw new UntrustedEvidenceError(
      `it has no block with the hash ${hash}: it is from another chain, or was made for another trusted block`,
    )
  }
  try {
    return bySignatures(all, trustedBlock(start, contents.suite).sealers, start.number)
  } catch (error) {
    if (!isBcosError(error, 'LIGHT_INVALID_TRUST')) throw error
    const advice =
      block.signers.length === 0
        ? `; trust the hash of block ${block.header.number} or a later one`
        : ''
    throw new UntrustedEvidenceError(error.message + advice, error)
  }
}

function bySignatures(
  { contents, changes, block, later }: Checked,
  trusted: readonly NodeId[],
  from: number | undefined,
): ProvenEvidence {
  const { number, sealerList } = block.header
  const advice = `trust the hash of block ${number} or a later one`
  if (block.signers.length === 0)
    throw new UntrustedEvidenceError(`its block has no signatures; ${advice}`)
  let known = trusted
  let count = 0
  for (const { headers, header, signers } of changes) {
    if (isMajority(known, block.signers)) break
    if (header.number < (from ?? 0) || !isMajority(known, signers)) continue
    known = headers.at(-1)?.sealerList ?? []
    count += 1
  }
  if (!isMajority(known, block.signers)) {
    const found = block.signers.filter((id) => known.includes(id)).length
    throw new UntrustedEvidenceError(
      `${found} of the ${new Set(known).size} trusted sealers have signed block ${number}, and more than half must. Either it is forged, or the sealers have changed; then ${advice}`,
    )
  }
  const isFinal = isMajority(sealerList, later.signers)
  return { ...contents, trustedBlock: from, provenBy: 'signatures', changes: count, isFinal }
}

function checked(given: unknown): Checked {
  try {
    return check(readEvidence(given))
  } catch (error) {
    if (!isBcosError(error) || error instanceof InvalidEvidenceError) throw error
    throw new InvalidEvidenceError(error.message, error)
  }
}

function check(evidence: Evidence): Checked {
  const suite = evidence.suite === 'guomi' ? guomiSuite : standardSuite
  const block = inclusionOf(evidence.block, suite)
  const later = signedBlocksOf(evidence.later, suite)
  if (block.headers.length > 1) throw new InvalidEvidenceError('the transaction has several blocks')
  requireLinked([block.header, ...later.headers.slice(0, 1)], suite)
  const summary = summaryOf(evidence, block, suite)
  if (canonicalJson(summary) !== canonicalJson(evidence.summary)) {
    throw new InvalidEvidenceError(
      'its summary does not say what the transaction and the receipt say',
    )
  }
  const { checksum, ...unproven } = evidence.unproven
  if (checksum !== checksumOf(unproven, suite))
    throw new InvalidEvidenceError('its names or ABIs were changed')
  const starts = evidence.anchors.headers.map(headerOf)
  const anchors = [...starts, block.header, ...later.headers].map((one) => ({
    number: one.number,
    hash: to0x(hashHeader(one, suite)),
  }))
  if (
    anchors
      .slice(0, starts.length)
      .map(({ hash }) => hash)
      .join() !== evidence.anchors.hashes.join()
  ) {
    throw new InvalidEvidenceError('its anchors have other hashes')
  }
  const changes = evidence.changes.map((one) => inclusionOf(one, suite))
  requireOneChain(starts, changes, block, suite)
  const contents = {
    summary,
    suite,
    sealers: block.header.sealerList,
    signers: block.signers,
    anchors,
    unproven,
  }
  return { contents, starts, changes, block, later }
}

/** Sealers use the same keys in all their groups, so the blocks must name the group and follow each other. */
function requireOneChain(
  starts: readonly BlockHeader[],
  changes: readonly Inclusion[],
  block: Inclusion,
  suite: CryptoSuite,
): void {
  const [genesis] = starts
  if (genesis?.number !== 0) throw new InvalidEvidenceError('it has no genesis block')
  const group = groupOf(genesis)
  const isOfGroup = ({ transaction }: Inclusion): boolean =>
    transaction.ethereum === undefined && Number(transaction.groupId) === group
  // An extension that was switched on later is not in the genesis block.
  const [, chainId] = /-ethereum-(\d+)-/.exec(markOf(genesis)) ?? []
  const { ethereum, chainId: signedId } = block.transaction
  const isOfChain =
    ethereum !== undefined &&
    (chainId === undefined || signedId === 0n || BigInt(chainId) === signedId)
  if (!changes.every(isOfGroup) || !(isOfGroup(block) || isOfChain)) {
    throw new InvalidEvidenceError(`a transaction is not one of group ${group}`)
  }
  const headers = [...starts, ...changes.map(({ header }) => header), block.header]
  for (const [at, header] of headers.entries()) {
    const before = headers[at - 1]
    if (before === undefined) continue
    if (before.number > header.number) throw new InvalidEvidenceError('its blocks are not in order')
    if (before.number + 1 === header.number) requireLinked([before, header], suite)
  }
}

function markOf(genesis: BlockHeader | undefined): string {
  return fromUtf8(genesis?.extraData[0] ?? new Uint8Array())
}

function groupOf(genesis: BlockHeader | undefined): number {
  return Number.parseInt(markOf(genesis), 10)
}
