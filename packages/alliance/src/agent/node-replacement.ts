/**
 * Gives an organisation a new node after the certificate of its node was revoked.
 * @module
 */
import { sleep } from '@bcos-ts/common'
import { RefusedError } from '../errors.ts'
import type { Content, Place } from '../log/content.ts'
import { canLoseOne } from '../log/plan.ts'
import type { AllianceState } from '../log/state.ts'
import type { AgentInit } from './agent-init.ts'
import type { NodeReconciler } from './node-reconciler.ts'
import type { AgentMemory } from './ports.ts'

/** Time for the revoked node to announce the next one. Then the other members are asked too. */
const OWN_NODE_MS = 5000
/** Each further member is asked this much later, so that usually only one writes the announcement. */
const STAGGER_MS = 1500
const OTHER_MEMBER_MS = 30_000
/** Others refuse a revoked certificate after this time, unless a group has no quorum without it. */
const REPLACEMENT_MS = 60_000

/** What a {@link NodeReplacement} needs from its agent. */
export interface ReplacingAgent {
  readonly reconciler: NodeReconciler
  state(): AllianceState
  /** Its place in the log, as far as that is read. */
  ownPlace(): Place | undefined
  ownerOf(nodeId: string): string | undefined
  memory(): AgentMemory
  remember(more: AgentMemory): void
  declare(content: Content): Promise<void>
  readToEnd(): Promise<void>
}

/**
 * The others may drop or disconnect the revoked node at any moment, also before it has the block with its own announcement.
 * So they are asked to confirm the announcement, or to write it. The revocation itself is believed only from the own chain.
 */
export class NodeReplacement {
  readonly #init: AgentInit
  readonly #agent: ReplacingAgent
  #sinceMs: number | undefined

  constructor(init: AgentInit, agent: ReplacingAgent) {
    this.#init = init
    this.#agent = agent
  }

  /** Announces the next node if the log has revoked the present one, and remembers a node that is announced. */
  async follow(place: Place): Promise<void> {
    if (this.#agent.state().revoked.has(place.nodeId)) {
      this.#rememberRevocation()
      await this.#announce(place.nodeId, (nodeId) =>
        this.#agent.declare({ kind: 'move', place: { ...place, nodeId } }),
      )
    } else if (place.nodeId !== this.#ownNode) {
      this.#agent.remember({ nextNode: place.nodeId })
    }
  }

  /** Call it when the node cannot show the log. Throws that failure, unless the ledger has dropped a revoked node. */
  async followWithoutLog(failure: unknown): Promise<void> {
    if (!(failure instanceof RefusedError) || this.#init.furtherNodeOf !== undefined) throw failure
    this.#rememberRevocation()
    if (this.#agent.memory().revokedNode !== this.#ownNode) throw failure
    const { nodeId = this.#ownNode } = this.#agent.ownPlace() ?? {}
    if (nodeId === this.#ownNode) await this.#announce(nodeId, () => Promise.reject(failure))
    else this.#agent.remember({ nextNode: nodeId })
  }

  /** Resolves with true when the announced node runs. The old node votes on its own removal first, or small groups would stand still. */
  async replace(): Promise<boolean> {
    const agent = this.#agent
    if (agent.memory().isRestarting !== true && (await this.#isOldKeyNeeded())) return false
    agent.remember({ isRestarting: true })
    await this.#init.host.replaceNode()
    agent.remember({ nextNode: undefined, isRestarting: undefined, revokedNode: undefined })
    return true
  }

  get #ownNode(): string {
    return this.#init.organisation.place.nodeId
  }

  #rememberRevocation(): void {
    const revokedNode = this.#ownNode
    if (this.#agent.state().revoked.has(revokedNode)) this.#agent.remember({ revokedNode })
  }

  async #announce(revoked: string, declare: (nodeId: string) => Promise<void>): Promise<void> {
    const { host, timers } = this.#init
    const nodeId = await host.prepareNode()
    const own = declare(nodeId)
    const outcome = own.then(
      () => 'announced',
      () => 'failed',
    )
    if ((await Promise.race([outcome, sleep(timers, OWN_NODE_MS)])) !== 'announced') {
      await Promise.any([own, ...this.#askMembers(revoked, nodeId)]).catch(
        ({ errors }: AggregateError) => Promise.reject(errors.at(-1)),
      )
    }
    this.#agent.remember({ nextNode: nodeId })
  }

  /** All are asked, so a member that confirms the announcement without writing it does no harm. */
  #askMembers(revoked: string, nodeId: string): readonly Promise<void>[] {
    const { otherMembers, timers } = this.#init
    return (otherMembers?.() ?? []).map(async (member, place) => {
      await sleep(timers, place * STAGGER_MS)
      const cancel = timers.after(OTHER_MEMBER_MS, () => member.close())
      try {
        await member.announceSuccessor(revoked, nodeId)
      } finally {
        cancel()
        member.close()
      }
    })
  }

  /** Throws while the node does not answer, because a group that still needs the key would be lost with it. */
  async #isOldKeyNeeded(): Promise<boolean> {
    const agent = this.#agent
    const { clock } = this.#init
    this.#sinceMs ??= clock.nowMs()
    const isLate = clock.nowMs() - this.#sinceMs > REPLACEMENT_MS
    await agent.readToEnd().catch((error: unknown) => {
      // The first group may refuse to answer after it has dropped the node.
      if (!(error instanceof RefusedError)) throw error
    })
    const state = agent.state()
    if (state.id !== '') await agent.reconciler.reconcileRoles(state)
    return (await agent.reconciler.groupsInNeed(state)).some(({ sealers, connected }) => {
      const others = sealers.filter((nodeId) => nodeId !== this.#ownNode)
      const mayReturn = others.every((id) => state.members.has(agent.ownerOf(id) ?? ''))
      return (
        !isLate ||
        others.some((id) => connected.has(id)) ||
        (mayReturn && !canLoseOne(sealers.length))
      )
    })
  }
}
