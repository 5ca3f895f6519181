import type { RaftHost } from './host.ts'
import type { Chance, RaftEvent, RaftState } from './state.ts'
import { HEARTBEAT_MS } from './timing.ts'

/** The delay of a check from which this node counts as having been busy or suspended. */
const LATE_MS = 100
/** How long an overload may last before this node gives up the lead. A shorter one is not worth an election. */
const OVERLOAD_MAX_MS = 3000

/** Looks at the links, the load and the synchronisation of a node four times a second, and tells the protocol what it finds. */
export class Checks {
  /** Time of the next check. */
  atMs = 0
  readonly #host: RaftHost
  readonly #moment: () => Chance
  #overloadedSinceMs: number | undefined

  constructor(host: RaftHost, moment: () => Chance) {
    this.#host = host
    this.#moment = moment
  }

  /** Begins the wait for the next check. */
  postpone(nowMs: number): void {
    this.atMs = nowMs + HEARTBEAT_MS
  }

  /** The events of one check. */
  *run(state: RaftState): Generator<RaftEvent> {
    const moment = this.#moment()
    yield* this.#checkLinks(state, moment)
    yield* this.#checkLoad(state, moment.nowMs)
    yield* this.#checkAnnounced(state)
  }

  /** Says why members may seem silent: this node has not listened, or their messages are still arriving. */
  *#checkLinks({ committee: { sealers } }: RaftState, moment: Chance): Generator<RaftEvent> {
    const afterMs = moment.nowMs - this.atMs
    this.postpone(moment.nowMs)
    if (afterMs > LATE_MS) yield { type: 'resumed', afterMs, ...moment }
    const from = [...sealers.keys()].filter((i) => this.#host.network.isReceiving(sealers[i]!))
    if (from.length > 0) yield { type: 'receiving', from, ...moment }
  }

  *#checkLoad({ committee }: RaftState, nowMs: number): Generator<RaftEvent> {
    const isOverloaded = committee.sealers.length > 1 && this.#host.isOverloaded?.() === true
    this.#overloadedSinceMs = isOverloaded ? (this.#overloadedSinceMs ?? nowMs) : undefined
    if (nowMs - (this.#overloadedSinceMs ?? nowMs) >= OVERLOAD_MAX_MS)
      yield { type: 'overloaded', ...this.#moment() }
  }

  /** Names a block that a C++ leader has announced. If that leader has crashed since, C++ followers wait until another node has the block. */
  *#checkAnnounced({ entry, leader, head }: RaftState): Generator<RaftEvent> {
    if (entry === undefined || leader !== undefined) return
    const hash = this.#host.sync.status().mixedRaft?.nextHash
    if (hash !== undefined)
      yield { type: 'announced', number: head.number + 1, hash, ...this.#moment() }
  }
}
