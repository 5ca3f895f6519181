/**
 * ChainGovernance 0x1008 (protocol/system-contracts §9): a committee that votes on its members and appoints operators.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type Address, ResultCode, SystemTableName, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { WAY_ON } from '@bcos-ts/protocol/internal/groups'
import { compactJson, type JsonValue } from '@bcos-ts/protocol/json'
import type { Entry, StateTables } from '@bcos-ts/protocol/ports'
import { builtIn, BY_VOTE, IN_OPEN_GROUPS } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { endOwner, membersOf } from '../governors.ts'
import { parseSigned } from '../numbers.ts'
import { assertNotReplaced, hasSafeRules2 } from '../safe-rules.ts'
import {
  accessTable,
  addGrant,
  isCommitteeMember,
  isGranted,
  isOfCommittee,
  prefixed,
  removeGrant,
  writerOf,
} from './access-rows.ts'
import { freezeAccount, statusText, unfreezeAccount } from './account-freezing.ts'
import {
  addFirstWeight,
  isThreshold,
  isWeight,
  removeWeight,
  setThreshold,
  setWeight,
  thresholdRow,
  thresholdText,
  vote,
  voteKey,
  votesFor,
  weightRow,
} from './committee-votes.ts'
import { fieldOf, firstRow } from './rows.ts'

const { tableAccess, config, consensus, tables: catalogue, cns } = SystemTableName

/** Permissions of a member in addition to the membership. */
const COMPANION_GRANTS = [config, consensus] as const
const THRESHOLD_PERCENT_MAX = 99n

/** Grants an address the permission for a table, unless it has it. Returns 1, or −50000 when the origin may not grant permissions. */
function grant(call: NativeFrame, table: string, address: ByteText): number {
  if (isGranted(call.tables, { table, address })) return 1
  return addGrant(call, { table, address }, writerOf(call))
}

/** How many of the two permissions of an operator an account has. One of them is enough to exclude it from the committee. */
function operatorGrants(tables: StateTables, address: ByteText): number {
  return [catalogue, cns].filter((table) => isGranted(tables, { table, address })).length
}

function grantMember(call: NativeFrame, user: Address): number {
  const { tables } = call
  const member = prefixed(user)
  if (operatorGrants(tables, member) > 0) return ResultCode.operatorAsMember
  assertNotReplaced(tables, user)
  if (user === ZERO_ADDRESS && hasSafeRules2(tables))
    refuse(`Nobody has the key of the zero address. ${WAY_ON}name another account.`)
  if (accessTable(tables).select(tableAccess).length === 0) return foundCommittee(call, member)
  if (isCommitteeMember(tables, member)) return ResultCode.memberExists
  return vote(call, { key: voteKey.membership(member), value: 'grant' }, () => {
    const count = addGrant(call, { table: tableAccess, address: member }, undefined)
    // These grants fail silently if the membership of the deciding voter is not in effect yet.
    for (const table of COMPANION_GRANTS) grant(call, table, member)
    addFirstWeight(call, member)
    return count
  })
}

/** Creates the committee with its first member. While there is none, any account may do so. */
function foundCommittee(call: NativeFrame, member: ByteText): number {
  const result = grant(call, tableAccess, member)
  for (const table of COMPANION_GRANTS) grant(call, table, member)
  addFirstWeight(call, member)
  if (hasSafeRules2(call.tables)) endOwner(call.tables)
  return result
}

function revokeMember(call: NativeFrame, user: Address): number {
  const { tables, origin } = call
  const member = prefixed(user)
  if (!isCommitteeMember(tables, member)) return ResultCode.memberMissing
  if (hasSafeRules2(tables) && membersOf(tables).length === 1)
    refuse(
      `The last member cannot leave the committee. ${WAY_ON}add another one first: grantCommitteeMember ACCOUNT`,
    )
  return vote(call, { key: voteKey.membership(member), value: 'revoke' }, () => {
    const count = removeGrant(tables, { table: tableAccess, address: member }, undefined)
    for (const table of COMPANION_GRANTS) removeGrant(tables, { table, address: member }, origin)
    removeWeight(tables, member)
    return count
  })
}

function updateWeight(call: NativeFrame, user: Address, weight: bigint): number {
  if (weight <= 0n && call.rules.checksArguments) {
    refuse(
      `updateCommitteeMemberWeight failed for invalid weight "${weight}", the weight must be greater than 0`,
    )
  }
  const { tables } = call
  const member = prefixed(user)
  if (!isCommitteeMember(tables, member)) return ResultCode.memberMissing
  const value = String(weight)
  if (isWeight(tables, member, value)) return ResultCode.unchangedValue
  return vote(call, { key: voteKey.weight(member), value }, () => setWeight(call, member, value))
}

function updateThreshold(call: NativeFrame, percent: bigint): number {
  if (percent < 0n || percent > THRESHOLD_PERCENT_MAX) return ResultCode.invalidThreshold
  const value = thresholdText(Number(percent) / 100)
  if (isThreshold(call.tables, value)) return ResultCode.unchangedValue
  return vote(call, { key: voteKey.threshold, value }, () => setThreshold(call, value))
}

function grantOperator(call: NativeFrame, user: Address): number {
  const { tables, origin } = call
  const operator = prefixed(user)
  if (!isOfCommittee(call)) return ResultCode.notMember
  if (isCommitteeMember(tables, operator)) return ResultCode.memberAsOperator
  if (operatorGrants(tables, operator) === 2) return ResultCode.operatorExists
  let result = 0
  for (const table of [catalogue, cns]) {
    result = grant(call, table, operator)
    if (result === ResultCode.noAuthorized) {
      refuse(`Permission denied. ${prefixed(origin)} can't grantOperator operator ${operator}`)
    }
  }
  return result
}

function revokeOperator(call: NativeFrame, user: Address): number {
  const { tables } = call
  const address = prefixed(user)
  if (!isOfCommittee(call)) return ResultCode.notMember
  if (!isGranted(tables, { table: catalogue, address })) return ResultCode.operatorMissing
  const result = removeGrant(tables, { table: catalogue, address }, writerOf(call))
  removeGrant(tables, { table: cns, address }, writerOf(call))
  return result
}

function describeGrants(rows: readonly Entry[]): ByteText {
  return compactJson(
    rows.map((row) => ({
      address: fieldOf(row, 'address'),
      enable_num: fieldOf(row, 'enable_num'),
    })),
  )
}

function describeVote(row: Entry): { readonly [member: string]: ByteText } {
  return { voter: fieldOf(row, 'origin'), block_limit: fieldOf(row, 'block_limit') }
}

function groupByValue(rows: readonly Entry[]): Map<ByteText, JsonValue[]> {
  const groups = new Map<ByteText, JsonValue[]>()
  for (const row of rows) {
    const value = fieldOf(row, 'value')
    const group = groups.get(value)
    if (group === undefined) groups.set(value, [describeVote(row)])
    else group.push(describeVote(row))
  }
  return groups
}

function describeVotes(groups: ReadonlyMap<ByteText, readonly JsonValue[]>): ByteText {
  return compactJson(groups.size === 0 ? null : Object.fromEntries(groups))
}

function votesOfMember(tables: StateTables, user: Address): ByteText {
  const member = prefixed(user)
  const groups = groupByValue(votesFor(tables, voteKey.membership(member)))
  const weights = votesFor(tables, voteKey.weight(member)).map((row) => ({
    voter: fieldOf(row, 'origin'),
    block_limit: fieldOf(row, 'block_limit'),
    target: fieldOf(row, 'value'),
  }))
  if (weights.length > 0) groups.set('update_weight', weights)
  return describeVotes(groups)
}

const byVote = 'committee members, by vote'
const byMember = 'a committee member'

export const chainGovernance: NativeContract = {
  name: 'ChainGovernance',
  address: NativeNumber.chainGovernance,
  summary: 'A committee that votes on its members, and names operators.',
  memory: 'output',
  unknown: 'empty',
  functions: [
    builtIn('grantCommitteeMember(address user) returns (int256)', {
      administers: IN_OPEN_GROUPS,
      permission: `${byVote}; without a committee the owner, or anybody in a group without safe_rules`,
      run: grantMember,
    }),
    builtIn('revokeCommitteeMember(address user) returns (int256)', {
      administers: IN_OPEN_GROUPS,
      permission: byVote,
      run: revokeMember,
    }),
    builtIn('updateCommitteeMemberWeight(address user, int256 weight) returns (int256)', {
      administers: IN_OPEN_GROUPS,
      permission: byVote,
      run: updateWeight,
    }),
    builtIn('updateThreshold(int256 percent) returns (int256)', {
      administers: IN_OPEN_GROUPS,
      permission: byVote,
      run: updateThreshold,
    }),
    builtIn('queryThreshold() view returns (int256 percent)', {
      // The stored fraction is multiplied in floating point and truncated, so 29, 57 and 58 per cent are returned as 28, 56 and 57.
      run({ tables }) {
        const row = thresholdRow(tables)
        return Math.trunc(Number(fieldOf(firstRow(row ? [row] : []), 'value')) * 100)
      },
    }),
    builtIn('queryCommitteeMemberWeight(address user) view returns (bool, int256)', {
      run({ tables }, user) {
        const row = weightRow(tables, prefixed(user))
        if (row === undefined) return [false, ResultCode.memberMissing] as const
        return [true, parseSigned(fieldOf(row, 'value'), 32) ?? refuse()] as const
      },
    }),
    builtIn('queryVotesOfMember(address user) view returns (string json)', {
      run: ({ tables }, user) => votesOfMember(tables, user),
    }),
    builtIn('queryVotesOfThreshold() view returns (string json)', {
      run: ({ tables }) => describeVotes(groupByValue(votesFor(tables, voteKey.threshold))),
    }),
    builtIn('listCommitteeMembers() view returns (string json)', {
      run: ({ tables }) => describeGrants(accessTable(tables).select(tableAccess)),
    }),
    builtIn('grantOperator(address user) returns (int256)', {
      administers: BY_VOTE,
      permission: byMember,
      run: grantOperator,
    }),
    builtIn('revokeOperator(address user) returns (int256)', {
      administers: BY_VOTE,
      permission: byMember,
      run: revokeOperator,
    }),
    builtIn('listOperators() view returns (string json)', {
      run({ tables }) {
        const candidates = accessTable(tables).select(catalogue)
        return describeGrants(
          candidates.filter((row) => operatorGrants(tables, fieldOf(row, 'address')) === 2),
        )
      },
    }),
    builtIn('freezeAccount(address account) returns (int256)', {
      administers: BY_VOTE,
      permission: byMember,
      run: freezeAccount,
    }),
    builtIn('unfreezeAccount(address account) returns (int256)', {
      administers: BY_VOTE,
      permission: byMember,
      run: unfreezeAccount,
    }),
    builtIn('getAccountStatus(address account) view returns (string)', { run: statusText }),
  ],
}
