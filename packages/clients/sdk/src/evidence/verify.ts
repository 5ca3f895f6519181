import { bareHex, fromHex, isBcosError, to0x } from '@bcos-ts/common/internal'
import { type CryptoSuite, guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { trustedBlock } from '@bcos-ts/light-client'
import {
  type BlockHeader,
  decodeList,
  decodeReceipt,
  hashHeader,
  type NodeId,
} from '@bcos-ts/protocol'
/**
 * Verifies evidence without a node.
 * @module
 */
import { fastSuiteOf } from '#fast-suite'
import {
  checksumOf,
  headerOf,
  type Inclusion,
  inclusionOf,
  isMajority,
  NATIVE,
  rememberSigners,
  requireLinked,
  signedBlocksOf,
  type SignedBlocks,
  summaryOf,
  WORKING_SEALERS,
} from './contents.ts'
import {
  InconclusiveEvidenceError,
  InvalidEvidenceError,
  UntrustedEvidenceError,
} from './errors.ts'
import {
  canonicalJson,
  type Evidence,
  type EvidenceNotes,
  type EvidenceSummary,
  readEvidence,
} from './format.ts'
import { type Descent, descentsOf, type Genesis, genesisOf, namesGroup } from './group.ts'
import { successorCallOf } from './successor-call.ts'
import { canHaveUndoneWrites, hasBurntItsGas, REBUILD } from './undone.ts'

const UNDONE = 'a refused CREATE leaves the events of writes that it has undone'

/**
 * What the verifier knows about the group from another source than the evidence: the hash of the genesis block or of
 * another block, or the node ids of sealers. Sealers without `group` confirm each of their groups.
 */
export type EvidenceAnchor =
  | { readonly blockHash: string; readonly group?: number | undefined }
  | {
      readonly sealers: readonly string[]
      readonly group?: number | undefined
      /** `ethereum_chain_id` of the genesis file. */
      readonly ethereumChainId?: number | undefined
    }

/** What evidence says. Anybody can make up evidence that fits together, with own sealers. */
export interface EvidenceContents {
  readonly summary: EvidenceSummary
  readonly suite: CryptoSuite
  /** The sealers that the block lists, and those that have signed it. */
  readonly sealers: readonly NodeId[]
  readonly signers: readonly NodeId[]
  /** The blocks whose hashes can serve as anchor. */
  readonly anchors: readonly { readonly number: number; readonly hash: string }[]
  readonly unproven: EvidenceNotes & { readonly isTraced?: boolean }
  /** Whether a later block confirms the block, or a single sealer has signed it. Otherwise only its own hash proves it. */
  readonly isFinal?: boolean
  /** Why the events may belong to writes that a refused CREATE has undone. */
  readonly undone?: string | undefined
}

/** What evidence proves to somebody who trusts the anchor. */
export interface ProvenEvidence extends EvidenceContents {
  /** Number of the trusted block; `undefined` for trusted sealers. */
  readonly trustedBlock: number | undefined
  /** How the block is proven. `hashes`: the trusted block contains the hash of this one. `signatures`: trusted sealers or their successors signed. */
  readonly provenBy: 'hashes' | 'signatures'
  /** The changes of the sealers that lead from the anchor to the block. */
  readonly changes: number
  /** Whether the block is final. Always true, because evidence of a block that is not final is refused. */
  readonly isFinal: boolean
  /** The group of the block. Absent for an Ethereum transaction of which the evidence shows only the chain id or the block. */
  readonly group?: number | undefined
  /** The coins that the transaction has paid to its receiver, or a successor for a retired account, as decimal text. Absent when the evidence cannot show it. */
  readonly movedValue?: string | undefined
  /** Whether the rules exclude a refused CREATE. Otherwise the maker of the file can have concealed one. */
  readonly isAtomic?: boolean
  /** The field `extraData` of the transaction as `0x` text, unless it is empty. */
  readonly extraData?: string
}

/** How an anchor confirms the block. */
type Trust = Pick<ProvenEvidence, 'trustedBlock' | 'provenBy' | 'changes' | 'isFinal' | 'group'> & {
  /** Whether the group is known to have had the extension `ethereum` from its start. */
  readonly hasEthereum: boolean
}

interface Checked {
  readonly contents: EvidenceContents
  /** The genesis block as the evidence file has it. */
  readonly genesis: Genesis
  readonly descentOf: (header: BlockHeader) => Descent
  /** Why the events may belong to undone writes, in a group that has or lacks the extension `ethereum`. */
  readonly undoneOf: (hasEthereum: boolean) => string | undefined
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
 * Verifies evidence or its JSON text. It returns only for a transaction that is final, in the group of the anchor, successful,
 * and not known to be undone. Throws `SDK_INVALID_EVIDENCE` for changed evidence,
 * `SDK_UNTRUSTED_EVIDENCE` when nothing leads from the anchor to its block, and `SDK_INCONCLUSIVE_EVIDENCE`.
 */
export function verifyEvidence(evidence: unknown, anchor: EvidenceAnchor): ProvenEvidence {
  const proven = verifyInclusion(evidence, anchor)
  if (proven.summary.outcome === 'success') return proven
  throw new InconclusiveEvidenceError(
    'failed',
    'the transaction is in a block, but was not carried out',
  )
}

/** As {@link verifyEvidence}, but it also returns for a transaction that has failed or was refused. */
export function verifyInclusion(evidence: unknown, anchor: EvidenceAnchor): ProvenEvidence {
  const all = checked(evidence)
  const { contents, genesis } = all
  const { summary } = contents
  if (anchor.group !== undefined && anchor.group !== genesis.group) {
    throw new UntrustedEvidenceError(`it is not about group ${anchor.group}`)
  }
  const { hasEthereum, ...trust } =
    'sealers' in anchor ? bySealers(all, anchor) : byBlock(all, anchor)
  if (!trust.isFinal) {
    throw new InconclusiveEvidenceError(
      'notFinal',
      `no later block confirms block ${summary.blockNumber}, so the group may have abandoned it. Export it again when the group has a later block, or verify it with the hash of block ${summary.blockNumber}`,
    )
  }
  const undone = all.undoneOf(hasEthereum)
  if (undone !== undefined) throw new InconclusiveEvidenceError('undone', undone)
  const isAtomic = !canHaveUndoneWrites(summary, hasEthereum)
  const { extraData } = all.block.transaction
  return {
    ...contents,
    ...trust,
    undone,
    isAtomic,
    movedValue: movedValueOf(summary, hasEthereum),
    ...(extraData.length > 0 && { extraData: to0x(extraData) }),
  }
}

/**
 * The coins that a transaction has moved, if the evidence shows that. The value of a transaction of 2.x moves only with the extension
 * `ethereum`. Some native contracts ignore it then too.
 */
function movedValueOf(summary: EvidenceSummary, hasEthereum: boolean): string | undefined {
  const { status, group } = summary
  const { value, to: contract } = successorCallOf(summary) ?? { ...summary, to: summary.contract }
  if (value === '0' || status !== 0) return '0'
  return (group === null || hasEthereum) && !NATIVE.test(contract) ? value : undefined
}

function bySealers(all: Checked, anchor: Extract<EvidenceAnchor, { sealers: unknown }>): Trust {
  const sealers = anchor.sealers.map((id) => bareHex(id).toLowerCase())
  const signed = bySignatures(all, sealers, undefined)
  const { ethereumChainId } = all.genesis
  const isKnown = anchor.ethereumChainId === Number(ethereumChainId)
  if (anchor.ethereumChainId !== undefined && !isKnown) {
    throw new UntrustedEvidenceError(`it is not about chain id ${anchor.ethereumChainId}`)
  }
  // An anchor without a group accepts any group of these sealers. The transaction's chain id then identifies the group.
  const isNamedByChain = anchor.group === undefined && !isKnown && hasChainId(all)
  if (isNamedByChain && !showsGroup(all)) return { ...signed, hasEthereum: false }
  return { ...signed, ...groupOf(all, isKnown) }
}

function byBlock(all: Checked, anchor: Extract<EvidenceAnchor, { blockHash: unknown }>): Trust {
  const { contents, starts, block, genesis, descentOf } = all
  const hash = `0x${bareHex(anchor.blockHash).toLowerCase()}`
  const number = contents.anchors.findLast((one) => one.hash === hash)?.number
  const isTrusted = (one: BlockHeader): boolean => to0x(hashHeader(one, contents.suite)) === hash
  if ([block.header, ...all.later.headers].some(isTrusted)) {
    const shown = showsGroup(all) ? groupOf(all, false) : { hasEthereum: false }
    return { trustedBlock: number, provenBy: 'hashes', changes: 0, isFinal: true, ...shown }
  }
  const start = starts.find(isTrusted)
  if (start === undefined) {
    throw new UntrustedEvidenceError(
      `it has no block with the hash ${hash}: it is from another chain, or was made for another trusted block`,
    )
  }
  const signed = bySignatures(all, sealersOf(start, all), start.number)
  // The anchor counts as the block's parent only if no change of the sealers was used, because such a change can come from another group.
  const isParent = to0x(block.header.parentHash) === hash && signed.changes === 0
  if (isParent && !showsGroup(all) && descentOf(start) === undefined) {
    return { ...signed, hasEthereum: false }
  }
  if (!isParent && descentOf(start) === undefined && anchor.group === undefined) {
    throw new UntrustedEvidenceError(
      `it does not show that the trusted block ${start.number} is one of group ${genesis.group}. Name the group of that block, or export it again`,
    )
  }
  return { ...signed, ...groupOf(all, descentOf(start) === 'genesis', isParent) }
}

function sealersOf(start: BlockHeader, { contents, block }: Checked): readonly NodeId[] {
  try {
    return trustedBlock(start, contents.suite).sealers
  } catch (error) {
    if (!isBcosError(error, 'LIGHT_INVALID_TRUST')) throw error
    const advice =
      block.signers.length === 0
        ? `; trust the hash of block ${block.header.number} or a later one`
        : ''
    throw new UntrustedEvidenceError(error.message + advice, error)
  }
}

/** Whether the block itself shows its group. */
function showsGroup({ block, descentOf }: Checked): boolean {
  return block.transaction.ethereum === undefined || descentOf(block.header) !== undefined
}

function hasChainId({ block, genesis }: Checked): boolean {
  return block.transaction.chainId === genesis.ethereumChainId
}

/** The group of a confirmed block. `isGenesisKnown`: the anchor confirms what the genesis block of the file says. */
function groupOf(
  all: Checked,
  isGenesisKnown: boolean,
  followsAnchor = false,
): Pick<Trust, 'group' | 'hasEthereum'> {
  const { genesis, block, descentOf } = all
  if (!followsAnchor && !showsGroup(all) && !(isGenesisKnown && hasChainId(all))) {
    const { number } = block.header
    throw new UntrustedEvidenceError(
      `it does not show that block ${number} is one of group ${genesis.group}. Either it is from another group of these sealers, or it is an older file; then export it again, or trust the hash of block ${number} or a later one`,
    )
  }
  const isKnown = isGenesisKnown || descentOf(block.header) === 'genesis'
  return { group: genesis.group, hasEthereum: isKnown && genesis.ethereumChainId !== undefined }
}

function bySignatures(
  { changes, block, later }: Checked,
  trusted: readonly NodeId[],
  from: number | undefined,
): Omit<Trust, 'hasEthereum'> {
  const { number } = block.header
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
  const isFinal = isConfirmed(block, later)
  return { trustedBlock: from, provenBy: 'signatures', changes: count, isFinal }
}

/**
 * Whether a block is final: most of its sealers have signed a later one, or it has a single sealer. Sealers also sign proposals that the
 * group abandons, but they sign a successor only of a committed block.
 */
function isConfirmed({ header, signers }: Inclusion, later: SignedBlocks): boolean {
  const isAlone = header.sealerList.length === 1 && signers.length === 1
  return isAlone || isMajority(header.sealerList, later.signers)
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
  const suite = rememberSigners(
    fastSuiteOf(evidence.suite === 'guomi' ? guomiSuite : standardSuite),
  )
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
  const genesis = genesisOf(starts[0], suite)
  requireOneGroup(genesis, changes, block)
  requireOrder([...starts, ...changes.map(({ header }) => header), block.header], suite)
  const descentOf = descentsOf(evidence.lineages ?? [], [...starts, block.header], genesis, suite)
  const { gasUsed } = decodeReceipt(decodeList(fromHex(evidence.receipt)))
  const undoneOf = (hasEthereum: boolean): string | undefined => {
    if (evidence.hasUndoneWrites === true) return `${UNDONE}. The exporting node has found one`
    if (evidence.mayHaveUndoneWrites === true)
      return `${UNDONE}. The group could refuse one, and the exporting node has not seen this execution. ${REBUILD}`
    const isBurnt =
      canHaveUndoneWrites(summary, hasEthereum) && hasBurntItsGas(gasUsed, genesis.txGasLimit)
    return isBurnt ? `${UNDONE}. This transaction has burnt its gas as one does` : undefined
  }
  const contents = {
    summary,
    suite,
    sealers: block.header.sealerList,
    signers: block.signers,
    anchors,
    unproven,
    isFinal: isConfirmed(block, later),
    undone: undoneOf(genesis.ethereumChainId !== undefined),
  }
  return { contents, genesis, descentOf, undoneOf, starts, changes, block, later }
}

/** Throws if a transaction of the evidence names another group. Signatures cannot tell, because sealers use the same keys in all their groups. */
function requireOneGroup(genesis: Genesis, changes: readonly Inclusion[], block: Inclusion): void {
  const { group, isRotating, ethereumChainId } = genesis
  const { ethereum, chainId } = block.transaction
  const isRotationOfGroup = ({ transaction, ids }: Inclusion): boolean =>
    transaction.to === WORKING_SEALERS &&
    transaction.ethereum === undefined &&
    Number(ids.group) === group &&
    (ethereum !== undefined || ids.chain === block.ids.chain)
  const isOfGroup = (one: Inclusion): boolean =>
    namesGroup(one.transaction, group) || ((isRotating || one === block) && isRotationOfGroup(one))
  const mayBeOfChain =
    ethereum !== undefined &&
    (ethereumChainId === undefined || chainId === 0n || chainId === ethereumChainId)
  if (!changes.every(isOfGroup) || !(isOfGroup(block) || mayBeOfChain)) {
    throw new InvalidEvidenceError(`a transaction is not one of group ${group}`)
  }
}

function requireOrder(headers: readonly BlockHeader[], suite: CryptoSuite): void {
  for (const [at, header] of headers.entries()) {
    const before = headers[at - 1]
    if (before === undefined) continue
    if (before.number > header.number) throw new InvalidEvidenceError('its blocks are not in order')
    if (before.number + 1 === header.number) requireLinked([before, header], suite)
  }
}
