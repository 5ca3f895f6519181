/**
 * Queries of the index of a group. Filters and results are JSON: addresses, hashes and bytes are `0x` text in lower
 * case, and amounts are decimal text.
 * @module
 */
import type { AbiItem } from '../abi/contract.ts'
import type { Outcome } from '../outcome.ts'

/** Selects a page of a list. */
export interface PageFilter {
  /** 1 to 1,000. @default 50 */
  readonly limit?: number | undefined
  /** `next` of the previous page. */
  readonly cursor?: string | undefined
  /** @default 'newest' */
  readonly order?: 'newest' | 'oldest' | undefined
}

/** Selects blocks. Both ends are included. */
export interface PeriodFilter extends PageFilter {
  readonly fromBlock?: number | undefined
  readonly toBlock?: number | undefined
  /** Time of the block, ms since 1970. */
  readonly fromTime?: number | undefined
  readonly toTime?: number | undefined
}

/**
 * Part of a list. A search that takes long ends early, so a page can be short or empty although more follows. The list
 * is complete when `next` is `null`.
 */
export interface IndexPage<T> {
  readonly items: readonly T[]
  readonly next: string | null
  /** The last block that was searched. */
  readonly indexedBlock: number
  /** Present when the answer may lack something in the requested period. Collect those of all pages. */
  readonly gaps?: readonly IndexGap[]
}

/** Something that an answer may lack. Both blocks are included. */
export interface IndexGap {
  /**
   * `undone`, `calls`, `rows`, `deposits`, `negative-balance`, `fees`, `hidden-amounts`, `undecoded` or `behind`.
   * Later releases can add kinds. docs/protocol/index.md explains each.
   */
  readonly kind: string
  readonly fromBlock: number
  readonly toBlock: number
  /** Present when only this transaction is concerned. */
  readonly transactionHash?: string
  /** What is lacking, and the remedy, in English. */
  readonly reason: string
}

/** One address, or any of several. */
export type AnyAddress = string | readonly string[]

/** All conditions must hold. */
export interface TransactionFilter extends PeriodFilter {
  readonly sender?: AnyAddress | undefined
  /** The called or the created contract. */
  readonly contract?: AnyAddress | undefined
  /** The sender or the contract. */
  readonly address?: AnyAddress | undefined
  /** Name, signature or selector of a function. */
  readonly method?: string | undefined
  readonly outcome?: Outcome | undefined
  /** Its hash. */
  readonly transaction?: string | undefined
}

/** Where something happened. */
export interface ChainPosition {
  readonly blockNumber: number
  /** Time of the block, ms since 1970. */
  readonly time: number
  readonly transactionHash: string
  readonly transactionIndex: number
  /** The signer of the transaction. */
  readonly sender: string
}

/** A transaction without its input and output. */
export interface IndexedTransaction extends ChainPosition {
  /** The called or the created contract. */
  readonly contract: string
  readonly isCreation: boolean
  /** The first four bytes of the input of a call. */
  readonly selector: string | null
  /** Name of the function, if an ABI is known. */
  readonly method: string | null
  readonly outcome: Outcome
  /** Status of the receipt. */
  readonly status: number
  /** The signed value in wei. It is a payment only in a group with the extension `ethereum`, and only with success. */
  readonly value?: string
  /** A refused CREATE has undone writes, so its events do not show what it did. */
  readonly hasUndoneWrites?: boolean
}

/** A condition on an argument of an event. Limits are included, and apply to integers. */
export interface ArgumentFilter {
  /** Its name in the ABI, or its position from 0. */
  readonly name: string
  /** One value, or any of several. */
  readonly equals?: string | readonly string[] | undefined
  readonly min?: string | undefined
  readonly max?: string | undefined
}

/** All conditions must hold. */
export interface EventFilter extends PeriodFilter {
  /** The contract that emitted the event. */
  readonly contract?: AnyAddress | undefined
  readonly sender?: AnyAddress | undefined
  /** The sender, or an argument of the type `address`. */
  readonly party?: AnyAddress | undefined
  /** 32 bytes in a topic after the first, or in a word of the data. Of a list, one is enough. */
  readonly word?: string | readonly string[] | undefined
  /** Name, signature or first topic. */
  readonly event?: string | undefined
  /** They need `event`. */
  readonly arguments?: readonly ArgumentFilter[] | undefined
}

/** A decoded value. Integers are decimal text, and a tuple is a list. */
export type ArgumentValue = string | boolean | readonly ArgumentValue[]

/** An argument of a decoded event. An indexed text, array or tuple has only its hash as value. */
export interface EventArgument {
  readonly name: string
  readonly type: string
  readonly value: ArgumentValue
}

/** An event, decoded if an ABI is known. */
export interface IndexedEvent extends ChainPosition {
  /** Position among the events of its transaction. */
  readonly logIndex: number
  readonly contract: string
  readonly topics: readonly string[]
  readonly data: string
  readonly event: string | null
  readonly arguments: readonly EventArgument[] | null
  /** A refused CREATE has undone writes of its transaction, so the event proves nothing. */
  readonly hasUndoneWrites?: boolean
}

/**
 * The kinds of money whose transfers the index knows. `coin` is that of a group with the extension `ethereum`, at 0x4003.
 * `hidden` is a hidden asset, at 0x4002.
 */
export type TokenStandard = 'erc20' | 'erc721' | 'erc1155' | 'coin' | 'hidden'

/** All conditions must hold. */
export interface TransferFilter extends PeriodFilter {
  readonly token?: AnyAddress | undefined
  readonly tokenId?: string | undefined
  readonly from?: AnyAddress | undefined
  readonly to?: AnyAddress | undefined
  /** The payer, the receiver or the sender. */
  readonly party?: AnyAddress | undefined
  readonly sender?: AnyAddress | undefined
  /** Its hash. Give its block too, or all transfers are read. */
  readonly transaction?: string | undefined
  /** In the smallest unit of the token. Both limits are included. A hidden amount passes all limits. */
  readonly minAmount?: string | undefined
  readonly maxAmount?: string | undefined
  /** Limits for each of up to 1,000 tokens, because their units differ. Other tokens are left out. */
  readonly limits?: readonly TokenLimits[] | undefined
  /** Whether fees for gas are listed too. @default false */
  readonly fees?: boolean | undefined
}

/** Limits of amounts in the smallest unit of one token. Both are included. */
export interface TokenLimits {
  readonly token: string
  readonly min?: string | undefined
  readonly max?: string | undefined
}

/**
 * A payment in a token, in the coin or in a hidden asset. The zero address stands for minting and burning. A balance of
 * the genesis is minted in block 0, with zeros as hash and sender.
 */
export interface IndexedTransfer extends ChainPosition {
  /** Of its event. Without one: -1 for the coin, -2 for a hidden asset, and -3 for a fee. */
  readonly logIndex: number
  readonly token: string
  readonly standard: TokenStandard
  readonly tokenId: string | null
  readonly from: string
  readonly to: string
  /** `0` while it is hidden. */
  readonly amount: string
  /** The name of a hidden asset. One that is no UTF-8, or begins with `0x`, is given as `0x` and its bytes. */
  readonly asset?: string
  readonly isAmountHidden?: boolean
  /** The amount for the viewing key of the auditor, 132 bytes. */
  readonly encryptedAmount?: string
  /** The price of gas, which is burnt, or the tip for a sealer. */
  readonly isFee?: boolean
}

/** All conditions must hold. The order is that of the first transfer to or from each holder. */
export interface BalanceFilter extends PageFilter {
  readonly token?: AnyAddress | undefined
  readonly holder?: AnyAddress | undefined
}

/** The sum of the transfers of a holder, never 0. It is negative for a token that mints without an event. */
export interface TokenBalance {
  readonly token: string
  readonly standard: TokenStandard
  readonly tokenId: string | null
  readonly holder: string
  readonly amount: string
}

/** The totals of a token. */
export interface TokenTotals {
  readonly standard: TokenStandard
  readonly transfers: number
  /** Balances that are not 0. */
  readonly balances: number
  /** Minted less burnt. */
  readonly supply: string
}

/** Tokens in the order of their first transfers. */
export interface TokenFilter extends PageFilter {
  readonly token?: AnyAddress | undefined
}

/** A contract that has reported a transfer, the coin, or a hidden asset. */
export interface IndexedToken extends TokenTotals {
  readonly address: string
  /** The name of a hidden asset. Its balances are not known, and count as 0. */
  readonly asset?: string
}

/** The name and the ABI that somebody has published for a contract. */
export interface ContractRegistration extends ChainPosition {
  readonly address: string
  readonly name: string
  /** Whether `sender` has also deployed the contract. */
  readonly isByDeployer: boolean
  readonly hasSource: boolean
}

/** All conditions must hold. */
export interface ContractFilter extends PeriodFilter {
  /** Part of the name, in any letter case. */
  readonly name?: string | undefined
}

/** What the index knows about an address. */
export interface IndexedAddress {
  readonly address: string
  /** The transaction that created it; `null` for an account, and for a contract that a contract created. */
  readonly creation: ChainPosition | null
  /** The valid one: the latest of the deployer, or else the first of anybody. */
  readonly registration: ContractRegistration | null
  /** The registered ABI, or that of a native contract. */
  readonly abi: readonly AbiItem[] | null
  readonly token: TokenTotals | null
  /** Present for a standard proxy or clone. `abi` has its own items, then those of its implementations, latest first. */
  readonly proxy?: { readonly implementation: string; readonly abi: readonly AbiItem[] }
  /** The first block in which a proxy or a clone used this contract. */
  readonly implementationSince?: number
}

/** All conditions must hold. */
export interface RowFilter extends PeriodFilter {
  readonly table?: string | undefined
  /** The value of the key field. */
  readonly key?: string | undefined
}

/** A row of an application's table before and after a block or a transaction; `null` where it does not exist. */
export interface ChangedRow {
  /** Without the prefix of the storage. */
  readonly table: string
  readonly key: string
  /** Position among all rows that the key ever had. */
  readonly row: number
  readonly before: Readonly<Record<string, string>> | null
  readonly after: Readonly<Record<string, string>> | null
}

/** What a block did to a row. */
export interface IndexedRowChange extends ChangedRow {
  readonly blockNumber: number
  readonly time: number
}

/** How far an index has come. */
export interface IndexStatus {
  readonly indexedBlock: number
  /** Height of the chain. */
  readonly latestBlock: number
  readonly transactions: number
  readonly events: number
  readonly transfers: number
  /** Changes of rows are complete from this block on; `null` when the source reports none. */
  readonly rowsFrom: number | null
  /** Why it does not advance. */
  readonly problem: string | null
  /** Why its tables in a database server do not advance. */
  readonly tablesProblem?: string | undefined
}

/** The index of one group. A filter that is not valid throws `INDEX_INVALID_FILTER`. */
export interface ChainIndex {
  readonly status: () => Promise<IndexStatus>
  readonly transactions: (filter?: TransactionFilter) => Promise<IndexPage<IndexedTransaction>>
  readonly events: (filter?: EventFilter) => Promise<IndexPage<IndexedEvent>>
  readonly transfers: (filter?: TransferFilter) => Promise<IndexPage<IndexedTransfer>>
  readonly balances: (filter?: BalanceFilter) => Promise<IndexPage<TokenBalance>>
  readonly tokens: (filter?: TokenFilter) => Promise<IndexPage<IndexedToken>>
  /** The valid registrations. */
  readonly contracts: (filter?: ContractFilter) => Promise<IndexPage<ContractRegistration>>
  readonly rowChanges: (filter?: RowFilter) => Promise<IndexPage<IndexedRowChange>>
  readonly address: (filter: { readonly address: string }) => Promise<IndexedAddress>
}

/** The JSON-RPC method of each query. Its parameters are the group and the filter. */
export const INDEX_METHODS: Readonly<Record<keyof ChainIndex, string>> = {
  status: 'getIndexStatus',
  transactions: 'findTransactions',
  events: 'findEvents',
  transfers: 'findTransfers',
  balances: 'findBalances',
  tokens: 'findTokens',
  contracts: 'findContracts',
  rowChanges: 'findRowChanges',
  address: 'getAddressInfo',
}
