/**
 * Exports evidence, forges some of it, and verifies it with the anchors of both groups.
 * @module
 */
import { isBcosError, messageOf, to0x } from '@bcos-ts/common/internal'
import {
  encodeHeader,
  encodeReceipt,
  SUPPORTED_VERSION_DEFAULT,
  versionRules,
} from '@bcos-ts/protocol/internal'
import {
  createEvidence,
  type Evidence,
  type EvidenceAnchor,
  type EvidenceSummary,
  verifyEvidence,
} from '@bcos-ts/sdk'
import { inclusionOf, summaryOf } from '@bcos-ts/sdk/internal'
import type { Books, Entry } from './books.ts'
import type { Report } from './findings.ts'
import type { Network } from './network.ts'
import { type Action, type Features, type Forgery, PUPPETS } from './plan.ts'
import { readVerified } from './verified-answers.ts'

export interface ProveInit {
  /** The group of the transaction, and the other one. */
  readonly books: readonly [Books, Books]
  readonly network: Network
  readonly features: Features
  readonly report: Report
}

/** Only a later block makes a transaction final. */
function finalEntry({ entries, height }: Books, which: number): Entry | undefined {
  const all = entries.filter(({ transaction }) => transaction.blockNumber < height)
  return all.at(-1 - (which % all.length))
}

/** Returns whether evidence was accepted. */
export async function prove(
  init: ProveInit,
  { which, other, forgery }: Action & { readonly kind: 'prove' },
): Promise<boolean> {
  const { features, report } = init
  const [own] = init.books
  const entry = finalEntry(own, which)!
  const [{ hash }, { to }] = [entry.transaction, entry.call]
  // Evidence of a refused CREATE is inconclusive, even if that has undone nothing.
  const runsPuppets = [...PUPPETS, 'messenger'].includes(own.group.nameOf(to))
  const mayBeUndone = runsPuppets && !features.groups[own.group.id].hasEthereum
  const isOwed = forgery === undefined && !mayBeUndone && !own.undone.has(hash)
  await readVerified(own, entry, report)
  let evidence: Evidence | undefined
  try {
    evidence = await createEvidence(own.group.client, hash)
    if (forgery !== undefined) evidence = await forge(init, evidence, { forgery, other })
  } catch (error) {
    if (!isBcosError(error)) throw error
    // A transaction that a block has skipped is in no index.
    if (isOwed && entry.receipt.gasUsed > 0n)
      report('evidence', 'evidence cannot be exported', messageOf(error))
    return false
  }
  // After a restore, a node cannot vouch for the events of other contracts than the called one.
  const { contract, events } = evidence.summary
  const isInGap =
    evidence.mayHaveUndoneWrites === true && events.some((one) => one.contract !== contract)
  return verifyEverywhere(init, { evidence, entry, isOwed: isOwed && !isInGap })
}

async function verifyEverywhere(
  init: ProveInit,
  {
    evidence,
    entry,
    isOwed,
  }: { readonly evidence: Evidence; readonly entry: Entry; readonly isOwed: boolean },
): Promise<boolean> {
  const { books, report } = init
  const [own] = books
  let isAccepted = false
  for (const judged of books) {
    for (const [position, anchor] of (await anchorsOf(init, judged, entry)).entries()) {
      const verdict = verdictOf(evidence, anchor)
      if (typeof verdict !== 'string') judge(judged, verdict, report)
      else if (isOwed && judged === own && position === 0)
        report('evidence', 'true evidence is refused', verdict)
      isAccepted ||= typeof verdict !== 'string'
    }
  }
  return isAccepted
}

/** The first one confirms all true evidence of its group. */
async function anchorsOf(
  { network, features }: ProveInit,
  { group }: Books,
  { transaction }: Entry,
): Promise<readonly EvidenceAnchor[]> {
  const height = await group.client.getBlockNumber()
  const at = async (number: number) => ({
    blockHash: await group.client.getBlockHashByNumber(Math.min(number, height)),
  })
  const [genesis, later] = [await at(0), await at(transaction.blockNumber + 1)]
  const sealers = { sealers: network.nodeIds(group.id), group: group.id }
  return features.groups[group.id].consensus === 'pbft'
    ? [genesis, later, sealers]
    : [later, genesis, await at(1), sealers]
}

/** What the evidence proves, or why it proves nothing. */
function verdictOf(evidence: Evidence, anchor: EvidenceAnchor): EvidenceSummary | string {
  try {
    return verifyEvidence(JSON.stringify(evidence), anchor).summary
  } catch (error) {
    if (!isBcosError(error)) throw error
    return error.details['doubt'] === 'failed' ? evidence.summary : error.message
  }
}

function judge(books: Books, summary: EvidenceSummary, report: Report): void {
  const { transactionHash, blockNumber, blockHash, status, events } = summary
  const entry = books.entries.find(
    ({ transaction }) =>
      transaction.hash === transactionHash && transaction.blockHash === blockHash,
  )
  if (entry === undefined) {
    const isOfGroup = books.entries.some(({ transaction }) => transaction.hash === transactionHash)
    report(
      'evidence',
      isOfGroup
        ? 'a block that was not committed is proven'
        : 'a transaction that is not in this group is proven',
      `block ${blockNumber}`,
    )
  } else if (status !== entry.receipt.status || events.length !== entry.receipt.logs.length) {
    report('evidence', 'another receipt is proven', transactionHash)
  } else if (books.undone.get(transactionHash) === 'certain') {
    report('evidence', 'undone writes are proven', transactionHash)
  }
}

async function forge(
  init: ProveInit,
  evidence: Evidence,
  { forgery, other }: { readonly forgery: Forgery; readonly other: number },
): Promise<Evidence> {
  if (forgery === 'abandoned') return ofAbandonedBlock(init, evidence)
  const donor = init.books[other % 3 === 0 ? 0 : 1]
  const second = await createEvidence(
    donor.group.client,
    finalEntry(donor, other)!.transaction.hash,
  )
  const lineages = [...(evidence.lineages ?? []), ...(second.lineages ?? [])]
  return { ...evidence, [forgery]: second[forgery], ...(other % 2 === 0 && { lineages }) }
}

/** Evidence from the votes for a block of one transaction that the group has not committed. */
function ofAbandonedBlock({ books: [books], network }: ProveInit, model: Evidence): Evidence {
  const voted = network.leaders[books.group.id]
    .votedBlocks()
    .findLast(({ block, hash, signatures }) => {
      const committed = books.blockHashes[block.header.number - 1] ?? `0x${hash}`
      return committed !== `0x${hash}` && block.transactions.length === 1 && signatures.length >= 3
    })
  if (voted === undefined) return model
  const { header, transactions, receipts } = voted.block
  const proof = [{ left: [], right: [] }]
  const signatures = voted.signatures.map((one) => to0x(one))
  const parts = {
    block: {
      transaction: to0x(transactions[0]!.raw),
      index: 0,
      proof,
      headers: [to0x(encodeHeader(header))],
      signatures,
    },
    receipt: to0x(encodeReceipt(receipts[0]!, versionRules(SUPPORTED_VERSION_DEFAULT))),
    receiptProof: proof,
  }
  const summary = summaryOf(parts, inclusionOf(parts.block, network.suite), network.suite)
  return { ...model, ...parts, summary, later: { headers: [], signatures: [] } }
}
