/**
 * Accepts candidates that hold an invitation, and members that have only their root key left. Shows them the log.
 * @module
 */
import {
  AcceptGate,
  type Clock,
  fromHex,
  isBcosError,
  type Logger,
  type Timers,
  toHex,
  utf8,
} from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { LinkTarget, SecureLink, SecureLinks } from '@bcos-ts/protocol/ports'
import { type Credentials, secureLinks } from '@bcos-ts/secure-link'
import type { GroupStatus } from '../control/chain-view.ts'
import { RefusedError } from '../errors.ts'
import { agreedGroups } from '../log/agreed-group.ts'
import { Fields } from '../log/fields.ts'
import { furtherNodes, notesOf } from '../log/notes.ts'
import { ALLIANCE_GROUP, type AllianceState, type Member } from '../log/state.ts'
import { idOf, type LogEntry, readStatement } from '../log/statement.ts'
import { assertKnowsExtensions } from './candidate-release.ts'
import { MessageLink } from './message-link.ts'

const LIMITS = { connectionsMax: 64, connectionsPerAddressMax: 16 }
const QUESTION_BYTES_MAX = 200_000
/** Entries of one answer. Each has at most 64 KiB, usually 1 KiB. */
const ENTRIES_MAX = 100
export const ANSWER_BYTES_MAX = 4_000_000

/** What a member shows to candidates. */
export interface JoinEndpoint {
  readonly state: AllianceState
  readonly entries: readonly LogEntry[]
  genesis(): Promise<string | undefined>
  /** Writes the request of a candidate to the log. Throws `ALLIANCE_REFUSED`. */
  publish(statement: Uint8Array): Promise<void>
  /** What the chains of its node say, by group. */
  readonly statuses?: ReadonlyMap<number, GroupStatus>
}

/** The hash of one block of a node, and the number of its latest one. */
export interface BlockAnswer {
  readonly hash: string
  readonly height: number
}

/** Address, identity and parts of a {@link JoinServer}. */
export interface JoinServerInit extends LinkTarget {
  readonly desk: JoinEndpoint
  /** A recovering member checks its backup with this. */
  readonly blockHash?: (group: number, number: number) => Promise<BlockAnswer>
  readonly suite: CryptoSuite
  /** Key and certificates of the node. Candidates compare the key with the fingerprint in the invitation. */
  readonly credentials: Credentials
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** Signed with the key of an invitation, so that a copied greeting is useless for another node. */
export function greetingDigest(candidate: string, member: string, suite: CryptoSuite): Uint8Array {
  return suite.hash(utf8(`candidate ${candidate} greets ${member}`))
}

/** The node of the first certificate; empty when it belongs to no node. */
export function nodeIdOf([{ key }]: SecureLink['certificates']): string {
  return key.kind === 'ec' ? key.nodeId : ''
}

/** Listens on the reception port of a member, and answers candidates that hold an invitation. */
export class JoinServer {
  readonly #init: JoinServerInit
  readonly #links: SecureLinks
  readonly #gate = new AcceptGate(LIMITS)
  readonly #open = new Set<MessageLink>()

  constructor(init: JoinServerInit) {
    this.#init = init
    // Candidates have no certificate of the alliance yet. The invitation proves who they are.
    this.#links = secureLinks({ credentials: init.credentials, trustsAnybody: true })
  }

  /** Resolves with its port. */
  async start(): Promise<number> {
    const { host, port } = this.#init
    return this.#links.listen(
      { host, port },
      {
        admit: (address) => {
          const onClosed = this.#gate.enter(address)
          return onClosed && { onClosed }
        },
        onLink: (link) => this.#accept(link),
      },
    )
  }

  stop(): void {
    this.#links.close()
    for (const link of this.#open) link.close()
  }

  #accept(link: SecureLink): void {
    const member = nodeIdOf([this.#links.own])
    const session = new CandidateSession(nodeIdOf(link.certificates), member, this.#init)
    let turn = Promise.resolve()
    const messages = new MessageLink(link, {
      timers: this.#init.timers,
      bytesMax: QUESTION_BYTES_MAX,
      onMessage: (message) => {
        turn = turn.then(async () => messages.send(await session.answer(message)))
      },
      onClose: () => void this.#open.delete(messages),
    })
    this.#open.add(messages)
  }
}

/** One connected candidate. */
class CandidateSession {
  readonly #nodeId: string
  readonly #member: string
  readonly #init: JoinServerInit
  #invitation: string | undefined

  constructor(nodeId: string, member: string, init: JoinServerInit) {
    this.#nodeId = nodeId
    this.#member = member
    this.#init = init
  }

  /** `{ value }`, `{ refusal }` with one sentence, or `{ problem }` when a later attempt can succeed. */
  async answer(message: unknown): Promise<unknown> {
    try {
      const fields = new Fields(message)
      const kind = fields.text('kind', /^\w+$/)
      if (kind === 'greet') this.#invitation = this.#invitationOf(fields)
      const refusal = this.#refusal()
      if (refusal !== undefined) return { refusal }
      return { value: await this.#serve(kind, fields) }
    } catch (error) {
      if (!isBcosError(error)) throw error
      if (!error.code.startsWith('ALLIANCE_')) return { problem: error.message }
      const reason = error.details['reason']
      return { refusal: typeof reason === 'string' ? reason : error.message }
    }
  }

  /** The invitation whose secret the candidate has. */
  #invitationOf(fields: Fields): string | undefined {
    const { suite } = this.#init
    const proof = fromHex(fields.text('proof', /^(?:[0-9a-f]{2}){1,256}$/))
    const digest = greetingDigest(this.#nodeId, this.#member, suite)
    const key = suite.recover(proof, digest)
    return key && idOf(key, suite)
  }

  /** The member whose root key has signed the greeting in place of an invitation. */
  get #recovering(): Member | undefined {
    return this.#init.desk.state.members.get(this.#invitation ?? '')
  }

  /** A further node greets with its own key, to hand in its signatures of extensions. */
  #isFurtherNode(): boolean {
    const { desk, suite } = this.#init
    return furtherNodes(desk.state).some(
      ({ nodeId }) => idOf(fromHex(nodeId), suite) === this.#invitation,
    )
  }

  #isOnline(): boolean {
    const { connected = [], forwarded = [] } =
      this.#init.desk.statuses?.get(ALLIANCE_GROUP)?.actual ?? {}
    return [...connected, ...forwarded].includes(this.#recovering?.place.nodeId ?? '')
  }

  #refusal(): string | undefined {
    if (this.#recovering !== undefined || this.#isFurtherNode()) return undefined
    const { desk, clock } = this.#init
    const invited = desk.state.invitations.get(this.#invitation ?? '')
    if (invited === undefined) return 'no member has sent this invitation'
    // A candidate comes back until its node has the ledger.
    if (invited.usedBy === this.#nodeId) return undefined
    if (invited.usedBy !== undefined) return 'the invitation was already used'
    if (notesOf(desk.state).withdrawn.has(this.#invitation ?? ''))
      return 'the invitation was withdrawn'
    return clock.nowMs() > invited.untilMs ? 'the invitation has expired' : undefined
  }

  async #serve(kind: string, fields: Fields): Promise<unknown> {
    const { desk } = this.#init
    if (kind === 'greet') return { genesis: (await desk.genesis()) ?? '' }
    if (kind === 'read') return page(desk.entries, fields.number('from', { min: 0, max: 1e9 }))
    if (kind === 'isOnline') return this.#isOnline()
    if (kind === 'blockHash') return this.#blockHash(fields)
    if (kind !== 'ask') return undefined
    await desk.publish(await this.#ownRequest(fields))
    return {}
  }

  /** Only the members of a group learn about its blocks. */
  async #blockHash(fields: Fields): Promise<BlockAnswer | undefined> {
    const range = { min: 0, max: Number.MAX_SAFE_INTEGER }
    const group = fields.number('group', range)
    const agreed = agreedGroups(this.#init.desk.state).find(({ number }) => number === group)
    if (!agreed?.members.some(({ member }) => member === this.#recovering?.id)) return undefined
    return this.#init.blockHash?.(group, fields.number('number', range))
  }

  /** Candidates may write nothing else to the log. */
  async #ownRequest(fields: Fields): Promise<Uint8Array> {
    const { desk, suite } = this.#init
    const bytes = fromHex(fields.text('statement', /^(?:[0-9a-f]{2})+$/))
    const { content, by } = readStatement(bytes, suite)
    if (by === this.#recovering?.id && ['revoke', 'move'].includes(content.kind)) return bytes
    if (by === this.#invitation && content.kind === 'extensionsSigned' && this.#isFurtherNode())
      return bytes
    // The log takes a consent only once, and only from the recovery key or the trustee.
    if (content.kind === 'consent') return bytes
    const isOwn =
      content.kind === 'ask' &&
      content.invitation === this.#invitation &&
      content.organisation.place.nodeId === this.#nodeId
    if (!isOwn) throw new RefusedError('a candidate can only ask for itself')
    assertKnowsExtensions(desk.state, content, (await desk.genesis()) ?? '')
    return bytes
  }
}

function page(entries: readonly LogEntry[], from: number): readonly (readonly [number, string])[] {
  const shown: [number, string][] = []
  let bytes = 0
  for (const entry of entries.slice(from, from + ENTRIES_MAX)) {
    bytes += 2 * entry.bytes.length
    if (shown.length > 0 && bytes > ANSWER_BYTES_MAX) break
    shown.push([entry.timeMs, toHex(entry.bytes)])
  }
  return shown
}
