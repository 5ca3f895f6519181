/**
 * The agent of an organisation: follows the alliance log, and keeps the organisation's node consistent with it.
 * @module
 */
import {
  fromHex,
  InvariantViolation,
  isBcosError,
  messageOf,
  SerialQueue,
  sleep,
  type Startable,
  SteadyClock,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { consentDigest, encodeMandate } from '@bcos-ts/protocol/internal/groups'
import type { GroupStatus } from '../control/chain-view.ts'
import type { Phase } from '../control/view.ts'
import { InvitationError, OutdatedAgentError, RefusedError, UntrustedError } from '../errors.ts'
import { type Invitation, keysOfSecret } from '../invitation.ts'
import { applyEntry } from '../log/apply.ts'
import { mandateOfNewKey } from '../log/consent.ts'
import type { Content, SignedText } from '../log/content.ts'
import type { HistoryEvent } from '../log/history.ts'
import { nextStatement } from '../log/next-statement.ts'
import { additionalNodes, REVISION } from '../log/notes.ts'
import { isReportExpected, obstacleTo } from '../log/revision.ts'
import type { AllianceState } from '../log/state.ts'
import { idOf, type LogEntry, proofDigest, statementId } from '../log/statement.ts'
import { type AgentInit, firstPhase } from './agent-init.ts'
import { assertAlliance } from './check-invitation.ts'
import { FollowedLog } from './followed-log.ts'
import type { JoinEndpoint } from './join-server.ts'
import { LooseStatements } from './loose-statements.ts'
import { NodeReconciler } from './node-reconciler.ts'
import { NodeReplacement } from './node-replacement.ts'
import { Pace, PERIOD_MS } from './pace.ts'
import { type AgentMemory, type NodeHost, readAll, type StatementLog } from './ports.ts'

const CATCH_UP_MS = 3000
const REPORTS_MS = 30_000

/** Acts for one organisation: founds or joins an alliance, follows its log, and reconciles the node with it. */
export class AllianceAgent implements Startable, JoinEndpoint {
  /** The id of the organisation: the address of its root key. */
  readonly self: string
  readonly #init: AgentInit
  readonly #reconciler: NodeReconciler
  readonly #replacement: NodeReplacement
  readonly #pace: Pace
  /** For each statement read so far, by its id: why the log rejected it, or `undefined` if it was accepted. */
  readonly #outcomes = new Map<string, string | undefined>()
  readonly #loose: LooseStatements
  #followed: FollowedLog
  #log: StatementLog | undefined
  #memory: AgentMemory
  #phase: Phase
  #problem: string | undefined
  /** Publishes statements one at a time, because the log accepts an organisation's statements only in signing order. */
  readonly #statements = new SerialQueue()
  #isOn = false

  constructor(init: AgentInit) {
    this.#init = init
    this.#pace = new Pace(init)
    this.#followed = new FollowedLog(init.suite)
    this.self = init.furtherNodeOf ?? idOf(init.keys.publicKey, init.suite)
    this.#loose = new LooseStatements(init, this.self)
    this.#reconciler = new NodeReconciler({
      ...init,
      self: this.self,
      clock: new SteadyClock(init.clock),
    })
    this.#replacement = new NodeReplacement(init, {
      reconciler: this.#reconciler,
      state: () => this.state,
      ownPlace: () => this.state.members.get(this.self)?.place,
      ownerOf: (nodeId) => this.nodeOwners.get(nodeId),
      memory: () => this.#memory,
      remember: (more) => this.#remember(more),
      declare: (content) => this.declare(content),
      readToEnd: () => this.#readToEnd(),
    })
    this.#memory = init.memory.load()
    this.#phase = firstPhase(init, this.#memory)
  }

  get state(): AllianceState {
    return this.#followed.state
  }

  get entries(): readonly LogEntry[] {
    return this.#followed.entries
  }

  /** Maps the id of every node that the alliance ever had to the id of its member. */
  get nodeOwners(): ReadonlyMap<string, string> {
    return this.#followed.nodeOwners
  }

  /** Lists what the members did and what was decided, oldest first. */
  async history(): Promise<readonly HistoryEvent[]> {
    const events: HistoryEvent[] = []
    for (const event of this.#followed.events) {
      events.push({ ...event, block: await this.#log?.blockAt?.(event.timeMs) })
    }
    return events
  }

  /**
   * Throws unless this agent may sign statements: `ALLIANCE_REFUSED` on an additional node, which has no root key, and
   * `ALLIANCE_STATEMENT` if this release is too old for the log.
   */
  assertCanSign(): void {
    if (this.isOutdated) throw new OutdatedAgentError()
    if (this.#init.furtherNodeOf === undefined) return
    throw new RefusedError(
      'this is a further node; use the folder of the first node of the organisation',
    )
  }

  get phase(): Phase {
    return this.#phase
  }

  get problem(): string | undefined {
    return this.#problem
  }

  /** Whether the agent has stopped acting, because the log has a statement that only a newer release understands. */
  get isOutdated(): boolean {
    return this.#followed.outdatedFor.has(this.self)
  }

  get nodeId(): string {
    return this.#init.organisation.place.nodeId
  }

  get host(): NodeHost {
    return this.#init.host
  }

  /** The status of each group that the node runs, by group number, as of the last check a few seconds ago. */
  get statuses(): ReadonlyMap<number, GroupStatus> {
    return this.#reconciler.statuses
  }

  /** The id of this organisation's request to join, or `undefined` if it has made none. */
  get request(): string | undefined {
    const { ask } = this.#memory
    return ask === undefined ? undefined : statementId(fromHex(ask), this.#init.suite)
  }

  /** The address of the key in the organisation's current recovery file, if it has one. */
  get recoveryKey(): string | undefined {
    return this.#init.recoveryKey?.()
  }

  /** Signs a text with the root key: a mandate (recovery key and trustee), or a list of the organisation's nodes. */
  signText(text: string): SignedText {
    this.assertCanSign()
    const { suite, keys } = this.#init
    return { text, signature: toHex(suite.sign(consentDigest(text, suite), keys)) }
  }

  genesis(): Promise<string | undefined> {
    return this.#init.host.genesis()
  }

  start(): void {
    this.#isOn = true
    void this.#run()
  }

  stop(): void {
    this.#isOn = false
    this.#pace.stop()
  }

  /** Signs a statement, writes it to the log and waits for its effect. Throws `ALLIANCE_REFUSED`. */
  async declare(content: Content): Promise<void> {
    this.assertCanSign()
    const isOfCandidate = this.#phase === 'asking' && content.kind === 'consent'
    if (this.#phase !== 'member' && !isOfCandidate)
      throw new RefusedError('this organisation is not a member')
    if (this.state.id === '') {
      throw new RefusedError(
        `the agent cannot read the log yet: ${this.#problem ?? 'it is starting'}`,
      )
    }
    const obstacle = obstacleTo(this.state, content)
    if (obstacle !== undefined) throw new RefusedError(obstacle)
    await this.#statements.run(async () => this.#publish(this.#sign(content)))
  }

  /**
   * Reads the log entries that the node has committed since the agent's last turn, so that a command sees what another
   * member has just done. If the node does not answer, this gives up after three seconds, and {@link problem} says why.
   */
  async catchUp(): Promise<void> {
    if (this.#phase !== 'member') return
    await new Promise((resolve, reject) => {
      const cancel = this.#init.timers.after(CATCH_UP_MS, () => resolve(undefined))
      Promise.all([this.#readToEnd().catch(emptyOnError), this.#pace.refresh()])
        .finally(cancel)
        .then(resolve, reject)
    })
  }

  /**
   * Reads the log to its end. Resolves with `false` if the node's copy is still empty, or shorter than the log that a
   * recovery saw at other members.
   */
  async readWholeLog(): Promise<boolean> {
    await this.#readToEnd()
    return this.state.id !== '' && this.entries.length >= (this.#memory.entriesMin ?? 0)
  }

  /**
   * Waits until newly joined members have reported their software revision, which takes seconds. Gives up after 30
   * seconds.
   */
  async awaitReports(): Promise<void> {
    for (let ms = 0; ms < REPORTS_MS && isReportExpected(this.state); ms += PERIOD_MS)
      await sleep(this.#init.timers, PERIOD_MS)
  }

  async publish(statement: Uint8Array): Promise<void> {
    await this.#statements.run(async () => this.#publish(statement))
  }

  async #run(): Promise<void> {
    let known = 0
    while (this.#isOn) {
      try {
        await this.#turn()
        this.#problem = undefined
      } catch (error) {
        if (error instanceof InvariantViolation) throw error
        const problem = messageOf(error)
        if (problem !== this.#problem) this.#init.logger.warn(problem)
        this.#problem = problem
        this.#reconciler.forget()
        if (this.#phase === 'asking' && isFinal(error)) this.#phase = 'declined'
      }
      if (this.#phase === 'declined' || (this.#phase === 'former' && this.#problem === undefined))
        return this.#pace.stop()
      const isIdle = known === this.entries.length && this.#hasNoWork
      known = this.entries.length
      await this.#pace.pause(isIdle)
    }
  }

  get #hasNoWork(): boolean {
    const isSettled = this.#phase === 'member' && this.#memory.nextNode === undefined
    return isSettled && this.#reconciler.isIdle
  }

  async #turn(): Promise<void> {
    switch (this.#phase) {
      case 'founding':
        return this.#found()
      case 'asking':
        return this.#ask()
      case 'joining':
        return this.#join()
      case 'member':
        return this.#reconcile()
      case 'leaving':
        return this.#leave()
      case 'former':
        // An organisation that has left still reads the log, because audits of its past need the names in it.
        this.#log ??= this.#init.host.openLog(this.#memory.log ?? '')
        return this.#readToEnd()
      default:
    }
  }

  async #found(): Promise<void> {
    const { host, origin, organisation, protection = 'open', suite } = this.#init
    if (origin.kind !== 'founder') return
    const log = this.#memory.log ?? (await host.createLog())
    this.#remember({ log })
    this.#log = host.openLog(log)
    await this.#read()
    if (this.state.id === '') {
      const genesis = toHex(suite.hash(utf8((await host.genesis()) ?? '')))
      const { title, approvals } = origin
      const content = { kind: 'found', title, approvals, genesis, log, organisation } as const
      await this.#publish(this.#sign({ ...content, protection }))
    }
    this.#becomeMember()
  }

  async #ask(): Promise<void> {
    const { origin } = this.#init
    if (origin.kind !== 'candidate') return
    this.#log = origin.inviter
    await this.#read()
    assertAlliance(this.state.id, origin)
    const ask = this.#memory.ask ?? toHex(this.#requestOf(origin.invitation))
    this.#remember({ ask })
    const request = this.request ?? ''
    const decision = this.state.decided.get(request)
    if (decision === false) throw new InvitationError('the members have declined the request')
    if (decision === true) this.#phase = 'joining'
    else if (!this.state.requests.has(request)) await this.#publish(fromHex(ask))
  }

  #requestOf(invitation: Invitation): Uint8Array {
    const { suite, organisation, viewingKey } = this.#init
    const keys = keysOfSecret(invitation)
    const id = idOf(keys.publicKey, suite)
    const { memberKind, replaces: former } = this.state.invitations.get(id) ?? {}
    const { state, self: member, recoveryKey } = this
    const mandate = mandateOfNewKey(state, { member, former, recoveryKey })
    const proof = toHex(suite.sign(proofDigest(this.state.id, this.self, suite), keys))
    return this.#sign({
      kind: 'ask',
      invitation: id,
      proof,
      organisation,
      revision: REVISION,
      ...(memberKind === 'regulator' && viewingKey && { viewingKey }),
      ...(mandate && { mandate: this.signText(encodeMandate(mandate)) }),
    })
  }

  /**
   * Joins group 1 after the request was approved. Once the node has caught up, the agent reads the log from its own
   * node instead of from the inviting member.
   */
  async #join(): Promise<void> {
    const { host, origin, suite } = this.#init
    if (origin.kind !== 'candidate') return
    const { inviter } = origin
    const genesis = (await host.genesis()) ?? (await inviter.genesis())
    if (toHex(suite.hash(utf8(genesis))) !== this.state.genesis) {
      throw new UntrustedError('the member sent the first block of another ledger')
    }
    await this.#reconciler.connect(this.state)
    await host.startLedger(genesis)
    const log = host.openLog(this.state.log)
    // The node answers with an error until the other members have added it to group 1.
    const entries = await readAll(log).catch(emptyOnError)
    if (entries.length < this.entries.length) {
      // Keep reading from the inviting member, which may have new entries such as a changed address.
      await this.#read()
      return
    }
    await log.verify?.()
    inviter.close()
    this.#log = log
    this.#followed = new FollowedLog(suite)
    this.#add(entries)
    this.#remember({ log: this.state.log })
    this.#becomeMember()
  }

  async #reconcile(): Promise<void> {
    const { host } = this.#init
    this.#log ??= host.openLog(this.#memory.log ?? '')
    if (this.#memory.nextNode !== undefined) return this.#replaceNode()
    try {
      await this.#readToEnd()
    } catch (error) {
      // A node that was dropped from group 1 refuses to answer. If the entries read before that ended the membership,
      // carry on and leave.
      const hasEnded = this.state.former.has(this.self) && !this.state.members.has(this.self)
      if (!(error instanceof RefusedError && hasEnded))
        return this.#replacement.followWithoutLog(error)
    }
    if (this.state.id === '' || this.entries.length < (this.#memory.entriesMin ?? 0)) return
    if (this.#init.furtherNodeOf !== undefined) return this.#follow()
    const own = this.state.members.get(this.self)
    if (own !== undefined) {
      await this.#replacement.follow(own.place)
      // The turn does not wait, because a group 1 that makes no blocks may need it.
      void this.#loose.cancel(this, this.#statements, (bytes) => this.#publish(bytes))
      return this.#reconciler.reconcile(this.state)
    }
    this.#phase = 'leaving'
    this.#remember({ isMember: false })
  }

  /**
   * One turn of an additional node's agent. The node keeps its initial configuration until its copy of the log reaches
   * the entry that added it.
   */
  async #follow(): Promise<void> {
    const { nodeId } = this.#init.organisation.place
    if (!this.nodeOwners.has(nodeId)) return
    if (additionalNodes(this.state).some((one) => one.nodeId === nodeId))
      await this.#reconciler.reconcile(this.state)
    else this.#phase = 'former'
  }

  async #replaceNode(): Promise<void> {
    if (!(await this.#replacement.replace())) return
    this.stop()
    this.#init.onReplaced?.()
  }

  /**
   * One turn after the membership has ended. The agent keeps voting until the other members have removed its node from
   * all groups, because a group may need that vote for its quorum.
   */
  async #leave(): Promise<void> {
    await this.#reconciler.reconcileRoles(this.state)
    if ((await this.#reconciler.groupsInNeed(this.state)).length === 0) this.#phase = 'former'
  }

  #becomeMember(): void {
    this.#phase = 'member'
    this.#remember({ isMember: true })
  }

  #remember(more: AgentMemory): void {
    const next = { ...this.#memory, ...more }
    if (JSON.stringify(next) === JSON.stringify(this.#memory)) return
    this.#init.memory.save(next)
    this.#memory = next
  }

  #sign(content: Content): Uint8Array {
    const { clock, keys, suite } = this.#init
    return nextStatement(this.state, content, { keys, suite, nowMs: clock.nowMs() })
  }

  async #publish(bytes: Uint8Array): Promise<void> {
    const { clock, suite } = this.#init
    if (this.isOutdated) throw new OutdatedAgentError()
    const id = statementId(bytes, suite)
    // The statement may be in the log already: a candidate resends its request after a lost connection.
    if (!this.#outcomes.has(id)) {
      const { refusal } = applyEntry(this.state, { timeMs: clock.nowMs(), bytes }, suite)
      if (refusal !== undefined) throw new RefusedError(refusal)
      await this.#log?.post(bytes).catch(async (error: unknown) => {
        // If this very statement drops the node from group 1, no receipt arrives. So look for the statement in the log
        // before failing.
        if (this.#phase === 'member') await this.#readToEnd().catch(emptyOnError)
        if (this.#outcomes.has(id)) return
        this.#loose.add(bytes, this.state.id)
        throw error
      })
    }
    while (!this.#outcomes.has(id)) await this.#read()
    const outcome = this.#outcomes.get(id)
    if (outcome !== undefined) throw new RefusedError(outcome)
  }

  async #read(): Promise<void> {
    const from = this.entries.length
    const entries = (await this.#log?.read(from)) ?? []
    // Discard the result if a concurrent read has added entries meanwhile.
    if (from === this.entries.length) this.#add(entries)
  }

  /**
   * Reads all pages of the log, so that the agent never acts on a prefix of it. Throws if this release is too old to
   * understand the log.
   */
  async #readToEnd(): Promise<void> {
    for (let known = -1; known < this.entries.length; await this.#read()) {
      known = this.entries.length
    }
    if (this.isOutdated) throw new OutdatedAgentError()
  }

  #add(entries: readonly LogEntry[]): void {
    const { suite, logger } = this.#init
    for (const entry of entries) {
      const refusal = this.#followed.add(entry)
      const id = statementId(entry.bytes, suite)
      if (!this.#outcomes.has(id)) this.#outcomes.set(id, refusal)
      if (refusal === undefined) continue
      logger.info('An entry of the log changes nothing', { refusal })
      this.#loose.add(entry.bytes, this.state.id)
    }
  }
}

function emptyOnError(error: unknown): readonly LogEntry[] {
  if (!isBcosError(error)) throw error
  return []
}

/** Whether an error is permanent, so that a retry is pointless. */
function isFinal(error: unknown): boolean {
  return (
    error instanceof InvitationError ||
    error instanceof UntrustedError ||
    error instanceof RefusedError
  )
}
