/**
 * Serves the alliance log to those who cannot read it from a node of their own: candidates with an invitation, and
 * members that have lost everything but their root key.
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
} from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { LinkTarget, SecureLink, SecureLinks } from '@bcos-ts/protocol/internal/ports'
import { type Credentials, secureLinks } from '@bcos-ts/secure-link/internal'
import type { GroupStatus } from '../control/chain-view.ts'
import { RefusedError } from '../errors.ts'
import { agreedGroups } from '../log/agreed-group.ts'
import { Fields } from '../log/fields.ts'
import { additionalNodes, notesOf } from '../log/notes.ts'
import { ALLIANCE_GROUP, type AllianceState, type Member } from '../log/state.ts'
import { idOf, type LogEntry, readStatement } from '../log/statement.ts'
import { assertKnowsExtensions } from './candidate-release.ts'
import { MessageLink } from './message-link.ts'

const LIMITS = { connectionsMax: 64, connectionsPerAddressMax: 16 }
const QUESTION_BYTES_MAX = 200_000
/** The most log entries in one answer. An entry has at most 64 KiB, and usually about 1 KiB. */
const ENTRIES_MAX = 100
export const ANSWER_BYTES_MAX = 4_000_000

/** The part of a member's agent that a {@link JoinServer} uses to answer candidates. */
export interface JoinEndpoint {
  readonly state: AllianceState
  readonly entries: readonly LogEntry[]
  genesis(): Promise<string | undefined>
  /** Writes the request of a candidate to the log. Throws `ALLIANCE_REFUSED`. */
  publish(statement: Uint8Array): Promise<void>
  /** The status of each group that the member's node runs, by group number. */
  readonly statuses?: ReadonlyMap<number, GroupStatus>
}

/** A node's answer about a block: the hash of the requested block, and the height of its group. */
export interface BlockAnswer {
  readonly hash: string
  readonly height: number
}

/** The listening address, identity and dependencies of a {@link JoinServer}. */
export interface JoinServerInit extends LinkTarget {
  readonly desk: JoinEndpoint
  /** Looks up the hash of a block, which a recovering member compares with its backup. */
  readonly blockHash?: (group: number, number: number) => Promise<BlockAnswer>
  readonly suite: CryptoSuite
  /** Key and certificates of the node. Candidates compare the key with the fingerprint in the invitation. */
  readonly credentials: Credentials
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/**
 * The digest that a candidate signs with its invitation's key when it connects. It contains the ids of both nodes, so a
 * captured greeting cannot be replayed from or to another node.
 */
export function greetingDigest(candidate: string, member: string, suite: CryptoSuite): Uint8Array {
  return suite.hash(utf8(`candidate ${candidate} greets ${member}`))
}

/** The node id in the first certificate of a chain, or an empty string if its key is not a node key. */
export function nodeIdOf([{ key }]: SecureLink['certificates']): string {
  return key.kind === 'ec' ? key.nodeId : ''
}

/** Listens on a member's port for candidates (`reception`), and answers those that prove they hold an invitation. */
export class JoinServer {
  readonly #init: JoinServerInit
  readonly #links: SecureLinks
  readonly #gate = new AcceptGate(LIMITS)
  readonly #open = new Set<MessageLink>()

  constructor(init: JoinServerInit) {
    this.#init = init
    // Accept any certificate: a candidate has none from the alliance yet. It authenticates with its invitation.
    this.#links = secureLinks({ credentials: init.credentials, trustsAnybody: true })
  }

  /** Starts listening, and resolves with the port. */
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

/** One connection of a candidate: authenticates it, and answers its requests. */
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

  /**
   * Answers one request with `{ value }`, with `{ refusal }` for a permanent error, or with `{ problem }` if a retry
   * may succeed.
   */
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

  /** Recovers the address of the key that signed the greeting. For a candidate, that is the id of its invitation. */
  #invitationOf(fields: Fields): string | undefined {
    const { suite } = this.#init
    const proof = fromHex(fields.text('proof', /^(?:[0-9a-f]{2}){1,256}$/))
    const digest = greetingDigest(this.#nodeId, this.#member, suite)
    const key = suite.recover(proof, digest)
    return key && idOf(key, suite)
  }

  /** The recovering member, if the greeting was signed with a member's root key instead of an invitation's key. */
  get #recovering(): Member | undefined {
    return this.#init.desk.state.members.get(this.#invitation ?? '')
  }

  /**
   * Whether the greeting was signed by an additional node, which connects only to submit its signatures for extensions.
   */
  #isAdditionalNode(): boolean {
    const { desk, suite } = this.#init
    return additionalNodes(desk.state).some(
      ({ nodeId }) => idOf(fromHex(nodeId), suite) === this.#invitation,
    )
  }

  #isOnline(): boolean {
    const { connected = [], forwarded = [] } =
      this.#init.desk.statuses?.get(ALLIANCE_GROUP)?.actual ?? {}
    return [...connected, ...forwarded].includes(this.#recovering?.place.nodeId ?? '')
  }

  #refusal(): string | undefined {
    if (this.#recovering !== undefined || this.#isAdditionalNode()) return undefined
    const { desk, clock } = this.#init
    const invited = desk.state.invitations.get(this.#invitation ?? '')
    if (invited === undefined) return 'no member has sent this invitation'
    // The node that used the invitation may reconnect, because it reads the log here until it has joined group 1.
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

  /** Answers a recovering member's request for a block hash, but only for a group in which it takes part. */
  async #blockHash(fields: Fields): Promise<BlockAnswer | undefined> {
    const range = { min: 0, max: Number.MAX_SAFE_INTEGER }
    const group = fields.number('group', range)
    const agreed = agreedGroups(this.#init.desk.state).find(({ number }) => number === group)
    if (!agreed?.members.some(({ member }) => member === this.#recovering?.id)) return undefined
    return this.#init.blockHash?.(group, fields.number('number', range))
  }

  /**
   * Returns the submitted statement if this client may write it to the log, and otherwise throws `ALLIANCE_REFUSED`. A
   * candidate may submit only its own request to join, or a consent.
   */
  async #ownRequest(fields: Fields): Promise<Uint8Array> {
    const { desk, suite } = this.#init
    const bytes = fromHex(fields.text('statement', /^(?:[0-9a-f]{2})+$/))
    const { content, by } = readStatement(bytes, suite)
    if (by === this.#recovering?.id && ['revoke', 'move'].includes(content.kind)) return bytes
    if (by === this.#invitation && content.kind === 'extensionsSigned' && this.#isAdditionalNode())
      return bytes
    // Anyone may submit a consent. The log accepts it only once, and only if the recovery key or the trustee signed it.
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
