/**
 * What an agent needs from its surroundings.
 * @module
 */
import type { AccountRight, ClosedGroup } from '@bcos-ts/protocol'
import type { Holding } from '../control/control.ts'
import { RefusedError } from '../errors.ts'
import type { ActualRoles, GroupPlan, NetworkPlan, RoleStep } from '../log/plan.ts'
import type { LogEntry } from '../log/statement.ts'
import type { RuleStep } from '../log/steps.ts'

/** The log of an alliance: on the chain, or as a member shows it to a candidate. */
export interface StatementLog {
  /** Entries from an index on, at least one if there are any. */
  read(from: number): Promise<readonly LogEntry[]>
  /** Resolves when the statement is in the log. */
  post(statement: Uint8Array): Promise<void>
  /** Throws `ALLIANCE_UNTRUSTED` when the log is kept by another contract than the known one. */
  verify?(): Promise<void>
  /** The number of the block with this time; `undefined` if the node does not have it. */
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

/** Where accounts are registered: in a closed group, or as operators of 2.x. */
export interface AccountPlace {
  readonly group: number
  readonly isClosed: boolean
}

/** What the chain of a group with the extension `ownership` knows about an account. Addresses have no `0x`. */
export interface AccountOwner {
  readonly owner: string | undefined
  readonly isRetired: boolean
  readonly successor: string | undefined
  /** The members that give it a right, the earliest first. */
  readonly registrars: readonly string[]
}

/** The contracts that protect groups. Transactions are signed with the key of the organisation. */
export interface GroupRules {
  /** Sends nothing that would change nothing. Throws when the chain refuses the step. */
  send(group: number, step: RuleStep): Promise<void>
  /** The consent of the node to close a running group with these members, as hexadecimal digits. */
  signClosing(group: number, closed: ClosedGroup): Promise<string>
  setAccounts(place: AccountPlace, accounts: readonly string[], right: AccountRight): Promise<void>
  /** Whether any member has given this account a right, or has taken it away. */
  knows(place: AccountPlace, account: string): Promise<boolean>
  /** The accounts of the organisation in a closed group. */
  accountsOf(group: number): Promise<ReadonlyMap<string, AccountRight>>
  /** All accounts that a member has ever registered in a closed group, from an index on. The list only grows. */
  registeredBy?(group: number, member: string, from: number): Promise<readonly string[]>
  /** The members that have ever registered an account in a closed group, the earliest first. */
  registrarsOf?(group: number, account: string): Promise<readonly string[]>
  /** `undefined` in a group without the extension `ownership`. */
  ownerOf?(group: number, account: string): Promise<AccountOwner | undefined>
  /** The owner retires an account, and may name its successor. For an account without an owner, this is a vote. */
  retire?(group: number, account: string, successor?: string): Promise<void>
  /** Votes to end the retirement and the ownership of an account. */
  release?(group: number, account: string): Promise<void>
}

/** The node of the organisation: its files, and its groups. */
export interface NodeHost {
  /** Creates the contract with the log on the first group. Resolves with its address. */
  createLog(): Promise<string>
  openLog(address: string): StatementLog
  /** The genesis file of the first group; `undefined` before the organisation has joined. */
  genesis(): Promise<string | undefined>
  /** Starts the first group with this genesis file. */
  startLedger(genesis: string): Promise<void>
  /** Authorities, peers and allowed nodes. Does nothing when they are in use already. */
  applyNetwork(plan: NetworkPlan): Promise<void>
  /** Starts groups, and stops those in which the organisation no longer takes part. */
  applyGroups(wanted: readonly GroupPlan[], ended: readonly number[]): Promise<void>
  /** The Ethereum chain ids of the running groups. */
  chainIds?(): Promise<readonly { readonly group: number; readonly chainId: number }[]>
  /** `undefined` while the node does not take part in the group. */
  rolesOf(group: number): Promise<ActualRoles | undefined>
  /** What the index of a group says that an account has. Throws without an index. */
  holdingsOf?(group: number, account: string): Promise<readonly Pick<Holding, 'token' | 'amount'>[]>
  /** The names of the hidden assets in which an account is open. */
  hiddenAssetsOf?(group: number, account: string): Promise<readonly string[]>
  changeRole(group: number, step: RoleStep): Promise<void>
  /** Creates the key for the next node of the organisation, unless it exists. Resolves with the node id. */
  prepareNode(): Promise<string>
  /** Restarts the node with the prepared key and a new certificate. Can be repeated after a failure. */
  replaceNode(): Promise<void>
  /** An organisation without rules can take part only in open groups. */
  readonly rules?: GroupRules
}

/** Throws `ALLIANCE_REFUSED`. */
export function rulesOf({ rules }: NodeHost): GroupRules {
  if (rules === undefined) throw new RefusedError('the host of this agent has no rules for groups')
  return rules
}

/** What an agent must remember between its starts. */
export interface AgentMemory {
  /** Address of the contract with the log. */
  readonly log?: string
  /** Own request to be admitted, as hexadecimal digits. */
  readonly ask?: string
  /** `true` when the node has joined the ledger, `false` after the membership has ended. */
  readonly isMember?: boolean
  /** Id of the own node once its chain has shown its revocation, until the next node runs. */
  readonly revokedNode?: string | undefined
  /** Id of the announced node, until it runs. */
  readonly nextNode?: string | undefined
  /** Whether the old node is no longer needed, and may have been stopped. */
  readonly isRestarting?: boolean | undefined
  /** After a recovery: the entries that its node must have before the agent acts. */
  readonly entriesMin?: number
}

/** Stores what an agent remembers. */
export interface MemoryStore {
  load(): AgentMemory
  /** Durable when the call returns. */
  save(memory: AgentMemory): void
}
