import type { CryptoSuite } from '@bcos-ts/crypto'
import { applyEntry } from '../log/apply.ts'
import { eventsOf, type HistoryEvent } from '../log/history.ts'
import { notesOf, REVISION } from '../log/notes.ts'
import { type AllianceState, NO_ALLIANCE } from '../log/state.ts'
import { type LogEntry, readUnknownStatement } from '../log/statement.ts'

/** The entries of the alliance log that an agent has read, with the state and the history derived from them. */
export class FollowedLog {
  state: AllianceState = NO_ALLIANCE
  readonly entries: LogEntry[] = []
  readonly events: HistoryEvent[] = []
  /** Maps each node that the alliance ever had to the first member that named it. A later member cannot take it over. */
  readonly nodeOwners: Map<string, string> = new Map()
  /**
   * The ids of the members for which this release must stop acting, because it could not parse a statement that may
   * affect them.
   */
  readonly outdatedFor: Set<string> = new Set()
  readonly #suite: CryptoSuite

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  /** Applies the next entry of the log. Returns the reason if the entry was rejected, and otherwise `undefined`. */
  add(entry: LogEntry): string | undefined {
    const { state, refusal, statement } = applyEntry(this.state, entry, this.#suite)
    if (statement !== undefined) {
      const place = { entry: this.entries.length, timeMs: entry.timeMs }
      this.events.push(...eventsOf(statement, [this.state, state], place))
      for (const {
        id,
        place: { nodeId },
      } of state.members.values())
        this.#own(nodeId, id)
      if (statement.content.kind === 'addNode') this.#own(statement.content.nodeId, statement.by)
    } else this.#noteUnknown(entry)
    this.state = state
    this.entries.push(entry)
    return refusal
  }

  /**
   * Handles a statement of a kind that this release does not know. This release is then outdated for its author, and
   * for every member that has reported a newer revision. Only a member's own key can report its revision, so a member
   * that invents a statement stops no agent but its own.
   */
  #noteUnknown({ bytes }: LogEntry): void {
    const { state } = this
    const unknown = readUnknownStatement(bytes, this.#suite)
    if (unknown?.alliance !== state.id || !state.members.has(unknown.by)) return
    for (const { id, revision = 0 } of state.members.values()) {
      const reported = Math.max(revision, notesOf(state).revisions.get(id) ?? 0)
      if (id === unknown.by || reported > REVISION) this.outdatedFor.add(id)
    }
  }

  #own(nodeId: string, member: string): void {
    if (!this.nodeOwners.has(nodeId)) this.nodeOwners.set(nodeId, member)
  }
}
