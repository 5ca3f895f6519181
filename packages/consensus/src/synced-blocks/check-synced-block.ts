import { equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { type Block, encodeHeader } from '@bcos-ts/protocol/internal'
import { byIndex, countSigners, NO_SEALER } from '@bcos-ts/protocol/internal/quorum'
import type { CryptoSuite, SyncedBlockEvidence, SyncedBlockVerdict } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'
import { type ChainSource, viewChain } from '../driver/chain-view.ts'
import { withKeyOf } from '../driver/signatures.ts'
import { decisionOn } from './decided.ts'

/** What the sealers, signatures and size of a downloaded block are checked against. */
export interface SyncedBlockTerms {
  /** Settings that apply to the block, taken from the chain below it. */
  readonly committee: Committee
  readonly txCountLimit: number
  /** `recover` finds the signers of a successor after a change of the sealers. */
  readonly suite: Pick<CryptoSuite, 'hash' | 'verify'> & Partial<Pick<CryptoSuite, 'recover'>>
}

/** The settings for the next block of a chain. */
export function syncedBlockTerms(
  source: ChainSource & Pick<SyncedBlockTerms, 'suite'>,
): SyncedBlockTerms {
  const { committee, txCountLimit } = viewChain(source)
  return { committee, txCountLimit, suite: source.suite }
}

/**
 * Checks that apply to every synchronised block, with or without signatures. Returns the reason to refuse it, if any.
 */
export function refusesSyncedHeader(
  block: Block,
  hash: Uint8Array,
  terms: SyncedBlockTerms,
): string | undefined {
  const { committee, txCountLimit, suite } = terms
  const { header, transactions } = block
  if (!equalBytes(suite.hash(encodeHeader(header)), bytesArgument(hash, 'hash')))
    return 'the hash is not that of the header'
  const { workingIds, working } = committee
  const isSameList =
    header.sealerList.length === workingIds.length &&
    header.sealerList.every((id, i) => id === workingIds[i])
  if (!isSameList) return 'the list of sealers is not the current one'
  if (header.sealer !== NO_SEALER && !working.includes(Number(header.sealer)))
    return `sealer ${header.sealer} is not a working one`
  return transactions.length > txCountLimit
    ? `${transactions.length} transactions, above the limit of ${txCountLimit}`
    : undefined
}

/**
 * Checks that a quorum signed a synchronised block (protocol/pbft §8), and whether it is certain that the block was
 * committed.
 *
 * C++ nodes count list entries, so one sealer could fill the list alone (W5), and they refuse a block for a single
 * invalid entry. This check needs valid signatures of a quorum of distinct sealers and ignores the rest. This node
 * stores only those, so C++ nodes accept the blocks that it serves.
 */
export function checkSyncedBlock(
  block: Block,
  blockHash: Uint8Array,
  terms: SyncedBlockTerms,
  evidence: SyncedBlockEvidence = NO_EVIDENCE,
): SyncedBlockVerdict {
  const hash = bytesArgument(blockHash, 'hash')
  const refusal = refusesSyncedHeader(block, hash, terms)
  if (refusal !== undefined) return { refusal }
  const { committee, suite } = terms
  const { valid, isEnough } = countSigners(hash, block.signatures, byIndex(committee, suite))
  if (!isEnough)
    return { refusal: `${valid.length} valid signatures, ${committee.quorum} are needed` }
  const decision = decisionOn({ number: block.header.number, hash }, evidence, terms)
  if (decision === 'another') return { refusal: 'the group has committed another block' }
  const signatures = valid.map(({ index, signature }) => ({
    index,
    signature: withKeyOf(committee.sealers[index]!, signature),
  }))
  return { signatures, isDecided: decision === 'this' }
}

const NO_EVIDENCE: SyncedBlockEvidence = { claims: new Map() }
