/**
 * The administrative functions of 2.x in a closed group, where a call is a vote (protocol/closed-groups §4).
 * @module
 */
import { type Address, type ClosedGroup, rightsKey } from '@bcos-ts/protocol'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/ethereum'
import type { NativeContext } from '@bcos-ts/protocol/ports'
import { nativeAddress } from '../framework/address.ts'
import {
  CodeWord,
  type NativeFrame,
  type NativeFunction,
  type NativeResult,
} from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { ArgumentValue } from '../framework/signature.ts'
import { lowerCase } from '../text.ts'
import { readGroup, readValue, rightsIn, sealersOf } from './stored.ts'
import { requireDirectCall, vote } from './votes.ts'

const SYSTEM_CONFIG = nativeAddress(0x1000)

/** Contracts that change the nodes. */
const OF_NODES: ReadonlySet<Address> = new Set([0x1003, 0x1011].map(nativeAddress))

/** With the contracts that change settings, permissions, frozen states and account gas. */
const ADMINISTRATIVE: ReadonlySet<Address> = new Set([
  ...OF_NODES,
  ...[0x1000, 0x1005, 0x1007, 0x1008, 0x1009].map(nativeAddress),
])

export function isAdministrative(address: Address, { hasEthereum }: NativeContext): boolean {
  return ADMINISTRATIVE.has(address) || (address === BALANCES_ADDRESS && hasEthereum === true)
}

const OF_COMMITTEE: ReadonlySet<string> = new Set([
  'grantCommitteeMember',
  'revokeCommitteeMember',
  'updateCommitteeMemberWeight',
  'updateThreshold',
])

/** Chargers, whom a vote has appointed, call these alone. */
const OF_CHARGERS: ReadonlySet<string> = new Set(['charge', 'deduct'])

/** These act for their caller, which may be a contract. */
export const OF_OWNERS: ReadonlySet<string> = new Set(['mint', 'burn'])

export interface AdministrativeCall<TSelf> {
  readonly address: Address
  readonly called: NativeFunction<TSelf>
  readonly args: readonly ArgumentValue[]
}

/** Runs a function that changes something when enough members have sent the same call. */
export function runByVote<TSelf>(
  call: NativeFrame<TSelf>,
  { address, called, args }: AdministrativeCall<TSelf>,
): NativeResult {
  if (called.mutability === 'view' || called.mutability === 'pure') return called.run(call, args)
  if (OF_OWNERS.has(called.name)) return called.run(call, args)
  if (OF_NODES.has(address) || OF_COMMITTEE.has(called.name)) {
    refuse(
      'This group is closed: its sealers are the committee, and roles change only by their vote. See: bcos-ts group --help',
    )
  }
  requireDirectCall(call)
  if (OF_CHARGERS.has(called.name)) return called.run(call, args)
  const group = readGroup(call.tables)
  const voters = votersOf(call, group)
  if (voters.length === 0) {
    refuse(
      `This group is closed: its sealers decide this by vote. A member lets this account vote with: bcos-ts account register 0x${call.origin} --vote`,
    )
  }
  const texts = args.map(String)
  // Opposite calls, such as `freeze` and `unfreeze`, and all values of a setting have one subject.
  const named = called.name === 'setGasPrice' ? [] : texts
  const about = (address === SYSTEM_CONFIG ? texts.slice(0, 1) : named).map(lowerCase)
  const subject = listText([address, ...about])
  const code = vote(call, group, { subject, proposal: listText([called.name, ...texts]), voters })
  return code === undefined ? called.run({ ...call, isDecided: true }, args) : new CodeWord(code)
}

/** The own account of a member votes only for this member, whoever has registered it. */
export function votersOf(call: NativeFrame<unknown>, group: ClosedGroup): readonly Address[] {
  const { tables, origin } = call
  const isOwn = group.members.some(({ member }) => member === origin)
  const rights = rightsIn(readValue(tables, rightsKey(origin)))
  return sealersOf(group).filter((member) =>
    isOwn ? member === origin : rights.get(member) === 'vote',
  )
}

/** Different lists have different texts. */
function listText(texts: readonly string[]): string {
  return texts.map((text) => `${text.length}:${text}`).join('')
}
