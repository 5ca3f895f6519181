/**
 * What a node and a group with its own thread call on each other.
 * @module
 */
import type { LogLevel, LogRecord, PlainError } from '@bcos-ts/common/internal'
import type { SignatureBatch, SignedBatch, Signers } from '@bcos-ts/common/internal/crypto'
import type { LocateLogs, NodeId } from '@bcos-ts/protocol/internal'
import type {
  ExecutionDifference,
  GroupEntrance,
  NodeService,
  P2pMessage,
  PeerInfo,
} from '@bcos-ts/protocol/internal/ports'
import type { MetricChanges } from '@bcos-ts/telemetry'
import type { GroupState } from './group-state.ts'
import type { ChainState } from './shared-chain.ts'
import type { PackedOutcomes, PackedSubmissions, Refusals } from './submissions.ts'

/** Properties of the node that do not change. */
export type AboutNode = Pick<NodeService, 'nodeId' | 'version' | 'identity' | 'chainId' | 'engines'>

export interface ConnectionChange {
  readonly nodeId: NodeId
  readonly isConnected: boolean
}

/** What changes in the node while a group runs. */
export interface NodeState {
  /** The lowest level of the log; `undefined` when it is off. */
  readonly logLevel: LogLevel | undefined
  /** Of its signature threads. */
  readonly threads: number
  readonly isSharing: boolean
}

/** The functions of the group's thread. */
export interface GroupThread {
  open(): Promise<void>
  start(): Promise<void>
  stop(): Promise<void>
  /** Replaces the data of the stopped group by those of a snapshot. */
  replace(): void | Promise<void>
  pending(): readonly Uint8Array[]
  /** The pending transactions that the group had before it was closed. */
  takeOver(raws: readonly Uint8Array[], from: NodeId): void
  /** Verified transactions of clients. */
  submit(packed: PackedSubmissions): {
    readonly refusals: Refusals
    readonly pendingCount: number
  }
  /** Those of the entrance on that thread. */
  answer: GroupEntrance['answer']
  status: GroupEntrance['status']
  whenHeld: GroupEntrance['whenHeld']
  /** That of the group, for the event filters, which run on the thread of the node. */
  locateLogs: LocateLogs
  follow(node: NodeState): void
  /** Resolves when the message has been handled, or lost with its connection. */
  receive(message: P2pMessage, from: NodeId): void | Promise<void>
  connection(change: ConnectionChange, peers: readonly PeerInfo[]): void
  /** The peers of which a message has arrived in part, whenever they change. */
  receiving(peers: readonly NodeId[]): void
}

/** The functions of the node for that thread. */
export interface GroupOwner {
  outcomes(outcomes: PackedOutcomes): void
  /** Both use the signature threads, and return `undefined` while those take no work. */
  recover(batch: SignatureBatch): Promise<Signers> | undefined
  verify(batch: SignedBatch): Promise<Uint8Array> | undefined
  chain(state: ChainState): void
  state(state: GroupState): void
  difference(difference: ExecutionDifference | undefined): void
  register(protocolId: number): void
  unregister(protocolId: number): void
  multicast(to: readonly NodeId[], message: P2pMessage): void
  /** Takes permits for outgoing bytes. */
  mayServe(bytes: number): boolean
  log(record: LogRecord): void
  metrics(changes: MetricChanges): void
  /** The data of the group are to be replaced while it is stopped. */
  reopen(): void
  failure(error: PlainError): void
}

/** A message with a payload of its own. A view would take its whole memory to the other thread. */
export function compacted({ protocolId, packetType, payload }: P2pMessage): P2pMessage {
  return { protocolId, packetType, payload: new Uint8Array(payload) }
}
