/**
 * Reads the versions of this organisation's access policy (users, API tokens and approval rules) from the alliance log
 * (ADR 0055).
 * @module
 */
import { type Clock, SteadyClock } from '@bcos-ts/common/internal'
import type { AllianceAgent } from '../agent/agent.ts'
import { nameOf, notesOf } from '../log/notes.ts'
import { ALLIANCE_GROUP } from '../log/state.ts'
import { sameName } from '../names.ts'
import type { GuardsInLog } from './control.ts'

/**
 * If peers announce newer blocks but deliver none for this long, the node counts as up to date. Otherwise a lying peer
 * could keep the member from making payments.
 */
const DELIVERY_MS = 30_000

export class OwnAccessPolicy {
  readonly #agent: AllianceAgent
  readonly #clock: Clock
  #isCurrent = false
  /** While the node is behind its peers: its height, and since when it has been stuck there. */
  #behind: { readonly height: number | undefined; readonly sinceMs: number } | undefined

  constructor(agent: AllianceAgent, clock: Clock) {
    this.#agent = agent
    this.#clock = new SteadyClock(clock)
  }

  async read(): Promise<GuardsInLog> {
    // Catching up once per start is enough, because the folder can be rolled back to an old copy only while its agent
    // is stopped.
    if (!this.#isCurrent && (await this.#hasCaughtUp()))
      this.#isCurrent = await this.#agent.readWholeLog()
    const { state, self } = this.#agent
    const all = notesOf(state).guards
    const former = [...(all ?? [])].filter(
      ([id]) => id !== self && sameName(nameOf(state, id), nameOf(state, self)),
    )
    return {
      isCurrent: this.#isCurrent,
      own: all?.get(self),
      former: Object.fromEntries(former.map(([id, version]) => [`0x${id}`, version])),
    }
  }

  async #hasCaughtUp(): Promise<boolean> {
    const { host, nodeId } = this.#agent
    const roles = await host.rolesOf(ALLIANCE_GROUP)
    if (roles === undefined) return false
    const { sealers, current, height } = roles
    const hasPeer = [...current].some((id) => id !== nodeId)
    if (current.has(nodeId)) return hasPeer || sealers.every((id) => id === nodeId)
    const nowMs = this.#clock.nowMs()
    if (!hasPeer || this.#behind === undefined || this.#behind.height !== height)
      this.#behind = { height, sinceMs: nowMs }
    return nowMs - this.#behind.sinceMs >= DELIVERY_MS
  }
}
