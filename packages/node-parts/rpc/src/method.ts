import type { Timers } from '@bcos-ts/common'
import {
  type CryptoSuite,
  DEFAULT_RULES,
  type HashText,
  type SignatureBatches,
  type Transaction,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { isJsonObject, type JsonObject, type JsonValue } from '@bcos-ts/protocol/internal/json'
import type {
  GroupEntrance,
  GroupService,
  GroupSubmission,
  ImportResult,
  NodeManagement,
  NodeService,
} from '@bcos-ts/protocol/internal/ports'
import { RpcError } from './errors.ts'
import type { Turns } from './turns.ts'

/** The parts of the node that all JSON-RPC methods share. */
export interface RpcServices {
  readonly node: NodeService
  readonly suite: CryptoSuite
  /** Rules of the chains' format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /** Verifies signatures of batches on other cores. Without it they are verified one by one. */
  readonly signatures?: SignatureBatches | undefined
  /** Changes groups and peers at run time. Without it, they cannot be changed. */
  readonly management?: NodeManagement | undefined
  /** Whether changes of groups and peers are disabled (`rpc.disable_dynamic_group`). */
  readonly isManagementOff?: boolean
  /** `p2p.peers_param_limit` and `p2p.max_nodes_limit`. @default 10 and 100 */
  readonly peerLimits?: PeerLimits | undefined
}

/** Limits of `addPeers`. */
export interface PeerLimits {
  readonly perCall: number
  readonly inAll: number
}

/** Properties of a request's sender. */
export interface RpcCaller {
  /**
   * When the caller learns that a transaction is refused. `later`: a transaction is always answered with its hash, and a refusal follows as
   * a receipt (channel protocol version 3). `now`: the answer contains the result of the pool.
   */
  readonly refusals: 'now' | 'later'
  /** Receives the receipt of a submitted transaction. Absent for HTTP clients. */
  readonly onReceipt?: ((receipt: JsonObject) => void) | undefined
  /** Takes the place of {@link onReceipt} for usual receipts: it receives their `styledJson`, written faster. */
  readonly onReceiptText?: ((text: string) => void) | undefined
  /** Called once for each receipt that {@link onReceipt} will receive. */
  readonly expectReceipt?: (() => void) | undefined
  /** Why this caller may not change groups and peers; absent when it may. */
  readonly managementRefusal?: string | undefined
  /** Whether this caller may read and upload the content of documents. @default false */
  readonly mayUseDocuments?: boolean | undefined
  /** Checks rate limits and permissions. Throws {@link RpcError}. Called before the method is looked up. */
  readonly admit?: ((method: string, groupId: number | undefined) => void) | undefined
  /** The requests per second that the caller may send. No answer is built while earlier answers have used up this rate. @default no limit */
  readonly rate?: number | undefined
  /** Charges an answer to the caller's rate, or returns `false` when a refusal must take its place. Only for a client with a rate. */
  readonly chargeAnswer?: ((bytes: number, mayRefuse: boolean) => boolean) | undefined
  /** Path of the URL of the request, which selects the group for Ethereum's methods. Without it they are not served. */
  readonly path?: string | undefined
  /** The groups that the caller may know of. @default all */
  readonly groups?: ReadonlySet<number> | undefined
  /** Who asks: a token or an address. The calls of different clients take turns. */
  readonly client?: string | undefined
  /** Whether another node of the organisation has forwarded the request, which then goes no further. @default false */
  readonly isForwarded?: boolean | undefined
  /** Receives the notifications of `eth_subscribe`. */
  readonly socket?: PushTarget | undefined
}

/** The connection of a client that can have subscriptions. */
export interface PushTarget extends Pick<Timers, 'after'> {
  /** Whether the client has too much to read, has used up its rate, or still waits for the id of a subscription. */
  readonly isPaused: boolean
  push(text: string, groupId: number): void
  close(reason: string): void
  /** Calls the listener once when the connection closes, or at once if it is already closed. */
  onClose(listener: () => void): void
}

export interface Call extends RpcServices {
  readonly caller: RpcCaller
  readonly turns: Turns
  /** Passes a transaction to its pool. Resolves with its hash. */
  readonly submit: (request: SubmissionRequest) => Promise<string>
  readonly entranceOf: (group: GroupService) => GroupEntrance
  /** The groups for which this node forwards the requests of a caller. */
  readonly forwardedFor: (caller: RpcCaller) => ReadonlyMap<number, unknown> | undefined
}

/** Who answers a request. The intake and the node are on the thread of the connections. */
export type Target = 'intake' | 'group' | 'node'

/** The set of methods that a client's rights must include. Only the operator has `management`. */
export type Access = 'read' | 'send' | 'node' | 'trace' | 'documents' | 'management'

/** What every built-in method of both dialects declares. Rights and routing depend on nothing else. */
export interface Declaration {
  readonly access: Access
  readonly target: Target
  /**
   * Set for a method that only reads the chain, but changes a filter or a subscription. Such a request cannot be repeated without loss, so
   * once it has run, its answer is sent even if the client is over its rate.
   */
  readonly keepsState?: true
}

/** A transaction of a client, as it has arrived. */
export interface SubmissionRequest {
  readonly kind: SubmissionKind
  readonly call: Call
  readonly groupId: number
  /** The text of the client, or the bytes that were read from it. */
  readonly content: string | Uint8Array
  readonly onOutcome: GroupSubmission['onOutcome']
}

/** How a method reads a transaction, and treats the result of the pool. Each function throws the error for the client. */
export interface SubmissionKind {
  readonly groupOf: (request: SubmissionRequest) => GroupService
  readonly bytesOf: (text: string) => Uint8Array
  readonly decode: (raw: Uint8Array, suite: CryptoSuite, hash: HashText) => Transaction
  /** The transaction, with a valid signature. `decoded` is missing when reading has failed. */
  readonly check: (request: SubmissionRequest, decoded: Transaction | undefined) => Transaction
  readonly settle: (
    request: SubmissionRequest,
    transaction: Transaction,
    result: ImportResult,
  ) => void
}

/** The encoded transaction. Throws the error for the client. */
export function rawOf({ kind, content }: SubmissionRequest): Uint8Array {
  return typeof content === 'string' ? kind.bytesOf(content) : content
}

/** Parameter types of protocol/json-rpc §1: integer, string, boolean, object. Only own methods take an array. */
export interface ParamTypes {
  readonly i: number
  readonly s: string
  readonly b: boolean
  readonly o: JsonObject
  readonly a: readonly JsonValue[]
}

export type ParamLetter = keyof ParamTypes

/** The letter of each type that a declaration can name. */
export const LETTERS = { integer: 'i', string: 's', boolean: 'b', object: 'o', array: 'a' } as const

export interface Method {
  /** The types of the parameters. With an empty list, parameters are not checked. */
  readonly params: readonly ParamLetter[]
  readonly run: (call: Call, params: readonly JsonValue[]) => JsonValue | Promise<JsonValue>
}

/** A method of 2.x, and how requests reach it. */
export interface RoutedMethod {
  readonly method: Method
  readonly target: Target
  /** Whether the first parameter names a group although the node answers. The other targets always have that parameter. */
  readonly namesGroup?: true
}

const INT32_MAX = 2 ** 31 - 1

const CHECKS: Readonly<Record<ParamLetter, (value: JsonValue) => boolean>> = {
  i: (value) =>
    typeof value === 'number' && Number.isInteger(value) && Math.abs(value) <= INT32_MAX,
  s: (value) => typeof value === 'string',
  b: (value) => typeof value === 'boolean',
  o: isJsonObject,
  a: Array.isArray,
}

/** A method with declared parameters. Their number and types are checked first. */
export function method<const TParams extends readonly ParamLetter[]>(
  params: TParams,
  run: (
    call: Call,
    params: { readonly [K in keyof TParams]: ParamTypes[TParams[K]] },
  ) => JsonValue | Promise<JsonValue>,
): Method {
  return {
    params,
    run: (call, values) => {
      const isFitting =
        values.length === params.length &&
        params.every((letter, index) => CHECKS[letter](values[index] ?? null))
      if (!isFitting) throw new RpcError('RPC_INVALID_PARAMS')
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- number and types were just checked
      return run(call, values as never)
    },
  }
}

/** A method without declared parameters accepts and ignores any. */
export function freeMethod(run: Method['run']): Method {
  return { params: [], run }
}

/** Refuses methods introduced by 2.2 on older chains: proofs and group management. */
export function assertSince22({ rules = DEFAULT_RULES }: Call, name: string): void {
  if (rules.hasHashTrees) return
  throw new RpcError('RPC_VERSION_TOO_LOW', `method ${name} not support this version`)
}

/** The group, or `RPC_GROUP_NOT_FOUND`. */
export function groupOf({ node }: Call, groupId: number): GroupService {
  const group = node.group(groupId)
  if (group === undefined) throw new RpcError('RPC_GROUP_NOT_FOUND')
  return group
}

export function isReadable(group: GroupService): boolean {
  return group.role() !== 'free' || group.servesPast?.() === true
}

/** The group, if this node is a member of it, or a former one that serves its past; else `RPC_NOT_A_MEMBER`. */
export function memberGroupOf(call: Call, groupId: number): GroupService {
  const group = groupOf(call, groupId)
  if (!isReadable(group)) throw new RpcError('RPC_NOT_A_MEMBER')
  return group
}

/** The group, if this node is a sealer or an observer of it; else `RPC_NOT_A_MEMBER`. */
export function activeGroupOf(call: Call, groupId: number): GroupService {
  const group = groupOf(call, groupId)
  if (group.role() === 'free') throw new RpcError('RPC_NOT_A_MEMBER')
  return group
}
