/**
 * Gives an organisation a new node after the certificate of its node was revoked.
 * @module
 */
import { sleep } from '@bcos-ts/common/internal'
import { RefusedError } from '../errors.ts'
import type { Content, Place } from '../log/content.ts'
import { canLoseOne } from '../log/plan.ts'
import type { AllianceState } from '../log/state.ts'
import type { AgentInit } from './agent-init.ts'
import type { NodeReconciler } from './node-reconciler.ts'
import type { AgentMemory } from './ports.ts'

/** How long the revoked node tries to announce its replacement by itself, before the other members are asked too. */
const OWN_NODE_MS = 5000
/** The delay between asking one member and the next, so that usually only one of them writes the announcement. */
const STAGGER_MS = 1500
const OTHER_MEMBER_MS = 30_000
/**
 * How long to wait for the old node's removal from its groups. By then the other members have disconnected it, unless a
 * group has no quorum without it.
 */
const REPLACEMENT_MS = 60_000

/** What a {@link NodeReplacement} needs from its agent. */
export interface ReplacingAgent {
  readonly reconciler: NodeReconciler
  state(): AllianceState
  /** The organisation's node id and address, according to the part of the log that was read so far. */
  ownPlace(): Place | undefined
  ownerOf(nodeId: string): string | undefined
  memory(): AgentMemory
  remember(more: AgentMemory): void
  declare(content: Content): Promise<void>
  readToEnd(): Promise<void>
}

/**
 * Replaces an organisation's node after its certificate was revoked: creates a new key, announces it in the log, and
 * restarts the node.
 *
 * The other members may disconnect the revoked node at any moment, even before it has the block with its own
 * announcement. So they are also asked to confirm the announcement, or to write it. The revocation itself is believed
 * only if the node's own chain shows it.
 */
export class NodeReplacement {
  readonly #init: AgentInit
  readonly #agent: ReplacingAgent
  #sinceMs: number | undefined

  constructor(init: AgentInit, agent: ReplacingAgent) {
    this.#init = init
    this.#agent = agent
  }

  /**
   * Reacts to the organisation's `place` in the log. If that node is revoked, announces a replacement. If it is not the
   * running node, remembers it as the node to switch to.
   */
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

  /**
   * Handles a `failure` to read the log from the node. If the node was revoked and group 1 has dropped it, continues
   * the replacement through the other members. Otherwise rethrows the failure.
   */
  async followWithoutLog(failure: unknown): Promise<void> {
    if (!(failure instanceof RefusedError) || this.#init.furtherNodeOf !== undefined) throw failure
    this.#rememberRevocation()
    if (this.#agent.memory().revokedNode !== this.#ownNode) throw failure
    const { nodeId = this.#ownNode } = this.#agent.ownPlace() ?? {}
    if (nodeId === this.#ownNode) await this.#announce(nodeId, () => Promise.reject(failure))
    else this.#agent.remember({ nextNode: nodeId })
  }

  /**
   * Restarts the node with the announced key, and resolves with `true`. Resolves with `false` while the old node must
   * still vote on its own removal, without which a small group would stop.
   */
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

  /**
   * Asks all other members to write the announcement. Asking all of them means that one which falsely confirms it does
   * no harm.
   */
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

  /**
   * Whether a group still needs the votes of the old node key. Throws while the node does not answer, because
   * discarding a key that is still needed could stop that group forever.
   */
  async #isOldKeyNeeded(): Promise<boolean> {
    const agent = this.#agent
    const { clock } = this.#init
    this.#sinceMs ??= clock.nowMs()
    const isLate = clock.nowMs() - this.#sinceMs > REPLACEMENT_MS
    await agent.readToEnd().catch((error: unknown) => {
      // Ignore a refusal: group 1 stops answering once it has dropped the node.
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
