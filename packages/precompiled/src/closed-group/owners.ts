/**
 * The functions that the extension `ownership` adds to GroupMembers (protocol/ownership §2, §3).
 *
 * An account accepts a member as its *owner* by a transaction of its own. The owner can then *retire* it alone, and name a
 * *successor*, which calls in its name (successors.ts). Any other account is retired by a vote, and gets no successor.
 *
 * Invariants:
 * - A retired account has no right from any member, and gets none. So the rules that read rights need not know of retirement.
 * - Only the owner names a successor. No account changes its owner, because its key may be stolen.
 * - A successor is not retired when it is named, so no line of successors is a circle.
 * @module
 */
import { type Address, ResultCode, rightsKey, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  encodeOwnership,
  mayWrite,
  type Ownership,
  ownershipKey,
  ownershipOf,
  presentMember,
  REPLACED_MEMBERS_KEY,
  retirementOf,
} from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { builtIn, BY_OWN_RULES, BY_OWN_VOTE } from '../framework/built-in-function.ts'
import type { NativeFrame, NativeFunction } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership, withOwnership } from '../ownership.ts'
import { assertConsented, isProtectedMember } from './consent.ts'
import {
  configOf,
  joinList,
  listKey,
  readGroup,
  readValue,
  rightsIn,
  sealersOf,
  splitList,
  writeValue,
} from './stored.ts'
import { DECIDED, groupOfSealer, requireDirectCall, vote } from './votes.ts'

const NOT_OWNED: Ownership = { isRetired: false }

/** The ownership of an account, with the present root key of its owner. */
function readOwnership(tables: StateTables, account: Address): Ownership {
  const { owner, ...rest } = ownershipOf(account, configOf(tables))
  return { ...rest, owner: owner && presentMember(owner, replacedMembers(tables)) }
}

function replacedMembers(tables: StateTables): string {
  return readValue(tables, REPLACED_MEMBERS_KEY)
}

function isReplaced(tables: StateTables, member: Address): boolean {
  return replacedMembers(tables).includes(`${member}:`)
}

function store(tables: StateTables, account: Address, ownership: Ownership): number {
  const text = encodeOwnership(ownership)
  if (readValue(tables, ownershipKey(account)) === text) return ResultCode.unchangedValue
  writeValue(tables, ownershipKey(account), text)
  const members = [...rightsIn(readValue(tables, rightsKey(account))).keys()]
  if (ownership.isRetired && members.length > 0)
    writeValue(tables, rightsKey(account), joinList(members.map((member) => [member, 'none'])))
  return DECIDED
}

function isMember(tables: StateTables, account: Address | undefined): boolean {
  return readGroup(tables).members.some(({ member }) => member === account)
}

function isWriting(tables: StateTables, account: Address | undefined): boolean {
  return readGroup(tables).members.some((one) => one.member === account && mayWrite(one))
}

function isRegisteredBy(tables: StateTables, account: Address, member: Address): boolean {
  return (rightsIn(readValue(tables, rightsKey(account))).get(member) ?? 'none') !== 'none'
}

/**
 * The first present member that has registered the account. Audits attribute the account to this member. If any other could become its
 * owner, a thief would choose its accomplice.
 */
function firstMemberOf(tables: StateTables, account: Address): Address | undefined {
  return [...rightsIn(readValue(tables, rightsKey(account))).keys()]
    .map((member) => presentMember(member, replacedMembers(tables)))
    .find((member) => isMember(tables, member))
}

/**
 * Updates the ownership of an account after the signer has set its right of that account. The owner retires its account with `none`, and
 * revives it with another right.
 */
export function afterNewRight(
  { tables, origin }: NativeFrame,
  account: Address,
  right: string,
): void {
  if (!hasOwnership(tables)) return
  const { owner, isRetired, successor } = readOwnership(tables, account)
  if (owner === origin && successor === undefined)
    store(tables, account, { owner, isRetired: right === 'none' })
  else if (isRetired && right !== 'none')
    refuse(`${retirementOf(account, configOf(tables))} It cannot be registered.`)
}

/**
 * Updates ownership when a member is added or removed. The own account of a former member is retired, and no other member ever owns it. A
 * vote can add any address, also that of a customer or a contract. So only a key that has signed as a member gets a successor.
 */
export function afterNewRole(tables: StateTables, member: Address, isRemoved: boolean): void {
  if (!hasOwnership(tables)) return
  const owner = readValue(tables, listKey(member)) === '' ? undefined : member
  store(tables, member, isRemoved ? { owner, isRetired: true } : NOT_OWNED)
}

/** Fails the call for a root key that has been replaced, which must not come back as a member. */
function assertNotReplaced(tables: StateTables, member: Address): void {
  if (hasOwnership(tables) && isReplaced(tables, member))
    refuse('This key of a member has been replaced.')
}

/**
 * Fails the call for an address that no vote may make a member: a replaced root key, or an account of a protected member, which would lose
 * its owner by joining.
 */
export function assertMayJoin(tables: StateTables, member: Address): void {
  assertNotReplaced(tables, member)
  if (!hasOwnership(tables)) return
  const { owner } = readOwnership(tables, member)
  if (owner !== member && isProtectedMember(tables, owner))
    refuse('This account belongs to a member, so it cannot become one.')
}

function setOwner(call: NativeFrame, member: Address): number {
  requireDirectCall(call)
  const { tables, origin } = call
  const { owner, isRetired } = readOwnership(tables, origin)
  if (owner === member && !isRetired) return ResultCode.unchangedValue
  if (owner !== undefined || isRetired) refuse('The account has an owner already, or is retired.')
  if (isMember(tables, origin)) refuse('The own account of a member has no other owner.')
  if (!isMember(tables, member) || !isRegisteredBy(tables, origin, member))
    refuse('The owner is a member that has registered the account.')
  if (firstMemberOf(tables, origin) !== member)
    refuse('Another member has registered the account first, and only that one can own it.')
  return store(tables, origin, { owner: member, isRetired: false })
}

function retireAccount(call: NativeFrame, account: Address, named: Address): number {
  requireDirectCall(call)
  const { tables, origin } = call
  const { owner, isRetired } = readOwnership(tables, account)
  const successor = named === ZERO_ADDRESS ? undefined : named
  if (isMember(tables, account)) refuse('This is the own account of a member.')
  if (owner !== origin) {
    if (isWriting(tables, owner)) refuse('Only the owner of this account can retire it.')
    if (successor !== undefined) refuse('Only the owner of an account can name its successor.')
    if (isRetired) return ResultCode.unchangedValue
    return decide(call, account, { owner, isRetired: true })
  }
  if (!isWriting(tables, origin))
    refuse('Only the own account of a sealer or a writer may call this function.')
  const isUsable = (one: Address): boolean => one === origin || isRegisteredBy(tables, one, origin)
  if (successor !== undefined && (successor === account || !isUsable(successor)))
    refuse('A successor is another account that the owner has registered.')
  return store(tables, account, { owner, isRetired: true, successor })
}

function releaseAccount(call: NativeFrame, account: Address): number {
  const { tables } = call
  if (readValue(tables, ownershipKey(account)) === '') return ResultCode.unchangedValue
  assertNotReplaced(tables, account)
  return isProtectedMember(tables, readOwnership(tables, account).owner)
    ? releaseWithOwner(call, account)
    : decide(call, account, NOT_OWNED)
}

/**
 * Releases an account from its owner, who must ask for that first. The request lapses when the owner's root key is replaced, or when the
 * account's ownership changes.
 */
function releaseWithOwner(call: NativeFrame, account: Address): number {
  requireDirectCall(call)
  const { tables, origin } = call
  const ownership = readOwnership(tables, account)
  const [key, asked] = [`release_${account}`, encodeOwnership(ownership)]
  if (origin === ownership.owner) {
    writeValue(tables, key, asked)
    if (!sealersOf(readGroup(tables)).includes(origin)) return ResultCode.voteCounted
  }
  if (readValue(tables, key) !== asked)
    refuse('The owner of this account must ask for its release first.')
  const code = decide(call, account, NOT_OWNED)
  if (code === DECIDED) writeValue(tables, key, '')
  return code
}

function decide(call: NativeFrame, account: Address, next: Ownership): number {
  const ballot = { subject: `account ${account}`, proposal: encodeOwnership(next) }
  const code = vote(call, groupOfSealer(call), { ...ballot, voters: [call.origin] })
  return code ?? store(call.tables, account, next)
}

function replaceMember(call: NativeFrame, former: Address, member: Address): number {
  const group = groupOfSealer(call)
  const { tables } = call
  if (isReplaced(tables, former)) return ResultCode.unchangedValue
  if (isMember(tables, former) || !isMember(tables, member))
    refuse('The former key must have left the group, and the new one must be a member.')
  assertConsented(tables, former, member)
  const { owner } = readOwnership(tables, former)
  const ballot = { subject: `member ${former}`, proposal: member, voters: [call.origin] }
  const code = vote(call, group, ballot)
  if (code !== undefined) return code
  const replaced = [...splitList(replacedMembers(tables)), [former, member]]
  writeValue(tables, REPLACED_MEMBERS_KEY, joinList(replaced))
  // The new key becomes the successor only if the former one owns itself, as only a key that has left under these rules does. A vote must
  // not take the property of any other address.
  if (owner === former) store(tables, former, { owner, isRetired: true, successor: member })
  else if (owner === undefined) store(tables, former, { isRetired: true })
  return DECIDED
}

const BY_SEALERS = 'the own accounts of the sealers, by vote'

const FUNCTIONS: readonly NativeFunction[] = [
  builtIn('setOwner(address member) returns (int256)', {
    administers: BY_OWN_RULES,
    permission: 'an account that the member has registered first',
    run: setOwner,
  }),
  builtIn('retireAccount(address account, address successor) returns (int256)', {
    administers: BY_OWN_VOTE,
    permission: `the own account of the owner; without an owner, ${BY_SEALERS}`,
    run: retireAccount,
  }),
  builtIn('releaseAccount(address account) returns (int256)', {
    administers: BY_OWN_VOTE,
    permission: BY_SEALERS,
    run: releaseAccount,
  }),
  builtIn('replaceMember(address former, address member) returns (int256)', {
    administers: BY_OWN_RULES,
    permission: BY_SEALERS,
    run: replaceMember,
  }),
  builtIn(
    'ownerOf(address account) view returns (address owner, bool isRetired, address successor)',
    {
      run({ tables }, account) {
        const { owner, isRetired, successor } = readOwnership(tables, account)
        return [owner ?? ZERO_ADDRESS, isRetired, successor ?? ZERO_ADDRESS] as const
      },
    },
  ),
  builtIn('replacedMembers() view returns (string)', {
    run: ({ tables }) => replacedMembers(tables),
  }),
]

export const ownerFunctions: readonly NativeFunction[] = FUNCTIONS.map(withOwnership)
