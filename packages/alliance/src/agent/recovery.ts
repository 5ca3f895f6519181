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

/** What the log says about an organisation that has lost its node. */
interface Membership {
  readonly state: AllianceState
  readonly member: Member
  /** The genesis file of the first group. */
  readonly genesis: string
  readonly network: NetworkPlan
  /** For its next agent. */
  readonly memory: AgentMemory
  /** Names of the groups that make no block without its node. */
  readonly stopped: readonly string[]
  /** Numbers of the groups in which it seals, and that make blocks without it. */
  readonly continuing: readonly number[]
  /** Numbers of the groups in which no other member seals. */
  readonly sealedAlone?: readonly number[]
  /** Numbers of its groups that another member runs too. */
  readonly shared: readonly number[]
  /** The key of that node, encrypted for the root key. */
  readonly keyCopy: string | undefined
}

/**
 * Reads and writes the log through another member, with nothing but the root key. That member cannot show another
 * alliance, because the root key has signed the id of this one.
 */
export class Recovery {
  readonly #init: RemoteLogInit & { readonly clock: Clock }
  readonly #log: RemoteLog

  constructor(init: RemoteLogInit & { readonly clock: Clock }) {
    this.#init = init
    this.#log = new RemoteLog(init)
  }

  /** Throws `ALLIANCE_REFUSED`, `ALLIANCE_UNREACHABLE` and `ALLIANCE_UNTRUSTED`. */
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

  /** Throws `ALLIANCE_REFUSED` while the other member is connected to the node. Two nodes must not have one key. */
  async assertOffline(): Promise<void> {
    if (!(await this.#log.isOwnNodeOnline())) return
    throw new RefusedError(
      'the node of this organisation is online, and a second one would vote with its key; stop it, and try again in half a minute',
    )
  }

  /** The hash of a block at the other member, if it tells it. Throws `ALLIANCE_UNREACHABLE`, also for a block that it lacks. */
  blockHash(group: number, number: number): Promise<BlockAnswer | undefined> {
    return this.#log.blockHash(group, number)
  }

  /** Revokes the present node, and names the next one. */
  async replaceNode(place: Place): Promise<void> {
    const { state, member } = await this.read()
    const { nodeId } = member.place
    if (nodeId === place.nodeId) return
    if (!state.revoked.has(nodeId)) await this.#declare({ kind: 'revoke', nodeId })
    await this.#declare({ kind: 'move', place })
  }

  /** Names the node that follows a revoked one, unless the log has it. Throws `ALLIANCE_REFUSED` if another node has followed. */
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
