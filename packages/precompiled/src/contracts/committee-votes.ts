/**
 * Weighted votes of a committee. They are stored until they are used or expire (protocol/system-contracts §9). Members are identified
 * by their addresses with `0x`. With `safe_rules_2`, the column `block_limit` has the last time of a vote in ms, instead of its last block.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type Address, ResultCode, SystemTableName } from '@bcos-ts/protocol/internal'
import type { Governors } from '@bcos-ts/protocol/internal/groups'
import type { Condition, Entry, StateTables, Table, TableDefinition } from '@bcos-ts/protocol/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { hasSafeRules2 } from '../safe-rules.ts'
import { adoptionOf, endOfNewVote, isInTime, VOTE_LIFETIME_BLOCKS } from '../vote-time.ts'
import { accessTable, isCommitteeMember, ownersOf, prefixed } from './access-rows.ts'
import { fieldOf, firstRow, newRow, ownTable, where } from './rows.ts'

const DEFINITION: TableDefinition = {
  name: '_sys_committee_votes_',
  keyField: 'key',
  valueFields: 'value,origin,block_limit',
}
const THRESHOLD_KEY = 'auth_threshold'
const DEFAULT_THRESHOLD = 0.5
const FIRST_WEIGHT = '1'

/** Keys of the rows with votes. */
export const voteKey = {
  /** The key of the votes for and against a membership. A voter can hold only one of the two. */
  membership: (member: ByteText): ByteText => member,
  weight: (member: ByteText): ByteText => `${member}_update_weight`,
  threshold: 'update_auth_threshold',
} as const

/** A proposal: its subject and value. */
export interface Proposal {
  readonly key: ByteText
  readonly value: ByteText
  /** The number of members that must vote for the proposal whatever their weights are, if the committee has that many. */
  readonly votersMin?: number
}

function weightKey(member: ByteText): ByteText {
  return `${member}_weight`
}

/** A threshold, which is a fraction, as the text that the table of votes stores. */
export function thresholdText(threshold: number): ByteText {
  return threshold.toFixed(6)
}

/** The table of votes, weights and threshold. The first access creates it, even by a query. */
function votesTable(tables: StateTables): Table {
  const open = tables.open(DEFINITION.name)
  if (open !== undefined) return open
  const table = ownTable(tables, DEFINITION)
  const threshold = newRow(tables, { value: thresholdText(DEFAULT_THRESHOLD) })
  table.insert(THRESHOLD_KEY, threshold, undefined)
  return table
}

/** The stored votes on a subject. With `safe_rules_2`, each has a time as its limit, and those that expired before the adoption are left out. */
export function votesFor(tables: StateTables, key: ByteText): readonly Entry[] {
  const rows = votesTable(tables).select(key)
  if (!hasSafeRules2(tables)) return rows
  return rows.flatMap((row) => {
    const endMs = endOf(tables, row)
    const fields = { value: fieldOf(row, 'value'), origin: fieldOf(row, 'origin') }
    return endMs < 0 ? [] : newRow(tables, { ...fields, block_limit: String(endMs) })
  })
}

/** With `safe_rules_2`: the last time at which a vote counts, or −1 for one that expired before the adoption. */
function endOf(tables: StateTables, row: Entry): number {
  const [limit, adoption] = [Number(fieldOf(row, 'block_limit')), adoptionOf(tables)]
  // Each block is at least 1 ms later than its parent, so the time of a later vote is above every last block of an earlier one.
  if (adoption === undefined || limit >= adoption.block + VOTE_LIFETIME_BLOCKS) return limit
  return limit >= adoption.block ? adoption.endMs : -1
}

/** The fraction of all weights that a proposal must exceed. */
export function thresholdRow(tables: StateTables): Entry | undefined {
  return votesTable(tables).select(THRESHOLD_KEY)[0]
}

export function isThreshold(tables: StateTables, threshold: ByteText): boolean {
  return votesTable(tables).select(THRESHOLD_KEY, where(tables, 'value', threshold)).length > 0
}

export function setThreshold(call: NativeFrame, threshold: ByteText): number {
  const { tables, origin } = call
  const row = newRow(tables, { value: threshold, origin: prefixed(origin) })
  return votesTable(tables).update(THRESHOLD_KEY, row, { writer: undefined })
}

export function weightRow(tables: StateTables, member: ByteText): Entry | undefined {
  return votesTable(tables).select(weightKey(member))[0]
}

export function isWeight(tables: StateTables, member: ByteText, weight: ByteText): boolean {
  const condition = where(tables, 'value', weight)
  return votesTable(tables).select(weightKey(member), condition).length > 0
}

export function addFirstWeight({ tables, origin }: NativeFrame, member: ByteText): void {
  const row = newRow(tables, { value: FIRST_WEIGHT, origin: prefixed(origin) })
  votesTable(tables).insert(weightKey(member), row, undefined)
}

export function setWeight(
  { tables, origin }: NativeFrame,
  member: ByteText,
  weight: ByteText,
): number {
  const row = newRow(tables, { value: weight, origin: prefixed(origin) })
  return votesTable(tables).update(weightKey(member), row, { writer: undefined })
}

export function removeWeight(tables: StateTables, member: ByteText): void {
  votesTable(tables).remove(weightKey(member), { writer: undefined })
}

/**
 * Adds the origin's vote for a proposal. When the proposal is accepted, it is applied and its votes are removed.
 * Returns the number of changed rows, 0 while it is not accepted, and −52002 when the origin may not vote.
 */
export function vote(call: NativeFrame, proposal: Proposal, apply: () => number): number {
  const { tables, rules, origin } = call
  if (!isCommitteeMember(tables, prefixed(origin))) return ResultCode.notMember
  castVote(call, proposal)
  if (!isCarried(call, proposal)) return 0
  const count = apply()
  const used = where(tables, 'value', proposal.value)
  // Before 2.7, the votes that have changed the threshold stay until they expire, because their removal searches under the wrong key.
  const isMissed = proposal.key === voteKey.threshold && !rules.usesUpThresholdVotes
  const key = isMissed ? weightKey(proposal.key) : proposal.key
  votesTable(tables).remove(key, { condition: used, writer: undefined })
  return count
}

/** Like {@link vote}, but at least two members must vote for the proposal, whatever their weights, if the committee has that many. */
export function voteOfTwo(call: NativeFrame, proposal: Proposal, apply: () => number): number {
  return vote(call, { ...proposal, votersMin: 2 }, apply)
}

function castVote(call: NativeFrame, { key, value }: Proposal): void {
  const { tables, origin, blockNumber } = call
  const table = votesTable(tables)
  const voter = prefixed(origin)
  const limit = hasSafeRules2(tables) ? endOfNewVote(call) : blockNumber - 1 + VOTE_LIFETIME_BLOCKS
  const row = newRow(tables, { value, origin: voter, block_limit: String(limit) })
  const own = where(tables, 'origin', voter)
  if (table.select(key, own).length > 0) {
    table.update(key, row, { condition: own, writer: undefined })
  } else {
    table.insert(key, row, undefined)
  }
  for (const condition of expiredVotes(call, key))
    table.remove(key, { condition, writer: undefined })
}

/** Conditions that together select the expired votes on a subject. */
function expiredVotes(call: NativeFrame, key: ByteText): readonly Condition[] {
  const { tables, blockNumber } = call
  if (hasSafeRules2(tables)) {
    return votesTable(tables)
      .select(key)
      .filter((row) => !isInTime(call, endOf(tables, row)))
      .map((row) => where(tables, 'origin', fieldOf(row, 'origin')))
  }
  const expired = tables.newCondition()
  expired.le('block_limit', String(blockNumber - 1))
  return [expired]
}

/** The weights and the threshold before this block, or the owner without a committee. It opens no table. */
export function committedCommittee(tables: StateTables): {
  readonly weights: ReadonlyMap<Address, number>
  readonly threshold: number
} {
  const read = (table: string, key: ByteText, field: string): ByteText[] =>
    tables
      .committedRows(table, key)
      .flatMap((row) => (row.isRemoved ? [] : (row.fields.get(field) ?? '')))
  const value = (key: ByteText): ByteText | undefined => read(DEFINITION.name, key, 'value')[0]
  const members = read(SystemTableName.tableAccess, SystemTableName.tableAccess, 'address')
  if (members.length === 0)
    return {
      weights: new Map(ownersOf(tables).map((one) => [one, 1])),
      threshold: DEFAULT_THRESHOLD,
    }
  const weights = members.map((member) => {
    const weight = Number(value(weightKey(member)) ?? FIRST_WEIGHT)
    return [member.toLowerCase().replace(/^0x/, ''), weight] as const
  })
  return { weights: new Map(weights), threshold: Number(value(THRESHOLD_KEY) ?? DEFAULT_THRESHOLD) }
}

/** Whether a proposal has enough votes. Members added in this block count already. Votes of former members have no weight. */
function isCarried(
  { tables, blockNumber }: NativeFrame,
  { key, value, votersMin = 0 }: Proposal,
): boolean {
  const inForce = tables.newCondition()
  inForce.le('enable_num', String(blockNumber))
  const members = accessTable(tables).select(SystemTableName.tableAccess, inForce)
  if (members.length === 0) return true
  const table = votesTable(tables)
  const weights = new Map<ByteText, number>()
  let total = 0
  for (const member of members) {
    const address = fieldOf(member, 'address')
    const weight = Number(fieldOf(firstRow(table.select(weightKey(address))), 'value'))
    weights.set(address, weight)
    total += weight
  }
  const counted = where(tables, 'value', value)
  // With `safe_rules_2`, the vote that has just been cast has removed all expired ones.
  if (!hasSafeRules2(tables)) counted.ge('block_limit', String(blockNumber))
  const given = table
    .select(key, counted)
    .flatMap((one) => weights.get(fieldOf(one, 'origin')) ?? [])
  const votes = given.reduce((sum, weight) => sum + weight, 0)
  const row = thresholdRow(tables)
  const threshold = row === undefined ? DEFAULT_THRESHOLD : Number(fieldOf(row, 'value'))
  return votes / total > threshold && given.length >= Math.min(votersMin, members.length)
}

/** Replaces the weights of the former members and the threshold by those of new governors. An owner needs neither. */
export function resetCommitteeVotes(
  tables: StateTables,
  former: readonly Address[],
  { weights, threshold }: Governors,
): void {
  const table = votesTable(tables)
  const fraction = threshold === undefined ? DEFAULT_THRESHOLD : threshold / 100
  table.update(THRESHOLD_KEY, newRow(tables, { value: thresholdText(fraction) }), {
    writer: undefined,
  })
  for (const member of former) removeWeight(tables, prefixed(member))
  for (const [member, weight] of threshold === undefined ? [] : weights)
    table.insert(weightKey(prefixed(member)), newRow(tables, { value: String(weight) }), undefined)
}
