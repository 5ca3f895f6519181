/**
 * Finds the grants that take rights from other accounts, or that a mistyped address makes permanent.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import {
  ContractLifeCycle,
  Governance,
  type NativeUser,
  Permission,
  type PermissionKind,
  Tables,
} from '@bcos-ts/sdk'
import { hasTableOwners } from '@bcos-ts/sdk/internal'
import { nothingIf } from './owner-key.ts'
import type { Session } from './session.ts'

/** Blocks that are searched for a transaction of an account if the index has none. Such an account has no other trace in the state. */
const RECENT_BLOCKS = 500

const isSame = (a: string, b: string): boolean =>
  bareHex(a).toLowerCase() === bareHex(b).toLowerCase()

/** Whether the address is that of a key of this console, of a contract, or of an account that has used the chain. */
async function isKnown(session: Session, user: NativeUser, address: string): Promise<boolean> {
  const { client, account } = user
  const own = [account.address, ...(await (await session.accounts()).addresses())]
  if (own.some((one) => isSame(one, address))) return true
  // A group before 2.3 lacks this contract.
  const status = await new ContractLifeCycle(user)
    .getStatus(address)
    .catch(nothingIf('SDK_CALL_FAILED'))
  if (status !== undefined && status.state !== 'nonexistent') return true
  const sent = await client.index
    .transactions({ sender: address, limit: 1 })
    .catch(nothingIf('SDK_RPC_ERROR'))
  if (sent !== undefined && sent.items.length > 0) return true
  const height = await client.getBlockNumber()
  for (let number = height; number > Math.max(0, height - RECENT_BLOCKS); number--) {
    const block = await client.getFullBlock(number).catch(nothingIf('SDK_RPC_ERROR'))
    if (block?.transactions.some(({ from }) => isSame(from, address))) return true
  }
  return false
}

const unknown = (address: string): string =>
  `${address} may be mistyped: it is no contract and no key of this console, and has sent nothing in the last ${RECENT_BLOCKS} blocks`

/** The warning before a table gets an owner that may be mistyped. */
export async function riskOfAssigning(
  session: Session,
  user: NativeUser,
  { table, owner }: { readonly table: string; readonly owner: string },
): Promise<string | undefined> {
  if (await isKnown(session, user, owner)) return undefined
  return `${unknown(owner)}. It would own ${table} for good, and the present writers would be refused`
}

/** The warning before the first account that grants permissions is another than the signer. */
export async function riskOfFounding(
  session: Session,
  user: NativeUser,
  account: string,
): Promise<string | undefined> {
  const signer = `0x${user.account.address}`
  if (isSame(signer, account)) return undefined
  if ((await new Permission(user).list('permission')).length > 0) return undefined
  const owner = await user.client.getOwner()
  if (owner === signer)
    return `${account} alone would administer the group, and the owner would lose all its rights for good. To keep them, type first: grantCommitteeMember ${owner}`
  // The chain refuses a signer that is not the owner.
  if (owner !== undefined || (await isKnown(session, user, account))) return undefined
  return `${unknown(account)}. It alone would administer the group, and nobody else could undo that`
}

/** The warning before a committee gets a member that may be mistyped, and without which it can decide no vote. */
export async function riskOfMember(
  session: Session,
  user: NativeUser,
  account: string,
): Promise<string | undefined> {
  const governance = new Governance(user)
  const members = (await governance.listCommitteeMembers()).map(({ address }) => address)
  if (!members.includes(`0x${user.account.address}`)) return undefined
  if (members.some((member) => isSame(member, account))) return undefined
  let weight = 0
  for (const member of members) weight += (await governance.queryCommitteeMemberWeight(member)) ?? 0
  // A new member has the weight 1.
  if (100 * weight > (await governance.queryThreshold()) * (weight + 1)) return undefined
  if (await isKnown(session, user, account)) return undefined
  return `${unknown(account)}. The committee could decide no further vote without it, not even its removal`
}

/** The warning before a grant for a missing table, whose later creator would not be on the list. A name with a colon is that of no table, but of admitted code or of a name of CNS. */
export async function riskOfEarlyGrant(
  { client, account }: NativeUser,
  table: string,
): Promise<string | undefined> {
  if (
    table.includes(':') ||
    !(await hasTableOwners(client)) ||
    (await new Tables(client, account).desc(table)) !== undefined
  )
    return undefined
  return `there is no table ${table}. Another account or contract that creates it later could not write it`
}

const OPEN_TO_ALL: Partial<Record<PermissionKind, readonly [action: string, right: string]>> = {
  deployAndCreate: ['deploy contracts and create tables', 'DeployAndCreateManager'],
  cns: ['register new names', 'CNSManager'],
}

/** Asks on a terminal before a first grant ends a right of all accounts. A script goes on, because a revocation undoes it. */
export async function confirmFirstGrant(
  session: Session,
  user: NativeUser,
  kinds: readonly PermissionKind[],
): Promise<boolean> {
  const warnings: string[] = []
  for (const kind of kinds) {
    const [action, right] = OPEN_TO_ALL[kind] ?? []
    if (action === undefined || (await new Permission(user).list(kind)).length > 0) continue
    warnings.push(`While list${right} shows an account, the others cannot ${action}.`)
  }
  return warnings.length === 0 || session.confirm(warnings.join(' '), true)
}
