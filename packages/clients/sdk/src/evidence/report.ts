/**
 * The verdict on evidence as the lines that a command prints.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { describeEvidence } from './describe.ts'
import type { InconclusiveEvidenceError } from './errors.ts'
import type { Evidence } from './format.ts'
import { REBUILD } from './undone.ts'
import {
  type EvidenceAnchor,
  type EvidenceContents,
  inspectEvidence,
  type ProvenEvidence,
  verifyInclusion,
} from './verify.ts'

const DOUBTS = { notFinal: 'NOT FINAL', undone: 'MAY BE UNDONE', failed: 'PROVEN FAILURE' } as const
const NOTES = '\n* Not proven: names and ABIs are what the maker of the file says.'
const NO_ANCHOR =
  '\nNOT PROVEN: anybody can make such a file with own sealers. Ask a member that you trust for the hash of one of\nthese blocks (--genesis, --block), for the genesis file, or for the sealers (--sealers):'

interface VerifyReport {
  readonly verdict: 'proven' | 'provenFailure' | 'noAnchor' | 'inconclusive'
  readonly lines: readonly string[]
}

/** Verifies evidence, or shows its claims without an anchor. `sealersName` says where trusted sealers come from. */
export function verifyReport(
  text: string,
  anchor: EvidenceAnchor | undefined,
  sealersName: string,
): VerifyReport {
  if (anchor === undefined) {
    const contents = inspectEvidence(text)
    const numbers = anchorLines(contents.anchors.map(({ number }) => ({ number, hash: '' })))
    const claims = claimLines('NOT PROVEN: no trust anchor was given', contents)
    return { verdict: 'noAnchor', lines: [...claims, NO_ANCHOR, ...numbers] }
  }
  try {
    const proven = verifyInclusion(text, anchor)
    const isSuccess = proven.summary.outcome === 'success'
    const title = isSuccess
      ? 'PROVEN\n'
      : `${DOUBTS.failed}: the transaction is in a block, but was not carried out\n`
    const lines = [title, ...factLines(proven), ...trustLines(proven, sealersName), NOTES]
    return { verdict: isSuccess ? 'proven' : 'provenFailure', lines }
  } catch (error) {
    if (!isBcosError<InconclusiveEvidenceError>(error, 'SDK_INCONCLUSIVE_EVIDENCE')) throw error
    const title = `${DOUBTS[error.details.doubt]}: ${error.details.reason}`
    return { verdict: 'inconclusive', lines: claimLines(title, inspectEvidence(text)) }
  }
}

/** The blocks whose hashes confirm the block of new evidence. */
export function usableAnchors(evidence: Evidence): EvidenceContents['anchors'] {
  return inspectEvidence(evidence).anchors.filter(({ number, hash }) => {
    try {
      return (
        number >= evidence.summary.blockNumber ||
        verifyInclusion(evidence, { blockHash: hash }).isFinal
      )
    } catch (error) {
      if (!isBcosError(error)) throw error
      return false
    }
  })
}

/** What the maker of evidence must know about it. */
export function exportReport(evidence: Evidence, file: string): readonly string[] {
  const { isFinal, undone, signers, unproven } = inspectEvidence(evidence)
  if (undone !== undefined) return [`${file} is written, but ${DOUBTS.undone}: ${undone}.`]
  const early = `${DOUBTS.notFinal} with any other anchor: no later block confirms it. Export it again later, or with --make-block.`
  const unchecked = `WARNING: the node cannot tell whether a refused CREATE has undone writes of this transaction. ${REBUILD}.`
  return [
    `${file} is written. Its verifier needs one of these hashes, from another source than this file:`,
    ...anchorLines(usableAnchors(evidence)),
    ...(isFinal === true || signers.length === 0 ? [] : [early]),
    ...(unproven.isTraced === false ? [unchecked] : []),
  ]
}

function factLines(contents: EvidenceContents): readonly string[] {
  return describeEvidence(contents).map(([name, text]) => `${name.padEnd(12)} ${text}`)
}

function claimLines(title: string, contents: EvidenceContents): readonly string[] {
  return [`${title}. The file claims:\n`, ...factLines(contents), NOTES]
}

function anchorLines(anchors: EvidenceContents['anchors']): readonly string[] {
  const shown = anchors.filter((_, at) => at < 3 || at === anchors.length - 1)
  return [...new Set(shown.map(({ number, hash }) => `  block ${number} ${hash}`.trimEnd()))]
}

function trustLines(proven: ProvenEvidence, sealersName: string): readonly string[] {
  const { trustedBlock, anchors, provenBy, changes } = proven
  const hash = anchors.find(({ number }) => number === trustedBlock)?.hash
  const block = `${trustedBlock === 0 ? 'the genesis block' : `block ${trustedBlock}`}, ${hash}`
  const signed = `more than half of its sealers signed${changes > 0 ? `, after ${changes} signed changes of the sealers` : ''}`
  return [
    `trust anchor ${hash === undefined ? `the sealers of ${sealersName}` : block}`,
    `proven by    ${provenBy === 'hashes' ? 'the hashes of the blocks' : signed}`,
    'final        yes',
  ]
}
