/**
 * Publishes an organisation's mandate and its list of nodes in the alliance log, and keeps them up to date. A mandate
 * names the recovery key and the trustee that can consent to a new root key (protocol/consent).
 * @module
 */
import { bareHex, type Clock, isBcosError, SerialQueue } from '@bcos-ts/common/internal'
import {
  decodeMandates,
  encodeMandate,
  encodeNodeList,
  isPrepared,
  type Mandate,
  trusteeOf,
} from '@bcos-ts/protocol/internal/groups'
import type { AllianceAgent } from '../agent/agent.ts'
import { rulesOf } from '../agent/ports.ts'
import { RefusedError } from '../errors.ts'
import type { TrusteeAnswers } from '../inbox/trustee-items.ts'
import { consentSteps } from '../log/consent-steps.ts'
import { consentOf, isProtectedMember, mandateRule, staleKeyOf } from '../log/consent.ts'
import type { Content } from '../log/content.ts'
import { additionalNodes, nameOf, REVISION, SINCE } from '../log/notes.ts'
import { obstacleIn } from '../log/revision.ts'
import type { AllianceState, Member } from '../log/state.ts'
import {
  hasChosen,
  isDismissal,
  isDismissalDue,
  ownSuccessorOf,
  unchosenTrusteeOf,
} from '../log/trustees.ts'
import { sameName } from '../names.ts'
import { memberIdOf, type OwnState } from './find-by-name.ts'
import {
  type ChoiceStore,
  chosenMemberOf,
  isBound,
  namesakeOf,
  standInFor,
} from './trustee-choice.ts'

/**
 * The pause after the log has rejected a trustee's dismissal as too early. The log goes by block time, so an agent
 * whose clock is ahead would otherwise keep retrying.
 */
const RETRY_MS = 600_000
const LACKS_FILE =
  'a member keeps a recovery key or a trustee, and the alliance knows no recovery file of this one; make one with "bcos-ts alliance backup --backup-to DIR", or name another trustee'

interface OwnMandateInit {
  readonly agent: AllianceAgent
  readonly clock: Clock
  readonly declare: (content: Content) => Promise<void>
  readonly choice: ChoiceStore | undefined
}

type Keys = Pick<Mandate, 'recoveryKey' | 'trustee'>

export class OwnMandate implements TrusteeAnswers {
  readonly #agent: AllianceAgent
  readonly #clock: Clock
  readonly #declare: (content: Content) => Promise<void>
  readonly #choice: ChoiceStore | undefined
  /** Serialises user commands and the periodic update, because each signed text must carry the next sequence number. */
  readonly #turns = new SerialQueue()
  #refusedMs = -Infinity

  constructor({ agent, clock, declare, choice }: OwnMandateInit) {
    this.#agent = agent
    this.#clock = clock
    this.#declare = declare
    this.#choice = choice
  }

  /** Whether {@link keep} has anything to publish. */
  isDue(isUrgent = false): boolean {
    if (!this.#isPossible()) return false
    if (this.#dueDismissals().length > 0) return true
    if (this.#isEarly(isUrgent)) return false
    return (this.#dueChoice() ?? this.#dueMandate() ?? nextNodeList(this.#agent)) !== undefined
  }

  /**
   * Publishes whatever is due: the first mandate, a change to a new recovery file's key, a changed node list, or a
   * trustee's dismissal. `isUrgent` says that the organisation is about to own property, so the first mandate must not
   * wait for the chosen trustee to join.
   */
  keep(isUrgent = false): Promise<void> {
    return this.#turns.run(async () => {
      if (!this.isDue(isUrgent)) return
      await this.#completeDismissals()
      if (this.#isEarly(isUrgent)) return
      await this.#note(this.#dueChoice())
      await this.#state('mandate', this.#dueMandate())
      await this.#state('nodes', nextNodeList(this.#agent))
    })
  }

  /** Submits the consent of a recovery key or trustee. If that makes the dismissal of a trustee due, completes it too. */
  consent(signed: { readonly text: string; readonly signature: string }): Promise<void> {
    return this.#turns.run(async () => {
      await this.#declare({ kind: 'consent', ...signed })
      if (this.#isPossible()) await this.#completeDismissals()
    })
  }

  /**
   * Proposes a mandate with the trustee `name`: empty for none, `undefined` to keep it. See
   * `AllianceControl.proposeMandate`.
   */
  propose(name: string | undefined, keepsRecoveryKey = false): Promise<void> {
    return this.#turns.run(async () => {
      if (!this.#isAdopted()) {
        throw new RefusedError(
          'this alliance lacks the extension consent; a bank runs "bcos-ts extension propose consent" for each group first',
        )
      }
      const { state, self } = this.#agent
      if (name === undefined) {
        const recoveryKey = this.#agent.recoveryKey ?? latestOf(this.#agent)?.recoveryKey
        const trustee = this.#trusteeWith(recoveryKey)
        return this.#state('mandate', nextMandate(this.#agent, { recoveryKey, trustee }))
      }
      const key = bareHex(name)
      if (name === '') await this.#proposeNone(keepsRecoveryKey)
      else if (key === trusteeOf(consentOf(state).mandates, self)) await this.#proposeTrustee(key)
      else await this.#proposeTrustee(state.members.has(key) ? key : memberIdOf(state, name))
      this.forgetChoice()
    })
  }

  proposed(): string | undefined {
    const { state, self } = this.#agent
    const choice = this.#choice?.load()
    if (choice === undefined || !this.#isPossible() || !isChoiceOpen(this.#agent)) return undefined
    const { mandates } = consentOf(state)
    const certain = chosenMemberOf(state, choice)
    // No need to ask the user: the chosen member is certain, so the agent puts it into the first mandate by itself.
    if (certain !== undefined && !isPrepared(mandates.get(self))) return undefined
    const key = certain ?? namesakeOf(state, choice)
    return key === self || key === trusteeOf(mandates, self) ? undefined : key
  }

  choose(key: string): Promise<void> {
    return this.propose(key)
  }

  dismiss(): Promise<void> {
    return this.propose('')
  }

  forgetChoice(): void {
    if (this.#choice?.load() !== undefined) this.#choice.save(undefined)
  }

  /**
   * Binds the chosen trustee's name to this candidate's root key. Call it after the user has checked the candidate's
   * verification phrase, which proves whose key it is.
   */
  recognise({ id, name, replaces }: Member): void {
    const choice = this.#choice?.load()
    if (choice === undefined || replaces !== undefined || !sameName(choice.name, name)) return
    if (!isBound(this.#agent.state, choice)) this.#choice?.save({ name, key: id })
  }

  /**
   * Copies the organisation's mandate and node list to a group's chain. Call it before the organisation gets property
   * there, because the group's sealers could otherwise withhold the mandate.
   */
  async bringTo(group: number): Promise<void> {
    const { state, self, host } = this.#agent
    const actual = isProtectedMember(state, self) ? await host.rolesOf(group) : undefined
    if (actual?.mandates === undefined) return
    for (const step of consentSteps(state.consent, actual, self))
      if (step.member === self && !step.isVote) await rulesOf(host).send(group, step)
  }

  /**
   * Throws `ALLIANCE_REFUSED` while a former recovery key or trustee counts in a group, or could come to count there: one
   * of this organisation, or one of its trustee. An additional node cannot call {@link bringTo}, so with
   * `isAdditionalNode` it also throws while the chain lacks the organisation's first mandate.
   */
  async assertCurrentIn(group: number, isAdditionalNode: boolean): Promise<void> {
    const { state, self, host } = this.#agent
    const actual = isProtectedMember(state, self) ? await host.rolesOf(group) : undefined
    if (actual?.mandates === undefined) return
    const [consent, onChain] = [consentOf(state), decodeMandates(actual.mandates)]
    const lacksOwn =
      isAdditionalNode && isPrepared(consent.mandates.get(self)) && !onChain.has(self)
    const stale = lacksOwn ? self : staleKeyOf(consent, onChain, self)
    if (stale === undefined) return
    const whose =
      stale === self
        ? 'this organisation'
        : `${nameOf(state, stale)}, on which this organisation relies as a trustee`
    throw new RefusedError(
      `group ${group} lacks the present recovery key or trustee of ${whose}; repeat this when the agents of its sealers have voted`,
    )
  }

  #isAdopted(): boolean {
    const { state, statuses } = this.#agent
    const hasChain = [...statuses.values()].some(({ actual }) => actual.mandates !== undefined)
    return state.consent !== undefined || hasChain
  }

  #isPossible(): boolean {
    const { state, self, phase } = this.#agent
    const isMember = phase === 'member' && state.members.has(self)
    return isMember && this.#isAdopted() && obstacleIn(state, SINCE.consent) === undefined
  }

  /**
   * Whether the first mandate should still wait for partners to join, which it does only while no business group runs.
   * Adding a trustee later would need the recovery passphrase and the banks' approval.
   */
  #isEarly(isUrgent: boolean): boolean {
    const { state, self, recoveryKey } = this.#agent
    const isRunning = [...state.groups.values()].some(({ status }) => status === 'running')
    if (isRunning || consentOf(state).mandates.has(self)) return false
    if (isFounding(state)) return true
    const choice = isUrgent || recoveryKey === undefined ? undefined : this.#choice?.load()
    return choice !== undefined && chosenMemberOf(state, choice) === undefined
  }

  #chosen(): string | undefined {
    const key = chosenMemberOf(this.#agent.state, this.#choice?.load())
    return key === this.#agent.self ? undefined : key
  }

  #dueChoice(): string | undefined {
    const key = this.#chosen()
    return key === undefined || hasChosen(this.#agent.state, this.#agent.self, key)
      ? undefined
      : key
  }

  /**
   * The recovery key for the next mandate. The key of the local recovery file is used only if it has never been in
   * force, because a twin's folder may still hold an older file.
   */
  #nextRecoveryKey(): string | undefined {
    const { state, self, recoveryKey } = this.#agent
    const isEarlier = consentOf(state).accepted.some(
      ({ mandate }) => mandate.member === self && mandate.recoveryKey === recoveryKey,
    )
    return (isEarlier ? undefined : recoveryKey) ?? latestOf(this.#agent)?.recoveryKey
  }

  /**
   * The text of the mandate that the agent should publish by itself, if any. There is none while a trustee's dismissal
   * is pending: a new mandate would replace it, and would need the approval of others.
   */
  #dueMandate(): string | undefined {
    const { state, self } = this.#agent
    const waiting = consentOf(state).waiting.get(self)
    if (waiting !== undefined && isDismissal(state, waiting)) return undefined
    const recoveryKey = this.#nextRecoveryKey()
    return nextMandate(this.#agent, { recoveryKey, trustee: this.#trusteeWith(recoveryKey) })
  }

  /** The trustee for the next mandate when the user has not named one now. */
  #trusteeWith(recoveryKey: string | undefined): string | undefined {
    const { state, self } = this.#agent
    const [present, latest] = [consentOf(state).mandates.get(self), latestOf(this.#agent)]
    if (present === undefined)
      return this.#chosen() ?? (recoveryKey === undefined ? standInFor(state, self) : undefined)
    if (!isPrepared(present)) return this.#chosen()
    if (latest?.recoveryKey === recoveryKey) return latest?.trustee
    // A new recovery file drops a trustee that the member never chose, if it only stood in for a missing file or was
    // declined. It never adopts a pending new trustee, which a thief may have proposed.
    const isUnwanted = present.recoveryKey === undefined || latest?.trustee === undefined
    return isUnwanted && unchosenTrusteeOf(state, self) !== undefined ? undefined : present.trustee
  }

  async #proposeTrustee(key: string): Promise<void> {
    const { state, self } = this.#agent
    if (key === self) throw new RefusedError('a trustee is another member')
    const { mandates } = consentOf(state)
    // If the current trustee has since replaced its root key, the mandate keeps naming its original key.
    const trustee = key === trusteeOf(mandates, self) ? mandates.get(self)?.trustee : key
    if (!hasChosen(state, self, key)) await this.#note(key)
    const recoveryKey = this.#nextRecoveryKey()
    await this.#state('mandate', nextMandate(this.#agent, { recoveryKey, trustee }))
  }

  async #proposeNone(keepsRecoveryKey: boolean): Promise<void> {
    const { state, self } = this.#agent
    const present = consentOf(state).mandates.get(self)
    const isKept = keepsRecoveryKey && unchosenTrusteeOf(state, self) !== undefined
    const recoveryKey = isKept ? present?.recoveryKey : this.#nextRecoveryKey()
    if (recoveryKey === undefined && (present === undefined || isPrepared(present)))
      throw new RefusedError(LACKS_FILE)
    await this.#state('mandate', nextMandate(this.#agent, { recoveryKey, trustee: undefined }))
  }

  #dueDismissals(): readonly Content[] {
    const nowMs = this.#clock.nowMs()
    return Math.abs(nowMs - this.#refusedMs) < RETRY_MS ? [] : dueDismissals(this.#agent, nowMs)
  }

  async #completeDismissals(): Promise<void> {
    for (const content of this.#dueDismissals()) {
      await this.#declare(content).catch((error: unknown) => {
        if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
        // Ignore a rejected vote: another bank's vote may have decided the dismissal already.
        if (content.kind !== 'dismiss') return
        this.#refusedMs = this.#clock.nowMs()
        throw error
      })
    }
  }

  async #note(trustee: string | undefined): Promise<void> {
    if (trustee !== undefined)
      await this.#declare({ kind: 'revision', revision: REVISION, trustee })
  }

  async #state(kind: 'mandate' | 'nodes', text: string | undefined): Promise<void> {
    if (text !== undefined) await this.#declare({ kind, ...this.#agent.signText(text) })
  }
}

function isFounding({ members, groups }: AllianceState): boolean {
  const expected = [...groups.values()].flatMap((one) =>
    one.status === 'proposed' ? (one.expected ?? []) : [],
  )
  return members.size === 1 || expected.some(({ memberKind }) => memberKind === 'regulator')
}

/**
 * Whether the organisation's initial choice of a trustee is still unresolved: it has no trustee that it chose, and has
 * not changed its first mandate.
 */
function isChoiceOpen({ state, self }: OwnState): boolean {
  const { mandates, waiting } = consentOf(state)
  const { number = 0, trustee } = mandates.get(self) ?? {}
  const isSettled = trustee !== undefined && hasChosen(state, self, ownSuccessorOf(state, trustee))
  return number <= 1 && !isSettled && !waiting.has(self)
}

/** The organisation's pending mandate, or else the one in force. */
function latestOf({ state, self }: OwnState): Mandate | undefined {
  const { mandates, waiting } = consentOf(state)
  return waiting.get(self)?.mandate ?? mandates.get(self)
}

/** The text of a mandate with these keys, or `undefined` if the latest one in the log has them already. */
function nextMandate(own: OwnState, { recoveryKey, trustee }: Keys): string | undefined {
  const [{ state, self: member }, latest] = [own, latestOf(own)]
  if (latest && latest.trustee === trustee && latest.recoveryKey === recoveryKey) return undefined
  const number = (consentOf(state).mandates.get(member)?.number ?? 0) + 1
  return encodeMandate({ alliance: state.id, member, number, recoveryKey, trustee })
}

/**
 * The statements that complete the trustee dismissals that are due. Normally a member completes its own with `dismiss`.
 * While any member runs a release without that statement, the banks' agents vote for the dismissal automatically
 * instead.
 */
function dueDismissals({ state, self }: OwnState, nowMs: number): readonly Content[] {
  return [...consentOf(state).waiting].flatMap(([member, waiting]): Content | [] => {
    const { text, votes } = waiting
    if (!isDismissalDue(state, waiting, nowMs)) return []
    if (obstacleIn(state, SINCE.dismissal) === undefined)
      return member === self ? { kind: 'dismiss', text } : []
    const isAsked = mandateRule(state, member).voters.includes(self) && !votes.includes(self)
    return isAsked ? { kind: 'mandateVote', text } : []
  })
}

/** The text of the member's next node list, or `undefined` if the log is up to date or the member needs no list. */
function nextNodeList({ state, self: member }: OwnState): string | undefined {
  const first = state.members.get(member)?.place
  if (first === undefined || !isProtectedMember(state, member)) return undefined
  const additional = additionalNodes(state).filter((one) => one.member === member)
  const nodes = [first, ...additional].map(({ nodeId }) => nodeId)
  const present = consentOf(state).nodeLists.get(member)
  if (present?.nodes.join() === nodes.join()) return undefined
  return encodeNodeList({ alliance: state.id, member, number: (present?.number ?? 0) + 1, nodes })
}
