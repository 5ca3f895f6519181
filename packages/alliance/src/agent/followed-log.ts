import type { CryptoSuite } from '@bcos-ts/crypto'
import { applyEntry } from '../log/apply.ts'
import { eventsOf, type HistoryEvent } from '../log/history.ts'
import { type AllianceState, NO_ALLIANCE } from '../log/state.ts'
import type { LogEntry } from '../log/statement.ts'

/** The entries that an agent has read, and all that follows from them. */
export class FollowedLog {
  state: AllianceState = NO_ALLIANCE
  readonly entries: LogEntry[] = []
  readonly events: HistoryEvent[] = []
  /** The first member of each node that the alliance ever had. A later member cannot take it over. */
  readonly nodeOwners: Map<string, string> = new Map()
  readonly #suite: CryptoSuite

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  /** Returns why the entry changes nothing. */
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
    }
    this.state = state
    this.entries.push(entry)
    return refusal
  }

  #own(nodeId: string, member: string): void {
    if (!this.nodeOwners.has(nodeId)) this.nodeOwners.set(nodeId, member)
  }
}
