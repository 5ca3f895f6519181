import { sleep } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import { ValueRefusedError } from '../errors.ts'
import type { Context } from './context.ts'
import { HEARTBEAT_MS, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { MemberName } from './init.ts'
import type { Links } from './links.ts'
import type { LogState } from './log-state.ts'
import type { MemberHistory } from './member-history.ts'
import { goalOf, type MemberVote } from './member-votes.ts'
import type { Progress } from './progress.ts'

/** Stands for the key of any stranger, because a program that names members by position cannot tell which key a stranger has. */
const ANY_KEY = ''

export interface QuorumGuardInit {
  readonly context: Context
  readonly links: Links
  readonly progress: Progress
  readonly history: MemberHistory
  readonly state: () => LogState
}

/** Tells whether a quorum runs, now and after a change of the members. A group without one could not even undo the change. */
export class QuorumGuard {
  readonly #init: QuorumGuardInit
  /** The keys that have asked for the log without being members, each with the heartbeats since then. */
  readonly #candidates = new Map<NodeId, number>()

  constructor(init: QuorumGuardInit) {
    this.#init = init
  }

  noteCandidate(name: MemberName): void {
    const { keyring } = this.#init.context
    this.#candidates.set(typeof name === 'number' ? ANY_KEY : keyring.idOf(name), 0)
  }

  onHeartbeat(): void {
    for (const [id, beats] of this.#candidates) {
      if (beats < SILENT_BEATS_MAX) this.#candidates.set(id, beats + 1)
      else this.#candidates.delete(id)
    }
  }

  /** Whether this member hears a member, or a key that waits to become one. */
  isRunning(id: NodeId): boolean {
    const isCandidate = !this.#init.state().members.has(id) && this.#candidates.has(ANY_KEY)
    const { context, links } = this.#init
    return id === context.self || links.isConnected(id) || this.#candidates.has(id) || isCandidate
  }

  /** Why this member cannot order values now, as far as it can tell. */
  obstacle(): string | undefined {
    const { protocol, self } = this.#init.context
    const state = this.#init.state()
    const members = [...state.members.keys()]
    if (!members.includes(self) && goalOf(state, self) === 'none') {
      return 'This key is not known as a member: call addMember at the others, give it their options, and connect it to them'
    }
    const running = members.filter((id) => this.isRunning(id)).length
    const quorum = protocol.quorum(members.length)
    if (running < quorum)
      return `${running} of ${members.length} members are connected, and ${quorum} are needed: start the others, and pass their messages to receive`
    return members.includes(self) ? undefined : 'This member is a learner, and has not caught up'
  }

  /** The reason to refuse this vote now. */
  objectionTo({ key, goal }: MemberVote): string | undefined {
    const { context } = this.#init
    const { members } = this.#init.state()
    const subject = context.keyring.idOf(key)
    const lengths = new Set([...members.values()].map((member) => member.key.length))
    if (goal !== 'none' && !lengths.has(key.length))
      return `the key has ${key.length} bytes, and the members have ${[...lengths].join(' or ')}; correct it, or pass force`
    // A newcomer is a learner until it has caught up, so only the loss of a vote can cost the quorum.
    if (goal === 'voter' || !members.has(subject)) return undefined
    const after = new Set(members.keys())
    after.delete(subject)
    const running = [...after].filter((id) => this.isRunning(id)).length
    const quorum = context.protocol.quorum(after.size)
    if (running >= quorum) return undefined
    return `after this change the group needs ${quorum} running members, and would have ${running}; start the others first, or pass force`
  }

  /** Waits for the heartbeats of members that have just started. Throws if the objection remains. */
  async awaitConsent(objection: () => string | undefined): Promise<void> {
    for (let beats = 0, reason; (reason = objection()); beats++) {
      if (beats === SILENT_BEATS_MAX) throw new ValueRefusedError(reason)
      await sleep(this.#init.context.timers, HEARTBEAT_MS)
    }
  }

  /** Whether a quorum has caught up, after this learner has got its vote or this voter has lost it. */
  isSafeStep(id: NodeId): boolean {
    const { context, progress, history } = this.#init
    const after = new Set(this.#init.state().members.keys())
    if (!after.delete(id)) {
      if (!progress.hasCaughtUp(id, history.latestBatch)) return false
      after.add(id)
    }
    const ready = [...after].filter((one) => progress.hasCaughtUp(one, history.latestBatch))
    return ready.length >= Math.max(1, context.protocol.quorum(after.size))
  }
}
