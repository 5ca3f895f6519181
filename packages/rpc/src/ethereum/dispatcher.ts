import {
  type Clock,
  InvariantViolation,
  isBcosError,
  type Logger,
  messageOf,
  readyOf,
} from '@bcos-ts/common'
import { isJsonObject, type JsonObject, type JsonValue } from '@bcos-ts/protocol/json'
import type { GroupService } from '@bcos-ts/protocol/ports'
import type { ClientMetrics } from '../clients/client-metrics.ts'
import { RpcError } from '../errors.ts'
import type { PushTarget, RpcCaller, RpcServices } from '../method.ts'
import { prepareTransactions } from '../methods/read-ahead.ts'
import type { Turns } from '../turns.ts'
import { blockMethods } from './blocks.ts'
import type { EthereumOptions, Methods, OwnEthereumMethod, Params } from './context.ts'
import { invalidParams, refused } from './errors.ts'
import { feeMethods } from './fees.ts'
import { type FilterContext, filterMethods, Filters } from './filters.ts'
import { nodeMethods } from './node.ts'
import { decodeSigned, poolMethods } from './pool.ts'
import { stateMethods } from './state.ts'
import { Subscriptions } from './subscriptions.ts'
import { traceMethods } from './traces.ts'

const METHODS: ReadonlyMap<string, Methods<FilterContext>[string]> = new Map(
  Object.entries({
    ...blockMethods,
    ...feeMethods,
    ...filterMethods,
    ...nodeMethods,
    ...poolMethods,
    ...stateMethods,
    ...traceMethods,
  }),
)

/** They stay on the thread of the connection. */
const OF_A_SOCKET: ReadonlySet<string> = new Set(['eth_subscribe', 'eth_unsubscribe'])

const GROUP_PATH = /^\/eth(?:\/([^?]*?))?\/?(?:\?|$)/
/** Characters of all answers of a batch. Later requests are refused. */
const BATCH_ANSWER_MAX = 104_857_600

export interface EthereumRpcParts {
  readonly services: RpcServices
  readonly options: EthereumOptions
  readonly log: Logger
  readonly clock: Clock
  readonly turns: Turns
  readonly metrics: ClientMetrics
}

interface Request {
  readonly id: JsonValue
  readonly method: string
  readonly params: Params
}

/** Answers the methods of Ethereum (protocol/ethereum-rpc). */
export class EthereumRpc {
  readonly #parts: EthereumRpcParts
  readonly #own: ReadonlyMap<string, OwnEthereumMethod>
  readonly #filters = new Map<number, Filters>()
  readonly #subscriptions = new WeakMap<PushTarget, Subscriptions>()

  constructor(parts: EthereumRpcParts) {
    this.#parts = parts
    this.#own = new Map(Object.entries(parts.options.methods ?? {}))
  }

  /** Whether all requests to this path are Ethereum's. */
  isOwnPath(path: string): boolean {
    return GROUP_PATH.test(path)
  }

  has(method: string): boolean {
    return METHODS.has(method) || OF_A_SOCKET.has(method) || this.#own.has(method)
  }

  rewind(groupId: number, height: number): void {
    this.#filters.get(groupId)?.rewind(height)
  }

  /** Answers a request or a batch. `text` is its JSON. */
  async answer(given: JsonValue, caller: RpcCaller, text: string): Promise<string> {
    const startMs = performance.now()
    const requests: readonly JsonValue[] = Array.isArray(given) ? given : [given]
    const join = (answers: readonly string[]) =>
      Array.isArray(given) ? `[${answers.join(',')}]` : answers.join('')
    const refuseAll = (error: unknown) => join(requests.map((one) => this.#fail(idOf(one), error)))
    const group = this.#groupOf(caller.path ?? '/')
    if (group instanceof RpcError) return refuseAll(group)
    const all = requests.map((one) => this.#open(one, caller, group.id))
    if (all.every((one) => typeof one !== 'string' && !this.#isLocal(one.method))) {
      const answer = inWorker(group, text)
      if (answer !== undefined) return answer.catch(refuseAll)
    }
    const answer = join(await this.#answerAll(all, group, caller))
    const { metrics } = this.#parts
    metrics.requestBytes(group.id, text.length)
    metrics.answerBytes(group.id, answer.length)
    metrics.requestSeconds(group.id, (performance.now() - startMs) / 1000)
    return answer
  }

  #isLocal(method: string): boolean {
    return OF_A_SOCKET.has(method) || this.#own.has(method)
  }

  /** A group that has failed and will continue keeps `/`: its clients must not see another chain. */
  #groupOf(path: string): GroupService | RpcError {
    const { node } = this.#parts.services
    const named = GROUP_PATH.exec(path)?.[1] ?? ''
    const ids = (): number[] => node.groups().map(({ id }) => id)
    const id = named === '' ? Math.min(...ids(), ...(node.waitingGroups?.() ?? [])) : named
    const group = /^\d{1,5}$/.test(String(id)) ? node.group(Number(id)) : undefined
    if (group !== undefined) return group
    const paths = ids().map((one) => `/eth/${one}`)
    const advice = paths.length === 0 ? 'it runs none' : `it serves ${paths.join(', ')}`
    return refused(
      `this node does not run ${id === Infinity ? 'a group' : `group ${id}`}: ${advice}`,
    )
  }

  /** A permitted request, or the answer to a refused one. */
  #open(request: JsonValue, caller: RpcCaller, groupId: number): Request | string {
    const id = idOf(request)
    try {
      const { jsonrpc, method, params = null, id: given } = isJsonObject(request) ? request : EMPTY
      if (jsonrpc !== '2.0' || typeof method !== 'string' || given !== id) {
        throw new RpcError('RPC_INVALID_REQUEST', ': it needs "jsonrpc":"2.0", a method and an id')
      }
      caller.admit?.(method, groupId)
      this.#assertServed(method)
      if (params !== null && !Array.isArray(params)) throw invalidParams('params must be a list')
      return { id, method, params: params ?? [] }
    } catch (error) {
      return this.#fail(id, error)
    }
  }

  #assertServed(method: string): void {
    const { hasDebug = false, hasTxpool = false } = this.#parts.options
    if (!this.has(method)) throw unavailable(method)
    const isOff =
      (!hasDebug && method.startsWith('debug_')) || (!hasTxpool && method.startsWith('txpool_'))
    if (!isOff) return
    throw unavailable(method, `: set rpc.enable_${method.split('_')[0]}=true in config.ini`)
  }

  async #answerAll(
    all: readonly (Request | string)[],
    group: GroupService,
    { socket }: RpcCaller,
  ): Promise<readonly string[]> {
    const { turns } = this.#parts
    const context = await this.#contextOf(group, all)
    const answers: string[] = []
    let size = 0
    for (const one of all) {
      if (turns.isOver) await turns.run(() => {})
      const answer = typeof one === 'string' ? one : this.#answerOne(one, context, { socket, size })
      const text = typeof answer === 'string' ? answer : await answer
      size += text.length
      answers.push(text)
    }
    return answers
  }

  async #contextOf(
    group: GroupService,
    all: readonly (Request | string)[],
  ): Promise<FilterContext> {
    const { services, options, clock, turns } = this.#parts
    const { suite, signatures } = services
    const texts = all.flatMap((one) =>
      typeof one !== 'string' && one.method === 'eth_sendRawTransaction' ? [one.params[0]] : [],
    )
    const ahead =
      texts.length > 1 && signatures !== undefined && group.handleInWorker === undefined
        ? await prepareTransactions(texts, (text) => decodeSigned(text, suite), group, signatures)
        : undefined
    return { ...services, group, options, clock, turns, ahead, filters: this.#filtersOf(group) }
  }

  #filtersOf({ id }: GroupService): Filters {
    const known = this.#filters.get(id)
    if (known !== undefined) return known
    const filters = new Filters(this.#parts.clock)
    this.#filters.set(id, filters)
    const stop = this.#parts.services.node.onGroupChange(({ group }) => {
      if (group.id !== id) return
      stop()
      filters.close()
      this.#filters.delete(id)
    })
    return filters
  }

  /** Returns a promise only when necessary. Most answers are synchronous, and a batch may contain a thousand. */
  #answerOne(
    request: Request,
    context: FilterContext,
    { socket, size }: { readonly socket: PushTarget | undefined; readonly size: number },
  ): string | Promise<string> {
    const { id } = request
    const succeed = (result: JsonValue): string => JSON.stringify({ jsonrpc: '2.0', id, result })
    // An old block is being loaded.
    const fail = (thrown: unknown): string | Promise<string> =>
      readyOf(thrown)?.then(() => this.#answerOne(request, context, { socket, size })) ??
      this.#fail(id, thrown)
    try {
      if (size > BATCH_ANSWER_MAX) {
        throw new RpcError('RPC_ETH_LIMIT', 'the answers of this batch exceed 100 MiB')
      }
      const result = this.#run(request, context, socket)
      return result instanceof Promise ? result.then(succeed).catch(fail) : succeed(result)
    } catch (error) {
      return fail(error)
    }
  }

  #run(
    { method, params }: Request,
    context: FilterContext,
    socket: PushTarget | undefined,
  ): JsonValue | Promise<JsonValue> {
    if (!this.#isLocal(method)) return builtIn(context, method, params)
    const ask = async (name: string, values: Params) => builtIn(context, name, values)
    const own = this.#own.get(method)
    if (own !== undefined) return own(params, ask)
    if (socket === undefined) throw unavailable(method, ': it needs a WebSocket connection')
    const known = this.#subscriptions.get(socket)
    if (method === 'eth_unsubscribe') return known?.remove(params[0]) ?? false
    const subscriptions = known ?? new Subscriptions({ ...context, ahead: undefined }, socket, ask)
    this.#subscriptions.set(socket, subscriptions)
    return subscriptions.add(params)
  }

  #fail(id: JsonValue, error: unknown): string {
    if (error instanceof InvariantViolation) throw error
    return JSON.stringify({ jsonrpc: '2.0', id, error: this.#errorView(error) })
  }

  #errorView(error: unknown): JsonObject {
    const message = messageOf(error)
    if (error instanceof RpcError) {
      const data = 'data' in error && typeof error.data === 'string' ? error.data : undefined
      // Libraries retry after -32005.
      return { code: error.code === 'RPC_OVER_LIMIT' ? -32_005 : error.number, message, data }
    }
    const isKnown = isBcosError(error)
    this.#parts.log.log(isKnown ? 'debug' : 'error', 'Method failed', { reason: message })
    return { code: isKnown ? -32_000 : -32_603, message }
  }
}

const EMPTY: JsonObject = {}

function unavailable(method: string, remedy = ''): RpcError {
  const text = `the method ${method.slice(0, 80)} does not exist/is not available${remedy}`
  return new RpcError('RPC_ETH_UNAVAILABLE', text)
}

function idOf(request: JsonValue): JsonValue {
  const id = isJsonObject(request) ? request['id'] : null
  return typeof id === 'string' || typeof id === 'number' ? id : null
}

/** `undefined` for a group on this thread. */
function inWorker(group: GroupService, text: string): Promise<string> | undefined {
  return group.handleInWorker?.(text, { refusals: 'now', path: `/eth/${group.id}` })
}

/** Runs one method on the thread of its group. */
function builtIn(
  context: FilterContext,
  method: string,
  params: Params,
): JsonValue | Promise<JsonValue> {
  const run = METHODS.get(method)
  if (run === undefined) throw unavailable(method)
  const { group } = context
  if (group.handleInWorker === undefined) return run(context, params)
  const text = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  return inWorker(group, text)!.then(resultOf)
}

function resultOf(answer: string): JsonValue {
  const { result = null, error }: WorkerAnswer = JSON.parse(answer)
  if (error === undefined) return result
  // The error keeps its number, text and data.
  const { code: number, message, data } = error
  throw Object.assign(refused(message), { number, data })
}

interface WorkerAnswer {
  readonly result?: JsonValue
  readonly error?: { readonly code: number; readonly message: string; readonly data?: string }
}
