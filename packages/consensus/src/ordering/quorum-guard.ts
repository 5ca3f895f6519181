import { sleep } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { ValueRefusedError } from '../errors.ts'
import type { MemberVote } from './bundle.ts'
import type { Context } from './context.ts'
import type { MemberName } from './init.ts'
import { HEARTBEAT_MS, type Links, SILENT_BEATS_MAX } from './links.ts'
import type { LogState } from './log-state.ts'

/** A program that names members by position cannot tell which key a stranger has. */
const ANY_KEY = ''

/** Refuses a vote for a change after which too few members run. Such a group could not even undo the change. */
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

  /** The reason to refuse this vote now. */
  objectionTo({ key, shouldBeMember }: MemberVote): string | undefined {
    const { keyring, protocol, self } = this.#context
    const { members } = this.#state()
    const subject = keyring.idOf(key)
    if (members.has(subject) === shouldBeMember) return undefined
    const others = [...members.keys()].filter((id) => id !== subject)
    const isHeard = this.#candidates.has(subject) || this.#candidates.has(ANY_KEY)
    const running =
      others.filter((id) => id === self || this.#links.isConnected(id)).length +
      (shouldBeMember && isHeard ? 1 : 0)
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
}
