import {
  InvariantViolation,
  isBcosError,
  messageOf,
  type SerialQueue,
} from '@bcos-ts/common/internal'
import { isNote } from '../log/apply-notes.ts'
import type { Content } from '../log/content.ts'
import { nextStatement } from '../log/next-statement.ts'
import { notesOf, REVISION } from '../log/notes.ts'
import type { AllianceState } from '../log/state.ts'
import { readStatement, type Statement } from '../log/statement.ts'
import type { AgentInit } from './agent-init.ts'

/** The wait after a cancellation has failed. */
const RETRY_MS = 30_000

/** A statement that changes nothing, and the `at` that its own must exceed. */
interface Cancellation {
  readonly content: Content
  readonly afterAt: number
}

/**
 * The statements of an organisation that others have seen, and that the log has refused or never got. A statement has no
 * deadline, so anybody could post one again when it would be accepted: an old vote against a member that has returned, for
 * example. Only a later statement of its author ends that, because the log then refuses it as a repetition.
 */
export class LooseStatements {
  readonly #init: AgentInit
  readonly #self: string
  /** The highest `at` for each of the log's two counters. */
  readonly #highest = { notes: -1, others: -1 }
  /** When the next cancellation may begin. It is infinite while one is on its way. */
  #nextMs = 0

  constructor(init: AgentInit, self: string) {
    this.#init = init
    this.#self = self
  }

  /** Remembers an entry that has had no effect, if this organisation has signed it for the alliance. */
  add(bytes: Uint8Array, alliance: string): void {
    const statement = this.#read(bytes)
    if (statement?.by !== this.#self || statement.alliance !== alliance) return
    const { content, at } = statement
    // No statement can follow the highest number.
    if (at === Number.MAX_SAFE_INTEGER) return
    // A proposal of extensions names its last block, and a signature names its proposal.
    if (content.kind === 'extensions' || content.kind === 'extensionsSigned') return
    const counter = isNote(content) ? 'notes' : 'others'
    this.#highest[counter] = Math.max(this.#highest[counter], at)
  }

  /** Publishes one cancellation in its turn among the agent's `statements`, if one is due. A failure is only logged. */
  async cancel(
    agent: { readonly state: AllianceState },
    statements: SerialQueue,
    publish: (statement: Uint8Array) => Promise<void>,
  ): Promise<void> {
    const { clock, keys, suite, logger } = this.#init
    if (clock.nowMs() < this.#nextMs || this.#cancellation(agent.state) === undefined) return
    this.#nextMs = Infinity
    try {
      await statements.run(async () => {
        // A statement that was before this one in the queue may have changed the address.
        const next = this.#cancellation(agent.state)
        if (next === undefined) return
        const author = { keys, suite, nowMs: clock.nowMs(), afterAt: next.afterAt }
        await publish(nextStatement(agent.state, next.content, author))
      })
      this.#nextMs = 0
    } catch (error) {
      if (error instanceof InvariantViolation) throw error
      logger.warn('A statement without effect is not cancelled yet', { reason: messageOf(error) })
      this.#nextMs = clock.nowMs() + RETRY_MS
    }
  }

  /** What the agent must state next to cancel a loose statement. All releases accept it. */
  #cancellation(state: AllianceState): Cancellation | undefined {
    const { nodeId } = this.#init.organisation.place
    const [self, notes] = [this.#self, notesOf(state)]
    const place = state.members.get(self)?.place
    // The announcement of the next node must not be overtaken, and cancels earlier statements too.
    if (place?.nodeId !== nodeId || state.revoked.has(nodeId)) return undefined
    if (this.#highest.others > (state.lastAt.get(self) ?? -1))
      return { content: { kind: 'move', place }, afterAt: this.#highest.others }
    if (this.#highest.notes <= (notes.lastAt.get(self) ?? -1)) return undefined
    const revision = notes.revisions.get(self) ?? REVISION
    return { content: { kind: 'revision', revision }, afterAt: this.#highest.notes }
  }

  #read(bytes: Uint8Array): Statement | undefined {
    try {
      return readStatement(bytes, this.#init.suite)
    } catch (error) {
      if (!isBcosError(error)) throw error
      return undefined
    }
  }
}
