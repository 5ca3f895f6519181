import { isBcosError } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { isNote } from '../log/apply-notes.ts'
import type { Content } from '../log/content.ts'
import { notesOf, REVISION } from '../log/notes.ts'
import type { AllianceState } from '../log/state.ts'
import { readStatement, type Statement } from '../log/statement.ts'

/** A statement that changes nothing, and the `at` that its own must exceed. */
export interface Cancellation {
  readonly content: Content
  readonly afterAt: number
}

/**
 * The statements of an organisation that others have seen, and that the log has refused or never got. A statement has no
 * deadline, so anybody could post one again when it would be accepted: an old vote against a member that has returned, for
 * example. Only a later statement of its author ends that, because the log then refuses it as a repetition.
 */
export class LooseStatements {
  readonly #self: string
  readonly #suite: CryptoSuite
  /** The highest `at` for each of the log's two counters. */
  readonly #highest = { notes: -1, others: -1 }

  constructor(self: string, suite: CryptoSuite) {
    this.#self = self
    this.#suite = suite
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

  /** What the agent of the node `nodeId` must state next to cancel a loose statement. All releases accept it. */
  cancellation(state: AllianceState, nodeId: string): Cancellation | undefined {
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
      return readStatement(bytes, this.#suite)
    } catch (error) {
      if (!isBcosError(error)) throw error
      return undefined
    }
  }
}
