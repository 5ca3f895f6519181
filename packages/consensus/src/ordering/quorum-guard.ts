import { sleep } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { ValueRefusedError } from '../errors.ts'
import type { MemberVote } from './bundle.ts'
import type { Context } from './context.ts'
import { HEARTBEAT_MS, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { MemberName } from './init.ts'
import type { Links } from './links.ts'
import type { LogState } from './log-state.ts'

/** A program that names members by position cannot tell which key a stranger has. */
const ANY_KEY = ''

/** Tells whether a quorum runs, now and after a change of the members. A group without one could not even undo the change. */
export class QuorumGuard {
  readonly #context: Context
  readonly #links: Links
  readonly #state: () => LogState
  /** Those who have asked for the log without being members, each with the heartbeats since then. */
  readonly #candidates = new Map<NodeId, number>()

  constructor(context: Context, links: Links, state: () => LogState) {
    this.#context = context
    this.#links = links
    this.#state = state
  }

  noteCandidate(name: MemberName): void {
    this.#candidates.set(typeof name === 'number' ? ANY_KEY : this.#context.keyring.idOf(name), 0)
  }

  onHeartbeat(): void {
    for (const [id, beats] of this.#candidates) {
      if (beats < SILENT_BEATS_MAX) this.#candidates.set(id, beats + 1)
      else this.#candidates.delete(id)
    }
  }

  /** Why this member cannot order values now, as far as it can tell. */
  obstacle(): string | undefined {
    const { protocol, self } = this.#context
    const members = [...this.#state().members.keys()]
    if (!members.includes(self)) {
      return 'This key is not known as a member: call addMember at the others, give it their options, and connect it to them'
    }
    const running = this.#running(members)
    const quorum = protocol.quorum(members.length)
    if (running >= quorum) return undefined
    return `${running} of ${members.length} members are connected, and ${quorum} are needed: start the others, and pass their messages to receive`
  }

  /** The reason to refuse this vote now. */
  objectionTo({ key, shouldBeMember }: MemberVote): string | undefined {
    const { keyring, protocol } = this.#context
    const { members } = this.#state()
    const subject = keyring.idOf(key)
    if (members.has(subject) === shouldBeMember) return undefined
    const lengths = new Set([...members.values()].map((member) => member.key.length))
    if (!lengths.has(key.length))
      return `the key has ${key.length} bytes, and the members have ${[...lengths].join(' or ')}; correct it, or pass force`
    const others = [...members.keys()].filter((id) => id !== subject)
    const isHeard = this.#candidates.has(subject) || this.#candidates.has(ANY_KEY)
    const running = this.#running(others) + (shouldBeMember && isHeard ? 1 : 0)
    const quorum = protocol.quorum(others.length + (shouldBeMember ? 1 : 0))
    if (running >= quorum) return undefined
    return `after this change the group needs ${quorum} running members, and would have ${running}; start the others first, or pass force`
  }

  /** Waits for the heartbeats of members that have just started. Throws if the objection remains. */
  async awaitQuorum(vote: MemberVote): Promise<void> {
    for (let beats = 0, objection; (objection = this.objectionTo(vote)); beats++) {
      if (beats === SILENT_BEATS_MAX) throw new ValueRefusedError(objection)
      await sleep(this.#context.timers, HEARTBEAT_MS)
    }
  }

  #running(members: readonly NodeId[]): number {
    return members.filter((id) => id === this.#context.self || this.#links.isConnected(id)).length
  }
}
