import { isBcosError, systemClock, type Clock } from '@bcos-ts/common'
import { EventCode } from '@bcos-ts/protocol/internal/channel'
import { isOfHaltedNode } from '../client/refusal.ts'
import { type EventRefusedError, NoConnectionError, type RpcError } from '../errors.ts'
import { readList, readNumber } from '../json/read.ts'
import type { PushingTransport, PushTransport, Transport } from '../transport.ts'
import { FailoverPush } from './failover-push.ts'
import { Member } from './member.ts'

/** Lets a test replace the clock that measures the pause of a failed node. */
export interface FailoverOptions {
  readonly clock?: Clock
}

/** Time for which a failed node is used last. */
const PENALTY_MS = 5000
/** Interval at which groups and height of each node are requested. */
const KNOWLEDGE_MS = 10_000
/** The most blocks by which a node may be behind. One that is further behind is used only when no other is available. */
const LAG_MAX = 3

/** Refusals that may differ between nodes: unknown group, not a member, not ready, no valid token, no right. */
const NOT_HERE: ReadonlySet<number> = new Set([-40_001, -40_009, -40_010, -100_020, -100_021])

/** Methods with side effects. They are repeated on another node only when no node has received them. */
const CHANGES: ReadonlySet<string> = new Set([
  'sendRawTransaction',
  'sendRawTransactionAndGetProof',
  'sendRawTransactionAndHold',
  'addPeers',
  'erasePeers',
  'generateGroup',
  'startGroup',
  'stopGroup',
  'removeGroup',
  'recoverGroup',
])

/** Methods about one node. Their first parameter is not a group that must run there. */
const OF_NODE: ReadonlySet<string> = new Set([
  'getClientVersion',
  'getNodeInfo',
  'getPeers',
  'getNodeIDList',
  'getGroupList',
  'queryPeers',
  'addPeers',
  'erasePeers',
  'generateGroup',
  'startGroup',
  'stopGroup',
  'removeGroup',
  'recoverGroup',
  'queryGroupStatus',
  'rpc_modules',
])

/**
 * Combines several nodes. Requests use the first node that works, has the group and is up to date. Without a readable
 * answer they use the next one, unless that could execute an operation twice.
 */
export function failoverTransport(
  transports: readonly PushingTransport[],
  options?: FailoverOptions,
): PushingTransport
export function failoverTransport(
  transports: readonly Transport[],
  options?: FailoverOptions,
): Transport
export function failoverTransport(
  transports: readonly Transport[],
  options: FailoverOptions = {},
): Transport {
  return new Failover(transports, options)
}

const isHaltError = (error: unknown): boolean =>
  isBcosError(error, 'SDK_RPC_ERROR') && isOfHaltedNode(error.message)

class Failover implements Transport {
  readonly push?: PushTransport
  readonly #members: readonly Member[]
  readonly #clock: Clock
  /** Groups of past requests. */
  readonly #groups = new Set<number>()

  constructor(transports: readonly Transport[], { clock = systemClock }: FailoverOptions) {
    this.#members = transports.map((transport) => new Member(transport, clock))
    this.#clock = clock
    if (transports.every(({ push }) => push !== undefined)) {
      this.push = new FailoverPush(this.#members, (groupId, isChange, run) =>
        this.#tryEach({ groupId, isChange }, run),
      )
    }
  }

  request(method: string, params: readonly unknown[]): Promise<unknown> {
    const [first] = params
    const groupId = OF_NODE.has(method) || typeof first !== 'number' ? undefined : first
    const isChange = CHANGES.has(method)
    return this.#tryEach({ groupId, isChange }, async (member) => {
      const result = await member.transport.request(method, params)
      if (method === 'getBlockNumber' && groupId !== undefined) {
        member.learnHeight(groupId, readNumber(method, result))
      }
      return result
    })
  }

  async close(): Promise<void> {
    await Promise.all(this.#members.map(({ transport }) => transport.close()))
  }

  async #tryEach<T>(
    { groupId, isChange }: { readonly groupId: number | undefined; readonly isChange: boolean },
    run: (member: Member) => Promise<T>,
  ): Promise<T> {
    if (groupId !== undefined) await this.#learn(groupId)
    let lastError: unknown = new NoConnectionError('(no node)', 'no node was given', {
      wasSent: false,
    })
    let hasLeft = false
    for (const member of this.#inOrder(groupId)) {
      try {
        return await run(member)
      } catch (error) {
        // Once a node may have received a request with side effects, a later error that says "not sent" must not replace the error of that
        // node.
        const isSent =
          !isBcosError<NoConnectionError>(error, 'SDK_NO_CONNECTION') || error.details.wasSent
        if (isSent || !hasLeft) lastError = error
        hasLeft ||= isChange && isSent
        // The next node gets the same signed bytes, which a chain executes only once.
        if (isChange && groupId !== undefined && isHaltError(error))
          member.haltedGroups.add(groupId)
        else if (!this.#mayGoOn(member, error, isChange)) throw error
      }
    }
    throw lastError
  }

  /** Records the failure of a node. Returns whether the next one may be tried. */
  #mayGoOn(member: Member, error: unknown, isChange: boolean): boolean {
    if (isBcosError<NoConnectionError>(error, 'SDK_NO_CONNECTION')) {
      member.failedAtMs = this.#clock.nowMs()
      return !isChange || !error.details.wasSent
    }
    if (isBcosError(error, 'SDK_INVALID_ANSWER')) {
      member.failedAtMs = this.#clock.nowMs()
      return !isChange
    }
    if (isBcosError<EventRefusedError>(error, 'SDK_EVENT_REFUSED')) {
      return error.details.eventCode === EventCode.groupNotFound
    }
    return isBcosError<RpcError>(error, 'SDK_RPC_ERROR') && NOT_HERE.has(error.details.rpcCode)
  }

  /** The nodes in the order in which they are tried: working nodes, nodes that are behind, recently failed nodes, halted nodes; each in the order of the caller. */
  #inOrder(groupId: number | undefined): Member[] {
    const nowMs = this.#clock.nowMs()
    const heightOf = (member: Member): number =>
      groupId === undefined ? 0 : (member.heights.get(groupId) ?? 0)
    const highest = Math.max(0, ...this.#members.map(heightOf))
    const rank = (member: Member): number => {
      if (groupId !== undefined && member.haltedGroups.has(groupId)) return 4
      if (nowMs - member.failedAtMs < PENALTY_MS) return 3
      if (groupId === undefined) return 0
      if (member.groups?.has(groupId) === false) return 2
      // In a quiet group, three blocks can be hours.
      if (this.#members.some((other) => member.lacksOldBlockOf(other, groupId))) return 1
      return member.heights.has(groupId) && highest - heightOf(member) > LAG_MAX ? 1 : 0
    }
    return this.#members.toSorted((a, b) => rank(a) - rank(b))
  }

  /**
   * Requests the state of all nodes at intervals. The first time it waits for one answer. Later it uses the known state
   * until new answers arrive.
   */
  async #learn(groupId: number): Promise<void> {
    if (this.#members.length < 2) return
    const nowMs = this.#clock.nowMs()
    const isNew = !this.#groups.has(groupId)
    this.#groups.add(groupId)
    const answers = this.#members
      .filter(({ askedAtMs }) => isNew || nowMs - askedAtMs > KNOWLEDGE_MS)
      .map((member) => this.#ask(member))
    // A failure is ignored here. If no node answers, the caller's own request reports that.
    const first = Promise.any(answers).catch(() => {})
    if (isNew) await first
  }

  async #ask(member: Member): Promise<void> {
    member.askedAtMs = this.#clock.nowMs()
    try {
      const groups = await member.transport.request('getGroupList', [])
      member.groups = new Set(readList('getGroupList', groups, readNumber))
      for (const groupId of this.#groups) {
        if (!member.groups.has(groupId)) continue
        const height = await member.transport.request('getBlockNumber', [groupId])
        member.learnHeight(groupId, readNumber('getBlockNumber', height))
      }
    } catch (error) {
      if (isBcosError(error, 'SDK_NO_CONNECTION') || isBcosError(error, 'SDK_INVALID_ANSWER'))
        member.failedAtMs = this.#clock.nowMs()
      throw error
    }
  }
}
