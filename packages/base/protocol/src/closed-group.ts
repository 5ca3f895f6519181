/**
 * Members of a closed group, an extension that no release of 2.x has (protocol/closed-groups).
 * @module
 */
import { utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { addressOfNative } from './addresses.ts'
import { retirementOf } from './ownership.ts'
import { type Address, type NodeId, ZERO_ADDRESS } from './primitives.ts'

/** The native contract `GroupMembers`. Only closed groups have it. */
export const GROUP_MEMBERS_ADDRESS: Address = /* @__PURE__ */ addressOfNative('groupMembers')

/** Key in `_sys_config_` of {@link encodeClosedGroup}. A group is closed when it has this row. */
export const CLOSED_GROUP_KEY = 'closed_group'

/** Only a `sealer` votes. The node of a `leaving` member seals until the group can do without it. */
export type GroupRole = 'sealer' | 'leaving' | 'observer'

/** What an account may do for the member that registered it. `vote` includes `write`. */
export type AccountRight = 'write' | 'vote' | 'none'

/** An organisation in a closed group, with its node. */
export interface GroupMember {
  /** The account of the organisation. */
  readonly member: Address
  readonly role: GroupRole
  readonly nodeId: NodeId
  /** An observer whose accounts write. The chain calls this role `writer`. */
  readonly isWriter?: boolean
}

/** The founding rules of a group in which only listed organisations write and vote. */
export interface ClosedGroup {
  /** Votes that a decision needs. It always needs those of more than half of the sealers. */
  readonly approvals: 'majority' | 'all' | number
  /** The only contract to which members that do not seal may send transactions. The zero address: none. */
  readonly observerContract: Address
  readonly members: readonly GroupMember[]
}

const HEAD = /^(majority|all|[1-9]\d{0,3});([0-9a-f]{40});(.+)$/
const MEMBER = /^([0-9a-f]{40}):(sealer|leaving|observer|writer):([0-9a-f]{128})$/

/** As one line: `approvals;contract;member:role:nodeId,…`. */
export function encodeClosedGroup({ approvals, observerContract, members }: ClosedGroup): string {
  const list = members.map(
    ({ member, role, nodeId, isWriter }) =>
      `${member}:${isWriter === true ? 'writer' : role}:${nodeId}`,
  )
  return [approvals, observerContract, list.join(',')].join(';')
}

/** `undefined` for another text, without a sealer, and when a member or a node is named twice. */
export function decodeClosedGroup(text: string): ClosedGroup | undefined {
  const [, rule, observerContract = ZERO_ADDRESS, list = ''] = HEAD.exec(text) ?? []
  const members: GroupMember[] = []
  for (const entry of list.split(',')) {
    const [, member, role, nodeId] = MEMBER.exec(entry) ?? []
    if (member === undefined || nodeId === undefined) return undefined
    members.push({
      member,
      role: role === 'sealer' || role === 'leaving' ? role : 'observer',
      nodeId,
      ...(role === 'writer' && { isWriter: true }),
    })
  }
  const names = new Set(members.flatMap(({ member, nodeId }) => [member, nodeId]))
  if (names.size !== 2 * members.length) return undefined
  if (!members.some(({ role }) => role === 'sealer')) return undefined
  const approvals = rule === 'majority' || rule === 'all' ? rule : Number(rule)
  return { approvals, observerContract, members }
}

/** What the node of every sealer signs to close a running group. `genesis` is the hash of its block 0, 64 digits. */
export function closingDigest(genesis: string, group: ClosedGroup, suite: CryptoSuite): Uint8Array {
  return suite.hash(utf8(`close the group ${genesis} with ${encodeClosedGroup(group)}`))
}

/** Whether the accounts of a member write. */
export function mayWrite({ role, isWriter }: GroupMember): boolean {
  return role === 'sealer' || isWriter === true
}

/**
 * Whether a group has writers and exchanges of nodes (protocol/closed-groups §7). `consents` is the row of the rights of
 * {@link GROUP_MEMBERS_ADDRESS}: a sealer consents by registering this address, which every release can execute.
 */
export function hasVersion2({ members }: ClosedGroup, consents: string): boolean {
  const sealers = members.filter(({ role }) => role === 'sealer')
  return (
    2 * sealers.filter(({ member }) => consents.includes(`${member}:write`)).length > sealers.length
  )
}

/** Why an account may not send a transaction to a closed group. `config` reads the system configuration. */
export function refusalOfSender(
  { members, observerContract }: ClosedGroup,
  { origin, to }: { readonly origin: Address; readonly to: Address | undefined },
  config: (key: string) => string | undefined,
): string | undefined {
  const own = members.find(({ member }) => member === origin)
  if (own !== undefined) {
    if (mayWrite(own) || (to === observerContract && to !== ZERO_ADDRESS)) return undefined
    return 'This group is closed, and members that do not seal it cannot write.'
  }
  const rights = (config(rightsKey(origin)) ?? '').split(',')
  const isRegistered = members.some(
    (one) =>
      mayWrite(one) &&
      (rights.includes(`${one.member}:write`) || rights.includes(`${one.member}:vote`)),
  )
  if (isRegistered) return undefined
  return (
    retirementOf(origin, config) ??
    `This group is closed. A member that seals it lets this account write with: bcos-ts account register 0x${origin}`
  )
}

/** Key in `_sys_config_` of the rights that members have given an account. */
export function rightsKey(account: Address): string {
  return `account_${account}`
}
