/**
 * A member's inbox: one list of all its pending decisions, and one method to decide any of them.
 * @module
 */
import { isBcosError, type RandomSource, toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { AllianceDirectory } from '../control/control.ts'
import type { OwnState } from '../control/find-by-name.ts'
import { RefusedError } from '../errors.ts'
import { type AgreedGroup, agreedGroups } from '../log/agreed-group.ts'
import { nameOf, viewingKeyOf } from '../log/notes.ts'
import type { AllianceState } from '../log/state.ts'
import type { ExtensionVotes } from './extension-votes.ts'
import {
  callPhrases,
  type Inbox,
  type InboxAnswer,
  type InboxItem,
  type InboxOutcome,
  type Phrase,
  phrase,
  sentenceOf,
} from './item.ts'
import { type LogControl, logItems } from './log-items.ts'
import {
  type ChainVotes,
  type InboxMemory,
  type InboxParts,
  ITEMS_PER_MEMBER,
  type OpenVote,
  type Pending,
} from './ports.ts'
import { outcomeOfTrusteeAnswer, type TrusteeAnswers } from './trustee-items.ts'

const ID_BYTES = 6
const SALT_BYTES = 16
const DECLINED_MAX = 10_000
/**
 * The prefix of the saved ids of declined items that come from the log. The same id can recur in a later vote, so these
 * are forgotten when their vote ends.
 */
const OF_LOG = 'log '

export interface MemberInboxInit {
  /** The agent. Its `state` is read anew at each use. */
  readonly agent: OwnState
  readonly control: LogControl & { directory(): Promise<AllianceDirectory> }
  readonly trustees: TrusteeAnswers
  readonly random: RandomSource
  /**
   * Without `votes`, `extensions` and `memory`, the inbox lists only the log's items, and forgets declined items at a
   * restart.
   */
  readonly votes?: ChainVotes | undefined
  readonly extensions?: ExtensionVotes | undefined
  readonly memory?: InboxParts['memory'] | undefined
}

interface Found extends Omit<Inbox, 'items'> {
  readonly pending: readonly Pending[]
}

export class MemberInbox {
  readonly #init: MemberInboxInit
  #memory: InboxMemory | undefined

  constructor(init: MemberInboxInit) {
    this.#init = init
  }

  async list(): Promise<Inbox> {
    const found = [this.#ofLog(), ...(await this.#ofChains())]
    const all = found.flatMap(({ pending }) => pending)
    return {
      items: all
        .toSorted((a, b) => Number(a.isLast ?? false) - Number(b.isLast ?? false))
        .map((one) => this.#itemOf(one)),
      moreFrom: [...new Set(found.flatMap(({ moreFrom }) => moreFrom))],
      unread: found.flatMap(({ unread }) => unread),
    }
  }

  /**
   * Approves or declines an item. The item is looked up anew by its id, so an approval applies only to exactly what the
   * user saw. Throws `ALLIANCE_REFUSED`.
   */
  async decide({ id, isApproved, words = '' }: InboxAnswer): Promise<InboxOutcome> {
    const isNamed = ({ key }: Pending): boolean => this.#idOf(key) === id
    const ofLog = logItems(this.#source()).find((one) => isNamed(one) && one.isAnswered !== true)
    const item = ofLog ?? (await this.#ofChains()).flatMap(({ pending }) => pending).find(isNamed)
    if (item === undefined) {
      throw new RefusedError(
        'this item no longer waits: it was decided, replaced or changed, or it has expired; "bcos-ts approve" shows what waits now',
      )
    }
    const { key, votes, votesNeeded } = item
    if (item.kind === 'trustee') {
      await (isApproved ? item.approve(words) : item.decline?.())
      return outcomeOfTrusteeAnswer(this.#init.agent, isApproved)
    }
    if (!isApproved) {
      if (item.decline) await item.decline()
      else this.#save([...this.#load().declined, ofLog ? OF_LOG + id : id].slice(-DECLINED_MAX))
      return { status: 'declined', votes: votes.length, votesNeeded }
    }
    const outcome = await item.approve(words)
    if (outcome) return outcome
    const after = logItems(this.#source()).find((one) => one.key === key)
    return after === undefined
      ? { status: 'decided', votes: votesNeeded, votesNeeded }
      : { status: 'counted', votes: after.votes.length, votesNeeded: after.votesNeeded }
  }

  #source(): Parameters<typeof logItems>[0] {
    const { agent, control, trustees } = this.#init
    return { state: agent.state, self: agent.self, control, trustees }
  }

  #ofLog(): Found {
    const open = logItems(this.#source()).filter(({ isAnswered }) => isAnswered !== true)
    const marks = open.map(({ key }) => OF_LOG + this.#idOf(key))
    const [{ declined }, present] = [this.#load(), new Set(marks)]
    const kept = new Set(declined.filter((one) => !one.startsWith(OF_LOG) || present.has(one)))
    // Forget the declined items whose vote has ended, but not before a newly started agent has read the log.
    if (kept.size < declined.length && this.#init.agent.state.id !== '') this.#save([...kept])
    const counts = new Map<string, number>()
    const moreFrom = new Set<string>()
    const pending = open.filter(({ by, kind }, at) => {
      if (kept.has(marks[at] ?? '')) return false
      const count = (counts.get(`${by} ${kind}`) ?? 0) + 1
      counts.set(`${by} ${kind}`, count)
      if (count > ITEMS_PER_MEMBER) moreFrom.add(by)
      return count <= ITEMS_PER_MEMBER
    })
    return { pending, moreFrom: [...moreFrom], unread: [] }
  }

  /**
   * Collects the items from the closed groups that this organisation seals. A group that cannot be read is reported as
   * `unread`, and does not hide the others.
   */
  #ofChains(): Promise<readonly Found[]> {
    const { state, self } = this.#init.agent
    const sealed = agreedGroups(state).filter(
      ({ protection, members }) =>
        protection === 'closed' &&
        members.some(({ member, role }) => member === self && role === 'sealer'),
    )
    return Promise.all(
      sealed.map((group) =>
        this.#ofChain(group).catch((error: unknown): Found => {
          if (!isBcosError(error)) throw error
          const unread = [{ group: group.name, reason: error.message }]
          return { pending: [], moreFrom: [], unread }
        }),
      ),
    )
  }

  async #ofChain(group: AgreedGroup): Promise<Found> {
    const { agent, control, votes, extensions } = this.#init
    const declined = new Set(this.#load().declined)
    const isDeclined = (key: string): boolean => declined.has(this.#idOf(key))
    const {
      votes: calls = [],
      moreFrom = [],
      isComplete = true,
    } = (await votes?.open(group.number, (hash) => isDeclined(`call ${hash}`))) ?? {}
    const organisations = calls.length === 0 ? [] : (await control.directory()).organisations
    const proposed = (await extensions?.items(group)) ?? []
    return {
      pending: [
        ...calls.map((call) => this.#callItem(group, call, organisations)),
        ...proposed.filter(({ key }) => !isDeclined(key)),
      ],
      moreFrom: moreFrom.map((id) => nameOf(agent.state, id)),
      unread: isComplete ? [] : [{ group: group.name, reason: 'its blocks are still being read' }],
    }
  }

  #callItem(
    { number, name: group }: AgreedGroup,
    { transaction, values, voters, votesNeeded, approve, ...call }: OpenVote,
    organisations: AllianceDirectory['organisations'],
  ): Pending {
    const { state } = this.#init.agent
    const by = nameOf(state, call.by)
    const owners = Object.values(values).flatMap((value) => {
      const account = value.replaceAll('"', '').toLowerCase()
      const owner = organisations.find(({ accounts }) =>
        accounts.some((one) => one.address === account && (one.group ?? number) === number),
      )
      return owner === undefined ? [] : phrase('owner', { account, name: owner.name })
    })
    return {
      key: `call ${transaction}`,
      kind: 'call',
      phrases: [
        phrase('call', { by, group }),
        ...callPhrases(call.function, values),
        ...owners,
        ...keyPhrases(state, values),
      ],
      by,
      group,
      votes: voters.map((id) => nameOf(state, id)),
      votesNeeded,
      approve,
    }
  }

  #itemOf(pending: Pending): InboxItem {
    const {
      key,
      approve: _approve,
      decline: _decline,
      isAnswered: _isAnswered,
      isLast: _isLast,
      ...item
    } = pending
    const count = item.kind === 'trustee' ? [] : [countPhrase(item)]
    const phrases = [...item.phrases, ...count, phrase('end')]
    return { id: this.#idOf(key), text: sentenceOf(phrases), ...item, phrases }
  }

  #idOf(key: string): string {
    return toHex(sha256(utf8(`${this.#load().salt} ${key}`)).subarray(0, ID_BYTES))
  }

  #load(): InboxMemory {
    const { memory, random } = this.#init
    this.#memory ??= memory?.load()
    if (this.#memory !== undefined) return this.#memory
    const first = { salt: toHex(random.bytes(SALT_BYTES)), declined: [] }
    memory?.save(first)
    this.#memory = first
    return first
  }

  #save(declined: readonly string[]): void {
    const next = { ...this.#load(), declined }
    this.#init.memory?.save(next)
    this.#memory = next
  }
}

/** Says whether an auditor key in a call's arguments is a regulator's, which a user cannot tell from its digits. */
function keyPhrases(state: AllianceState, values: OpenVote['values']): readonly Phrase[] {
  const [, key] = /^0x([0-9a-f]{66})/.exec(values['keys'] ?? values['auditor'] ?? '') ?? []
  if (key === undefined) return []
  const regulator = [...state.members.values()].find(
    ({ id, isObserver, memberKind = 'regulator' }) =>
      isObserver && memberKind === 'regulator' && viewingKeyOf(state, id) === key,
  )
  return [regulator ? phrase('regulatorKey', { name: regulator.name }) : phrase('unknownKey')]
}

function countPhrase(item: Pick<InboxItem, 'kind' | 'votes' | 'votesNeeded'>): Phrase {
  const { kind, votes, votesNeeded } = item
  const values = { count: `${votes.length}`, needed: `${votesNeeded}`, names: votes.join(', ') }
  return phrase(kind === 'group' ? 'accepted' : votes.length === 0 ? 'noVotes' : 'votes', values)
}
