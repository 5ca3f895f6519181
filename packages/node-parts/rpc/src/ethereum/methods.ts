import type { Clock } from '@bcos-ts/common'
import type { GroupService, ParsedRequest } from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { Registrations } from '../clients/registrations.ts'
import { RpcError } from '../errors.ts'
import type { Call, Declaration, PushTarget, RpcCaller, RpcServices, Target } from '../method.ts'
import type { Turns } from '../turns.ts'
import { blockMethods } from './blocks.ts'
import type { EthereumOptions, Methods, OwnEthereumMethod, Params } from './context.ts'
import { descriptionMethods } from './description.ts'
import { refused } from './errors.ts'
import { feeMethods } from './fees.ts'
import { type FilterContext, filterMethods, Filters } from './filters.ts'
import { nodeMethods } from './node.ts'
import { poolMethods } from './pool.ts'
import { sendRaw, sendRawAndWait } from './send.ts'
import { stateMethods } from './state.ts'
import { Subscriptions } from './subscriptions.ts'
import { traceMethods } from './traces.ts'

const METHODS: ReadonlyMap<string, Methods<FilterContext>[string]> = new Map(
  Object.entries({
    ...blockMethods,
    ...descriptionMethods,
    ...feeMethods,
    ...filterMethods,
    ...nodeMethods,
    ...poolMethods,
    ...stateMethods,
    ...traceMethods,
  }),
)

const SEND = 'eth_sendRawTransaction'
const SEND_AND_WAIT = 'eth_sendRawTransactionSync'

/** All built-in methods of Ethereum. The last four are answered on the thread of the connection. */
export const ethereumDeclarations: ReadonlyMap<string, Declaration> = new Map<string, Declaration>([
  ...METHODS,
  [SEND, { access: 'send', target: 'intake' }],
  [SEND_AND_WAIT, { access: 'send', target: 'intake' }],
  ['eth_subscribe', { access: 'read', target: 'node', keepsState: true }],
  ['eth_unsubscribe', { access: 'read', target: 'node', keepsState: true }],
])

const GROUP_PATH = /^\/+eth(?:\/([^?]*?))?\/?(?:\?|$)/i
/** A path such as `/2` selects the same group as `/eth/2`. */
const NUMBER_PATH = /^\/+(\d{1,5})\/?(?:\?|$)/

interface Parts {
  readonly services: RpcServices
  readonly options: EthereumOptions
  readonly clock: Clock
  readonly turns: Turns
  readonly registrations: Registrations
}

/** Whether all requests to this path are Ethereum's. */
export function isEthereumPath(path: string): boolean {
  return GROUP_PATH.test(path)
}

/** The methods of Ethereum (protocol/ethereum-rpc), with their filters and subscriptions. */
export class EthereumMethods {
  readonly #parts: Parts
  readonly #own: ReadonlyMap<string, OwnEthereumMethod>
  readonly #filters = new Map<number, Filters>()
  readonly #subscriptions = new WeakMap<PushTarget, Subscriptions>()
  /** The context of each call, so that the requests of a batch share one. */
  readonly #contexts = new WeakMap<Call, FilterContext>()

  constructor(parts: Parts) {
    this.#parts = parts
    this.#own = new Map(Object.entries(parts.options.methods ?? {}))
  }

  has(method: string): boolean {
    return ethereumDeclarations.has(method) || this.#own.has(method)
  }

  targetOf(method: string): Target {
    return this.#own.has(method) ? 'node' : (ethereumDeclarations.get(method)?.target ?? 'group')
  }

  assertServed(method: string): void {
    const { hasDebug = false, hasTxpool = false } = this.#parts.options
    if (!this.has(method)) throw unavailable(method)
    const isOff =
      (!hasDebug && method.startsWith('debug_')) || (!hasTxpool && method.startsWith('txpool_'))
    if (!isOff) return
    throw unavailable(method, `: set rpc.enable_${method.split('_')[0]}=true in config.ini`)
  }

  /**
   * The group that a URL path selects. `/` means the lowest group id, also while that group has failed and waits to continue, so that its
   * clients never get answers from another group.
   */
  groupAt(path: string, { groups }: Pick<RpcCaller, 'groups'>): GroupService {
    const { node } = this.#parts.services
    const named = (GROUP_PATH.exec(path) ?? NUMBER_PATH.exec(path))?.[1] ?? ''
    const isVisible = (id: number): boolean => groups?.has(id) ?? true
    const ids = (): number[] =>
      node
        .groups()
        .map(({ id }) => id)
        .filter(isVisible)
    const waiting = (): number[] => node.waitingGroups?.().filter(isVisible) ?? []
    const id = named === '' ? Math.min(...ids(), ...waiting()) : named
    const group = /^\d{1,5}$/.test(String(id)) ? node.group(Number(id)) : undefined
    if (group !== undefined && isVisible(group.id)) return group
    const paths = ids().map((one) => `/eth/${one}`)
    const advice = paths.length === 0 ? 'it runs none' : `it serves ${paths.join(', ')}`
    throw refused(
      `this node does not run ${id === Infinity ? 'a group' : `group ${id}`}: ${advice}`,
    )
  }

  rewind(groupId: number, height: number): void {
    this.#filters.get(groupId)?.rewind(height)
  }

  run(
    { method, params }: ParsedRequest,
    groupId: number,
    call: Call,
  ): JsonValue | Promise<JsonValue> {
    const group = call.node.group(groupId) ?? this.groupAt(`/eth/${groupId}`, call.caller)
    if (this.targetOf(method) !== 'node') return this.#builtIn(call, group, method, params)
    const ask = async (name: string, values: Params) => this.#builtIn(call, group, name, values)
    const own = this.#own.get(method)
    if (own !== undefined) return own(params, ask)
    const { socket } = call.caller
    if (socket === undefined) throw unavailable(method, ': it needs a WebSocket connection')
    const known = this.#subscriptions.get(socket)
    if (method === 'eth_unsubscribe') return known?.remove(params[0]) ?? false
    const subscriptions = known ?? new Subscriptions(this.#contextOf(call, group), socket, ask)
    this.#subscriptions.set(socket, subscriptions)
    return subscriptions.add(params)
  }

  #builtIn(
    call: Call,
    group: GroupService,
    method: string,
    params: Params,
  ): JsonValue | Promise<JsonValue> {
    if (method === SEND) return sendRaw(call, group.id, params)
    if (method === SEND_AND_WAIT) {
      return sendRawAndWait(call, group.id, params, async (hash) =>
        this.#builtIn(call, group, 'eth_getTransactionReceipt', [hash]),
      )
    }
    const run = METHODS.get(method)?.run
    if (run === undefined) throw unavailable(method)
    if (group.entrance === undefined) return run(this.#contextOf(call, group), params)
    const values = params.map((one) => one ?? null)
    return group.entrance
      .answer([{ dialect: 'ethereum', id: 1, method, params: values }], {
        client: call.caller.client,
      })
      .then(([answer]) => resultOf(answer!))
  }

  #contextOf(call: Call, group: GroupService): FilterContext {
    const known = this.#contexts.get(call)
    if (known?.group === group) return known
    const { services, options, clock, turns, registrations } = this.#parts
    const [filters, { client }] = [this.#filtersOf(group), call.caller]
    const context = { ...services, group, options, clock, turns, registrations, client, filters }
    this.#contexts.set(call, context)
    return context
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
}

function unavailable(method: string, remedy = ''): RpcError {
  const text = `the method ${method.slice(0, 80)} does not exist/is not available${remedy}`
  return new RpcError('RPC_ETH_UNAVAILABLE', text)
}

function resultOf(answer: string): JsonValue {
  const { result = null, error }: Answer = JSON.parse(answer)
  if (error === undefined) return result
  // The error keeps its number, text and data.
  const { code: number, message, data } = error
  throw Object.assign(refused(message), { number, data })
}

interface Answer {
  readonly result?: JsonValue
  readonly error?: { readonly code: number; readonly message: string; readonly data?: string }
}
