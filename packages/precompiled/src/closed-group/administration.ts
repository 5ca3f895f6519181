/**
 * The administrative functions of 2.x in a closed group, where a call is a vote (protocol/closed-groups §4).
 * @module
 */
import { type Address, type ClosedGroup, rightsKey } from '@bcos-ts/protocol/internal'
import {
  CodeWord,
  type NativeContract,
  type NativeFrame,
  type NativeFunction,
  type NativeResult,
} from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { ArgumentValue } from '../framework/signature.ts'
import { lowerCase } from '../text.ts'
import { readGroup, readValue, rightsIn, sealersOf } from './stored.ts'
import { requireDirectCall, vote } from './votes.ts'

/** Whether a closed group intercepts some function of this contract. Transactions to such a contract then pay no fee. */
export function isAdministrative({ functions }: NativeContract): boolean {
  return functions.some(({ administration }) => (administration?.inClosedGroup ?? 'run') !== 'run')
}

export interface AdministrativeCall<TSelf> {
  readonly address: Address
  readonly called: NativeFunction<TSelf>
  readonly args: readonly ArgumentValue[]
}

/** Runs a function as its declaration demands in a closed group: usually when enough members have sent the same call. */
export function runByVote<TSelf>(
  call: NativeFrame<TSelf>,
  { address, called, args }: AdministrativeCall<TSelf>,
): NativeResult {
  const { inClosedGroup = 'run', subjectArguments } = called.administration ?? {}
  if (inClosedGroup === 'run') return called.run(call, args)
  if (inClosedGroup === 'refuse') {
    refuse(
      'This group is closed: its sealers are the committee, and roles change only by their vote. See: bcos-ts group --help',
    )
  }
  requireDirectCall(call)
  if (inClosedGroup === 'direct') return called.run(call, args)
  const group = readGroup(call.tables)
  const voters = votersOf(call, group)
  if (voters.length === 0) {
    refuse(
      `This group is closed: its sealers decide this by vote. A member lets this account vote with: bcos-ts account register 0x${call.origin} --vote`,
    )
  }
  const texts = args.map(String)
  const about = texts.slice(0, subjectArguments).map(lowerCase)
  const subject = listText([address, ...about])
  const code = vote(call, group, { subject, proposal: listText([called.name, ...texts]), voters })
  return code === undefined ? called.run({ ...call, isDecided: true }, args) : new CodeWord(code)
}

/** The sealers for which the signer's transaction votes. The own account of a member votes only for this member, whoever has registered it. */
export function votersOf(call: NativeFrame<unknown>, group: ClosedGroup): readonly Address[] {
  const { tables, origin } = call
  const isOwn = group.members.some(({ member }) => member === origin)
  const rights = rightsIn(readValue(tables, rightsKey(origin)))
  return sealersOf(group).filter((member) =>
    isOwn ? member === origin : rights.get(member) === 'vote',
  )
}

/** Joins texts into one, so that different lists have different texts. */
function listText(texts: readonly string[]): string {
  return texts.map((text) => `${text.length}:${text}`).join('')
}
