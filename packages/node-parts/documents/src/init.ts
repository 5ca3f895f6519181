import type { Clock, Logger, RandomSource, Timers } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair, NodeId } from '@bcos-ts/protocol'
import type { DocumentStore } from '@bcos-ts/protocol/internal/documents'
import type { BlockStore, P2pNetwork, Synchronizer, TxPool } from '@bcos-ts/protocol/ports'

export interface DocumentsInit {
  readonly groupId: number
  readonly chainId: number
  readonly self: NodeId
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  readonly store: DocumentStore
  readonly chain: BlockStore
  readonly pool: Pick<TxPool, 'submit'>
  readonly sync: Pick<Synchronizer, 'status' | 'isFarBehind'>
  readonly network: P2pNetwork
  /** Whether the limit of bandwidth allows sending this many bytes now. If it does, they are counted. */
  readonly mayServe: (bytes: number) => boolean
  readonly clock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
}
