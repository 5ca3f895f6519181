import type { ByteText } from '@bcos-ts/common'
import type { GroupContractVersions } from '../contract-versions.ts'
import type { DocumentService } from '../documents/ports.ts'
import type { LocateLogs } from '../log-pattern.ts'
import type { HashText, NodeId } from '../primitives.ts'
import type { Amop } from './amop.ts'
import type { BlockStore, NodeRole } from './block-store.ts'
import type { ChainIndex } from './chain-index.ts'
import type { ConsensusEngine } from './consensus-engine.ts'
import type { BlockSegment, CallRequest, CallResult } from './executor.ts'
import type { GroupEntrance } from './group-entrance.ts'
import type { P2pNetwork } from './network.ts'
import type { StateInspector } from './state-inspector.ts'
import type { Synchronizer } from './synchronizer.ts'
import type { RowsOfKey, StoredRow } from './table-storage.ts'
import type { TxPool } from './tx-pool.ts'

/** A running group, for its JSON-RPC methods. Other code uses its {@link GroupEntrance}, which also works across threads. */
export interface GroupService {
  readonly id: number
  readonly chain: BlockStore
  readonly pool: TxPool
  readonly consensus: ConsensusEngine
  readonly sync: Synchronizer
  call(request: CallRequest): CallResult
  /**
   * The same for clients. Long calls run outside of the consensus thread and are cancelled after a time limit with
   * `EXECUTOR_CALL_TOO_LONG`. The calls of different clients take turns.
   */
  callAsync(request: CallRequest, client?: string): CallResult | Promise<CallResult>
  /** State, calls and traces at recent blocks. */
  readonly inspector?: StateInspector | undefined
  /** Transactions, events and tokens by address and time. */
  readonly index?: ChainIndex | undefined
  /** Which receipts have certain logs, as far as the index knows. It can change in any release. */
  readonly locateLogs?: LocateLogs | undefined
  /** The custom native contracts of the members, for the JSON-RPC methods. It can change in any release. */
  readonly contractVersions?: GroupContractVersions | undefined
  /** The content of documents, for the JSON-RPC methods. It can change in any release. */
  readonly documents?: DocumentService | undefined
  /**
   * Tells an idle group with the extension `ethereum` that a client watches its height. With `asker`, the client also needs a
   * recent time, and should wait for the promise, which never rejects (protocol/ethereum §4).
   */
  readonly wantBlock?: ((asker?: string) => Promise<void> | undefined) | undefined
  role(): NodeRole
  /** Whether a free node lets clients read the blocks and the state that it has. */
  servesPast?(): boolean
  /** How far the clocks of the other members are ahead of this node's (median), ms. */
  clockOffsetMs?(): number | undefined
  /**
   * A backup as a stream, with the rows that were written after a block. `undefined` when the storage does not support
   * it.
   */
  backup?(since?: number): AsyncIterable<Uint8Array> | undefined
  /**
   * The rows of a table after the last block, by ascending key from a key on. `undefined` when the storage does not support
   * it.
   */
  rowsOf?(table: string, from: ByteText): AsyncIterable<RowsOfKey> | undefined
  /** The rows of a key after the last block, also removed ones. It can change in any release. */
  rowsOfKey?(table: string, key: ByteText): readonly StoredRow[]
  /**
   * Which transactions of a block can run at the same time: see `BlockExecutor.segments`. `undefined` without this block.
   */
  segments?(blockNumber: number): readonly BlockSegment[] | undefined
  /** When this node received and processed a pending or recent transaction. */
  timesOf?(hash: HashText): TransactionTimes | undefined
  /** Set by a group that runs on another thread. `entrance` of a node gives that of any group. */
  readonly entrance?: GroupEntrance | undefined
}

/** Times of a transaction on one node, ms since 1970. Those of steps that have not happened yet are absent. */
export interface TransactionTimes {
  /** Absent when the transaction arrived only in a block. */
  readonly receivedMs?: number | undefined
  /** The node that sent the transaction; absent for a client. */
  readonly from?: NodeId | undefined
  readonly blockNumber?: number | undefined
  readonly executionStartMs?: number | undefined
  readonly executionEndMs?: number | undefined
  readonly committedMs?: number | undefined
}

/** A node, for RPC servers. */
export interface NodeService {
  readonly nodeId: NodeId
  readonly network: P2pNetwork
  readonly amop: Amop
  readonly version: NodeVersion
  /** Common names of this node's certificate and its issuer, and the P2P listen address. */
  readonly identity: {
    readonly agency: string
    readonly nodeName: string
    readonly endpoint: string
  }
  readonly chainId: number
  /** The engine of each cryptographic primitive: `{ keccak256: 'wasm', … }`. `getNodeInfo` returns it. */
  readonly engines?: Readonly<Record<string, string>>
  /** Running groups. */
  groups(): readonly GroupService[]
  group(id: number): GroupService | undefined
  /** Groups that have failed or are paused, and will continue by themselves. */
  waitingGroups?(): readonly number[]
  /** Present while transactions of the group have waited too long on this node without a block. */
  stallOf?(groupId: number): Stall | undefined
  /** Registers a listener for started and stopped groups. The returned function removes it. */
  onGroupChange(listener: (event: GroupChange) => void): () => void
}

/** Transactions wait, and no block comes. */
export interface Stall {
  /** How long they have waited. */
  readonly seconds: number
  /** The likely cause, as far as this node can see. Later releases can add others. */
  readonly cause: 'behind' | 'quorum' | 'votes' | 'link' | 'elections' | 'leader' | 'sealers'
}

/** A group of this node has started or stopped. */
export interface GroupChange {
  readonly group: GroupService
  readonly isRunning: boolean
}

/** The answer of `getClientVersion` (protocol/json-rpc §8). */
export interface NodeVersion {
  /** `2.9.1`, with the suffix ` gm` on a guomi chain. SDKs select their suite by it. */
  readonly binary: string
  readonly supported: string
  readonly buildTime: string
  readonly buildType: string
  readonly gitBranch: string
  readonly gitCommit: string
}
