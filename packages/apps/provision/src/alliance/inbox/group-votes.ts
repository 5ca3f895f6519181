/**
 * Finds the open votes of one closed group.
 * The chain stores only the hash of a call that is voted on, so the calls are taken from past transactions. Whether a
 * vote is still open is asked of the chain: a read-only call in a member's name returns "voted already" exactly while
 * that member's vote for those bytes counts. That ends when the vote is decided, replaced or expired, or the member
 * loses its right.
 * @module
 */
import {
  type InboxOutcome,
  ITEMS_PER_MEMBER,
  type OpenVote,
  type OpenVotes,
  RefusedError,
  type VoteCount,
} from '@bcos-ts/alliance/internal'
import {
  bareHex,
  type Clock,
  equalBytes,
  systemClock,
  to0x,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { votesNeeded } from '@bcos-ts/node/internal'
import {
  decodeClosedGroup,
  errorCodeOf,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
  resultCodeMessage,
} from '@bcos-ts/protocol/internal'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { type Client, NativeContract, type NativeUser } from '@bcos-ts/sdk'
import { shownValue } from './shown-value.ts'
import { searchVotes, type SelectedFunction, type VoteTransaction } from './vote-transactions.ts'
import { VoteWindow } from './vote-window.ts'

/**
 * Marks a transaction, in its extra data, as the approval of an existing vote. If it is committed after the vote was
 * decided, the chain counts it as the start of a new vote. The mark keeps inboxes from showing that as a proposal.
 */
const APPROVAL = utf8('approval')
/**
 * Longer calls are ignored. The longest legitimate vote, with 64 keys of auditors, has less than a third of this size.
 */
const CALL_BYTES_MAX = 8192
/**
 * How long a listing of open votes waits for the search of the blocks. After that, the search continues in the
 * background.
 */
const SEARCH_WAIT_MS = 5000
/**
 * The most transactions of one member that a listing examines. `REMEMBERED_MAX` is the most that are kept in memory.
 */
const EXAMINED_MAX = 200
const REMEMBERED_MAX = 10_000

/**
 * The account that votes. `member` is the organisation's id, needed only if `account` is not the organisation's own.
 * `clock` tells the time of day, by which votes expire.
 */
export type Voter = NativeUser & { readonly member?: string | undefined; readonly clock?: Clock }

export interface Call {
  readonly to: string
  readonly data: Uint8Array
}

interface Entry extends VoteTransaction {
  /** The transaction's call, loaded from the node when the entry is first examined. */
  call?: (Call & { readonly key: string; readonly isApproval: boolean }) | undefined
  /** The members that have voted for this call, as last counted at block `height`. */
  counted?: { readonly height: number; readonly voters: readonly string[] }
}

interface Sealers {
  readonly ids: readonly string[]
  readonly needed: number
}

interface Listing {
  readonly height: number
  /** The last block whose votes have all expired. */
  readonly lastExpired: number
  readonly sealers: Sealers
  readonly isDeclined: (transaction: string) => boolean
}

export class GroupVotes {
  readonly #user: NativeUser
  readonly #self: string
  readonly #client: Client
  readonly #functions: readonly SelectedFunction[]
  /** The transactions that may be open votes, by the id of the other member that sent them, the oldest first. */
  readonly #entries = new Map<string, Set<Entry>>()
  readonly #window: VoteWindow
  #searchedUpTo = 0
  #searching: Promise<void> | undefined

  /** `user` has a client for the group and the organisation's account. `functions` are those that need a vote. */
  constructor(user: Voter, functions: readonly SelectedFunction[]) {
    this.#user = user
    this.#self = user.member ?? user.account.address
    this.#client = user.client
    this.#functions = functions
    this.#window = new VoteWindow(user.client, user.clock ?? systemClock)
  }

  functionOf({ to, data }: Call): SelectedFunction | undefined {
    const selector = to0x(data.subarray(0, 4))
    return data.length > CALL_BYTES_MAX
      ? undefined
      : this.#functions.find((one) => one.address === to && one.selector === selector)
  }

  async open(isDeclined: Listing['isDeclined']): Promise<OpenVotes> {
    const height = await this.#client.getBlockNumber()
    const lastExpired = await this.#window.lastExpired(height)
    this.#searchedUpTo = Math.max(this.#searchedUpTo, lastExpired)
    await this.#searchInTime(height)
    const listing = { height, lastExpired, sealers: await this.sealers(), isDeclined }
    const lists = await Promise.all(
      listing.sealers.ids.map((member) => this.#openOf(member, listing)),
    )
    const all = lists.flatMap(({ open }) => open).toSorted((a, b) => a.entry.block - b.entry.block)
    // Several members can have proposed the same call. List it only once.
    const keys = all.map(({ entry }) => entry.call?.key)
    return {
      votes: all.flatMap(({ entry, vote }, at) =>
        keys.indexOf(entry.call?.key) === at ? vote : [],
      ),
      moreFrom: lists.flatMap(({ member, hasMore }) => (hasMore ? member : [])),
      isComplete: this.#searchedUpTo >= height,
    }
  }

  /**
   * Reads the ids of the group's sealing members, and how many votes a decision needs. Empty for a group that is not
   * closed.
   */
  async sealers(): Promise<Sealers> {
    const group = decodeClosedGroup(await this.#read(GroupSignature.describe))
    const ids =
      group?.members.flatMap(({ member, role }) => (role === 'sealer' ? member : [])) ?? []
    return { ids, needed: group === undefined ? 0 : votesNeeded(group, undefined) }
  }

  /** Returns the sealing members on whose behalf `account` may vote. */
  async membersOf(account: string, { ids }: Sealers): Promise<readonly string[]> {
    if (ids.includes(account)) return [account]
    const rights = await this.#read('rightsOf(address)', `0x${account}`)
    return ids.filter((id) => rights.includes(`${id}:vote`))
  }

  async count(call: Call): Promise<VoteCount> {
    const sealers = await this.sealers()
    return { votes: (await this.#votersFor(call, sealers)).length, votesNeeded: sealers.needed }
  }

  async #searchInTime(height: number): Promise<void> {
    let cancel: (() => void) | undefined
    const deadline = new Promise<'late'>((resolve) => {
      cancel = this.#client.timers.after(SEARCH_WAIT_MS, () => resolve('late'))
    })
    try {
      // Loop, because a search that another listing started may end at an earlier block than `height`.
      while (this.#searchedUpTo < height) {
        this.#searching ??= this.#search(height).finally(() => (this.#searching = undefined))
        if ((await Promise.race([deadline, this.#searching])) === 'late') return
      }
    } finally {
      cancel?.()
    }
  }

  async #search(height: number): Promise<void> {
    const sealers = await this.sealers()
    const members = new Map<string, readonly string[]>()
    while (this.#searchedUpTo < height) {
      const range = [this.#searchedUpTo + 1, height] as const
      const { found, upTo } = await searchVotes(this.#client, this.#functions, range)
      for (const { sender } of found)
        if (!members.has(sender)) members.set(sender, await this.membersOf(sender, sealers))
      for (const one of found) this.#remember(one, members.get(one.sender) ?? [])
      this.#searchedUpTo = Math.max(this.#searchedUpTo, upTo)
    }
  }

  #remember(transaction: VoteTransaction, members: readonly string[]): void {
    for (const member of members.filter((id) => id !== this.#self)) {
      const entries = this.#entries.get(member) ?? new Set()
      this.#entries.set(member, entries.add({ ...transaction }))
      if (entries.size > REMEMBERED_MAX) entries.delete(entries.values().next().value!)
    }
  }

  /**
   * Lists the open votes that `member` has proposed. Examines the newest transactions first, because among those with
   * the same bytes, only the latest says whether it is a proposal or an approval.
   */
  async #openOf(member: string, listing: Listing) {
    const entries = this.#entries.get(member) ?? new Set<Entry>()
    const open: { entry: Entry; vote: OpenVote }[] = []
    const seen = new Set<string>()
    let examined = 0
    for (const entry of [...entries].toReversed()) {
      if (open.length > ITEMS_PER_MEMBER || examined >= EXAMINED_MAX)
        return { member, open: open.slice(0, ITEMS_PER_MEMBER).toReversed(), hasMore: true }
      if (entry.call === undefined) examined += 1
      const call = (entry.call ??= await this.#load(entry))
      if (!call || seen.has(call.key) || entry.block <= listing.lastExpired) {
        entries.delete(entry)
        continue
      }
      seen.add(call.key)
      if (call.isApproval || listing.isDeclined(entry.hash)) continue
      const vote = await this.#examine({ entry, call, member }, listing)
      if (vote !== undefined) open.push({ entry, vote })
    }
    const hasMore = open.length > ITEMS_PER_MEMBER
    return { member, open: open.slice(0, ITEMS_PER_MEMBER).toReversed(), hasMore }
  }

  async #load({ hash }: Entry): Promise<Entry['call']> {
    const transaction = await this.#client.getTransactionByHash(hash)
    if (transaction === undefined) return undefined
    const call = { to: bareHex(transaction.to ?? ''), data: transaction.input }
    if (this.functionOf(call) === undefined) return undefined
    const isApproval = equalBytes(transaction.extraData, APPROVAL)
    return { ...call, key: call.to + toHex(call.data), isApproval }
  }

  /**
   * Returns the open vote of a transaction, unless this member has already voted for it. Forgets the transaction if its
   * vote has ended.
   */
  async #examine(
    { entry, call, member }: { entry: Entry; call: Call; member: string },
    { height, sealers }: Listing,
  ): Promise<OpenVote | undefined> {
    if (entry.counted?.height !== height)
      entry.counted = { height, voters: await this.#votersFor(call, sealers) }
    const { voters } = entry.counted
    if (!voters.includes(member)) this.#entries.get(member)?.delete(entry)
    const called = this.functionOf(call)
    if (called === undefined || !voters.includes(member) || voters.includes(this.#self))
      return undefined
    const shown = called.argumentsOf(call.data).map((one) => [one.name, shownValue(one)] as const)
    return {
      transaction: entry.hash,
      by: member,
      voters,
      votesNeeded: sealers.needed,
      function: `${called.contract}.${called.name}`,
      values: Object.fromEntries(shown),
      approve: () => this.#approve(call, member),
    }
  }

  async #votersFor(call: Call, { ids }: Sealers): Promise<readonly string[]> {
    const answers = await Promise.all(ids.map((member) => this.#hasVote(member, call)))
    return ids.filter((_, at) => answers[at])
  }

  async #hasVote(member: string, { to, data }: Call): Promise<boolean> {
    const { status, output } = await this.#client.call(member, to, data)
    return status === 0 && errorCodeOf(to, output) === ResultCode.voteRepeated
  }

  async #approve(call: Call, proposer: string): Promise<InboxOutcome> {
    const { account } = this.#user
    const { to, data } = call
    // Simulate first: if ours is the deciding vote and the function then refuses, all votes are used up without effect.
    requireAccepted(errorCodeOf(to, await this.#client.read(account.address, to, data)))
    if (!(await this.#hasVote(proposer, call)))
      throw new RefusedError('the vote has just been decided or replaced')
    const { output } = await this.#client.send(account, { to, data, extraData: APPROVAL })
    const code = requireAccepted(errorCodeOf(to, output))
    const count = await this.count(call)
    if (code === undefined) return { ...count, status: 'decided', votes: count.votesNeeded }
    if (await this.#hasVote(proposer, call)) return { ...count, status: 'counted' }
    throw new RefusedError('the vote was decided or replaced while this approval was on its way')
  }

  async #read(signature: string, ...values: readonly string[]): Promise<string> {
    const contract = new NativeContract(this.#user, GROUP_MEMBERS_ADDRESS)
    const [text] = await contract.read({ signature, values, outputs: ['string'] })
    return String(text)
  }
}

function requireAccepted(code: number | undefined): number | undefined {
  if (code === undefined || code === ResultCode.voteCounted || code === ResultCode.voteRepeated)
    return code
  throw new RefusedError(`the chain refuses this call: ${resultCodeMessage(code)} (${code})`)
}
