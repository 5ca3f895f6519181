/**
 * The interfaces through which the inbox reads the groups' chains, and the form in which its sources deliver items.
 * @module
 */
import type { ExtensionProposal } from '@bcos-ts/protocol/internal'
import type { ExtensionsProposed } from '../log/content.ts'
import type { InboxItem, InboxOutcome, VoteCount } from './item.ts'

/** The most proposals of one member that the inbox lists from one source, so that no member can flood it. */
export const ITEMS_PER_MEMBER = 20

/** A call of a native contract in a group. `to` and `data` are hexadecimal strings. */
export interface VoteCall {
  readonly group: number
  readonly to: string
  readonly data: string
}

/** A contract call that a member has proposed in a closed group, and that is still collecting votes. */
export interface OpenVote {
  /** The hash of the transaction that proposed the call. */
  readonly transaction: string
  readonly by: string
  readonly voters: readonly string[]
  readonly votesNeeded: number
  /** The name of the called function, such as `SystemConfig.setValueByKey`. */
  readonly function: string
  /** All arguments by name, as texts that are safe to show. */
  readonly values: Readonly<Record<string, string>>
  /** Votes for the call by sending it from the organisation's account. Throws `ALLIANCE_REFUSED` if the vote has ended. */
  readonly approve: () => Promise<InboxOutcome>
}

/** The pending votes on the chain of one group. */
export interface OpenVotes {
  readonly votes: readonly OpenVote[]
  /** The ids of the members that may have more proposals than are listed. */
  readonly moreFrom: readonly string[]
  /** Whether all blocks have been scanned. If not, `votes` may be incomplete. */
  readonly isComplete: boolean
}

/** The votes on the chains of closed groups. */
export interface ChainVotes {
  /** Lists a group's pending votes that this organisation has neither voted for nor declined. */
  open(group: number, isDeclined: (transaction: string) => boolean): Promise<OpenVotes>
  /**
   * Signs the call with the organisation's own account, if it is a vote and `account` may not vote. Otherwise resolves
   * with `undefined`.
   */
  sign(call: VoteCall & { readonly account: string }): Promise<string | undefined>
  /** Counts the votes for a call. Resolves with `undefined` unless the call is a vote in a closed group. */
  count(call: VoteCall): Promise<VoteCount | undefined>
}

/** Several proposed extensions for one group, which are approved together. */
export type ExtensionBundle = Pick<ExtensionsProposed, 'group' | 'genesis'> & {
  readonly proposals: readonly ExtensionProposal[]
}

/** The chain operations that switch extensions on in a group. */
export interface ExtensionSwitch {
  /**
   * The ids of the nodes that must sign the bundle. Empty while it cannot be switched on, and `undefined` once it is in
   * effect or has expired.
   */
  signersOf(bundle: ExtensionBundle): Promise<readonly string[] | undefined>
  /** Signs each proposal of the bundle with this node's key. */
  sign(bundle: ExtensionBundle): Promise<readonly string[]>
  /**
   * Sends the proposals to the chain in order. `signatures` has one list for each node, with one signature for each
   * proposal.
   */
  send(bundle: ExtensionBundle, signatures: readonly (readonly string[])[]): Promise<void>
}

/** The state that an inbox saves across restarts of its agent. */
export interface InboxMemory {
  /** A random salt for the items' ids, so that no member can craft two proposals with the same short id. */
  readonly salt: string
  readonly declined: readonly string[]
}

/** What an inbox needs besides the alliance log: access to the groups' chains, and a store for its state. */
export interface InboxParts {
  /** The id of the node beside which the agent runs. */
  readonly nodeId: string
  readonly votes: ChainVotes
  readonly extensions: ExtensionSwitch
  readonly memory: { load(): InboxMemory | undefined; save(memory: InboxMemory): void }
}

/** An inbox item in its internal form, with the functions that approve or decline it. */
export interface Pending extends Omit<InboxItem, 'id' | 'text'> {
  /** A string that captures everything to which an approval would agree. The item's id is a salted hash of it. */
  readonly key: string
  /** Whether this organisation has already voted on this item. */
  readonly isAnswered?: boolean
  /**
   * Whether to list the item last. It may stay for a long time, and must not receive the answer that a script meant for
   * another item.
   */
  readonly isLast?: boolean
  /**
   * Approves the item. For an item of the alliance log, it resolves with nothing, and the outcome is read from the log.
   */
  readonly approve: (words: string) => Promise<InboxOutcome | void>
  /** Declines the item. Absent if declining only hides the item from this organisation. */
  readonly decline?: (() => Promise<void>) | undefined
}
