/**
 * Executes the effects that a protocol step returns. Contains no protocol decisions.
 * @module
 */
import {
  type Clock,
  createThrottle,
  isBcosError,
  type Logger,
  sleep,
  toHex,
  unreachable,
} from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { Attendance } from '../attendance.ts'
import { HostFailedError } from '../errors.ts'
import { prepareBinding, viewChangeBinding } from '../pbft/binding.ts'
import { encodeBody, encodePrepare } from '../pbft/codec.ts'
import { commitProofOf, encodeCommitProof } from '../pbft/commit-proof.ts'
import { PacketId, PbftPacketType } from '../pbft/messages.ts'
import {
  type CompleteProposal,
  encodeHashedProposal,
  encodeWholeProposal,
  isLarge,
} from '../pbft/proposal.ts'
import { differingVotes } from '../pbft/split-votes.ts'
import { isEmpty, type PbftEffect, type PbftEvent, type PbftState } from '../pbft/state.ts'
import { headEvent } from './chain-view.ts'
import type { Executions } from './executions.ts'
import { handOverPacket } from './hand-over.ts'
import type { PbftHost, PbftOptions } from './host.ts'
import { lockProofPacket } from './lock-proofs.ts'
import type { MissingTransactions } from './missing-transactions.ts'
import type { ProposalCheck } from './proposal-check.ts'
import { reportCommit, reportTimeout } from './report.ts'
import type { Sealer } from './sealing.ts'
import type { Signer } from './signatures.ts'
import { lookUp } from './transactions.ts'
import type { CommitteeRotation, Spreading } from './variant.ts'
import type { ViewRequests } from './view-requests.ts'
import { encodeVoteRecord } from './vote-record.ts'

type Effect<T extends PbftEffect['type']> = Extract<PbftEffect, { readonly type: T }>

const KEY_REPORT_MS = 10_000
/**
 * Shortest interval between two warnings of a failed view. A busy group skips the turn of a stopped leader many times a
 * second. The interval is shorter than a view's timeout, so each view that uses up its time is reported.
 */
const TIMEOUT_REPORT_MS = 2500

export interface EffectsInit {
  readonly host: PbftHost
  readonly options: PbftOptions
  readonly signer: Signer
  readonly outgoing: Spreading
  readonly transactions: MissingTransactions
  readonly viewRequests: ViewRequests
  readonly isBcosTsPeer: (nodeId: NodeId) => boolean
  readonly rotation: CommitteeRotation | undefined
  readonly executions: Executions
  readonly check: ProposalCheck
  readonly sealer: Sealer
  readonly logger: Logger
  readonly clock: Clock
  readonly attendance: Attendance
  /** Sequence number of the newest record on disk. */
  readonly sequence: number
}

export class Effects {
  readonly #init: EffectsInit
  readonly #isKeyReportDue: () => boolean
  readonly #isTimeoutReportDue: () => boolean
  #sequence: number

  constructor(init: EffectsInit) {
    this.#init = init
    this.#isKeyReportDue = createThrottle(KEY_REPORT_MS, { clock: init.clock })
    this.#isTimeoutReportDue = createThrottle(TIMEOUT_REPORT_MS, { clock: init.clock })
    this.#sequence = init.sequence
  }

  /** Returns the event that follows immediately from an effect, if any. Throws {@link HostFailedError}. */
  async carryOut(effect: PbftEffect, state: PbftState): Promise<PbftEvent | undefined> {
    switch (effect.type) {
      case 'propose':
        return this.#signing(() => this.#propose(effect, state))
      case 'execute':
        if (this.#hasSent(state)) await sleep(this.#init.host.timers, 0)
        return this.#execute(effect, state)
      case 'requestTransactions':
        return this.#requestTransactions(effect, state)
      case 'persist':
        return this.#persist(effect)
      case 'sendSign':
        return this.#say(PacketId.sign, encodeBody(effect.vote), { to: effect.to, state })
      case 'sendCommit':
        return this.#signing(() => this.#sendCommit(effect, state))
      case 'sendViewChange':
        return this.#signing(() => this.#sendViewChange(effect, state))
      case 'sendLockProof':
        return this.#sendLockProof(effect, state)
      case 'commit':
        return this.#commit(effect, state)
      case 'handOver':
        return this.#handOver(effect, state)
      case 'timedOut':
        return this.#timedOut(effect, state)
      default:
        return unreachable(effect)
    }
  }

  /** Runs work that signs. If the HSM cannot sign now, returns `undefined`: the message is lost, as on the network. */
  #signing<T>(work: () => T): T | undefined {
    try {
      return work()
    } catch (error) {
      if (!isBcosError(error, 'CRYPTO_KEY_MODULE')) throw error
      if (this.#isKeyReportDue())
        this.#init.logger.error('The node does not vote until its token signs again', {
          reason: error.message,
        })
      return undefined
    }
  }

  /** Sends to one sealer, or to all of them. */
  #say(
    packetId: number,
    data: Uint8Array,
    { to, state }: { readonly to: number | undefined; readonly state: PbftState },
  ): undefined {
    const { outgoing, attendance, host } = this.#init
    attendance.note(host.self, packetId === PacketId.viewChange ? 'viewChange' : 'vote')
    if (to === undefined) {
      const packet = { packetId, data, isEmptyBlock: false }
      outgoing.broadcast(state.committee, PbftPacketType.packet, packet)
      return undefined
    }
    const target = state.committee.sealers[to]
    if (target !== undefined) outgoing.sendPacket(target, packetId, data)
    return undefined
  }

  /**
   * Sends a proposal. New and large ones go as transaction hashes. Empty proposals, and small ones that a later view repeats, go as
   * ordinary packets, which need no second request.
   */
  #propose(effect: Effect<'propose'>, state: PbftState): undefined {
    const { signer, outgoing, host } = this.#init
    const { height, view, proposal } = effect
    const { hash } = proposal
    const isEmptyBlock = isEmpty(proposal)
    const isByHashes = !isEmptyBlock && this.#isByHashes(effect, state)
    // A large proposal is not sent whole to one sealer again, because its first copy may still be under way.
    if (!isByHashes && effect.to !== undefined && isLarge(proposal.block)) return undefined
    const packetType = isByHashes ? PbftPacketType.prepareWithHashes : PbftPacketType.packet
    const bond = prepareBinding(hash, host.suite)
    const body = signer.sign({ height, view, index: state.committee.self, hash, bond })
    const block =
      isByHashes || isEmptyBlock
        ? encodeHashedProposal(proposal)
        : encodeWholeProposal(proposal.block, host.suite)
    const data = encodePrepare({ ...body, block })
    // Transactions that still wait to be gossiped are sent before the proposal. Otherwise all sealers would request them.
    if (isByHashes) host.sync.prioritize(proposal.transactionHashes)
    if (effect.to === undefined) {
      const packet = { packetId: PacketId.prepare, data, isEmptyBlock }
      outgoing.broadcast(state.committee, packetType, packet)
      return undefined
    }
    const to = state.committee.sealers[effect.to]
    if (to !== undefined) outgoing.sendPacket(to, PacketId.prepare, data, packetType)
    return undefined
  }

  /** Whether to send a proposal as transaction hashes. Nodes of this implementation read hashes whatever their own option says. */
  #isByHashes(
    { proposal, isAgain, to }: Effect<'propose'>,
    { committee, cppSealers }: PbftState,
  ): boolean {
    const { options, host, isBcosTsPeer } = this.#init
    const isRepeatedToOurs = to !== undefined && isBcosTsPeer(committee.sealers[to] ?? '')
    if (isRepeatedToOurs) return true
    if (options.isPrepareByHashes) return !isAgain || isLarge(proposal.block)
    const reads = (id: NodeId): boolean =>
      id === host.self || !host.network.isConnected(id) || isBcosTsPeer(id)
    // A sealer of rPBFT that has only rested since this node's start is not known by its votes.
    const hasCpp = host.pool.hasCppMembers() || cppSealers.size > 0
    return isLarge(proposal.block) && (!hasCpp || committee.workingIds.every(reads))
  }

  /**
   * Whether other sealers get the proposal from this node. Sockets may hold it back until the event loop turns, and
   * those sealers would then execute after this node instead of beside it.
   */
  #hasSent({ committee, round }: PbftState): boolean {
    const isSource = round?.index === committee.self || this.#init.outgoing.isRelayed
    return isSource && committee.working.length > 1
  }

  #execute(effect: Effect<'execute'>, state: PbftState): PbftEvent {
    const { executions, check, sealer, clock, logger } = this.#init
    const { height, view, proposal } = effect
    const isFirst = !executions.has(proposal)
    const startedMs = clock.nowMs()
    const invalid = check.refusal(proposal, state)
    if (invalid?.fitting !== undefined) sealer.onTooMuchWork()
    const refusal = invalid?.reason ?? this.#refusesRotation(proposal, state)
    // The result is `undefined` only if the HSM has failed, which says nothing about the block.
    const result = this.#signing(() => ({
      execution:
        refusal === undefined
          ? executions.run(proposal, { height, view, index: state.committee.self })
          : undefined,
    }))
    const execution = result?.execution
    if (isFirst && invalid === undefined) {
      sealer.onExecuted(proposal.block.transactions.length, clock.nowMs() - startedMs)
    }
    if (result !== undefined && execution === undefined) {
      const reason = refusal ?? 'it cannot be executed'
      const leader = state.round?.index ?? state.committee.self
      logger.warn('The proposed block is refused', { num: height, v: view, leader, reason })
    }
    const nowMs = clock.nowMs()
    return { type: 'executed', proposalHash: proposal.hash, view, execution, nowMs }
  }

  #refusesRotation(proposal: CompleteProposal, state: PbftState): string | undefined {
    const { rotation, executions } = this.#init
    const { committee, round } = state
    const executed = rotation && executions.take(proposal)
    const proposer = committee.sealers[round?.index ?? committee.self]
    if (executed === undefined || proposer === undefined) return undefined
    return rotation?.refuses(executed.block, proposer)
  }

  #requestTransactions(
    effect: Effect<'requestTransactions'>,
    state: PbftState,
  ): PbftEvent | undefined {
    const { host, transactions, clock } = this.#init
    const proposal = state.round?.proposal
    if (proposal?.hash !== effect.hash) return undefined
    // Gossip may have delivered the missing transactions in the meantime, or they are in the pool and not decoded yet.
    const whole = lookUp(proposal, host) ?? transactions.complete(proposal)
    if (whole !== undefined) return { type: 'filled', proposal: whole, nowMs: clock.nowMs() }
    const to = state.committee.sealers[effect.to]
    if (to !== undefined) transactions.request(proposal, to)
    return undefined
  }

  async #persist(effect: Effect<'persist'>): Promise<PbftEvent> {
    const { host, clock } = this.#init
    this.#sequence++
    const { votes } = effect
    // After a restart this node refuses earlier views, so it must be able to bring the others to its own.
    const viewRequests =
      votes.view > 0 ? [...this.#init.viewRequests.at(votes.height - 1).values()] : []
    const record = encodeVoteRecord({ sequence: this.#sequence, votes, viewRequests }, host.suite)
    try {
      await host.sync.yieldTo(host.votes.persist(record))
    } catch (error) {
      throw new HostFailedError('persisting a vote', effect.votes.height, error)
    }
    return { type: 'stored', nowMs: clock.nowMs() }
  }

  #sendCommit(effect: Effect<'sendCommit'>, state: PbftState): undefined {
    const { height, view, executedHash, bond, signature, to } = effect
    const index = state.committee.self
    const statement = { height, view, index, hash: executedHash, bond, signature }
    const data = encodeBody(this.#init.signer.sign(statement))
    return this.#say(PacketId.commit, data, { to, state })
  }

  #sendViewChange(effect: Effect<'sendViewChange'>, state: PbftState): undefined {
    const { signer, host, viewRequests, outgoing } = this.#init
    const { height, view, hash } = effect.change
    const bond = viewChangeBinding(hash, host.suite)
    const body = signer.sign({ height, view, index: state.committee.self, hash, bond })
    this.#say(PacketId.viewChange, encodeBody(body), { to: effect.to, state })
    const to = state.committee.sealers[effect.to ?? -1]
    if (to === undefined || effect.withProof !== true) return
    for (const [author, data] of viewRequests.at(height)) {
      if (author !== effect.to) outgoing.sendPacket(to, PacketId.viewChange, data)
    }
  }

  #sendLockProof(effect: Effect<'sendLockProof'>, state: PbftState): undefined {
    const { outgoing, host } = this.#init
    const to = state.committee.sealers[effect.to]
    if (to === undefined) return
    const { packetId, data } = lockProofPacket(effect.height, effect.lock, host.suite)
    outgoing.sendPacket(to, packetId, data)
  }

  /** Writes the decided block to the ledger, unless synchronisation has committed it first. */
  async #commit(effect: Effect<'commit'>, state: PbftState): Promise<PbftEvent> {
    const { host, executions, sealer, logger, clock } = this.#init
    const { height, proposal, commits } = effect
    const signatures = commits.map(({ index, signature }) => ({ index, signature }))
    const executed = executions.take(proposal)
    if (host.chain.head().number < height && executed !== undefined) {
      try {
        const proof = this.#signing(() => this.#proofOf(effect, state))
        await host.sync.yieldTo(host.chain.commit(executed, signatures, proof))
      } catch (error) {
        const isOvertaken = host.chain.head().number >= height
        if (!isOvertaken) throw new HostFailedError('committing the block', height, error)
      }
      const { header, transactions } = executed.block
      sealer.onCommit(transactions.length)
      const block = { header, hash: toHex(executed.hash), txCount: transactions.length }
      reportCommit(logger, block, state)
    }
    return headEvent(host, clock.nowMs())
  }

  /** The commit proof of a block. For its own commit vote, a node stores only its sign vote, so it signs the commit vote again here. */
  #proofOf({ proposal, commits }: Effect<'commit'>, state: PbftState): Uint8Array | undefined {
    const { signer } = this.#init
    const { committee } = state
    const said = commits.map((commit) =>
      commit.index === committee.self && commit.bond !== undefined
        ? { ...signer.sign({ ...commit, bond: commit.bond }), bond: commit.bond }
        : commit,
    )
    const proof = commitProofOf(proposal.hash, said, committee.quorum)
    return proof && encodeCommitProof(proof)
  }

  #handOver({ to, isDeciding }: Effect<'handOver'>, state: PbftState): PbftEvent | undefined {
    const { host, outgoing, clock, isBcosTsPeer } = this.#init
    const leader = state.committee.sealers[to] ?? ''
    const packet = isBcosTsPeer(leader) ? handOverPacket(host.pool, state, isDeciding) : undefined
    if (packet === undefined) return { type: 'excused', nowMs: clock.nowMs() }
    outgoing.send(leader, PbftPacketType.handOver, packet)
    return undefined
  }

  #timedOut(effect: Effect<'timedOut'>, state: PbftState): undefined {
    const { sealer, logger } = this.#init
    if (this.#isTimeoutReportDue()) reportTimeout(logger, state, effect.toView)
    // Votes for different results say nothing about the size of the block.
    if (effect.txCount !== undefined && differingVotes(state).length === 0)
      sealer.onTimeout(effect.txCount)
  }
}
