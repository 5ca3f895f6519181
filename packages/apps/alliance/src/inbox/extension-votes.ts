/**
 * Carries out the vote that switches extensions on in a group. A person approves for each sealing member. Once all
 * have, the agents of the remaining nodes sign automatically, and the sealers' agents send the signatures to the chain.
 * @module
 */
import { messageOf, SerialQueue } from '@bcos-ts/common/internal'
import { decodeExtensionProposal } from '@bcos-ts/protocol/internal'
import { extensionsOf, type Period } from '@bcos-ts/protocol/internal/groups'
import type { OwnState } from '../control/find-by-name.ts'
import { RefusedError } from '../errors.ts'
import { type AgreedGroup, agreedGroups } from '../log/agreed-group.ts'
import { proposedExtensions } from '../log/apply-extensions.ts'
import type { ExtensionsProposed, ExtensionsSigned } from '../log/content.ts'
import { additionalNodes, nameOf } from '../log/notes.ts'
import type { AllianceState, ProposedExtensions } from '../log/state.ts'
import { type InboxOutcome, type Phrase, phrase } from './item.ts'
import type { ExtensionSwitch, Pending } from './ports.ts'

/** A member's request to switch extensions on in a group. */
export type ExtensionRequest = Omit<ExtensionsProposed, 'kind' | 'signatures'>

export interface ExtensionVotesInit {
  /** The agent. Its `state` is read anew at each use. */
  readonly agent: OwnState
  readonly nodeId: string
  readonly chain: ExtensionSwitch
  /** Writes a statement to the alliance log, and resolves when it is there. */
  readonly declare: (note: ExtensionsProposed | ExtensionsSigned) => Promise<void>
}

export class ExtensionVotes {
  readonly #init: ExtensionVotesInit
  /** The ids of the proposals that need no more work, because they are in effect or have expired. */
  readonly #over = new Set<string>()
  #failure = ''
  readonly #turns = new SerialQueue()

  constructor(init: ExtensionVotesInit) {
    this.#init = init
  }

  /**
   * Proposes extensions to the other sealers. Proposing counts as this organisation's approval. Throws
   * `ALLIANCE_REFUSED`.
   */
  async propose(request: ExtensionRequest): Promise<InboxOutcome> {
    const { agent, chain, declare } = this.#init
    const proposals = request.proposals.flatMap((text) => decodeExtensionProposal(text) ?? [])
    const bundle = { ...request, proposals }
    if (!(await chain.signersOf(bundle))?.length)
      throw new RefusedError(`group ${request.group} cannot switch these extensions on`)
    await declare({ kind: 'extensions', ...request, signatures: await chain.sign(bundle) })
    const own = proposedExtensions(agent.state).find(
      ({ by, group }) => by === agent.self && group === request.group,
    )
    return this.#advance(own?.id ?? '')
  }

  /** The inbox items for a group's open proposals that this organisation has not approved yet. */
  async items({ number, name: group }: AgreedGroup): Promise<readonly Pending[]> {
    const { state, self } = this.#init.agent
    const items: Pending[] = []
    for (const proposed of proposedExtensions(state)) {
      const { id, proposals, approvals } = proposed
      const voters = votersOf(state, proposed)
      if (proposed.group !== number || approvals.includes(self) || !voters.includes(proposed.by))
        continue
      if (!(await this.#signersOf(proposed))?.length) continue
      const by = nameOf(state, proposed.by)
      const names = new Set(proposals.flatMap((one) => [one.name, ...extensionsOf(one)]))
      const chainId = proposals.find(({ name }) => name === 'ethereum')?.value
      items.push({
        key: `extensions ${id}`,
        kind: 'extension',
        phrases: [
          switchPhrase(proposals, { by, group, names: [...names].join(', ') }),
          ...(chainId === undefined ? [] : [phrase('chainId', { id: chainId })]),
        ],
        by,
        group,
        votes: approvals.filter((one) => voters.includes(one)).map((one) => nameOf(state, one)),
        votesNeeded: voters.length,
        approve: async () => {
          await this.#sign(proposed)
          return this.#advance(id)
        },
      })
    }
    return items
  }

  /**
   * Signs and sends every proposal that all sealers have approved. Call it periodically. A failing proposal does not
   * stop the others, and an error that repeats is thrown only the first time.
   */
  async advanceAll(): Promise<void> {
    const failures: unknown[] = []
    for (const { id } of proposedExtensions(this.#init.agent.state)) {
      if (!this.#over.has(id))
        await this.#advance(id).catch((error: unknown) => failures.push(error))
    }
    const known = this.#failure
    this.#failure = failures.map((one) => messageOf(one)).join('; ')
    if (this.#failure !== '' && this.#failure !== known) throw new RefusedError(this.#failure)
  }

  /**
   * Takes the next step for one proposal. Calls are serialised, so that a command and the periodic call never sign or
   * send twice.
   */
  #advance(id: string): Promise<InboxOutcome> {
    return this.#turns.run(() => this.#advanceNow(id))
  }

  async #advanceNow(id: string): Promise<InboxOutcome> {
    const { agent, nodeId, chain } = this.#init
    const { state, self } = agent
    const proposed = proposedExtensions(state).find((one) => one.id === id)
    if (proposed === undefined) throw new RefusedError('its member has replaced the proposal')
    const voters = votersOf(state, proposed)
    const votes = voters.filter((one) => proposed.approvals.includes(one)).length
    const count = { votes, votesNeeded: voters.length }
    const own = agreedGroups(state).find(({ number }) => number === proposed.group)?.members ?? []
    if (votes < voters.length || !own.some(({ member }) => member === self))
      return { ...count, status: 'counted' }
    const signers = await this.#signersOf(proposed)
    if (signers === undefined) return { ...count, status: 'decided' }
    if (signers.length === 0)
      throw new RefusedError(
        `group ${proposed.group} cannot switch the approved extensions on at present`,
      )
    const missing = signers.filter((one) => !proposed.signatures.has(one))
    if (missing.includes(nodeId)) await this.#sign(proposed)
    const isSender = voters.includes(self) && state.members.get(self)?.place.nodeId === nodeId
    if (missing.length > 0 || !isSender)
      return { ...count, status: 'agreed', awaited: missing.map((one) => nodeName(state, one)) }
    await chain.send(
      proposed,
      signers.map((one) => proposed.signatures.get(one) ?? []),
    )
    return { ...count, status: 'decided' }
  }

  async #sign(proposed: ProposedExtensions): Promise<void> {
    const { chain, declare } = this.#init
    const signatures = await chain.sign(proposed)
    await declare({ kind: 'extensionsSigned', proposal: proposed.id, signatures })
  }

  async #signersOf(proposed: ProposedExtensions): Promise<readonly string[] | undefined> {
    if (this.#over.has(proposed.id)) return undefined
    const signers = await this.#init.chain.signersOf(proposed)
    if (signers === undefined) this.#over.add(proposed.id)
    return signers
  }
}

/** Says what is proposed, and the widest period in which one of the signatures can be used. */
function switchPhrase(periods: readonly Period[], values: Phrase['values']): Phrase {
  const first = String(Math.min(...periods.map(({ firstBlock }) => firstBlock)))
  const last = String(Math.max(...periods.map(({ lastBlock }) => lastBlock)))
  const endMs = Math.max(...periods.map(({ untilMs = Infinity }) => untilMs))
  if (endMs === Infinity) return phrase('switchOn', { ...values, first, last })
  const until = new Date(endMs).toISOString().replace(/T(\d\d:\d\d).*/, ' $1 UTC')
  return phrase('switchOnUntil', { ...values, first, until })
}

function votersOf(state: AllianceState, { group }: ProposedExtensions): readonly string[] {
  const { members = [] } = agreedGroups(state).find(({ number }) => number === group) ?? {}
  return members.flatMap(({ member, role }) => (role === 'sealer' ? member : []))
}

function nodeName(state: AllianceState, nodeId: string): string {
  const member =
    [...state.members.values()].find(({ place }) => place.nodeId === nodeId)?.id ??
    additionalNodes(state).find((one) => one.nodeId === nodeId)?.member
  return `${nodeId.slice(0, 8)}…${member === undefined ? '' : ` of ${nameOf(state, member)}`}`
}
