import { type Clock, isBcosError, isHex, type RandomSource } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { register, registeredAccounts, runningGroup } from '../agent/accounts.ts'
import type { AllianceAgent } from '../agent/agent.ts'
import { rulesOf } from '../agent/ports.ts'
import { RefusedError, WaitingError } from '../errors.ts'
import { encodeInvitation, fingerprintOf, keysOfSecret, newSecret } from '../invitation.ts'
import type { ClosingVoted, Content } from '../log/content.ts'
import { isProtected } from '../log/state.ts'
import { idOf } from '../log/statement.ts'
import { NAME_RULE, isHost, isName, sameName } from '../names.ts'
import { phraseOf } from '../phrase.ts'
import { stopText } from './chain-view.ts'
import type { AccountView, AllianceControl, NewInvitation, Registration } from './control.ts'
import { type AllianceView, listsOf } from './view.ts'

const HOUR_MS = 3_600_000
const NODE_ID_BYTES = 64

/** The agent and the parts of an {@link AgentControl}. */
export interface AgentControlInit {
  readonly agent: AllianceAgent
  readonly name: string
  readonly suite: CryptoSuite
  readonly clock: Clock
  readonly random: RandomSource
}

/** {@link AllianceControl} of an agent in this process. */
export class AgentControl implements AllianceControl {
  readonly #init: AgentControlInit
  readonly #agent: AllianceAgent

  constructor(init: AgentControlInit) {
    this.#init = init
    this.#agent = init.agent
  }

  async view(): Promise<AllianceView> {
    const { phase, problem, request, state, self, statuses } = this.#agent
    const isAsking = phase === 'asking' && state.requests.has(request ?? '')
    return {
      phase,
      problem,
      title: state.title,
      id: state.id,
      version: state.version,
      self: this.#init.name,
      phrase: isAsking && request !== undefined ? phraseOf(request) : undefined,
      ...listsOf(state, self, this.#init.clock.nowMs(), statuses),
    }
  }

  invite({ name, hours }: { name: string; hours: number }): Promise<NewInvitation> {
    return this.#invite(name, hours, false)
  }

  async inviteObserver({ name, hours }: { name: string; hours: number }): Promise<NewInvitation> {
    if (isProtected(this.#agent.state)) return this.#invite(name, hours, true)
    throw new RefusedError(
      'an open alliance has no observers; all members run "bcos-ts group close 1" first',
    )
  }

  async #invite(name: string, hours: number, isObserver: boolean): Promise<NewInvitation> {
    if (!isName(name)) throw new RefusedError(`"${name}" is not a name: ${NAME_RULE}`)
    const { suite, clock, random } = this.#init
    const secret = newSecret(random)
    const untilMs = clock.nowMs() + hours * HOUR_MS
    const invitation = idOf(keysOfSecret({ suite, secret }).publicKey, suite)
    await this.#declare({
      kind: 'invite',
      invitation,
      name,
      untilMs,
      ...(isObserver && { isObserver }),
    })
    const { state, self } = this.#agent
    const place = state.members.get(self)?.place
    if (place === undefined) throw new RefusedError('this organisation is not a member')
    const text = encodeInvitation({
      suite,
      alliance: state.id.slice(0, 16),
      name,
      host: place.host,
      port: place.reception,
      fingerprint: fingerprintOf(place.nodeId),
      untilMs,
      secret,
    })
    return { name, text, untilMs }
  }

  vote({ request, isFor }: { request: string; isFor: boolean }): Promise<void> {
    return this.#declare({ kind: 'vote', request, isFor })
  }

  async remove({ member }: { member: string }): Promise<void> {
    await this.#declare({ kind: 'remove', member: this.#idOf(member) })
  }

  async revoke({ node }: { node: string }): Promise<void> {
    const { members } = this.#agent.state
    const nodeIds = Array.from(members.values(), ({ place }) => place.nodeId)
    const named = isHex(node, NODE_ID_BYTES) ? node.toLowerCase() : undefined
    const nodeId = named ?? members.get(this.#idOf(node))?.place.nodeId ?? ''
    if (!nodeIds.includes(nodeId)) throw new RefusedError(`no member has the node ${node}`)
    await this.#declare({ kind: 'revoke', nodeId })
  }

  leave(): Promise<void> {
    return this.#declare({ kind: 'leave' })
  }

  async move({ host }: { host: string }): Promise<void> {
    if (!isHost(host)) throw new RefusedError(`"${host}" is not a host name or an IP address`)
    const { state, self } = this.#agent
    const place = state.members.get(self)?.place
    if (place === undefined) throw new RefusedError('this organisation is not a member')
    if (place.host !== host) await this.#declare({ kind: 'move', place: { ...place, host } })
  }

  async proposeGroup(init: {
    name: string
    sealers: readonly string[]
    observers: readonly string[]
  }): Promise<void> {
    if (!isName(init.name)) throw new RefusedError(`"${init.name}" is not a name: ${NAME_RULE}`)
    const others = init.sealers.map((name) => this.#idOf(name))
    const sealers = [...new Set([this.#agent.self, ...others])]
    const observers = init.observers.map((name) => this.#idOf(name))
    await this.#declare({ kind: 'group', name: init.name, sealers, observers })
  }

  answer({ groups, isYes }: { groups: readonly string[]; isYes: boolean }): Promise<void> {
    return this.#declare({ kind: 'answer', groups, isYes })
  }

  async changeRole(init: {
    groups: readonly string[]
    member: string
    role: 'sealer' | 'observer' | 'none'
  }): Promise<void> {
    const { groups, role } = init
    await this.#declare({ kind: 'role', groups, member: this.#idOf(init.member), role })
  }

  async closeGroup({
    group,
    protection,
  }: Pick<ClosingVoted, 'group' | 'protection'>): Promise<void> {
    const { state, host } = this.#agent
    const agreed = runningGroup(state, group)
    const signature = protection === 'closed' ? await rulesOf(host).signClosing(group, agreed) : ''
    await this.#declare({ kind: 'close', group, protection, signature })
  }

  register(init: Registration): Promise<readonly AccountView[]> {
    return register(this.#agent, init)
  }

  accounts(): Promise<readonly AccountView[]> {
    return registeredAccounts(this.#agent)
  }

  async #declare(content: Content): Promise<void> {
    try {
      await this.#agent.declare(content)
    } catch (error) {
      if (!isBcosError(error, 'SDK_RECEIPT_TIMEOUT')) throw error
      const chain = (await this.view()).ledger?.chain
      throw new WaitingError((chain && stopText(chain)) ?? 'it has made no block in time', error)
    }
  }

  #idOf(name: string): string {
    const members = [...this.#agent.state.members.values()]
    const member = members.find((one) => sameName(one.name, name) || one.id === name)
    if (member !== undefined) return member.id
    const known = members.map((one) => one.name).join(', ')
    throw new RefusedError(`there is no member ${name}; the members are ${known}`)
  }
}
