/**
 * What follows from the batches of a log: its members, their open votes, and the number of values. A snapshot contains it.
 * @module
 */
import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import {
  encodeBytes,
  encodeInteger,
  encodeList,
  type HashText,
  type NodeId,
  type RlpList,
} from '@bcos-ts/protocol'
import { type Bundle, costOf, decodeVote, stringsOf } from './bundle.ts'
import type { Context } from './context.ts'

/** A further vote of a member replaces its oldest open one. */
const OPEN_VOTES_MAX = 32
/** The weight of a batch beside its values: its header, its proof and the work to read it. */
const BATCH_WEIGHT = 8192

export interface MemberState {
  readonly key: Uint8Array
  /** The batch that added the member. Its sequence numbers start above it, so no bundle of an earlier term fits. */
  readonly joinedAt: number
  /** The sequence number, the id and the position of the first value of its last bundle. */
  readonly sequence: number
  readonly lastBundle: HashText
  readonly lastPosition: number
  /** The keys that it wants to add or to remove, oldest first. */
  readonly votes: readonly Uint8Array[]
}

export interface LogState {
  /** The number of values. */
  readonly position: number
  /** The number of values and votes in bundles. It is 0 as long as the log takes plain values. */
  readonly entries: number
  /** Roughly the bytes of the batches with bundles. */
  readonly weight: number
  /** The number of batches that have changed the members. */
  readonly changes: number
  /** The engine numbers the members in this order. */
  readonly members: ReadonlyMap<NodeId, MemberState>
}

type Members = Map<NodeId, MemberState>
type Rules = Pick<Context, 'keyring' | 'protocol'>

export const hasBundles = (state: LogState): boolean => state.entries > 0

function newMember(key: Uint8Array, joinedAt: number): MemberState {
  return { key, joinedAt, sequence: joinedAt, lastBundle: '', lastPosition: 0, votes: [] }
}

export function firstState({ keyring }: Rules): LogState {
  const members = new Map(keyring.founders.map(({ id, key }) => [id, newMember(key, 0)]))
  return { position: 0, entries: 0, weight: 0, changes: 0, members }
}

/** The state after the batch with this number. Each bundle must be the next one of a member. */
export function afterBundles(
  state: LogState,
  { number, bundles }: { readonly number: number; readonly bundles: readonly Bundle[] },
  rules: Rules,
): LogState {
  const members = new Map(state.members)
  let { position, entries } = state
  let weight = state.weight + BATCH_WEIGHT
  for (const { author, sequence, id, values, votes } of bundles) {
    const member = members.get(author)
    if (member === undefined) continue
    const open = votes.reduce((keys, vote) => afterVote(keys, vote, state, rules), member.votes)
    members.set(author, {
      ...member,
      sequence,
      lastBundle: id,
      lastPosition: position,
      votes: open,
    })
    position += values.length
    entries += values.length + votes.length
    for (const item of [...values, ...votes]) weight += costOf(item)
  }
  const changes = state.changes + (applyVotes(members, number, rules) ? 1 : 0)
  return { position, entries, weight, changes, members }
}

/** A vote for what is already so withdraws the opposite vote. */
function afterVote(
  open: readonly Uint8Array[],
  vote: Uint8Array,
  { members }: LogState,
  { keyring }: Rules,
): readonly Uint8Array[] {
  const { key, shouldBeMember } = decodeVote(vote)
  const others = without(open, key)
  if (shouldBeMember === members.has(keyring.idOf(key))) return others
  return [...others, new Uint8Array(key)].slice(-OPEN_VOTES_MAX)
}

const without = (keys: readonly Uint8Array[], key: Uint8Array): Uint8Array[] =>
  keys.filter((one) => !equalBytes(one, key))

/** Makes every change that has enough votes of the present members. Returns whether there was one. */
function applyVotes(members: Members, number: number, { keyring, protocol }: Rules): boolean {
  const needed = protocol.votesForChange(members.size)
  const decided = [...countVotes(members)].filter(([, count]) => count >= needed)
  let hasChanged = false
  for (const key of decided.map(([text]) => fromHex(text))) {
    for (const [id, one] of members) members.set(id, { ...one, votes: without(one.votes, key) })
    const id = keyring.idOf(key)
    if (!members.has(id)) members.set(id, newMember(key, number))
    else if (members.size > 1) members.delete(id)
    else continue
    hasChanged = true
  }
  return hasChanged
}

/** The number of open votes for each key, which is given in hexadecimal. */
export function countVotes(members: LogState['members']): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { votes } of members.values()) {
    for (const text of votes.map((key) => toHex(key))) counts.set(text, (counts.get(text) ?? 0) + 1)
  }
  return counts
}

export function encodeLogState(state: LogState): Uint8Array {
  const members = [...state.members.values()].map((member) =>
    encodeList([
      encodeBytes(member.key),
      ...[member.joinedAt, member.sequence, member.lastPosition].map(encodeInteger),
      encodeBytes(fromHex(member.lastBundle)),
      encodeList(member.votes.map(encodeBytes)),
    ]),
  )
  const counters = [state.position, state.entries, state.weight, state.changes]
  return encodeList([...counters.map(encodeInteger), encodeList(members)])
}

export function decodeLogState(list: RlpList, { keyring }: Rules): LogState {
  const members: Members = new Map()
  const rows = list.list(4)
  for (const row of rows.items.map((_, i) => rows.list(i))) {
    members.set(keyring.idOf(row.bytes(0)), {
      key: new Uint8Array(row.bytes(0)),
      joinedAt: row.number(1),
      sequence: row.number(2),
      lastPosition: row.number(3),
      lastBundle: toHex(row.bytes(4)),
      votes: stringsOf(row.list(5)).map((key) => new Uint8Array(key)),
    })
  }
  return {
    position: list.number(0),
    entries: list.number(1),
    weight: Number(list.bigint(2, 8)),
    changes: list.number(3),
    members,
  }
}
