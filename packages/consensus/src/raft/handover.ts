/**
 * Decides when a leader leaves the lead to a C++ sealer (protocol/synchronisation §12). If the leader crashed after it
 * had announced a block that only it has, the C++ sealer would wait for that block, and the third sealer would find no
 * majority. A C++ leader has each block first.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import type { RaftState } from './state.ts'
import { HEARTBEAT_MS } from './timing.ts'

/** A connected sealer counts as absent after so many checks without a message, which take three seconds. */
const SILENT_CHECKS = 3000 / HEARTBEAT_MS
/** How long a node keeps the lead when it gets it back after a handover. The C++ sealer may be unable to lead. */
const PAUSE_MS = 30_000

export interface HandoverHost {
  readonly isConnected: (id: NodeId) => boolean
  /** Whether a sealer has stored votes, as only bcos-ts does. */
  readonly storesVotes: (id: NodeId) => boolean
  readonly cppSealers: () => readonly NodeId[]
}

/**
 * Decides when a leader hands the lead to a C++ sealer. It does so only with two bcos-ts sealers and one C++ sealer, because a C++ leader
 * with a C++ follower can fork a group.
 */
export class Handover {
  readonly #host: HandoverHost
  readonly #silences = new Map<NodeId, number>()
  #last: { readonly absent: NodeId; readonly atMs: number } | undefined

  constructor(host: HandoverHost) {
    this.#host = host
  }

  noteMessage(from: NodeId): void {
    this.#silences.set(from, 0)
    if (this.#last?.absent === from) this.#last = undefined
  }

  /**
   * Counts the silence of each sealer in checks instead of time, so that a pause of this node is no silence of the others. Only a leader
   * gets answers.
   */
  noteCheck({ role, committee }: RaftState): void {
    if (role !== 'leader') return this.#silences.clear()
    for (const id of committee.sealers) this.#silences.set(id, (this.#silences.get(id) ?? 0) + 1)
  }

  /** Whether the leader hands over now. The caller asks when the leader could seal, so the C++ sealer has all blocks. */
  begins({ committee: { sealers, self } }: RaftState, nowMs: number): boolean {
    if (sealers.length !== 3 || nowMs < (this.#last?.atMs ?? -Infinity) + PAUSE_MS) return false
    const absent = sealers.find((id, index) => index !== self && this.#isAbsent(id))
    if (absent === undefined || !this.#host.storesVotes(absent)) return false
    const cpp = this.#host.cppSealers()
    if (cpp.length !== 1 || cpp.some((id) => this.#isAbsent(id))) return false
    this.#last = { absent, atMs: nowMs }
    return true
  }

  #isAbsent(id: NodeId): boolean {
    return !this.#host.isConnected(id) || (this.#silences.get(id) ?? 0) >= SILENT_CHECKS
  }
}
