import type { Clock, Logger } from '@bcos-ts/common'
import type { PbftHost } from '@bcos-ts/consensus'
import type { CommitBlock } from '@bcos-ts/ledger/internal'
import type { Block, NodeId, Transaction } from '@bcos-ts/protocol'
import type { ConsensusEngine, CryptoSuite, ExecutedBlock } from '@bcos-ts/protocol/ports'
import type { NodeEnvironment } from '@bcos-ts/testing/simulator'
import type { ModelChain } from './chain.ts'
import type { ModelMessage } from './message.ts'
import type { ModelNetwork } from './network.ts'

/** The components next to consensus in a node: pool and synchronisation. */
export interface Companion {
  readonly pool: PbftHost['pool']
  readonly sync: PbftHost['sync']
  /** The time of the group. @default the node's clock */
  readonly blockClock?: Clock
  /** Adds blocks for consensus. */
  readonly commit: CommitBlock
  start(): void | Promise<void>
  /** Returns `true` when the node accepts a client's transaction. It may later report that it dropped it. */
  submit(transaction: Transaction, onDropped?: (status?: number) => void): boolean
  isWaiting(transaction: Transaction): boolean
  /** Messages other than frames. */
  receive(message: ModelMessage, from: number): void
  /** Called for each block when it is durable. */
  onCommitted(block: Block, hash: Uint8Array): void
}

/** What the pool and the synchronisation of a simulated node get from it. */
export interface CompanionInit {
  readonly environment: NodeEnvironment<ModelMessage>
  readonly suite: CryptoSuite
  readonly chain: ModelChain
  readonly network: ModelNetwork
  readonly groupId: number
  /** A Raft group uses no tree, and trusts its sealers. @default false */
  readonly isRaft?: boolean | undefined
  readonly machines: number
  /** Node ids of all machines. */
  readonly nodeIds: readonly NodeId[]
  readonly logger: Logger
  /** The engine, after its creation. */
  engine(): Pick<
    ConsensusEngine,
    'checkSyncedBlock' | 'commitProof' | 'isBcosTsPeer' | 'onBlockCommitted'
  >
  execute(block: Block): ExecutedBlock
}

/** `shipping`: pool and synchronisation of the ledger package; `simple`: small ones that run faster. */
export type CompanionKind = 'shipping' | 'simple'
