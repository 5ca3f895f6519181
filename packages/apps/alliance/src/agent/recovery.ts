import { type Clock, toHex, utf8 } from '@bcos-ts/common'
import { InvitationError, RefusedError, UnreachableError, UntrustedError } from '../errors.ts'
import { agreedGroups, sealingMembers } from '../log/agreed-group.ts'
import { applyAll } from '../log/apply.ts'
import type { Content, Place } from '../log/content.ts'
import { nextStatement } from '../log/next-statement.ts'
import { notesOf } from '../log/notes.ts'
import { canLoseOne, type NetworkPlan, networkPlan } from '../log/plan.ts'
import type { AllianceState, Member } from '../log/state.ts'
import { idOf } from '../log/statement.ts'
import type { BlockAnswer } from './join-server.ts'
import { type AgentMemory, readAll } from './ports.ts'
import { RemoteLog, type RemoteLogInit } from './remote-log.ts'

/** What an organisation that has lost its node learns from the alliance log, in order to rebuild that node. */
interface Membership {
  readonly state: AllianceState
  readonly member: Member
  /** The text of group 1's genesis file. */
  readonly genesis: string
  readonly network: NetworkPlan
  /** The saved state with which the organisation's new agent should start. */
  readonly memory: AgentMemory
  /** The names of the groups that cannot make blocks without the lost node. */
  readonly stopped: readonly string[]
  /** The numbers of the groups that the organisation seals, and that keep making blocks without it. */
  readonly continuing: readonly number[]
  /** The numbers of the groups in which the organisation is the only sealer. */
  readonly sealedAlone?: readonly number[]
  /** The numbers of the organisation's groups that at least one other member runs too. */
  readonly shared: readonly number[]
  /** The private key of the lost node, encrypted to the root key, if the log has such a copy. */
  readonly keyCopy: string | undefined
}

/**
 * Lets an organisation that has only its root key read and write the alliance log through another member. That member
 * cannot substitute another alliance, because the root key's own statements contain the id of this one.
 */
export class Recovery {
  readonly #init: RemoteLogInit & { readonly clock: Clock }
  readonly #log: RemoteLog

  constructor(init: RemoteLogInit & { readonly clock: Clock }) {
    this.#init = init
    this.#log = new RemoteLog(init)
  }

  /**
   * Reads the log and derives the organisation's membership from it. Throws `ALLIANCE_REFUSED`, `ALLIANCE_UNREACHABLE`
   * and `ALLIANCE_UNTRUSTED`.
   */
  async read(): Promise<Membership> {
    const { keys, suite } = this.#init
    const entries = await readAll(this.#log).catch((error: unknown) => {
      if (error instanceof UnreachableError) {
        const { endpoint, reason } = error.details
        throw new UnreachableError(
          endpoint,
          `${reason}. Name its port for candidates; a national alliance needs gmca.key, and any other ca.key`,
          error,
        )
      }
      if (!(error instanceof InvitationError)) throw error
      return []
    })
    const state = applyAll(entries, suite)
    const member = state.members.get(idOf(keys.publicKey, suite))
    if (member === undefined)
      throw new RefusedError(
        'this is not the root key of a present member, or the other member runs an earlier release',
      )
    const genesis = await this.#log.genesis()
    if (toHex(suite.hash(utf8(genesis))) !== state.genesis)
      throw new UntrustedError('the member sent the first block of another ledger')
    const isOwn = (one: { readonly member: string }): boolean => one.member === member.id
    const groups = agreedGroups(state).filter(({ members }) => members.some(isOwn))
    const sealed = groups.filter((group) => sealingMembers(group).some(isOwn))
    const continuing = sealed.filter((group) => canLoseOne(sealingMembers(group).length))
    const kept = notesOf(state).keyCopies?.get(member.id)
    return {
      state,
      member,
      genesis,
      stopped: sealed.filter((group) => !continuing.includes(group)).map(({ name }) => name),
      continuing: continuing.map(({ number }) => number),
      sealedAlone: sealed
        .filter((group) => sealingMembers(group).length === 1)
        .map(({ number }) => number),
      shared: groups.filter(({ members }) => members.length > 1).map(({ number }) => number),
      network: networkPlan(state, new Set()),
      memory: { log: state.log, isMember: true, entriesMin: entries.length },
      keyCopy: kept?.nodeId === member.place.nodeId ? kept.copy : undefined,
    }
  }

  /**
   * Throws `ALLIANCE_REFUSED` if the other member is still connected to the supposedly lost node, because two nodes
   * must never run with the same key.
   */
  async assertOffline(): Promise<void> {
    if (!(await this.#log.isOwnNodeOnline())) return
    throw new RefusedError(
      'the node of this organisation is online, and a second one would vote with its key; stop it, and try again in half a minute',
    )
  }

  /**
   * Asks the other member for the hash of a block. Resolves with `undefined` if it declines to answer. Throws
   * `ALLIANCE_UNREACHABLE` if it cannot be reached or lacks the block.
   */
  blockHash(group: number, number: number): Promise<BlockAnswer | undefined> {
    return this.#log.blockHash(group, number)
  }

  /** Revokes the organisation's current node in the log, and announces the node at `place` as its replacement. */
  async replaceNode(place: Place): Promise<void> {
    const { state, member } = await this.read()
    const { nodeId } = member.place
    if (nodeId === place.nodeId) return
    if (!state.revoked.has(nodeId)) await this.#declare({ kind: 'revoke', nodeId })
    await this.#declare({ kind: 'move', place })
  }

  /**
   * Announces `nodeId` as the replacement of the `revoked` node, unless the log has it already. Throws
   * `ALLIANCE_REFUSED` if a different node has replaced it.
   */
  async announceSuccessor(revoked: string, nodeId: string): Promise<void> {
    const { place } = (await this.read()).member
    if (place.nodeId === nodeId) return
    if (place.nodeId !== revoked) {
      throw new RefusedError(
        'this node is revoked, and the organisation has another one; stop this node and its agent',
      )
    }
    await this.#declare({ kind: 'move', place: { ...place, nodeId } })
  }

  async #declare(content: Content): Promise<void> {
    const { keys, suite, clock } = this.#init
    const { state } = await this.read()
    await this.#log
      .post(nextStatement(state, content, { keys, suite, nowMs: clock.nowMs() }))
      .catch((error: unknown) => {
        throw error instanceof InvitationError ? new RefusedError(error.details.reason) : error
      })
  }

  close(): void {
    this.#log.close()
  }
}
