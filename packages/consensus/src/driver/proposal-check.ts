/**
 * Checks a proposal before the vote: a sealer votes only for what it could have proposed (protocol/pbft §15). These checks change no hash,
 * and committed blocks never pass through them.
 * @module
 */
import type { BlockHeader, HashText } from '@bcos-ts/protocol'
import { isBesideCpp } from '../pbft/cpp-sealers.ts'
import type { CompleteProposal } from '../pbft/proposal.ts'
import type { PbftState } from '../pbft/state.ts'
import type { Refusal } from '../sealer/work-limit.ts'
import { txCountLimitOf } from './chain-view.ts'
import type { Executions } from './executions.ts'
import type { PbftHost } from './host.ts'
import type { CommitteeRotation } from './variant.ts'

/** How far the time of a block may be ahead of the group's time. */
const AHEAD_MAX_MS = 15_000
/** How far the time of a block may be behind the group's time. A proposal can take long to arrive. */
const BEHIND_MAX_MS = 60_000
/** The time of a genesis block whose file has none. */
const NO_TIME = 2n ** 63n - 1n

export interface ProposalCheckInit {
  readonly host: Pick<PbftHost, 'chain' | 'pool' | 'blockClock'>
  readonly executions: Executions
  readonly rotation: CommitteeRotation | undefined
}

export class ProposalCheck {
  readonly #init: ProposalCheckInit
  /** The proposal of another sealer that each leader has repeated last at this height. */
  readonly #repeated = new Map<number, HashText>()
  /** The leaders that have proposed a block at this height. */
  readonly #leaders = new Set<number>()

  constructor(init: ProposalCheckInit) {
    this.#init = init
  }

  /** Executes the proposal unless its header or a transaction is invalid. */
  refusal(proposal: CompleteProposal, state: PbftState): Refusal | undefined {
    const leader = state.round?.index ?? state.committee.self
    this.#leaders.add(leader)
    if (this.#isSignedByQuorum(proposal, state)) return undefined
    const { host, executions, rotation } = this.#init
    const { header, transactions } = proposal.block
    const [first] = transactions
    const own = first !== undefined && rotation?.isOfSealer?.(first) === true ? first : undefined
    const reason =
      refusesCount(transactions.length, host.chain) ??
      refusesHeader(header, host.chain.head(), host.blockClock.nowMs()) ??
      this.#refusesAsOld(proposal, leader, state) ??
      host.pool.checkProposal(transactions, own)
    return reason === undefined
      ? executions.attempt(proposal, { leader: state.round?.index })
      : { reason }
  }

  clear(): void {
    this.#repeated.clear()
    this.#leaders.clear()
  }

  /**
   * The reason to refuse a proposal that looks like one of an earlier view and comes without a lock. A new block names its leader as the
   * author, and has the present time. But a C++ leader cannot prove its lock, and clocks can be wrong. So the check is skipped once the
   * proposal of an honest leader has failed at this height.
   */
  #refusesAsOld(
    { hash, header }: CompleteProposal,
    leader: number,
    state: PbftState,
  ): string | undefined {
    const { committee, voted } = state
    const hasHonestFailed = this.#leaders.size - 1 > committee.maxFaulty
    if (isBesideCpp(state) || hasHonestFailed || leader === committee.self || voted?.hash === hash)
      return undefined
    if (header.sealer !== BigInt(leader)) return `it names sealer ${header.sealer} as its author`
    const behindMs = BigInt(Math.floor(this.#init.host.blockClock.nowMs())) - header.timestamp
    return behindMs > BEHIND_MAX_MS
      ? `its time is ${behindMs / 1000n} s behind the group: check the clocks`
      : undefined
  }

  /**
   * Whether a quorum is known to have signed the proposal. Locked sealers sign nothing else, so refusing their proposal could stop the
   * group. Locks of C++ sealers have no proof. But an honest leader repeats the proposal of another sealer only when it is locked on it.
   */
  #isSignedByQuorum({ hash, header }: CompleteProposal, state: PbftState): boolean {
    const { lock, round, committee } = state
    if (lock?.proposal.hash === hash) return true
    if (round?.proposal.hash !== hash || BigInt(round.index) === header.sealer) return false
    this.#repeated.set(round.index, hash)
    const leaders = [...this.#repeated.values()].filter((one) => one === hash)
    return leaders.length > Math.max(1, committee.maxFaulty)
  }
}

/**
 * The reason to refuse a block with too many transactions, which no node could download. A proposal that came before its parent was decoded
 * under the older limit.
 */
function refusesCount(
  count: number,
  chain: ProposalCheckInit['host']['chain'],
): string | undefined {
  const limit = txCountLimitOf(chain)
  return count > limit ? `it has ${count} transactions, above the limit of ${limit}` : undefined
}

function refusesHeader(
  header: BlockHeader,
  parent: BlockHeader,
  nowMs: number,
): string | undefined {
  const { timestamp, gasLimit, gasUsed, extraData, logBloom } = header
  const isFirstTime = parent.number === 0 && parent.timestamp === NO_TIME
  if (timestamp <= parent.timestamp && !isFirstTime) return 'its time is not after its parent'
  // If the parent's time is already too far ahead, a block may still follow it, exactly one millisecond later.
  const aheadMs = timestamp - BigInt(Math.floor(nowMs))
  if (aheadMs > AHEAD_MAX_MS && timestamp !== parent.timestamp + 1n) {
    return `its time is ${aheadMs / 1000n} s ahead of the group: check the clocks`
  }
  // C++ leaders copy the gas limit of the parent.
  if (gasLimit !== 0n && gasLimit !== parent.gasLimit) return 'its header has a gas limit'
  const isBlank = gasUsed === 0n && extraData.length === 0 && logBloom.every((byte) => byte === 0)
  return isBlank ? undefined : 'its header has used gas, extra data or a bloom'
}
