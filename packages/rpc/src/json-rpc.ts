import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Clock,
  isBcosError,
  InvariantViolation,
  type Logger,
  messageOf,
  readyOf,
  type Metrics,
  systemClock,
} from '@bcos-ts/common'
import { compactJson, isJsonObject, type JsonObject, type JsonValue } from '@bcos-ts/protocol/json'
import type { GroupService } from '@bcos-ts/protocol/ports'
import { type ClientMetrics, clientMetrics } from './clients/client-metrics.ts'
import { RpcError } from './errors.ts'
import type { EthereumOptions } from './ethereum/context.ts'
import { EthereumRpc } from './ethereum/dispatcher.ts'
import type { Call, Method, MethodTable, RpcCaller, RpcServices } from './method.ts'
import { SUBMISSIONS } from './methods/execution.ts'
import { groupMethods, methods, ownGroupMethods } from './methods/index.ts'
import { Intake } from './methods/intake.ts'
import { backpressureMs } from './methods/read-ahead.ts'
import { methodOf, type OwnMethods } from './own-methods.ts'
import { readJson } from './parse-json.ts'
import { Turns } from './turns.ts'

const BATCH_MAX = 1000

/** Limits, measurement and extensions of the dispatcher, whatever the transport. */
export interface JsonRpcOptions {
  /** Maximum number of requests per batch. Longer ones are invalid. @default 1000 */
  readonly batchMax?: number
  /** @default the system's */
  readonly clock?: Clock
  /** Receives the sizes and the duration of each request or batch for a group. */
  readonly metrics?: Metrics
  /** Further methods, by name. */
  readonly methods?: OwnMethods | undefined
  /** Options of the methods of Ethereum, which callers with a `path` can use. */
  readonly ethereum?: EthereumOptions | undefined
}

/** Answers JSON-RPC requests (protocol/json-rpc). All transports of a node share one instance. */
export class JsonRpc {
  readonly #services: RpcServices
  readonly #log: Logger
  readonly #batchMax: number
  readonly #turns: Turns
  readonly #intake: Intake
  readonly #metrics: ClientMetrics
  readonly #methods: MethodTable
  /** Own methods about one group. */
  readonly #ofGroup: ReadonlySet<string>
  readonly #ethereum: EthereumRpc

  constructor(services: RpcServices, logger: Logger, options: JsonRpcOptions = {}) {
    this.#services = services
    this.#log = logger.child('RPC')
    this.#batchMax = options.batchMax ?? BATCH_MAX
    this.#turns = new Turns(options.clock ?? systemClock)
    this.#intake = new Intake(services)
    this.#metrics = clientMetrics(options.metrics)
    const own = Object.entries(options.methods ?? {})
    this.#methods = new Map([
      ...own.map(([name, one]) => [name, methodOf(one)] as const),
      ...methods,
    ])
    this.#ofGroup = new Set(own.flatMap(([name, one]) => (one.isOfGroup === true ? [name] : [])))
    this.#ethereum = new EthereumRpc({
      services,
      options: options.ethereum ?? {},
      log: this.#log,
      clock: options.clock ?? systemClock,
      turns: this.#turns,
      metrics: this.#metrics,
    })
  }

  /** Tells the filters and the index of logs that the blocks after `height` no longer exist. For development chains. */
  rewind(groupId: number, height: number): void {
    this.#ethereum.rewind(groupId, height)
  }

  /** Resolves when later requests will find the transactions that {@link handle} has taken so far. */
  whenSubmitted(): Promise<void> {
    return this.#intake.passed
  }

  /** Answers a request or a batch. Never rejects for input of a client. */
  async handle(text: string, caller: RpcCaller): Promise<string> {
    const startMs = performance.now()
    let request: JsonValue
    try {
      request = readJson(text)
    } catch (error) {
      return compactJson(failure(this.#asRpcError(error, ''), null))
    }
    const forEthereum = this.#answerEthereum(request, text, caller)
    if (forEthereum !== undefined) return forEthereum
    const answer = await (Array.isArray(request)
      ? this.#answerBatch(request, text, caller)
      : this.#answerOne(request, text, caller))
    // From the thread of a group, which also counts the bytes.
    if (typeof answer === 'string') return answer
    const answerText = compactJson(answer)
    const groupId = groupServed(request, answer)
    if (groupId !== undefined) {
      this.#metrics.requestBytes(groupId, text.length)
      this.#metrics.answerBytes(groupId, answerText.length)
      this.#metrics.requestSeconds(groupId, (performance.now() - startMs) / 1000)
    }
    return answerText
  }

  /** `undefined` when nothing in the request is for Ethereum's methods. */
  #answerEthereum(
    request: JsonValue,
    text: string,
    caller: RpcCaller,
  ): Promise<string> | undefined {
    const all: readonly JsonValue[] = Array.isArray(request) ? request : [request]
    if (caller.path === undefined || all.length === 0 || all.length > this.#batchMax)
      return undefined
    const isEthereum = (one: JsonValue): boolean => {
      const name = isJsonObject(one) ? one['method'] : undefined
      return typeof name === 'string' && !this.#methods.has(name) && this.#ethereum.has(name)
    }
    if (this.#ethereum.isOwnPath(caller.path) || all.every(isEthereum)) {
      return this.#ethereum.answer(request, caller, text)
    }
    return all.some(isEthereum) ? this.#answerMixed(all, isEthereum, caller) : undefined
  }

  /** Each dispatcher answers its part of the batch. */
  async #answerMixed(
    all: readonly JsonValue[],
    isEthereum: (request: JsonValue) => boolean,
    caller: RpcCaller,
  ): Promise<string> {
    const own = JSON.stringify(all.filter((one) => !isEthereum(one)))
    const first: JsonValue[] = JSON.parse(await this.handle(own, caller))
    const others = all.filter(isEthereum)
    const answer = await this.#ethereum.answer(others, caller, JSON.stringify(others))
    const second: JsonValue[] = JSON.parse(answer)
    return compactJson(all.map((one) => (isEthereum(one) ? second : first).shift() ?? null))
  }

  #answerOne(request: JsonValue, text: string, caller: RpcCaller): JsonValue | Promise<JsonValue> {
    const opened = this.#open(request, caller)
    if (!isOpened(opened)) return opened
    const { worker } = opened
    if (worker === undefined) return this.#inTurn(opened, this.#callOf(caller))
    return this.#handleInWorker(worker, text, caller).catch((error: unknown) =>
      this.#refuse(opened, error),
    )
  }

  async #answerBatch(
    requests: readonly JsonValue[],
    text: string,
    caller: RpcCaller,
  ): Promise<JsonValue> {
    if (requests.length === 0 || requests.length > this.#batchMax) {
      return failure(new RpcError('RPC_INVALID_REQUEST'), null)
    }
    const all = requests.map((one) => this.#open(one, caller))
    const opened = all.filter(isOpened)
    const [worker, ...others] = new Set(opened.map((one) => one.worker))
    if (worker !== undefined && others.length === 0 && opened.length === all.length) {
      return this.#handleInWorker(worker, text, caller).catch((error: unknown) =>
        opened.map((one) => this.#refuse(one, error)),
      )
    }
    await this.#slowDown(opened)
    const call = this.#callOf(caller)
    const answers: (JsonValue | Promise<JsonValue>)[] = []
    let isAfterSubmission = false
    for (const one of all) {
      if (!isOpened(one)) {
        answers.push(one)
        continue
      }
      // Transactions in a row are verified together. Every other request sees those before it.
      if (isAfterSubmission && !one.isSubmission) await this.#intake.passed
      isAfterSubmission = one.isSubmission
      const answer = this.#answerOfBatch(one, call)
      answers.push(answer instanceof Promise && !one.isSubmission ? await answer : answer)
    }
    // oxlint-disable-next-line typescript/await-thenable -- most answers are no promises
    return Promise.all(answers)
  }

  /** Waits while the pool of the first transaction is long. */
  async #slowDown(opened: readonly OpenedRequest[]): Promise<void> {
    const { node, signatures } = this.#services
    const groupId = groupIdOf(opened.find(({ isSubmission }) => isSubmission)?.values ?? [])
    const group = groupId === undefined ? undefined : node.group(groupId)
    const delayMs = group === undefined || signatures === undefined ? 0 : backpressureMs(group)
    if (delayMs > 0) await sleep(delayMs)
  }

  /** Names each member, because a spread costs as much as the rest of a small request. */
  #callOf(caller: RpcCaller): Call & Record<keyof RpcServices, unknown> {
    const { node, suite, rules, signatures, management, peerLimits } = this.#services
    const { isManagementOff = false } = this.#services
    const { submit } = this.#intake
    return {
      caller,
      submit,
      node,
      suite,
      rules,
      signatures,
      management,
      isManagementOff,
      peerLimits,
    }
  }

  #answerOfBatch(opened: OpenedRequest, call: Call): JsonValue | Promise<JsonValue> {
    const { id, name: method, values: params, worker } = opened
    if (worker === undefined) return this.#inTurn(opened, call)
    const text = compactJson({ id, jsonrpc: '2.0', method, params })
    return this.#handleInWorker(worker, text, call.caller).then(
      (answer): JsonValue => JSON.parse(answer),
      (error: unknown) => this.#refuse(opened, error),
    )
  }

  /** Passes the text of a request, or of a batch, on to the thread of its group. */
  #handleInWorker(
    group: InWorker,
    text: string,
    { refusals, onReceipt }: RpcCaller,
  ): Promise<string> {
    return (
      group.handleInWorker?.(text, { refusals, onReceipt }) ??
      group.answerApart!(text, { refusals, onReceipt })
    )
  }

  #refuse({ id, name }: OpenedRequest, error: unknown): JsonObject {
    return failure(this.#asRpcError(error, name), id)
  }

  /** Returns a promise only when necessary. Most answers are synchronous, and a batch may contain a thousand. */
  #inTurn(opened: OpenedRequest, call: Call): JsonValue | Promise<JsonValue> {
    // The intake takes its own turns.
    if (!opened.isSubmission && this.#turns.isOver)
      return this.#turns.run(() => this.#run(opened, call))
    return this.#run(opened, call)
  }

  /** A permitted request, or the answer to a refused one. */
  #open(request: JsonValue, caller: RpcCaller): Opened {
    const id = idOf(request)
    if (!isRequest(request)) return failure(new RpcError('RPC_INVALID_REQUEST'), id)
    const { method: name, params } = request
    const values = Array.isArray(params) ? params : []
    try {
      const isOfGroup = this.#ofGroup.has(name)
      caller.admit?.(name, isOfGroup || groupMethods.has(name) ? groupIdOf(values) : undefined)
      const method = this.#methods.get(name)
      if (method === undefined) throw new RpcError('RPC_METHOD_NOT_FOUND')
      if (!Object.hasOwn(request, 'id')) throw new RpcError('RPC_NOTIFICATION')
      const worker = isOfGroup || ownGroupMethods.has(name) ? this.#workerOf(values) : undefined
      const isSubmission =
        SUBMISSIONS.has(method) && (worker === undefined || 'submitInWorker' in worker)
      return { id, name, method, values, isSubmission, worker: isSubmission ? undefined : worker }
    } catch (error) {
      return failure(this.#asRpcError(error, name), id)
    }
  }

  #workerOf(values: readonly JsonValue[]): InWorker | undefined {
    const groupId = groupIdOf(values)
    const group = groupId === undefined ? undefined : this.#services.node.group(groupId)
    return group?.handleInWorker === undefined && group?.answerApart === undefined
      ? undefined
      : group
  }

  #run(opened: OpenedRequest, call: Call): JsonValue | Promise<JsonValue> {
    const { id, name, method, values } = opened
    try {
      const result = method.run(call, values)
      if (result instanceof Promise) return this.#answerLater(opened, result)
      return { id, jsonrpc: '2.0', result }
    } catch (error) {
      const ready = readyOf(error)
      if (ready !== undefined) return this.#runAfter(ready, opened, call)
      return failure(this.#asRpcError(error, name), id)
    }
  }

  /** An old block is being loaded. */
  async #runAfter(ready: Promise<void>, opened: OpenedRequest, call: Call): Promise<JsonValue> {
    await ready
    return this.#run(opened, call)
  }

  #answerLater({ id, name }: OpenedRequest, promise: Promise<JsonValue>): Promise<JsonValue> {
    return promise.then(
      (result) => ({ id, jsonrpc: '2.0', result }),
      (error: unknown) => failure(this.#asRpcError(error, name), id),
    )
  }

  #asRpcError(error: unknown, method: string): RpcError {
    if (error instanceof RpcError) return error
    if (error instanceof InvariantViolation) throw error
    const level = isBcosError(error) ? 'debug' : 'error'
    this.#log.log(level, 'Method failed', { method, reason: messageOf(error) })
    return new RpcError('RPC_INTERNAL', messageOf(error))
  }
}

/** A valid and permitted request. */
interface OpenedRequest {
  readonly id: JsonValue
  readonly name: string
  readonly method: Method
  readonly values: readonly JsonValue[]
  /** Whether it goes to the intake, which also serves groups on other threads. */
  readonly isSubmission: boolean
  /** Its group, if that answers on another thread. */
  readonly worker: InWorker | undefined
}

/** The answer to a refused request is known at once. */
type Opened = OpenedRequest | JsonObject

type InWorker = Pick<GroupService, 'handleInWorker' | 'answerApart'>

function isOpened(one: Opened): one is OpenedRequest {
  return 'method' in one
}

interface Request extends JsonObject {
  readonly method: string
  readonly params?: JsonValue
}

function isId(value: JsonValue | undefined): value is string | number | null {
  return value === null || typeof value === 'string' || Number.isInteger(value)
}

function idOf(request: JsonValue): JsonValue {
  const id = isJsonObject(request) ? request['id'] : null
  return isId(id) ? id : null
}

function isRequest(request: JsonValue): request is Request {
  if (!isJsonObject(request)) return false
  const { jsonrpc, method, params, id } = request
  const isParams = params === undefined || typeof params === 'object'
  return (
    jsonrpc === '2.0' && typeof method === 'string' && isParams && (id === undefined || isId(id))
  )
}

function groupIdOf([first]: readonly JsonValue[]): number | undefined {
  return typeof first === 'number' && Number.isInteger(first) ? first : undefined
}

/** The group of a successful request; for a batch that of its first request. */
function groupServed(request: JsonValue, answer: JsonValue): number | undefined {
  const [asked, answered] =
    Array.isArray(request) && Array.isArray(answer) ? [request[0], answer[0]] : [request, answer]
  if (!isJsonObject(asked) || !isJsonObject(answered) || !('result' in answered)) return undefined
  const { params } = asked
  return Array.isArray(params) ? groupIdOf(params) : undefined
}

/** Errors that occur before a method runs. They have no `data`. */
const BEFORE_THE_CALL: ReadonlySet<number> = new Set([
  -32_700, -32_600, -32_601, -32_602, -32_604, -40_011, -40_012,
])

function failure(error: RpcError, id: JsonValue): JsonObject {
  const { number: code, message } = error
  const body = BEFORE_THE_CALL.has(code) ? { code, message } : { code, data: null, message }
  return { error: body, id, jsonrpc: '2.0' }
}
