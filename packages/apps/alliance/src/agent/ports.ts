/**
 * The interfaces through which an agent reaches the alliance log, its node, and its saved state.
 * @module
 */
import type { AccountRight, ClosedGroup } from '@bcos-ts/protocol/internal'
import type { Holding } from '../control/control.ts'
import { RefusedError } from '../errors.ts'
import type { ActualRoles, GroupPlan, NetworkPlan, RoleStep } from '../log/plan.ts'
import type { LogEntry } from '../log/statement.ts'
import type { RuleStep } from '../log/steps.ts'

/** Access to the alliance log: through the organisation's own node or, for a candidate, through another member. */
export interface StatementLog {
  /** Reads a page of entries, starting at index `from`. The result is empty only at the end of the log. */
  read(from: number): Promise<readonly LogEntry[]>
  /** Appends a signed statement, and resolves when it is in the log. */
  post(statement: Uint8Array): Promise<void>
  /** Throws `ALLIANCE_UNTRUSTED` unless the contract that stores the log has the expected code. */
  verify?(): Promise<void>
  /** Finds the number of the block with this timestamp. Resolves with `undefined` if the node does not have it. */
  blockAt?(timeMs: number): Promise<number | undefined>
}

export async function readAll(log: StatementLog): Promise<readonly LogEntry[]> {
  const all: LogEntry[] = []
  for (;;) {
    const page = await log.read(all.length)
    if (page.length === 0) return all
    all.push(...page)
  }
}

/**
 * The group in which accounts get a right. A closed group registers them. Any other makes them operators under the
 * permissions of FISCO BCOS 2.x.
 */
export interface AccountPlace {
  readonly group: number
  readonly isClosed: boolean
}

/** What the chain of a group with the extension `ownership` knows about an account. Addresses have no `0x`. */
export interface AccountOwner {
  readonly owner: string | undefined
  readonly isRetired: boolean
  readonly successor: string | undefined
  /** The ids of the members that currently give the account a right, earliest first. */
  readonly registrars: readonly string[]
}

/** Calls to the native contracts that govern a group. Transactions are signed with the organisation's root key. */
export interface GroupRules {
  /** Sends the transaction for one step, unless it would change nothing. Throws if the chain rejects it. */
  send(group: number, step: RuleStep): Promise<void>
  /** Returns the node's signature, as hexadecimal digits, that agrees to close a running group with these members. */
  signClosing(group: number, closed: ClosedGroup): Promise<string>
  setAccounts(place: AccountPlace, accounts: readonly string[], right: AccountRight): Promise<void>
  /** Whether any member has given this account a right, or has taken it away. */
  knows(place: AccountPlace, account: string): Promise<boolean>
  /** The accounts that the organisation has registered in a closed group, each with its right. */
  accountsOf(group: number): Promise<ReadonlyMap<string, AccountRight>>
  /**
   * The accounts that `member` has ever registered in a closed group, starting at index `from`. The list is
   * append-only.
   */
  registeredBy?(group: number, member: string, from: number): Promise<readonly string[]>
  /** The members that have ever registered an account in a closed group, the earliest first. */
  registrarsOf?(group: number, account: string): Promise<readonly string[]>
  /**
   * Reads the owner and retirement of an account. Resolves with `undefined` if the group lacks the extension
   * `ownership`.
   */
  ownerOf?(group: number, account: string): Promise<AccountOwner | undefined>
  /**
   * Retires an account that the organisation owns, and optionally names its successor. For an account without an owner,
   * this casts a vote to retire it.
   */
  retire?(group: number, account: string, successor?: string): Promise<void>
  /** Votes to release an account, which ends both its retirement and its ownership. */
  release?(group: number, account: string): Promise<void>
}

/** The agent's access to the organisation's node: its configuration files and its groups. */
export interface NodeHost {
  /** Deploys the contract that stores the alliance log in group 1. Resolves with its address. */
  createLog(): Promise<string>
  openLog(address: string): StatementLog
  /** The text of group 1's genesis file, or `undefined` before the organisation has joined. */
  genesis(): Promise<string | undefined>
  /** Starts group 1, which holds the alliance log, with this genesis file. */
  startLedger(genesis: string): Promise<void>
  /** Sets the node's trusted certificate authorities, peers and allowed nodes. Does nothing if they are unchanged. */
  applyNetwork(plan: NetworkPlan): Promise<void>
  /** Starts the `wanted` groups, and stops the `ended` ones, in which this node no longer takes part. */
  applyGroups(wanted: readonly GroupPlan[], ended: readonly number[]): Promise<void>
  /** The Ethereum chain ids of the running groups. */
  chainIds?(): Promise<readonly { readonly group: number; readonly chainId: number }[]>
  /**
   * Reads the roles in a group from its chain. Resolves with `undefined` while the node does not take part in the
   * group.
   */
  rolesOf(group: number): Promise<ActualRoles | undefined>
  /** Reads an account's token balances from the group's index. Throws if the group has no index. */
  holdingsOf?(group: number, account: string): Promise<readonly Pick<Holding, 'token' | 'amount'>[]>
  /** The names of the hidden (encrypted) assets in which an account has been opened. */
  hiddenAssetsOf?(group: number, account: string): Promise<readonly string[]>
  changeRole(group: number, step: RoleStep): Promise<void>
  /** Creates the key for the node's replacement, unless it exists already. Resolves with the new node id. */
  prepareNode(): Promise<string>
  /** Restarts the node with the key from `prepareNode` and a new certificate. Safe to retry after a failure. */
  replaceNode(): Promise<void>
  /** Access to the contracts that govern groups. Without it, the organisation can take part only in open groups. */
  readonly rules?: GroupRules
}

/** Returns the host's access to the governance contracts. Throws `ALLIANCE_REFUSED` if it has none. */
export function rulesOf({ rules }: NodeHost): GroupRules {
  if (rules === undefined) throw new RefusedError('the host of this agent has no rules for groups')
  return rules
}

/** The state that an agent saves across restarts. */
export interface AgentMemory {
  /** The address of the contract that stores the alliance log. */
  readonly log?: string
  /** The organisation's signed request to join, as hexadecimal digits. */
  readonly ask?: string
  /** `true` once the node has joined group 1, and `false` after the membership has ended. */
  readonly isMember?: boolean
  /** The id of the organisation's node, from when its own chain shows it as revoked until its replacement runs. */
  readonly revokedNode?: string | undefined
  /** The id of the replacement node, from its announcement until it runs. */
  readonly nextNode?: string | undefined
  /** Whether the switch to the replacement node has begun, so that the old node may already be stopped. */
  readonly isRestarting?: boolean | undefined
  /** Set by a recovery: the number of log entries that the node must have before the agent may act. */
  readonly entriesMin?: number
}

/** Persists an agent's {@link AgentMemory}. */
export interface MemoryStore {
  load(): AgentMemory
  /** Saves the state. It is durable when the call returns. */
  save(memory: AgentMemory): void
}
