import { isJsonObject, type JsonObject, type JsonValue } from '@bcos-ts/protocol/internal/json'
import type { ParsedRequest } from '@bcos-ts/protocol/internal/ports'
import { RpcError } from '../errors.ts'
import { invalidParams } from '../ethereum/errors.ts'
import { type EthereumMethods, isEthereumPath } from '../ethereum/methods.ts'
import type { Method, RoutedMethod, RpcCaller, Target } from '../method.ts'
import { isOfGroup, methods } from '../methods/index.ts'
import { methodOf, type OwnMethods } from '../own-methods.ts'
import { DIALECTS } from './dialects.ts'

/** A request, and who answers it. */
export interface Route extends ParsedRequest {
  readonly target: Target | 'refused' | 'forwarded'
  readonly groupId: number | undefined
  readonly refusal?: unknown
}

/** The groups for which another node of the organisation answers at present. */
export type ForwardedGroups = () => ReadonlyMap<number, unknown> | undefined

const EMPTY: JsonObject = {}

/** Finds the dialect, the group and the target of each request. This is the only place that checks rights. */
export class Router {
  readonly #methods: ReadonlyMap<string, RoutedMethod>
  readonly #ethereum: EthereumMethods
  readonly #forwarded: ForwardedGroups

  constructor(ownMethods: OwnMethods, ethereum: EthereumMethods, forwarded: ForwardedGroups) {
    this.#forwarded = forwarded
    const own = Object.entries(ownMethods)
    this.#methods = new Map([
      ...own.map(([name, one]) => [name, methodOf(one)] as const),
      ...methods,
    ])
    this.#ethereum = ethereum
  }

  route(requests: readonly JsonValue[], caller: RpcCaller): readonly Route[] {
    const { path } = caller
    const isAllEthereum = this.isAllEthereum(caller)
    let groupOfPath: number | undefined
    return requests.map((given) => {
      const request = isJsonObject(given) ? given : EMPTY
      const isEthereum = path !== undefined && (isAllEthereum || this.#isEthereum(request))
      try {
        if (!isEthereum) return this.#route2x(request, caller)
        groupOfPath ??= this.#ethereum.groupAt(path, caller).id
        return this.#routeEthereum(request, caller, groupOfPath)
      } catch (refusal) {
        const dialect = isEthereum ? 'ethereum' : '2.x'
        const id = DIALECTS[dialect].idOf(request)
        return {
          dialect,
          id,
          method: '',
          params: [],
          target: 'refused',
          groupId: undefined,
          refusal,
        }
      }
    })
  }

  /** Whether the path of the caller leaves no choice of the dialect. */
  isAllEthereum({ path }: RpcCaller): boolean {
    return path !== undefined && isEthereumPath(path)
  }

  /**
   * The groups whose requests are forwarded for this caller. A forwarded transaction has no pushed receipt, so a caller that expects one
   * must use the node that has the group.
   */
  forwardedFor({ onReceipt, isForwarded }: RpcCaller): ReturnType<ForwardedGroups> {
    return onReceipt === undefined && isForwarded !== true ? this.#forwarded() : undefined
  }

  /** Throws when the caller lacks the right, or has used up its rate. */
  admit(caller: RpcCaller, method: string, groupId: number | undefined): void {
    caller.admit?.(method, groupId)
    if (caller.mayUseDocuments === true || methods.get(method)?.access !== 'documents') return
    throw new RpcError(
      'RPC_ACCESS_DENIED',
      'the content of documents needs a token with the set "documents", over HTTP or WebSocket; on the machine of the node, name its folder',
    )
  }

  /** A method of 2.x. Throws `RPC_METHOD_NOT_FOUND`. */
  methodOf(name: string): Method {
    return this.#find(name).method
  }

  /**
   * Throws unless a request is about this group. The entrance of a group refuses requests about the node or another group, because a group
   * that runs on its own thread could not answer them.
   */
  assertOfGroup({ dialect, method, params }: ParsedRequest, groupId: number): void {
    const target = dialect === '2.x' ? this.#find(method).target : this.#ethereum.targetOf(method)
    if (target !== 'group') throw new RpcError('RPC_METHOD_NOT_FOUND')
    if (dialect === '2.x' && params[0] !== groupId) throw new RpcError('RPC_GROUP_NOT_FOUND')
  }

  #isEthereum({ method }: JsonObject): boolean {
    return typeof method === 'string' && !this.#methods.has(method) && this.#ethereum.has(method)
  }

  #find(name: string): RoutedMethod {
    const found = this.#methods.get(name)
    if (found === undefined) throw new RpcError('RPC_METHOD_NOT_FOUND')
    return found
  }

  #route2x(request: JsonObject, caller: RpcCaller): Route {
    const method = DIALECTS['2.x'].methodOf(request)
    const { id, params: given } = request
    const params: readonly JsonValue[] = Array.isArray(given) ? given : []
    const known = this.#methods.get(method)
    const groupId =
      known !== undefined && isOfGroup(known) && Number.isInteger(params[0])
        ? Number(params[0])
        : undefined
    this.admit(caller, method, groupId)
    const { target } = known ?? this.#find(method)
    if (id === undefined) throw new RpcError('RPC_NOTIFICATION')
    const isForwarded = target !== 'node' && this.forwardedFor(caller)?.has(groupId ?? 0) === true
    return {
      dialect: '2.x',
      id,
      method,
      params,
      target: isForwarded ? 'forwarded' : target,
      groupId,
    }
  }

  #routeEthereum(request: JsonObject, caller: RpcCaller, groupId: number): Route {
    const method = DIALECTS.ethereum.methodOf(request)
    const { id = null } = request
    const params = request['params'] ?? []
    this.admit(caller, method, groupId)
    this.#ethereum.assertServed(method)
    if (!Array.isArray(params)) throw invalidParams('params must be a list')
    if (method === 'eth_subscribe' && params[0] === 'newPendingTransactions')
      this.admit(caller, 'eth_newPendingTransactionFilter', groupId)
    const target = this.#ethereum.targetOf(method)
    return { dialect: 'ethereum', id, method, params, target, groupId }
  }
}
