/**
 * Converts a packet of a peer to a protocol event. Each packet is decoded once and verified once. Irrelevant packets
 * are dropped before their signatures are checked.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { HashText, NodeId, Transaction, VersionRules } from '@bcos-ts/protocol'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import type { Activity } from '../attendance.ts'
import { bindingOf, prepareBinding, viewChangeBinding } from '../pbft/binding.ts'
import {
  hasMissedRequest,
  isBehind,
  judgePlace,
  refusesLockProof,
  refusesViewChange,
  refusesVote,
} from '../pbft/checks.ts'
import { decodeBody, decodeEnvelope, decodeLockProof, decodePrepare } from '../pbft/codec.ts'
import {
  type Envelope,
  PacketId,
  type Proposal,
  type SignedBody,
  type VoteKind,
} from '../pbft/messages.ts'
import { type CompleteProposal, decodeProposal } from '../pbft/proposal.ts'
import { consensusHeight, isEmpty, type PbftEvent, type PbftState } from '../pbft/state.ts'
import { isForExecution } from '../pbft/votes.ts'
import { type HashedLock, hashedLockOf, withProposal } from './lock-proofs.ts'
import { isBoundTo, isLockProven, isSignedBy } from './signatures.ts'
import { countWellSigned } from './transactions.ts'

/** State that the reader needs when a packet arrives. */
export interface ReadingContext {
  readonly state: PbftState
  readonly nowMs: number
  readonly suite: CryptoSuite
  readonly txCountLimit: number
  readonly rules: VersionRules | undefined
  /** The height up to which synchronisation delivers the blocks. */
  readonly deferUpTo: number
  /** Sealers known to be malicious at this height. This reader adds to the set. */
  readonly faulty: Set<number>
  /** Whether prepares arrive through other nodes. A forwarding node can withhold a prepare but cannot change its content. */
  readonly isPrepareRelayed: boolean
  isConnected(nodeId: NodeId): boolean
  /** A transaction from the pool. Its signature has been checked. */
  known(hash: HashText): Transaction | undefined
}

/** A valid packet: its meaning, and the data needed to forward it. */
interface Received {
  readonly event: PbftEvent
  readonly envelope: Envelope
  /** `undefined` for packets that are not forwarded. */
  readonly body: SignedBody | undefined
}

/** Why a packet was dropped, for the log. */
interface Dropped {
  readonly reason: string
  /** The kind of the dropped message, if its author has sent it directly. Such a message may only have come too late. */
  readonly own?: Activity | undefined
  /** Whether the author of the dropped message is at most one block behind. */
  readonly isNear?: boolean
}

/** A valid lock proof with missing transactions. Its sender has them. */
interface Incomplete {
  readonly lock: HashedLock
}

/** A forwarded vote whose binding this node can check only after its own execution. */
interface Early {
  /** The key under which the vote waits. A later vote with the same key replaces it. */
  readonly earlyKey: string
}

export type Reading = Received | Dropped | Incomplete | Early

const dropped = (reason: string): Dropped => ({ reason })

/** What a dropped message shows about its author, if it came directly. `nearHeight` is the height that a sealer one block behind puts in it. */
function ownPart(
  own: Activity,
  body: SignedBody,
  from: number,
  nearHeight: number,
): Pick<Dropped, 'own' | 'isNear'> {
  return body.index === from ? { own, isNear: body.height >= nearHeight } : {}
}

/** Decodes and verifies a PBFT packet. Never throws for data from a peer: every input gives a result. */
export function readPacket(context: ReadingContext, payload: Uint8Array, from: number): Reading {
  try {
    const envelope = decodeEnvelope(payload)
    switch (envelope.packetId) {
      case PacketId.prepare:
        return readPrepare(context, envelope, from)
      case PacketId.sign:
        return readVote(context, envelope, { kind: 'sign', from })
      case PacketId.commit:
        return readVote(context, envelope, { kind: 'commit', from })
      case PacketId.viewChange:
        return readViewChange(context, envelope, from)
      case PacketId.lockProof:
      case PacketId.lockProofByHashes:
        return readLockProof(context, envelope, from)
      default:
        return dropped(`unknown packet id ${envelope.packetId}`)
    }
  } catch (error) {
    if (isBcosError(error)) return dropped(error.message)
    throw error
  }
}

/**
 * Whether a message is a forwarded copy to refuse. Signatures of C++ nodes do not cover the message kind (W8), so such a copy may have been
 * changed. It is accepted only when its author is not connected to this node.
 */
function isSecondHand(context: ReadingContext, index: number, from: number): boolean {
  const owner = context.state.committee.sealers[index]
  return index !== from && owner !== undefined && context.isConnected(owner)
}

/** Reason to refuse the origin of a message, or `undefined`. */
function refusesOrigin(
  context: ReadingContext,
  body: SignedBody,
  { from, isRelayed = false }: { readonly from: number; readonly isRelayed?: boolean },
): string | undefined {
  const signer = context.state.committee.sealers[body.index]
  if (signer === undefined) return 'the sender is not a sealer'
  if (!isRelayed && isSecondHand(context, body.index, from))
    return 'forwarded, but its author is connected'
  return isSignedBy(body, signer, context.suite) ? undefined : 'invalid signature'
}

function readPrepare(context: ReadingContext, envelope: Envelope, from: number): Reading {
  const { state, suite, deferUpTo, nowMs, txCountLimit, rules } = context
  const body = decodePrepare(envelope.data)
  const verdict = judgePlace(state, body, deferUpTo)
  if (verdict.type === 'bad') return dropped(verdict.reason)
  if (!isBoundTo(body, prepareBinding(body.hash, suite)))
    return dropped('bound to another proposal')
  const isRelayed = context.isPrepareRelayed
  const refusal = refusesOrigin(context, body, { from, isRelayed })
  if (refusal !== undefined) return dropped(refusal)
  // A node checks a prepare before it forwards it, so it is as responsible for the content as the author.
  const blamed = isRelayed ? from : body.index
  if (context.faulty.has(blamed)) return dropped('the sealer is malicious')
  // Decoding a proposal is expensive. Proposals from a sealer that has already sent an invalid one are not decoded.
  if (blamed === from) context.faulty.add(from)
  const proposal = decodeProposal(body.block, { hash: body.hash, txCountLimit, rules }, suite)
  // The flag for an empty block is not signed: any forwarding node could set it (W6).
  if (envelope.isEmptyBlock && !isEmpty(proposal)) return dropped('marked as empty, but it is not')
  const checked = checkTransactions(context, proposal)
  if (checked === undefined) return dropped('a transaction has an invalid signature')
  if (blamed === from) context.faulty.delete(from)
  const { height, view, index } = body
  const signer = state.committee.sealers[index] ?? ''
  const prepare = { height, view, index, signer, proposal: checked }
  return { event: { type: 'prepare', prepare, nowMs, deferUpTo }, envelope, body }
}

/**
 * Uses transactions from the pool where possible and checks the signatures of the others. A proposal by hashes becomes
 * complete when the pool has all its transactions.
 */
function checkTransactions(context: ReadingContext, proposal: Proposal): Proposal | undefined {
  const { block, header, transactionHashes } = proposal
  const held = heldProposal(context.state, proposal.hash)
  if (held !== undefined) return held
  const transactions: Transaction[] = []
  const unchecked: Transaction[] = []
  for (const hash of transactionHashes) {
    const known = context.known(hash)
    const transaction = known ?? block?.transactions[transactions.length]
    if (transaction === undefined) return proposal
    if (known === undefined) unchecked.push(transaction)
    transactions.push(transaction)
  }
  if (countWellSigned(unchecked, context.suite) < unchecked.length) return undefined
  return { ...proposal, block: { header, transactions, receipts: [], signatures: [] } }
}

/** A complete proposal that this node received before. Its transactions may have left the pool. */
function heldProposal({ lock, round }: PbftState, hash: HashText): CompleteProposal | undefined {
  if (lock?.proposal.hash === hash) return lock.proposal
  const { proposal } = round ?? {}
  return proposal?.hash === hash && proposal.block !== undefined
    ? { ...proposal, block: proposal.block }
    : undefined
}

function readVote(
  context: ReadingContext,
  envelope: Envelope,
  { kind, from }: { readonly kind: VoteKind; readonly from: number },
): Reading {
  const { state, deferUpTo, nowMs } = context
  const body = decodeBody(envelope.data)
  const refusal =
    refusesVote(state, kind, body, deferUpTo) ?? refusesOrigin(context, body, { from })
  if (refusal !== undefined)
    return { reason: refusal, ...ownPart('vote', body, from, state.head.number) }
  const vote = { ...body, bond: bindingOf(body.timestamp) }
  if (vote.index !== from) {
    // A forwarded vote must match this node's own execution. The sender may have changed the kind or the hash, or taken the message from
    // another group. It would then take the place of its author's real vote.
    const execution = state.round?.execution
    const isPresent = vote.height === consensusHeight(state) && vote.view === state.view
    if (!isPresent || execution === undefined)
      return { earlyKey: `${from} ${vote.index} ${kind} ${vote.height}` }
    if (!isForExecution(vote, kind, execution)) return dropped('forwarded, and for another block')
  }
  return { event: { type: 'vote', kind, vote, nowMs, deferUpTo }, envelope, body }
}

function readViewChange(context: ReadingContext, envelope: Envelope, from: number): Reading {
  const { state, suite, nowMs } = context
  const body = decodeBody(envelope.data)
  const { index, height, view, hash } = body
  const change = { height, view, hash }
  const stale = refusesViewChange(state, index, change)
  const wantsAnswer =
    index === from && (isBehind(state, { from, change }, nowMs) || hasMissedRequest(state, change))
  if (stale !== undefined && !wantsAnswer)
    return { reason: stale, ...ownPart('viewChange', body, from, state.head.number - 1) }
  if (!isBoundTo(body, viewChangeBinding(hash, suite))) return dropped('the binding does not match')
  // A forwarded view change must be for this node's last block. Only the block hash ties a view change to this group, and this node cannot
  // check the hash of a later block.
  if (index !== from && height !== state.head.number) return dropped('forwarded, and too far ahead')
  // A binding proves that the message was signed as a view change, so a bound one may be forwarded by any node.
  const isBound = bindingOf(body.timestamp) !== undefined
  const refusal = refusesOrigin(context, body, { from, isRelayed: isBound })
  if (refusal !== undefined) return dropped(refusal)
  return { event: { type: 'viewChange', index, change, from, isBound, nowMs }, envelope, body }
}

function readLockProof(context: ReadingContext, envelope: Envelope, from: number): Reading {
  const { state, suite, nowMs } = context
  const proof = decodeLockProof(envelope.data)
  const refusal = refusesLockProof(state, proof)
  if (refusal !== undefined) return dropped(refusal)
  if (context.faulty.has(from)) return dropped('the sealer is malicious')
  context.faulty.add(from)
  const hashed = hashedLockOf(proof, context, suite)
  if (hashed.proposal.header.number !== proof.height) return dropped('block of another height')
  if (!isLockProven(hashed, state.committee, suite)) return dropped('proves nothing')
  context.faulty.delete(from)
  const { block, ...proposal } = checkTransactions(context, hashed.proposal) ?? hashed.proposal
  if (block === undefined) return { lock: hashed }
  const lock = withProposal(hashed, { ...proposal, block }, context)
  if (lock === undefined) return dropped('the transactions root is not that of the transactions')
  return { event: { type: 'lockProof', lock, from, nowMs }, envelope, body: undefined }
}
