/**
 * The words of the bank test: who takes part, which features are on, and what a step can be. A plan is plain JSON.
 * @module
 */
import type { SuiteName } from '@bcos-ts/crypto'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
import type { ApprovalAction } from './approval-plan.ts'
import type { DocumentAction } from './document-plan.ts'
import type { KeyAction } from './key-plan.ts'

/** They form the committee, or run the sealers of a closed group. */
export const MEMBERS = ['member0', 'member1', 'member2', 'member3'] as const
/** `bank` deploys and issues. `relay` is the relay that the channel names. */
export const ACCOUNTS = ['alice', 'bob', 'relay', 'bank', ...MEMBERS] as const
/** All three run the code of `Puppet`. */
export const PUPPETS = ['puppet', 'proxy', 'clone'] as const
export const PARTIES = [...ACCOUNTS, ...PUPPETS] as const

export type AccountName = (typeof ACCOUNTS)[number]
export type Party = (typeof PARTIES)[number]
export type PublicAsset = 'token' | 'bridged' | 'coin' | 'wrapped'
export const HIDDEN_ASSETS = ['hidden', 'backed', 'bond'] as const
export type Asset = PublicAsset | (typeof HIDDEN_ASSETS)[number]
export type GroupId = 1 | 2
export const GROUP_IDS: readonly GroupId[] = [1, 2]
export const otherGroup = (id: GroupId): GroupId => (id === 1 ? 2 : 1)

export interface GroupFeatures {
  readonly consensus: ConsensusType
  /** All have a committee. In a restricted group only `bank` deploys. */
  readonly access: 'open' | 'restricted' | 'closed'
  /** Extensions of the genesis. A step can switch the others on. */
  readonly hasEthereum: boolean
  readonly hasHidden: boolean
  readonly hasDocuments?: boolean
  readonly tableOwners?: 'table_owners' | 'safe_rules'
  /** With the extension `hidden_settlement`: what its vault keeps. */
  readonly settles?: 'token' | 'coin'
  /** Whether it has the holders of `key-plan.ts`. */
  readonly hasKeys?: boolean
  /** Its genesis lacks this extension. With `never`, the model expects the safe outcomes all the same. */
  readonly ownership?: 'later' | 'never'
  readonly gasPrice: number
  /** Otherwise a new node executes all blocks. */
  readonly hasSnapshots: boolean
}

export interface Features {
  readonly suite: SuiteName
  /** One node, or enough of them to bear a cheating sealer. Both groups run on the same nodes. */
  readonly isSingle: boolean
  readonly groups: Readonly<Record<GroupId, GroupFeatures>>
  readonly hasBridge: boolean
  /** Sealers accept undone writes, as C++ sealers do. */
  readonly isLenient: boolean
  /** The genesis is from before `direct_calls`, so only the policy of the sealers protects its rights. */
  readonly isOlder?: boolean
  /** Three sealers of rPBFT work at a time, not four. Rotations then replace the majority, and no sealer may fail. */
  readonly hasSmallEpochs?: boolean
  /** A further line of `[tx_execute]`. No seed has one. */
  readonly setting?: string
  /** The first node archives its older blocks, so that audits, evidence and other nodes get them from there. */
  readonly isArchiving?: boolean
  /** How the first node runs. */
  readonly first: 'plain' | 'lanes' | 'own thread' | 'encrypted' | 'postgres' | 'mysql'
  /** The group whose token the subscriber follows, and how. */
  readonly subscriber: { readonly group: GroupId; readonly transport: 'polling' | 'websocket' }
}

export type Right = 'committee' | 'operator' | 'minter' | 'price' | 'setting'

/** What an account or a generated contract asks of a contract. */
export type Call =
  | {
      readonly do: 'pay'
      readonly asset: PublicAsset
      readonly to: Party
      readonly amount: number
    }
  | { readonly do: 'cross' | 'mint'; readonly to: Party; readonly amount: number }
  | { readonly do: 'wrap' | 'unwrap' | 'burn' | 'insert'; readonly amount: number }
  /** `value` is the account, or the number of a price or a setting. */
  | { readonly do: 'grant' | 'revoke'; readonly right: Right; readonly value: Party | number }
  | { readonly do: 'message' | 'visit'; readonly to: Party }
  /** With the messages or answers that are pending when the step begins. */
  | { readonly do: 'deliver' | 'skip' | 'acknowledge' | 'skipAnswer' }
  | { readonly do: 'run' | 'setHook'; readonly on: Party; readonly program: readonly Operation[] }

export type Operation =
  | { readonly op: 'call' | 'delegatecall' | 'staticcall'; readonly call: Call }
  /** A contract that destroys itself at once, and leaves its coins to `to`. */
  | { readonly op: 'create'; readonly to: Party; readonly amount: number }
  | { readonly op: 'revert' | 'outOfGas' | 'tooMuchWork' }
  | { readonly op: 'write'; readonly slots: number }

/** What the node of a client does with a transaction: it keeps it in every case. */
export type Answer = 'true' | 'lost' | 'refusal'
export type Cheat = 'omit' | 'displace' | 'repeat' | 'abandon'
export type NodeAction = 'restart' | 'backup' | 'restore' | 'join' | 'standby'
/** `exchange` moves a seat between a first node and its standby. `newKey` replaces the key of the standby while it seals. */
export type SeatAction = 'exchange' | 'newKey' | 'newAccount' | 'witness'
/** `grant` is the vote that puts the direct caller on the access list of the table. */
export interface TableAction {
  readonly kind: 'table'
  readonly act: 'create' | 'insert' | 'grant' | 'claimValue'
  readonly table: string
  readonly by: AccountName
  /** The contract that makes the call. */
  readonly through?: Party
  readonly isDelegated?: boolean
}
/**
 * A step of the service of `bank`. `order` pays, and `repeat` sends the requests of the latest orders again. `restore` brings back
 * the journal of the last `backup`, or none. These two and `restart` also concern the service of `bob`.
 */
export interface ServiceAction {
  readonly kind: 'service'
  readonly act:
    | 'order'
    | 'repeat'
    | 'restart'
    | 'backup'
    | 'restore'
    | 'list'
    | 'shortList'
    | 'changedList'
    | 'newAuditor'
    | 'frozenIssuer'
  /** The command that pays the same debts while the list is being paid. */
  readonly rival?: 'former' | 'renamed' | 'renumbered' | 'urgent'
  readonly isHidden?: boolean
  /** The step ends when the transaction has left the service, and not with its receipt. */
  readonly isInterrupted?: boolean
  readonly answer?: Answer | 'held'
  readonly cheat?: Cheat
}
/** A step with the third chain. The bank sends tokens to it, or receives them. */
export interface PartnerAction {
  readonly kind: 'partner'
  readonly act:
    | 'send'
    | 'receive'
    | 'relay'
    | 'backup'
    | 'restore'
    | 'halt'
    | 'resume'
    | 'expire'
    | 'sealers'
    | 'repair'
  readonly amount?: number
  /** The deadline of the transfer has passed. */
  readonly isLate?: boolean
}
interface Claim {
  /** The content of its invoice. */
  readonly text: string
  /** It names the document of the claim before it. Otherwise the creditor sends a new document. */
  readonly isSameDocument?: boolean
  /** The service of the debtor has lost its journal since the claim before it. */
  readonly isAfterRestore?: boolean
}

/** A creditor claims invoices, and asks the debtor to confirm each claim. */
export interface InvoiceAction {
  readonly kind: 'invoices'
  readonly claims: readonly Claim[]
}
/** The member of an evidence file that a forger takes from another one. */
export type Forgery = 'anchors' | 'later' | 'changes' | 'receipt' | 'abandoned'

/** A step of hidden settlement. Those of one `story` concern the same offer. */
export interface Deal {
  readonly act:
    | 'deposit'
    | 'withdraw'
    | 'collect'
    | 'pay'
    | 'offer'
    | 'offerSwap'
    | 'take'
    | 'takeForLess'
    | 'release'
    | 'replaceKey'
    | 'replaceAuditor'
    | 'loseKey'
    | 'recover'
    | 'disclose'
  readonly by: 'alice' | 'bob'
  readonly story: number
  readonly amount: number
  readonly isShort?: boolean
  readonly through?: Party
  /** A cheating client changes an argument after the proof is made. The number selects the argument and its bit. */
  readonly changes?: number
}

/** `which` and `other` choose among what has happened so far, counted from the latest. */
export type Action =
  /** All senders at the same time. */
  | {
      readonly kind: 'send'
      readonly by: readonly AccountName[]
      readonly call: Call
      readonly via: 'sdk' | 'wallet'
      readonly answer?: Answer
    }
  /** Clients do with their open orders what the guide on unknown outcomes says. */
  | { readonly kind: 'retry' | 'relay' | 'failListener' | 'restartSubscriber' }
  | { readonly kind: 'delegate'; readonly by: AccountName; readonly isOn: boolean }
  | {
      readonly kind: 'payHidden'
      readonly by: 'alice' | 'bob'
      readonly amount: number
      /** The number of concurrent payments of this amount, which form a chain. */
      readonly links?: number
      readonly through?: Party
      /** As in a {@link Deal}. */
      readonly changes?: number
    }
  | ({ readonly kind: 'deal' } & Deal)
  | DocumentAction
  | KeyAction
  | TableAction
  | ServiceAction
  | ApprovalAction
  | InvoiceAction
  | PartnerAction
  /** An administrator asks the agent of its member for a signature that would give it the money of the member. */
  | { readonly kind: 'agentVote' }
  /** A closed group adopts `safe_rules_2`, and its members take days to vote. */
  | { readonly kind: 'timedVotes' }
  /** An open group adopts the safe rules, and its sealers replace a stolen key of its committee. */
  | { readonly kind: 'governors' }
  | { readonly kind: 'flood'; readonly count: number }
  /** An honest user sends as much as the limits allow, and with a wallet also more. */
  | { readonly kind: 'heavy' }
  | { readonly kind: 'replay'; readonly which: number }
  | {
      readonly kind: 'switchOn'
      readonly extension:
        | 'ethereum'
        | 'hidden_transfers'
        | 'ownership'
        | 'safe_rules'
        | 'safe_rules_2'
      readonly chainId: number
    }
  | { readonly kind: 'cheat'; readonly cheat: Cheat }
  | { readonly kind: 'node'; readonly action: NodeAction; readonly node: number }
  | { readonly kind: 'seat'; readonly action: SeatAction }
  | { readonly kind: 'audit'; readonly node: number }
  | {
      readonly kind: 'prove'
      readonly which: number
      readonly forgery?: Forgery
      readonly other: number
    }

export type Step = Action & { readonly group: GroupId; readonly isAfterPause?: boolean }

export interface Plan {
  readonly seed: number
  readonly features: Features
  readonly steps: readonly Step[]
}

/** A value of a plan as one line, such as `{kind: send, by: [alice], …}`. */
export const describe = (value: unknown): string =>
  JSON.stringify(value).replaceAll('"', '').replaceAll(/[,:]/g, '$& ')
