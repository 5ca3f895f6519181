import type { Clock, Logger, Metrics, Timers } from '@bcos-ts/common'
import type { CryptoSuite, HashText, Transaction } from '@bcos-ts/protocol'
import type { BlockStore, CppSealers, ImportResult, TxPool } from '@bcos-ts/protocol/ports'
import type { EthereumChain, LeastGas } from './ethereum-rules.ts'
import type { SenderRules } from './sender-rules.ts'
import type { ShareOptions } from './shares/options.ts'

/** Options of the operator. Defaults are those of C++ nodes. */
export interface TxPoolInit {
  readonly chainId: number
  readonly groupId: number
  /** Maximum number of pending transactions. Default 102,400. */
  readonly countMax?: number
  /** Maximum size of pending transactions: their encoding, and data and extra data a second time. Default 512 MiB. */
  readonly bytesMax?: number
  /** Maximum time in the pool, ms. Default 600,000. */
  readonly expirationMs?: number
  /** Ethereum transactions of one sender that may wait for an earlier nonce. Default 512. */
  readonly noncesAhead?: number | undefined
  /** If given, senders take turns and each gets a limited share of the pool. Default: one queue for all. */
  readonly shares?: Partial<ShareOptions> | undefined
}

/** What a pool needs to check transactions and to let them expire. */
export interface TxPoolComponents extends SenderRules {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'height' | 'nonces' | 'onCommit'> & EthereumChain
  /** Clock for the expiry of transactions. */
  readonly clock: Clock
  readonly timers: Timers
  readonly logger?: Logger
  readonly metrics?: Metrics | undefined
  /**
   * Called before a client's transaction is checked. A result refuses it, for example when this node is not a member
   * (`PoolResult.notInGroup`) or far behind (`PoolResult.syncing`).
   */
  readonly admission?: (transaction: Transaction) => ImportResult | undefined
  /** Whether the group has C++ sealers. If so, a refused transaction stays in the pool until a block has used its nonce. */
  readonly cppSealers?: (() => CppSealers) | undefined
  /**
   * Whether this node may lack a block that a transaction depends on. If so, a failure in its own proposal only
   * postpones the transaction.
   */
  readonly isHeadInDoubt?: ((transaction: HashText) => boolean) | undefined
  /** Whether this node lacks blocks or peers. Meanwhile it does not count the transactions that leaders leave out. */
  readonly isBehind?: (() => boolean) | undefined
  /** Loads the rows that the checks of these transactions read. */
  readonly prefetch?: TxPool['prefetch'] | undefined
  /** Computes the minimum gas of an Ethereum transaction. If given, a transaction with too little gas is refused at once. */
  readonly leastGas?: LeastGas | undefined
}
