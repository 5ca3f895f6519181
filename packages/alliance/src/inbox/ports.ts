/**
 * What the inbox needs from the chains of its node, and the form in which its sources deliver items.
 * @module
 */
import type { ExtensionProposal } from '@bcos-ts/protocol'
import type { ExtensionsProposed } from '../log/content.ts'
import type { InboxItem, InboxOutcome, VoteCount } from './item.ts'

/** The inbox lists this many proposals of one member and one source, so that nobody buries those of others. */
export const ITEMS_PER_MEMBER = 20

/** A call of a native contract. Both are hexadecimal digits. */
export interface VoteCall {
  readonly group: number
  readonly to: string
  readonly data: string
}

/** A call for which the member that has proposed it still has a vote on the chain. */
export interface OpenVote {
  /** Hash of the transaction that has proposed it. */
  readonly transaction: string
  readonly by: string
  readonly voters: readonly string[]
  readonly votesNeeded: number
  /** Such as `SystemConfig.setValueByKey`. */
  readonly function: string
  /** All arguments by name, as texts that are safe to show. */
  readonly values: Readonly<Record<string, string>>
  /** Sends the same call with the account of the organisation. Throws `ALLIANCE_REFUSED` if the vote is no longer open. */
  readonly approve: () => Promise<InboxOutcome>
}

/** What waits on the chain of one group. */
export interface OpenVotes {
  readonly votes: readonly OpenVote[]
  /** Ids of the members that may have further ones. */
  readonly moreFrom: readonly string[]
  /** Whether all blocks have been read. */
  readonly isComplete: boolean
}

/** The votes on the chains of closed groups. */
export interface ChainVotes {
  /** Those that this organisation has neither joined nor declined. */
  open(group: number, isDeclined: (transaction: string) => boolean): Promise<OpenVotes>
  /** A transaction of the organisation's own account, if the call is a vote and the account has none. */
  sign(call: VoteCall & { readonly account: string }): Promise<string | undefined>
  /** `undefined` unless the call is a vote in a closed group. */
  count(call: VoteCall): Promise<VoteCount | undefined>
}

/** Proposals for a group that are approved together. */
export type ExtensionBundle = Pick<ExtensionsProposed, 'group' | 'genesis'> & {
  readonly proposals: readonly ExtensionProposal[]
}

/** Switches extensions on. */
export interface ExtensionSwitch {
  /** The ids of the nodes that must sign; none while the bundle cannot be switched on, and `undefined` once it is on or has lapsed. */
  signersOf(bundle: ExtensionBundle): Promise<readonly string[] | undefined>
  /** One signature of the own node for each proposal. */
  sign(bundle: ExtensionBundle): Promise<readonly string[]>
  /** Sends the proposals in their order. `signatures` has one list for each node. */
  send(bundle: ExtensionBundle, signatures: readonly (readonly string[])[]): Promise<void>
}

/** What an inbox remembers between the starts of its agent. */
export interface InboxMemory {
  /** Makes ids unpredictable, so that no member can prepare two proposals with the same short id. */
  readonly salt: string
  readonly declined: readonly string[]
}

/** The parts of an inbox beyond the log. */
export interface InboxParts {
  /** Of the own node. */
  readonly nodeId: string
  readonly votes: ChainVotes
  readonly extensions: ExtensionSwitch
  readonly memory: { load(): InboxMemory | undefined; save(memory: InboxMemory): void }
}

/** An item as its source knows it. */
export interface Pending extends Omit<InboxItem, 'id' | 'text'> {
  /** Names everything that an approval would agree to. The id is its hash. */
  readonly key: string
  /** Whether this organisation has voted on it. */
  readonly isAnswered?: boolean
  /** It can wait for long, and must not get the answer that a script has for another item. */
  readonly isLast?: boolean
  /** An item of the log resolves with nothing, because the log then shows the outcome. */
  readonly approve: (words: string) => Promise<InboxOutcome | void>
  /** Absent when declining only hides the item from this organisation. */
  readonly decline?: (() => Promise<void>) | undefined
}
