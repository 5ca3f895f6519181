import { type Clock, isBcosError, isHex, type RandomSource } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { register, registeredAccounts, type Registrar, runningGroup } from '../agent/accounts.ts'
import type { AllianceAgent } from '../agent/agent.ts'
import { rulesOf } from '../agent/ports.ts'
import { lacksOwner, replaceAccount, setRetired } from '../agent/replace-account.ts'
import { shownText } from '../display-names.ts'
import { RefusedError, WaitingError } from '../errors.ts'
import { type InboxControl, inboxControl } from '../inbox/inbox-control.ts'
import type { InboxParts } from '../inbox/ports.ts'
import { encodeInvitation, fingerprintOf, keysOfSecret, newSecret } from '../invitation.ts'
import { findGroup } from '../log/apply-groups.ts'
import { holdersOfNames } from '../log/consent.ts'
import type { ClosingVoted, Content, GuardsVersion, Invited, KeyCopied } from '../log/content.ts'
import type { HistoryEvent } from '../log/history.ts'
import { nameOf, notesOf, openInvitations, REVISION, viewingKeyOf } from '../log/notes.ts'
import { obstacleTo } from '../log/revision.ts'
import { isProtected } from '../log/state.ts'
import { idOf } from '../log/statement.ts'
import { NAME_RULE, isHost, isName, sameName } from '../names.ts'
import { digitsOf, phraseOf } from '../phrase.ts'
import { stopText } from './chain-view.ts'
import { consentView } from './consent-view.ts'
import type {
  AccountView,
  AllianceControl,
  AllianceDirectory,
  GuardsInLog,
  Holdings,
  NewInvitation,
  NewNode,
  Registration,
  Replacement,
} from './control.ts'
import { Directory } from './directory.ts'
import { assertPossible } from './ethereum-groups.ts'
import { additionalNodeOf, memberIdOf } from './find-by-name.ts'
import { answerStatement, groupStatement, roleStatements } from './group-statements.ts'
import { holdingsOf } from './holdings.ts'
import { OwnAccessPolicy } from './own-access-policy.ts'
import { OwnMandate } from './own-mandate.ts'
import type { ChoiceStore } from './trustee-choice.ts'
import { type AllianceView, listsOf } from './view.ts'
import { voteStatements } from './vote-statements.ts'

const HOUR_MS = 3_600_000
const NODE_ID_BYTES = 64

/** The agent that an {@link AgentControl} operates, and its other dependencies. */
export interface AgentControlInit {
  readonly agent: AllianceAgent
  readonly name: string
  readonly suite: CryptoSuite
  readonly clock: Clock
  readonly random: RandomSource
  /** Gives the inbox access to the groups' chains. If omitted, the inbox lists only the decisions in the alliance log. */
  readonly inbox?: InboxParts
  /** Stores the trustee that the organisation has asked for. If omitted, the agent knows of no such choice. */
  readonly trusteeChoice?: ChoiceStore
  /** Set on an additional node, which cannot write to the log: submits its signatures through a member's agent. */
  readonly handIn?: ((note: Content) => Promise<void>) | undefined
}

/** Implements {@link AllianceControl} for an agent that runs in this process. */
export class AgentControl implements AllianceControl {
  readonly inbox: InboxControl['inbox']
  readonly decide: InboxControl['decide']
  readonly signVote: InboxControl['signVote']
  readonly countVotes: InboxControl['countVotes']
  readonly proposeExtensions: InboxControl['proposeExtensions']
  readonly advanceExtensions: InboxControl['advanceExtensions']
  readonly #init: AgentControlInit
  readonly #agent: AllianceAgent
  readonly #directory: Directory
  readonly #mandate: OwnMandate
  readonly #accessPolicy: OwnAccessPolicy
  /** The display name to announce together with the first report of the agent's revision. */
  #displayName = ''
  #reporting: Promise<void> | undefined

  constructor(init: AgentControlInit) {
    this.#init = init
    this.#agent = init.agent
    this.#directory = new Directory(init.agent)
    this.#accessPolicy = new OwnAccessPolicy(init.agent, init.clock)
    this.#mandate = new OwnMandate({
      ...init,
      choice: init.trusteeChoice,
      declare: async (content) => {
        // Make the regular revision report first, because the display name is announced only with the first report.
        if (content.kind === 'revision') await this.#tryReport()
        await this.#declare(content)
      },
    })
    const declare = init.handIn ?? ((note: Content) => this.#declare(note))
    const trustees = this.#mandate
    const calls = inboxControl({ ...init, control: this, declare, trustees, parts: init.inbox })
    this.inbox = calls.inbox
    this.decide = calls.decide
    this.signVote = calls.signVote
    this.countVotes = calls.countVotes
    this.proposeExtensions = calls.proposeExtensions
    this.advanceExtensions = calls.advanceExtensions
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
      revision: REVISION,
      self: this.#init.name,
      phrase: isAsking && request !== undefined ? phraseOf(request) : undefined,
      digits: isAsking && request !== undefined ? digitsOf(request) : undefined,
      ...listsOf(state, self, this.#init.clock.nowMs(), statuses),
      consent: consentView(this.#agent, statuses),
    }
  }

  invite({ name, hours }: { name: string; hours: number }): Promise<NewInvitation> {
    return this.#invite(name, hours, {})
  }

  async inviteNewKey({ name, hours }: { name: string; hours: number }): Promise<NewInvitation> {
    const holder = holdersOfNames(this.#agent.state).find((one) => sameName(one.name, name))
    const replaces = holder?.id ?? this.#idOf(name)
    return this.#invite(nameOf(this.#agent.state, replaces), hours, { replaces })
  }

  async inviteObserver({ name, hours }: { name: string; hours: number }): Promise<NewInvitation> {
    if (isProtected(this.#agent.state)) return this.#invite(name, hours, { isObserver: true })
    throw new RefusedError(
      'an open alliance has no observers; all members run "bcos-ts group close 1" first',
    )
  }

  inviteAs(init: Parameters<AllianceControl['inviteAs']>[0]): Promise<NewInvitation> {
    const { name, hours, memberKind, isWitness } = init
    return this.#invite(name, hours, {
      isObserver: true,
      memberKind,
      ...(isWitness && { isWitness }),
    })
  }

  async #invite(
    name: string,
    hours: number,
    terms: Pick<Invited, 'isObserver' | 'replaces' | 'memberKind' | 'isWitness'>,
  ): Promise<NewInvitation> {
    if (!isName(name)) throw new RefusedError(`"${name}" is not a name: ${NAME_RULE}`)
    const { suite, clock, random } = this.#init
    // Withdraw any open invitation for this name, so that a lost one is replaced.
    await this.#withdraw(name)
    const secret = newSecret(random)
    // The log checks expiry against block times, which a wrong clock may have pushed far ahead for good. In that case,
    // count from the latest entry's time.
    const [nowMs, logMs] = [clock.nowMs(), this.#agent.entries.at(-1)?.timeMs ?? 0]
    const untilMs = (logMs > nowMs + HOUR_MS ? logMs : nowMs) + hours * HOUR_MS
    const invitation = idOf(keysOfSecret({ suite, secret }).publicKey, suite)
    await this.#declare({
      kind: 'invite',
      invitation,
      name,
      untilMs,
      ...terms,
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

  async withdraw({ name }: { name: string }): Promise<void> {
    if (await this.#withdraw(name)) return
    const { invitations, requests } = await this.view()
    const other = invitations.find((one) => sameName(one.name, name))
    if (other !== undefined) throw new RefusedError(`only ${other.by} can withdraw its invitation`)
    const hasAsked = requests.some((one) => sameName(one.name, name))
    throw new RefusedError(
      hasAsked
        ? `${name} has used its invitation; decline the request`
        : `there is no open invitation for ${name}`,
    )
  }

  /** Withdraws this organisation's open invitations for `name`, and resolves with whether there were any. */
  async #withdraw(name: string): Promise<boolean> {
    const { state, self } = this.#agent
    const own = openInvitations(state, this.#init.clock.nowMs()).filter(
      ([, one]) => one.by === self && sameName(one.name, name),
    )
    for (const [invitation] of own) await this.#declare({ kind: 'withdraw', invitation })
    return own.length > 0
  }

  async vote(init: Parameters<AllianceControl['vote']>[0]): Promise<void> {
    const { candidate, statements } = voteStatements(this.#agent, init)
    if (init.isFor) this.#mandate.recognise(candidate)
    for (const content of statements) await this.#declare(content)
  }

  /** Approves another member's new recovery key or trustee: by consent as its trustee, or by a vote as a bank. */
  approveMandate({ text, isTrustee }: { text: string; isTrustee: boolean }): Promise<void> {
    return isTrustee
      ? this.consent(this.#agent.signText(text))
      : this.#declare({ kind: 'mandateVote', text })
  }

  consent({ text, signature }: { text: string; signature: string }): Promise<void> {
    return this.#mandate.consent({ text, signature })
  }

  proposeMandate(init: Parameters<AllianceControl['proposeMandate']>[0]): Promise<void> {
    return this.#mandate.propose(init.trustee, init.keepsRecoveryKey)
  }

  /** Publishes the organisation's recovery key, trustee and list of nodes in the log, unless they are up to date there. */
  async keepMandate({ isUrgent = false }: { isUrgent?: boolean } = {}): Promise<void> {
    if (this.#mandate.isDue(isUrgent) && (await this.#isLogRunning()))
      await this.#mandate.keep(isUrgent)
  }

  async rename(init: { displayName: string }): Promise<void> {
    const displayName = shownText(init.displayName, 'display name')
    const { state, self } = this.#agent
    if (displayName === (notesOf(state).displayNames.get(self) ?? '')) return
    await this.#declare({ kind: 'name', displayName })
  }

  /**
   * Reports this agent's revision (the log features that it understands) to the other members, unless it has already.
   * The first report is preceded by an attempt to set the display name.
   */
  async introduce(displayName = ''): Promise<void> {
    this.#displayName = displayName
    if (this.#isReportDue() && (await this.#isLogRunning())) await this.#report()
  }

  #isReportDue(): boolean {
    const { state, self, phase } = this.#agent
    const reported = notesOf(state).revisions.get(self) ?? 0
    return phase === 'member' && state.members.has(self) && reported < REVISION
  }

  #report(): Promise<void> {
    this.#reporting ??= this.#reportNow().finally(() => (this.#reporting = undefined))
    return this.#reporting
  }

  /**
   * Reports the revision, and ignores a rejection: the statement that depends on the report then fails with a better
   * message.
   */
  async #tryReport(): Promise<void> {
    await this.#report().catch((error: unknown) => {
      if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
    })
  }

  async #reportNow(): Promise<void> {
    if (!this.#isReportDue()) return
    const [{ state, self }, displayName] = [this.#agent, this.#displayName]
    const { revisions, displayNames } = notesOf(state)
    let refusal: unknown
    if (displayName !== '' && !displayNames.has(self) && !revisions.has(self)) {
      await this.rename({ displayName }).catch((error: unknown) => {
        if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
        refusal = error
      })
    }
    await this.#declare({ kind: 'revision', revision: REVISION })
    if (refusal instanceof Error) throw refusal
  }

  /** Stores the encrypted key of the current node in the log for a later recovery, unless it is there already. */
  async keepKeyCopy({ nodeId, copy }: Omit<KeyCopied, 'kind'>): Promise<void> {
    const { state, self, phase } = this.#agent
    const isDue =
      phase === 'member' &&
      state.members.get(self)?.place.nodeId === nodeId &&
      notesOf(state).keyCopies?.get(self)?.nodeId !== nodeId
    if (isDue && (await this.#isLogRunning()))
      await this.#declare({ kind: 'keyCopy', nodeId, copy })
  }

  /** Publishes a regulator's public viewing key in the log, unless it is there already. */
  async keepViewingKey(viewingKey: string): Promise<void> {
    const { state, self, phase } = this.#agent
    const { isObserver, memberKind = 'regulator' } = state.members.get(self) ?? {}
    const isRegulator = phase === 'member' && isObserver && memberKind === 'regulator'
    if (isRegulator && viewingKeyOf(state, self) !== viewingKey && (await this.#isLogRunning()))
      await this.#declare({ kind: 'viewingKey', viewingKey })
  }

  guardsInLog(): Promise<GuardsInLog> {
    return this.#accessPolicy.read()
  }

  async noteGuards(guards: GuardsVersion): Promise<void> {
    if (!(await this.#isLogRunning())) throw new RefusedError('the log takes no statement now')
    // Make the regular revision report first, because the display name is announced only with the first report.
    await this.#tryReport()
    await this.#declare({ kind: 'revision', revision: REVISION, guards })
  }

  /**
   * Whether group 1 makes blocks. The agent's automatic statements check this first, because one that waits for a block
   * would hold up the user's statements in the queue.
   */
  async #isLogRunning(): Promise<boolean> {
    const chain = (await this.view()).ledger?.chain
    return chain !== undefined && chain.stop === undefined
  }

  async addNode({ nodeId, host, port, proof, isStandby }: NewNode): Promise<void> {
    // The log accepts an additional node only after every member has reported its revision.
    await this.#tryReport()
    await this.#agent.awaitReports()
    return this.#declare({
      kind: 'addNode',
      nodeId,
      host,
      port,
      proof,
      ...(isStandby && { isStandby }),
    })
  }

  handOver({ isToStandby }: { isToStandby: boolean }): Promise<void> {
    return this.#declare({ kind: 'handOver', isToStandby })
  }

  async holdings(): Promise<Holdings> {
    return holdingsOf(this.#agent, await this.directory())
  }

  async removeNode({ node }: { node: string }): Promise<void> {
    const found = additionalNodeOf(this.#agent, node)
    if (
      [...this.#agent.statuses.values()].some(({ actual }) => actual.sealers.includes(found.nodeId))
    ) {
      throw new RefusedError(
        found.isStandby === true
          ? 'this standby seals at present; run "bcos-ts alliance hand-over first" before, and assign its groups to another node'
          : 'this node seals at present; run "bcos-ts group assign GROUP first" before',
      )
    }
    await this.#declare({ kind: 'removeNode', nodeId: found.nodeId })
  }

  directory(): Promise<AllianceDirectory> {
    return this.#directory.read()
  }

  history(): Promise<readonly HistoryEvent[]> {
    return this.#agent.history()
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

  async move(init: Parameters<AllianceControl['move']>[0]): Promise<void> {
    const { host } = init
    if (!isHost(host)) throw new RefusedError(`"${host}" is not a host name or an IP address`)
    const { state, self } = this.#agent
    const place = state.members.get(self)?.place
    if (place === undefined) throw new RefusedError('this organisation is not a member')
    const next = { ...place, ...init }
    if (JSON.stringify(next) !== JSON.stringify(place))
      await this.#declare({ kind: 'move', place: next })
  }

  async proposeGroup(init: Parameters<AllianceControl['proposeGroup']>[0]): Promise<void> {
    const { name, ethereumChainId } = init
    if (!isName(name)) throw new RefusedError(`"${name}" is not a name: ${NAME_RULE}`)
    if (ethereumChainId !== undefined) await this.#assertChainId(name, ethereumChainId)
    await this.#declare(groupStatement(this.#agent, init))
  }

  async #assertChainId(name: string, chainId: number): Promise<void> {
    const running = (await this.#agent.host.chainIds?.()) ?? []
    assertPossible(this.#agent.state, { name, chainId }, this.#init.suite.name, running)
  }

  async answer({ groups, isYes }: { groups: readonly string[]; isYes: boolean }): Promise<void> {
    const statement = answerStatement(this.#agent.state, { groups, isYes })
    for (const name of isYes ? groups : []) {
      const group = findGroup(this.#agent.state, name)
      if (group?.ethereumChainId !== undefined)
        await this.#assertChainId(group.name, group.ethereumChainId)
    }
    return this.#declare(statement)
  }

  async changeRole(init: Parameters<AllianceControl['changeRole']>[0]): Promise<void> {
    for (const content of roleStatements(this.#agent, init)) await this.#declare(content)
  }

  async assignGroup(init: { group: number; node: string; isOnly: boolean }): Promise<void> {
    const node = sameName(init.node, 'first')
      ? 'first'
      : additionalNodeOf(this.#agent, init.node).nodeId
    await this.#declare({ kind: 'assign', group: init.group, node, isOnly: init.isOnly })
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

  async register(init: Registration): Promise<readonly AccountView[]> {
    const { label } = init
    return register(this.#registrar(), {
      ...init,
      ...(label !== undefined && { label: shownText(label, 'label') }),
    })
  }

  async replaceAccount(init: { account: string; by: string }): Promise<readonly Replacement[]> {
    return replaceAccount(this.#registrar(), init)
  }

  async ownerToAccept(init: { account: string; group: number }): Promise<{ owner?: string }> {
    if (!(await lacksOwner(this.#agent, init))) return {}
    // Publish the mandate first, unless this is an additional node, which has no root key to sign it.
    const isAdditionalNode = this.#init.handIn !== undefined
    if (!isAdditionalNode) {
      await this.keepMandate({ isUrgent: true })
      await this.#mandate.bringTo(init.group)
    }
    await this.#mandate.assertCurrentIn(init.group, isAdditionalNode)
    return { owner: this.#agent.self }
  }

  async setRetired(init: Parameters<typeof setRetired>[1]): ReturnType<typeof setRetired> {
    return setRetired(this.#registrar(), init)
  }

  #registrar(): Registrar {
    this.#agent.assertCanSign()
    const { state, self, host } = this.#agent
    return { state, self, host, declare: (content) => this.#declare(content) }
  }

  accounts(): Promise<readonly AccountView[]> {
    return registeredAccounts(this.#agent)
  }

  async #declare(content: Content): Promise<void> {
    // The statement may require that all members have reported their revision. A founder does that only some seconds
    // after its start, so do it now.
    if (obstacleTo(this.#agent.state, content) !== undefined) await this.#tryReport()
    try {
      await this.#agent.declare(content)
    } catch (error) {
      if (!isBcosError(error, 'SDK_RECEIPT_TIMEOUT')) throw error
      const chain = (await this.view()).ledger?.chain
      throw new WaitingError((chain && stopText(chain)) ?? 'it has made no block in time', error)
    }
  }

  #idOf(name: string): string {
    return memberIdOf(this.#agent.state, name)
  }
}
