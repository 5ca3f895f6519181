/**
 * GroupMembers 0x4010 (protocol/closed-groups §5): the members of a closed group, and the accounts that they have registered.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import {
  type Address,
  type ClosedGroup,
  decodeClosedGroup,
  encodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  type GroupMember,
  ResultCode,
  rightsKey,
} from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { hasVersion2, mayWrite } from '@bcos-ts/protocol/internal/groups'
import { builtIn, BY_OWN_RULES } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { consentFunctions } from './consent.ts'
import { afterNewRole, assertMayJoin, afterNewRight, ownerFunctions } from './owners.ts'
import {
  joinList,
  listKey,
  nodeChanges,
  readGroup,
  readValue,
  rightsIn,
  sealersOf,
  writeGroup,
  writeValue,
} from './stored.ts'
import { DECIDED, groupOfSealer, requireDirectCall, vote, withdrawVote } from './votes.ts'

const ACCOUNTS_MAX = 1000
const ADDRESS = /^[0-9a-f]{40}$/
const NODE_ID = /^[0-9a-f]{128}$/

interface MemberChange {
  readonly member: Address
  readonly role: ByteText
  readonly nodeId: ByteText
}

function entryOf(
  { member, role: named, nodeId }: MemberChange,
  isVersion2: boolean,
): GroupMember | undefined {
  if (named === 'none') return undefined
  const isWriter = isVersion2 && named === 'writer'
  const role = isWriter ? 'observer' : named
  if (role !== 'sealer' && role !== 'leaving' && role !== 'observer') {
    refuse('A role is sealer, leaving, observer or none.')
  }
  if (!NODE_ID.test(nodeId)) refuse('A node id has 128 lower-case hexadecimal digits.')
  return { member, role, nodeId, isWriter }
}

/** The members with this entry added or replaced. In version 2, a sealer that takes the node of an observer gives its own one to that observer. */
function membersWith(
  { members }: ClosedGroup,
  entry: GroupMember,
  isVersion2: boolean,
): readonly GroupMember[] {
  const before = members.find(({ member }) => member === entry.member)
  if (before === undefined) return [...members, entry]
  const isExchange = isVersion2 && before.role === 'sealer' && mayWrite(entry)
  const changed = (one: GroupMember): GroupMember => {
    if (one === before) return entry
    const isPartner = isExchange && one.role === 'observer' && one.nodeId === entry.nodeId
    return isPartner ? { ...one, nodeId: before.nodeId } : one
  }
  return members.map(changed)
}

function setMember(call: NativeFrame, change: MemberChange): number {
  const group = groupOfSealer(call)
  const { member } = change
  const isVersion2 = hasVersion2(group, readValue(call.tables, rightsKey(GROUP_MEMBERS_ADDRESS)))
  const entry = entryOf(change, isVersion2)
  if (entry) assertMayJoin(call.tables, member)
  const members = entry
    ? membersWith(group, entry, isVersion2)
    : group.members.filter((one) => one.member !== member)
  const next = { ...group, members }
  const text = encodeClosedGroup(next)
  if (sealersOf(next).length === 0) return ResultCode.lastSealer
  if (decodeClosedGroup(text) === undefined) refuse('The node belongs to another member.')
  const subject = `member ${member}`
  if (text === encodeClosedGroup(group) && nodeChanges(call.tables, group).length === 0) {
    return withdrawVote(call, group, subject) ? ResultCode.done : ResultCode.unchangedValue
  }
  const proposal = entry ? `${change.role}:${change.nodeId}` : ''
  const code = vote(call, group, { subject, proposal, voters: [call.origin], concerned: member })
  if (code !== undefined) return code
  writeGroup(call.tables, next)
  if (members.length !== group.members.length) afterNewRole(call.tables, member, !entry)
  return DECIDED
}

function setObserverContract(call: NativeFrame, observerContract: Address): number {
  const group = groupOfSealer(call)
  if (observerContract === group.observerContract) return ResultCode.unchangedValue
  const ballot = { subject: 'observer contract', proposal: observerContract, voters: [call.origin] }
  const code = vote(call, group, ballot)
  if (code === undefined) writeGroup(call.tables, { ...group, observerContract })
  return code ?? DECIDED
}

function setAccounts(call: NativeFrame, list: ByteText, right: ByteText): number {
  const { tables, origin, gas } = call
  requireDirectCall(call)
  const isWriter = readGroup(tables).members.some((one) => one.member === origin && one.isWriter)
  if (!isWriter || right === 'vote') groupOfSealer(call)
  const accounts = list.split(',', ACCOUNTS_MAX + 1)
  if (accounts.length > ACCOUNTS_MAX || !accounts.every((account) => ADDRESS.test(account))) {
    refuse(`Name up to ${ACCOUNTS_MAX} accounts, each with 40 lower-case hexadecimal digits.`)
  }
  if (!['write', 'vote', 'none'].includes(right)) refuse('A right is write, vote or none.')
  let count = Number(readValue(tables, listKey(origin)))
  let changed = 0
  for (const account of new Set(accounts)) {
    const rights = rightsIn(readValue(tables, rightsKey(account)))
    if (rights.get(origin) === right) continue
    if (!rights.has(origin)) writeValue(tables, listKey(origin, count++), account)
    writeValue(tables, rightsKey(account), joinList(rights.set(origin, right)))
    afterNewRight(call, account, right)
    changed += 1
  }
  if (changed === 0) return ResultCode.unchangedValue
  writeValue(tables, listKey(origin), String(count))
  gas.charge('Insert', changed)
  return changed
}

function listAccounts(call: NativeFrame, member: Address, from: bigint): ByteText {
  const first = Number(from)
  const length = Math.min(Number(readValue(call.tables, listKey(member))) - first, ACCOUNTS_MAX)
  const items = Array.from({ length }, (_, index) => {
    const account = readValue(call.tables, listKey(member, first + index))
    return [account, rightsIn(readValue(call.tables, rightsKey(account))).get(member) ?? '']
  })
  call.gas.charge('Select', items.length)
  return joinList(items)
}

const byVote = 'the own accounts of the sealers, by vote'

export const groupMembers: NativeContract = {
  name: 'GroupMembers',
  address: NativeNumber.groupMembers,
  extension: 'closed_group',
  summary: 'The members of a closed group, and the accounts that may write.',
  memory: 'calldata',
  unknown: ResultCode.unknownFunction,
  functions: [
    builtIn('describe() view returns (string)', {
      run: ({ tables }) => encodeClosedGroup(readGroup(tables)),
    }),
    builtIn('setMember(address member, string role, string nodeId) returns (int256)', {
      administers: BY_OWN_RULES,
      permission: byVote,
      run: (call, member, role, nodeId) => setMember(call, { member, role, nodeId }),
    }),
    builtIn('setObserverContract(address contractAddress) returns (int256)', {
      administers: BY_OWN_RULES,
      permission: byVote,
      run: setObserverContract,
    }),
    builtIn('setAccounts(string accounts, string right) returns (int256)', {
      administers: BY_OWN_RULES,
      permission: 'the own account of a sealer or a writer',
      run: setAccounts,
    }),
    builtIn('rightsOf(address account) view returns (string)', {
      run: ({ tables }, account) => readValue(tables, rightsKey(account)),
    }),
    builtIn('listAccounts(address member, uint256 from) view returns (string)', {
      run: listAccounts,
    }),
    ...ownerFunctions,
    ...consentFunctions,
  ],
}
