import {
  type AllianceView,
  type GroupView,
  RefusedError,
  stopText,
} from '@bcos-ts/alliance/internal'
import { type Clock, isBcosError, type Timers, until } from '@bcos-ts/common/internal'
/**
 * Assigns a group to one node of an organisation. The organisation's other nodes stop executing the group only once
 * that node has its role, blocks and documents. So the command can be interrupted and repeated at any point.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import { Client, type Transport } from '@bcos-ts/sdk'
import { ask } from '@bcos-ts/sdk/internal'
import { localTokenOf, nodeTransport } from '@bcos-ts/shell/internal'
import { connectAgent } from './connect-agent.ts'
import { followAgent } from './follow-agent.ts'
import { groupNumber } from './group-names.ts'
import { filesOf, readSettings } from './settings.ts'

/** A node reports a document as missing only once it is this old. So "none missing" is trusted only after this time. */
const DOCUMENT_AGE_MS = 30_000
const DOCUMENT_CHECK_MS = 2000
/** Give up on the missing documents if their number has not changed for this long. */
const NO_PROGRESS_MS = 120_000
/** A node that has just been started gets this long to connect. */
const CONNECT_MS = 30_000

/** The arguments of `bcos-ts group assign`. */
export interface AssignRequest {
  readonly folder: string
  /** The group's name or number. */
  readonly group: string
  /**
   * The node to assign the group to: `first`, `all`, `standby`, or an additional node by its host, its `host:port`, or
   * the start of its id.
   */
  readonly node: string
  /** Stops the other nodes executing the group even if the assigned node lacks documents. */
  readonly force?: boolean | undefined
  /** Allows an additional node to seal a group so small that losing this node would stop it for good. */
  readonly smallGroup?: boolean | undefined
  /** Allows moving a group's only sealer, although that stops the group's channels to other chains. */
  readonly stopChannels?: boolean | undefined
}

interface AssignParts {
  readonly clock: Clock
  /** @default systemTimers */
  readonly timers?: Timers | undefined
  readonly onProgress: (text: string) => void
  /** Tells whether a group has a channel to another chain. `accounts` are the accounts of all members. */
  readonly hasChannel: (
    client: Client,
    folder: string,
    accounts: readonly string[],
  ) => Promise<boolean>
}

/**
 * Assigns a group to a node, and resolves with the group's view once the chain reflects that. Throws
 * `ALLIANCE_REFUSED`.
 */
export async function assignGroup(request: AssignRequest, parts: AssignParts): Promise<GroupView> {
  const { folder } = request
  const control = connectAgent(folder)
  const view = await control.view()
  const group = groupNumber(view, request.group)
  const isAll = request.node.toLowerCase() === 'all'
  const node = isAll ? 'first' : request.node
  if (node.toLowerCase() !== 'first' && request.smallGroup !== true) assertCanLoseNode(view, group)
  if (request.stopChannels !== true && movesOnlySealer(view, group, node)) {
    const { organisations } = await control.directory()
    const accounts = organisations.flatMap((one) => one.accounts.map(({ address }) => address))
    const client = new Client({ transport: transportOf(folder), groupId: group })
    const hasChannel = await parts.hasChannel(client, folder, accounts)
    await client.close()
    if (hasChannel)
      throw new RefusedError(
        `${request.group} has a channel to another chain, which would stop, because that chain trusts a new sealer only through one that stays. Let a second member or a witness seal the group first; or add --stop-channels, and then repair each channel, which takes a day`,
      )
  }
  await control.assignGroup({ group, node, isOnly: false })
  const moved = await untilFollowed(folder, group, parts, false)
  if (isAll) return moved
  if (request.force !== true) await untilDocumentsAreThere(folder, group, parts)
  await control.assignGroup({ group, node, isOnly: true })
  return untilFollowed(folder, group, parts, true)
}

/**
 * Refuses if the group needs this member's sealer for every block. The key of an additional node is in neither the log
 * nor the backups, so losing that node would stop the group for good.
 */
function assertCanLoseNode({ groups, self }: AllianceView, number: number): void {
  const { name, needsAllSealers, members = [] } = groups.find((one) => one.number === number) ?? {}
  const own = members.find((one) => one.name === self)
  if (needsAllSealers !== true || (own?.role !== 'sealer' && own?.isWitness !== true)) return
  throw new RefusedError(
    `${name} has fewer than four sealers, so it would end with the loss of that node, which the agent does not back up. Add sealers or a witness; or add --small-group, and back up the folder of that node yourself`,
  )
}

/**
 * Whether the assignment would move the group's only sealer to another node. The chain swaps a member's two nodes in
 * one block, so no known sealer would remain for light clients to trust.
 */
function movesOnlySealer(view: AllianceView, number: number, node: string): boolean {
  const { chain } = view.groups.find((one) => one.number === number) ?? {}
  const [only, other] = chain?.nodes.filter(({ role }) => role === 'sealer') ?? []
  if (only?.name !== view.self || other !== undefined) return false
  const own = view.members.find(({ isSelf }) => isSelf)
  const text = node.toLowerCase().replace(/…$/, '')
  const sealer = own?.furtherNodes?.find(({ nodeId }) => nodeId === only.nodeId)
  if (sealer === undefined) return text !== 'first'
  const endpoint = sealer.endpoint.toLowerCase()
  const names = [endpoint, endpoint.replace(/:\d+$/, ''), ...(sealer.isStandby ? ['standby'] : [])]
  return !names.includes(text) && !sealer.nodeId.startsWith(text)
}

function transportOf(folder: string): Transport {
  const url = `http://127.0.0.1:${readSettings(folder).ports.rpc}`
  return nodeTransport({ url, getToken: localTokenOf(filesOf(folder).node) })
}

/**
 * Waits until the assigned node has its role on the chain and, with `needsAll`, the member's other nodes have left.
 * There is no timeout, because fetching the blocks of a long chain can take any time.
 */
async function untilFollowed(
  folder: string,
  number: number,
  { clock, onProgress }: AssignParts,
  needsAll: boolean,
): Promise<GroupView> {
  const connectedByMs = clock.nowMs() + CONNECT_MS
  const groupIn = (view: AllianceView) => view.groups.find((one) => one.number === number)!
  const reasonToWait = (view: AllianceView): string | undefined => {
    const { name, chain, assignedNode } = groupIn(view)
    if (chain === undefined) return `the node fetches ${name}`
    const own = chain.nodes.filter((one) => one.name === view.self)
    const assigned = own.find(({ nodeId }) => nodeId === assignedNode)
    if (assigned?.isOnline === false && clock.nowMs() < connectedByMs) return 'the node connects'
    if (assigned?.isOnline === false)
      throw new RefusedError(
        `the node ${assignedNode?.slice(0, 8)}… is offline; start it, and repeat this`,
      )
    const hasRole = assigned?.isHolder === true && assigned.role === assigned.agreedRole
    if (hasRole && !(needsAll && own.some(({ agreedRole }) => agreedRole === 'none')))
      return undefined
    return stopText(chain) ?? `the node fetches the blocks of ${name}, and the sealers vote on it`
  }
  let shown: string | undefined
  const view = await followAgent(folder, (now) => {
    const reason = reasonToWait(now)
    if (reason !== undefined && reason !== shown) onProgress(`waiting: ${(shown = reason)}`)
    return reason === undefined
  })
  return groupIn(view)
}

/**
 * Waits until the assigned node has all documents of the group. The requests go to the first node, which forwards them.
 */
async function untilDocumentsAreThere(
  folder: string,
  group: number,
  { clock, timers, onProgress }: AssignParts,
): Promise<void> {
  const client = new Client({ transport: transportOf(folder), groupId: group })
  const { documents } = await client.getExtensions()
  const startMs = clock.nowMs()
  let best = { lacking: Infinity, atMs: startMs }
  await until({ timers, periodMs: DOCUMENT_CHECK_MS }, async () => {
    if (documents?.isOn !== true) return true
    const lacking = await ask(client, declared.checkDocuments).then(
      ({ missing, unread }) => missing.length + unread,
      unknownCount,
    )
    const nowMs = clock.nowMs()
    if (lacking === 0 && nowMs - startMs >= DOCUMENT_AGE_MS) return true
    if (lacking !== best.lacking || lacking === 0) best = { lacking, atMs: nowMs }
    if (nowMs - best.atMs > NO_PROGRESS_MS) {
      throw new RefusedError(
        'the node has its role, but lacks documents, so the other nodes still execute the group; see "bcos-ts doctor", and repeat this, with --force if no party has them any more',
      )
    }
    onProgress(
      `waiting: the node fetches the documents${lacking > 0 && lacking < Infinity ? `, ${lacking} to go` : ''}`,
    )
    return false
  })
  await client.close()
}

function unknownCount(error: unknown): number {
  if (!isBcosError(error)) throw error
  return Infinity
}
