/**
 * What follows from the batches of a log: its members, their open votes, and the number of values. A snapshot contains it.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import {
  encodeBytes,
  encodeInteger,
  encodeList,
  NewerDataError,
  type NodeId,
  type RlpList,
} from '@bcos-ts/protocol/internal'
import { type Bundle, costOf, stringsOf } from './bundle.ts'
import {
  afterVote,
  applyVotes,
  encodeVote,
  GOALS,
  type Membership,
  type MemberVote,
  newVoter,
  type Rules,
  type Voter,
} from './member-votes.ts'

/** The formats of a log after the first. */
export const LogFormat = {
  /** A log of format 2 has learners, idempotency keys and formats of snapshots. */
  metadata: 2,
  /** In a log of format 3, idempotency keys outlive their results. */
  lastingKeys: 3,
} as const
/** The newest format of a log. */
export const LOG_FORMAT: number = LogFormat.lastingKeys
/** The weight of a batch beside its values: its header, its proof and the work to read it. */
const BATCH_WEIGHT = 8192

export interface LogState extends Membership {
  /** The format of the log. It is 1 until the log has a bundle with metadata, and never falls. */
  readonly format: number
  /** The number of values. */
  readonly position: number
  /** The number of values and votes in bundles. It is 0 as long as the log takes plain values. */
  readonly entries: number
  /** Roughly the bytes of the batches with bundles. */
  readonly weight: number
  /** The newest format of the application's snapshots that all voters could write at one time. */
  readonly snapshotFormat: number
}

export const hasBundles = (state: LogState): boolean => state.entries > 0

export function firstState({ keyring }: Rules): LogState {
  const members = new Map(keyring.founders.map(({ id, key }) => [id, newVoter(key, 0)]))
  const counters = { position: 0, entries: 0, weight: 0, changes: 0 }
  return { format: 1, snapshotFormat: 1, ...counters, members, goals: new Map() }
}

/** The state after the batch with this number. Each bundle must be the next one of a voter. */
export function afterBundles(
  state: LogState,
  { number, bundles }: { readonly number: number; readonly bundles: readonly Bundle[] },
  rules: Rules,
): LogState {
  const members = new Map(state.members)
  let { format, position, entries } = state
  let weight = state.weight + BATCH_WEIGHT
  for (const { author, sequence, id, values, votes, metadata } of bundles) {
    let voter = members.get(author)
    if (voter === undefined) continue
    const hasMetadata = metadata !== undefined
    if (hasMetadata)
      format = Math.max(format, metadata.report ? LogFormat.lastingKeys : LogFormat.metadata)
    for (const bytes of votes) voter = afterVote(voter, { bytes, hasMetadata }, state, rules)
    const { snapshotFormat } = metadata ?? voter
    members.set(author, {
      ...voter,
      sequence,
      lastBundle: id,
      lastPosition: position,
      snapshotFormat,
    })
    position += values.length
    entries += values.length + votes.length
    for (const item of [...values, ...votes]) weight += costOf(item)
  }
  const membership = applyVotes({ ...state, members }, { batch: number, format }, rules)
  const common = Math.min(...[...membership.members.values()].map((one) => one.snapshotFormat))
  const snapshotFormat = Math.max(state.snapshotFormat, common)
  return { ...membership, format, position, entries, weight, snapshotFormat }
}

/**
 * Encodes the state of a log. Format 1 is `[position, entries, weight, changes, [voter, …]]`. A later one is `[that list, format, snapshot
 * format, [goal, …]]`. Its voters have two more items, and their votes name their goals.
 */
export function encodeLogState(state: LogState): Uint8Array {
  const isFirst = state.format === 1
  const members = [...state.members.values()].map((voter) => {
    const steps = encodeList(voter.steps.map((id) => encodeBytes(fromHex(id))))
    return encodeList([
      encodeBytes(voter.key),
      ...[voter.joinedAt, voter.sequence, voter.lastPosition].map(encodeInteger),
      encodeBytes(fromHex(voter.lastBundle)),
      encodeList(voter.votes.map((vote) => encodeBytes(isFirst ? vote.key : encodeVote(vote)))),
      ...(isFirst ? [] : [steps, encodeInteger(voter.snapshotFormat)]),
    ])
  })
  const counters = [state.position, state.entries, state.weight, state.changes]
  const first = encodeList([...counters.map(encodeInteger), encodeList(members)])
  if (isFirst) return first
  const goals = encodeList([...state.goals.values()].map((one) => encodeBytes(encodeVote(one))))
  return encodeList([first, ...[state.format, state.snapshotFormat].map(encodeInteger), goals])
}

export function decodeLogState(whole: RlpList, { keyring }: Rules): LogState {
  const format = whole.isList(0) ? whole.number(1) : 1
  if (format > LOG_FORMAT) throw new NewerDataError('the log of this group', format, LOG_FORMAT)
  const isFirst = format === 1
  const list = isFirst ? whole : whole.list(0)
  const table = list.list(4)
  const rows = table.items.map((_, i) => table.list(i))
  const ids = rows.map((row) => keyring.idOf(row.bytes(0)))
  const voteOf = (bytes: Uint8Array): MemberVote =>
    isFirst
      ? { key: new Uint8Array(bytes), goal: ids.includes(keyring.idOf(bytes)) ? 'none' : 'voter' }
      : { key: new Uint8Array(bytes.subarray(1)), goal: GOALS[bytes[0] ?? 0] ?? 'none' }
  const voterOf = (row: RlpList): Voter => ({
    key: new Uint8Array(row.bytes(0)),
    joinedAt: row.number(1),
    sequence: row.number(2),
    lastPosition: row.number(3),
    lastBundle: toHex(row.bytes(4)),
    votes: stringsOf(row.list(5)).map(voteOf),
    steps: isFirst ? [] : stringsOf(row.list(6)).map((id): NodeId => toHex(id)),
    snapshotFormat: isFirst ? 1 : row.number(7),
  })
  const goals = isFirst ? [] : stringsOf(whole.list(3)).map(voteOf)
  return {
    format,
    snapshotFormat: isFirst ? 1 : whole.number(2),
    position: list.number(0),
    entries: list.number(1),
    weight: Number(list.bigint(2, 8)),
    changes: list.number(3),
    members: new Map(rows.map((row, i) => [ids[i]!, voterOf(row)])),
    goals: new Map(goals.map((one) => [keyring.idOf(one.key), one])),
  }
}
