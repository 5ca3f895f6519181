import type { Clock, Logger, Metrics, Timers } from '@bcos-ts/common'
import type { CryptoSuite, HashText, Transaction } from '@bcos-ts/protocol'
import type { SoloResult } from '@bcos-ts/protocol/internal/parts'
import type {
  BlockStore,
  CppSealers,
  Defect,
  ImportResult,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'
import type { EthereumChain, LeastGas } from './ethereum-rules.ts'
import type { SenderRules } from './sender-rules.ts'
import type { ShareOptions } from './shares/options.ts'

/** The operator's options for the transaction pool. Defaults are those of C++ nodes. */
export interface TxPoolInit {
  readonly chainId: number
  readonly groupId: number
  /** Maximum number of pending transactions. Default 102,400. */
  readonly countMax?: number
  /**
   * Maximum total size of the pending transactions. A transaction counts as its encoded length
   * plus, a second time, the length of its data and extra data. Default 512 MiB.
   */
  readonly bytesMax?: number
  /** Maximum time in the pool, ms. Default 600,000. */
  readonly expirationMs?: number
  /** Ethereum transactions of one sender that may wait for an earlier nonce. Default 512. */
  readonly noncesAhead?: number | undefined
  /**
   * If given, senders take turns in filling a block, and each may use only a part of the pool.
   * Default: one queue for all, in the order of arrival.
   */
  readonly shares?: Partial<ShareOptions> | undefined
}

/** Executes a transaction alone on the latest state, to see whether it has the suspected defect. `nowMs` is the time of its block. */
export type SoloRunner = (
  transaction: Transaction,
  terms: { readonly defect: Defect; readonly timeLimitMs: number; readonly nowMs: number },
) => Promise<SoloResult | undefined>

/** What a pool needs to check transactions and to let them expire. */
export interface TxPoolComponents extends SenderRules {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'height' | 'nonces' | 'onCommit'> & EthereumChain
  /**
   * For a development chain that returns to earlier blocks: the greatest height that it has had. Its clients still choose
   * block limits by that height. @default the height of `chain`
   */
  readonly highest?: () => number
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
  /**
   * Tells whether the group has sealers that are C++ nodes. Those never learn that this node
   * refuses a transaction, so a refused one then stays in the pool until a block has used its
   * nonce.
   */
  readonly cppSealers?: (() => CppSealers) | undefined
  /**
   * Whether this node may lack a block that a transaction depends on. If the transaction then fails
   * in a block that this node proposes, it is tried again later instead of being dropped.
   */
  readonly isHeadInDoubt?: ((transaction: HashText) => boolean) | undefined
  /**
   * Whether this node lacks blocks or peers. Its transactions may then not have reached the
   * leaders, so the pool does not blame a leader for leaving them out of a block.
   */
  readonly isBehind?: (() => boolean) | undefined
  /** Without it, or without a result, a suspect is proposed in a block of its own at once. */
  readonly runSolo?: SoloRunner | undefined
  /** Loads the rows that the checks of these transactions read. */
  readonly prefetch?: TxPool['prefetch'] | undefined
  /** Computes the minimum gas of an Ethereum transaction. If given, a transaction with too little gas is refused at once. */
  readonly leastGas?: LeastGas | undefined
}
