/**
 * Keeps the mandate of an organisation, and the list of its nodes, in the log.
 * @module
 */
import { SerialQueue } from '@bcos-ts/common/internal'
import { decodeMandates, encodeMandate, encodeNodeList } from '@bcos-ts/protocol/internal/groups'
import type { AllianceAgent } from '../agent/agent.ts'
import { rulesOf } from '../agent/ports.ts'
import { RefusedError } from '../errors.ts'
import { consentSteps } from '../log/consent-steps.ts'
import { consentOf, isProtectedMember } from '../log/consent.ts'
import type { Content } from '../log/content.ts'
import { regulatorsOf } from '../log/group-roles.ts'
import { furtherNodes, SINCE } from '../log/notes.ts'
import { obstacleIn } from '../log/revision.ts'
import type { AllianceState } from '../log/state.ts'
import { memberIdOf, type OwnState } from './find-by-name.ts'

export class OwnMandate {
  readonly #agent: AllianceAgent
  readonly #declare: (content: Content) => Promise<void>
  /** A command and the regular call take turns, because each text has the next number. */
  readonly #turns = new SerialQueue()

  constructor(agent: AllianceAgent, declare: (content: Content) => Promise<void>) {
    this.#agent = agent
    this.#declare = declare
  }

  /** Whether {@link keep} has anything to state. */
  get isDue(): boolean {
    const { state, self, phase } = this.#agent
    const isPossible = phase === 'member' && state.members.has(self) && this.#isAdopted()
    if (!isPossible || obstacleIn(state, SINCE.consent) !== undefined) return false
    if (!consentOf(state).mandates.has(self) && isFounding(state)) return false
    return (this.#dueMandate() ?? nextNodeList(this.#agent)) !== undefined
  }

  /** States the first mandate, asks for the key of a new recovery file, and lists new nodes. */
  keep(): Promise<void> {
    return this.#turns.run(async () => {
      if (!this.isDue) return
      await this.#state('mandate', this.#dueMandate())
      await this.#state('nodes', nextNodeList(this.#agent))
    })
  }

  /** See `AllianceControl.proposeMandate`. */
  propose(name: string | undefined): Promise<void> {
    return this.#turns.run(async () => {
      const { state, self } = this.#agent
      if (!this.#isAdopted()) {
        throw new RefusedError(
          'this alliance lacks the extension consent; a bank runs "bcos-ts extension propose consent" for each group first',
        )
      }
      const trustee = name ? memberIdOf(state, name) : undefined
      if (trustee === self) throw new RefusedError('a trustee is another member')
      await this.#state('mandate', this.#nextMandate(name === undefined ? undefined : { trustee }))
    })
  }

  /** Call it before the organisation gets property in a group, whose sealers could otherwise hold its mandate back. */
  async bringTo(group: number): Promise<void> {
    const { state, self, host } = this.#agent
    const actual = isProtectedMember(state, self) ? await host.rolesOf(group) : undefined
    if (actual?.mandates === undefined) return
    const [onChain, inLog] = [decodeMandates(actual.mandates), consentOf(state).mandates].map(
      (all) => all.get(self),
    )
    if (onChain && inLog && encodeMandate(onChain) !== encodeMandate(inLog)) {
      throw new RefusedError(
        `group ${group} lacks the present recovery key or trustee of this organisation; repeat this when the agents of its sealers have voted`,
      )
    }
    for (const step of consentSteps(state.consent, actual, self))
      if (step.member === self && !step.isVote) await rulesOf(host).send(group, step)
  }

  #isAdopted(): boolean {
    const { state, statuses } = this.#agent
    const hasChain = [...statuses.values()].some(({ actual }) => actual.mandates !== undefined)
    return state.consent !== undefined || hasChain
  }

  /** The folder of a twin can have an earlier recovery file. So the agent asks by itself only for a key that was never in force. */
  #dueMandate(): string | undefined {
    const { state, self, recoveryKey } = this.#agent
    const isEarlier = consentOf(state).accepted.some(
      ({ mandate }) => mandate.member === self && mandate.recoveryKey === recoveryKey,
    )
    return isEarlier ? undefined : this.#nextMandate()
  }

  /** `undefined` if the log has it. Only the first mandate gets the regulator, because a majority can admit another one. */
  #nextMandate(chosen?: { readonly trustee: string | undefined }): string | undefined {
    const { state, self: member } = this.#agent
    const { mandates, waiting } = consentOf(state)
    const present = mandates.get(member)
    const latest = waiting.get(member)?.mandate ?? present
    const { trustee } = chosen ?? latest ?? { trustee: regulatorFor(this.#agent) }
    const recoveryKey = this.#agent.recoveryKey ?? latest?.recoveryKey
    if (latest && latest.trustee === trustee && latest.recoveryKey === recoveryKey) return undefined
    const number = (present?.number ?? 0) + 1
    return encodeMandate({ alliance: state.id, member, number, recoveryKey, trustee })
  }

  async #state(kind: 'mandate' | 'nodes', text: string | undefined): Promise<void> {
    if (text !== undefined) await this.#declare({ kind, ...this.#agent.signText(text) })
  }
}

/** The first mandate waits for the regulator that the founder names, but only while no group runs. */
function isFounding({ members, groups }: AllianceState): boolean {
  const all = [...groups.values()]
  if (all.some(({ status }) => status === 'running')) return false
  const expected = all.flatMap((one) => (one.status === 'proposed' ? (one.expected ?? []) : []))
  return members.size === 1 || expected.some(({ memberKind }) => memberKind === 'regulator')
}

/** The regulator of the earliest group that has one, or else the earliest one of the alliance. */
function regulatorFor({ state, self }: OwnState): string | undefined {
  // One bank may have admitted a regulator of its own.
  if (state.approvals === 1) return undefined
  const ofGroups = [...state.groups.values()].flatMap((group) => regulatorsOf(state, group))
  const byKind = [...state.members.values()].find(({ memberKind }) => memberKind === 'regulator')
  const regulator = ofGroups[0] ?? byKind?.id
  return regulator === self ? undefined : regulator
}

/** `undefined` if the log has it, or the member needs none. */
function nextNodeList({ state, self: member }: OwnState): string | undefined {
  const first = state.members.get(member)?.place
  if (first === undefined || !isProtectedMember(state, member)) return undefined
  const further = furtherNodes(state).filter((one) => one.member === member)
  const nodes = [first, ...further].map(({ nodeId }) => nodeId)
  const present = consentOf(state).nodeLists.get(member)
  if (present?.nodes.join() === nodes.join()) return undefined
  return encodeNodeList({ alliance: state.id, member, number: (present?.number ?? 0) + 1, nodes })
}
