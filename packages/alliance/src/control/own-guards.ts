/**
 * What the log knows about the guards of this organisation (ADR 0055).
 * @module
 */
import { type Clock, SteadyClock } from '@bcos-ts/common'
import type { AllianceAgent } from '../agent/agent.ts'
import { nameOf, notesOf } from '../log/notes.ts'
import { ALLIANCE_GROUP } from '../log/state.ts'
import { sameName } from '../names.ts'
import type { GuardsInLog } from './control.ts'

/** A peer that announces blocks and delivers none for this time is not believed, so it cannot keep a member from paying. */
const DELIVERY_MS = 30_000

export class OwnGuards {
  readonly #agent: AllianceAgent
  readonly #clock: Clock
  #isCurrent = false
  /** Since when the node has stayed at a height below that of its peers. */
  #behind: { readonly height: number | undefined; readonly sinceMs: number } | undefined

  constructor(agent: AllianceAgent, clock: Clock) {
    this.#agent = agent
    this.#clock = new SteadyClock(clock)
  }

  async read(): Promise<GuardsInLog> {
    // A folder can have become an old copy only while its agent was stopped.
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
