/**
 * Messages between a node and a group with its own thread.
 * @module
 */
import type { MessagePort, Transferable } from 'node:worker_threads'
import type { LogFields, LogLevel } from '@bcos-ts/common'
import type { KeyPair, SuiteName } from '@bcos-ts/crypto'
import type { NodeId, VersionRules } from '@bcos-ts/protocol'
import type { JsonObject } from '@bcos-ts/protocol/json'
import type {
  ApartSender,
  ExecutionDifference,
  NodeService,
  P2pMessage,
  PeerInfo,
} from '@bcos-ts/protocol/ports'
import type { MetricChanges } from '@bcos-ts/telemetry'
import type { NodeConfig } from '../config/node-config.ts'
import type { GroupSettings } from '../groups/group-settings.ts'
import type { GroupState } from './group-state.ts'
import type { PlainError } from './plain-error.ts'
import type { ChainState } from './shared-chain.ts'

/** Initial data of the thread. */
export interface GroupThreadData {
  readonly settings: GroupSettings
  readonly suiteName: SuiteName
  readonly keys: KeyPair
  /** Of an encrypted database. */
  readonly dataKey: Uint8Array | undefined
  readonly rules: VersionRules
  readonly node: AboutNode
  readonly telemetry: NodeConfig['telemetry']
  /** The lowest level of the log; `undefined` when it is off. */
  readonly logLevel: LogLevel | undefined
  /** Whether the outgoing bandwidth is limited. */
  readonly isLimited: boolean
  /** Whether signatures may be verified on other cores. */
  readonly hasSignatureThreads: boolean
  readonly peers: readonly PeerInfo[]
}

/** Properties of the node that do not change. */
export type AboutNode = Pick<NodeService, 'nodeId' | 'version' | 'identity' | 'chainId' | 'engines'>

/**
 * `pending` returns the pending transactions. `replace` replaces the data of a stopped group by those of a snapshot.
 */
export type Step = 'open' | 'start' | 'pending' | 'stop' | 'replace'

export type ToGroup =
  | { readonly type: 'step'; readonly id: number; readonly step: Step }
  | {
      readonly type: 'request'
      readonly id: number
      readonly text: string
      readonly refusals: ApartSender['refusals']
      readonly hasReceipts: boolean
    }
  /** Of a peer. */
  | { readonly type: 'import'; readonly raw: Uint8Array; readonly from: NodeId }
  /** Of a program in the process of the node. */
  | { readonly type: 'submit'; readonly raw: Uint8Array; readonly id: number }
  | { readonly type: 'received'; readonly message: P2pMessage; readonly from: NodeId }
  | {
      readonly type: 'connection'
      readonly nodeId: NodeId
      readonly isConnected: boolean
      readonly peers: readonly PeerInfo[]
    }
  | { readonly type: 'permits'; readonly bytes: number }

export interface SentReceipt {
  readonly id: number
  readonly receipt: JsonObject
  /** Whether nothing more follows for this request. */
  readonly isLast: boolean
}

export type FromGroup =
  | {
      readonly type: 'done'
      readonly id: number
      readonly transactions?: readonly Uint8Array[]
      readonly error?: PlainError
    }
  | {
      readonly type: 'answer'
      readonly id: number
      readonly text: string
      readonly isLast: boolean
    }
  | { readonly type: 'receipts'; readonly receipts: readonly SentReceipt[] }
  /** `status` of a transaction that was refused or dropped; absent for one in a block. */
  | {
      readonly type: 'outcome'
      readonly id: number
      readonly hash: string
      readonly status?: number
    }
  | { readonly type: 'chain'; readonly state: ChainState }
  | { readonly type: 'state'; readonly state: GroupState }
  | { readonly type: 'difference'; readonly difference: ExecutionDifference | undefined }
  | { readonly type: 'register' | 'unregister'; readonly protocolId: number }
  | { readonly type: 'send'; readonly to: readonly NodeId[]; readonly message: P2pMessage }
  | { readonly type: 'askPermits'; readonly bytes: number }
  | {
      readonly type: 'log'
      readonly level: LogLevel
      readonly badges: readonly string[]
      readonly message: string
      readonly fields: LogFields
    }
  | { readonly type: 'metrics'; readonly changes: MetricChanges }
  /** The data of the group are to be replaced while it is stopped. */
  | { readonly type: 'reopen' }
  | { readonly type: 'failure'; readonly error: PlainError }

export type Post<TMessage> = (message: TMessage, transfer?: readonly Transferable[]) => void

export function postTo<TMessage>(port: MessagePort): Post<TMessage> {
  return (message, transfer = []) => port.postMessage(message, transfer)
}

/** A message with a payload of its own, which can move to another thread. A view would take its whole memory along. */
export function movable({ protocolId, packetType, payload }: P2pMessage): {
  readonly message: P2pMessage
  readonly transfer: readonly Transferable[]
} {
  const own = new Uint8Array(payload)
  return { message: { protocolId, packetType, payload: own }, transfer: [own.buffer] }
}
