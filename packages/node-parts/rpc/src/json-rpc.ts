import { setTimeout as sleep } from 'node:timers/promises'
import { type Clock, type Logger, type Metrics, systemClock } from '@bcos-ts/common'
import { localEntrance } from '@bcos-ts/protocol/internal/parts'
import type {
  AnswerTerms,
  GroupEntrance,
  GroupService,
  ParsedRequest,
} from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { isRepeatable } from './access/rights.ts'
import { type ClientMetrics, clientMetrics } from './clients/client-metrics.ts'
import { Registrations } from './clients/registrations.ts'
import { AnswerBudget } from './dispatch/answer-budget.ts'
import type { Forwarded, Forwarder } from './dispatch/forwarder.ts'
import type { DispatchParts } from './dispatch/raw-submissions.ts'
import { type Route, Router } from './dispatch/router.ts'
import { type Run, Runner } from './dispatch/runner.ts'
import { RpcError } from './errors.ts'
import type { EthereumOptions } from './ethereum/context.ts'
import { EthereumMethods } from './ethereum/methods.ts'
import { type Call, isReadable, type RpcCaller, type RpcServices } from './method.ts'
import { backpressureMs } from './methods/backpressure.ts'
import { Intake } from './methods/intake.ts'
import type { OwnMethods } from './own-methods.ts'
import { readJson } from './parse-json.ts'
import { Turns } from './turns.ts'

const BATCH_MAX = 1000
/** Maximum number of characters in all answers to one batch, for a client with a rate. */
const RATED_ANSWERS_MAX = 8_388_608
const TOO_MANY_BYTES = 'Over QPS limit: large answers have used up the rate of this client'

/** Limits, metrics and own methods of the dispatcher, whatever the transport. */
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
  /** Asks other nodes for the groups that are assigned to them. Only for the node of this package; it can change in any release. */
  readonly forwarder?: Forwarder | undefined
}

/** The parts of the dispatcher for transactions that need no JSON parser. `undefined` when a program has replaced `handle` to see every request. */
export function dispatchPartsOf(rpc: JsonRpc): DispatchParts | undefined {
  return rpc.handle === JsonRpc.prototype.handle ? rpc.dispatchParts : undefined
}

/** Answers JSON-RPC requests of both dialects. All transports of a node share one instance. */
export class JsonRpc {
  /**
   * The memory budget that event filters and topics share with the filters of Ethereum. Only for the transports of this package; it can
   * change in any release.
   */
  readonly registrations?: Registrations
  /** The parts of the dispatcher for transactions that need no JSON parser. Only for the transports of this package; it can change in any release. */
  readonly dispatchParts?: DispatchParts
  readonly #services: RpcServices
  readonly #batchMax: number
  readonly #metrics: ClientMetrics
  readonly #ethereum: EthereumMethods
  readonly #turns: Turns
  readonly #router: Router
  readonly #runner: Runner
  readonly #intake: Intake
  readonly #forwarder: Forwarder | undefined
  readonly #entrances = new WeakMap<GroupService, GroupEntrance>()

  constructor(services: RpcServices, logger: Logger, options: JsonRpcOptions = {}) {
    const registrations = (this.registrations = new Registrations())
    const { clock = systemClock, ethereum = {}, methods = {} } = options
    const turns = (this.#turns = new Turns(clock))
    this.#services = services
    this.#batchMax = options.batchMax ?? BATCH_MAX
    this.#metrics = clientMetrics(options.metrics)
    this.#ethereum = new EthereumMethods({
      services,
      options: ethereum,
      clock,
      turns,
      registrations,
    })
    this.#forwarder = options.forwarder
    this.#router = new Router(methods, this.#ethereum, () => this.#forwarder?.routes.groups)
    this.#runner = new Runner(turns, new AnswerBudget(clock), logger.child('RPC'))
    this.#intake = new Intake(services)
    this.dispatchParts = {
      intake: this.#intake,
      router: this.#router,
      runner: this.#runner,
      batchMax: this.#batchMax,
      callOf: this.#callOf.bind(this),
      backpressure: this.#backpressure.bind(this),
      measure: this.#measure.bind(this),
    }
  }

  /** Tells the filters and the index of logs that the blocks after `height` no longer exist. For development chains. */
  rewind(groupId: number, height: number): void {
    this.#ethereum.rewind(groupId, height)
  }

  /** Resolves when the transactions that {@link handle} has taken so far are visible to later requests. */
  whenSubmitted(): Promise<void> {
    return this.#intake.passed
  }

  /** The entrance of a running group. It checks no rights, and is valid until the group stops. */
  entrance(groupId: number): GroupEntrance | undefined {
    const group = this.#services.node.group(groupId)
    return group && this.#entranceOf(group)
  }

  /** Answers a request or a batch. Never rejects for input of a client. */
  async handle(text: string, caller: RpcCaller): Promise<string> {
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    const startMs = performance.now()
    let given: JsonValue
    try {
      given = readJson(text)
      if (Array.isArray(given) && given.length === 0) throw new RpcError('RPC_INVALID_REQUEST')
      if (Array.isArray(given) && given.length > this.#batchMax)
        throw new RpcError(
          'RPC_INVALID_REQUEST',
          `: a batch has at most ${this.#batchMax} requests`,
        )
    } catch (error) {
      return `${this.#runner.fail({ dialect: '2.x', id: null, method: '' }, error)}\n`
    }
    const routes = this.#router.route(Array.isArray(given) ? given : [given], caller)
    const first = routes[0]!
    const run = this.#runFor(caller)
    const body = Array.isArray(given)
      ? `[${(await this.#answerBatch(routes, run, caller)).join(',')}]`
      : isImmediate(first)
        ? await this.#runner.answer(first, run)
        : (await this.#answerTogether(routes, run, caller))[0]!
    const answer = routes.some(({ dialect }) => dialect === '2.x') ? `${body}\n` : body
    this.#measure(first.groupId, text.length, answer, startMs)
    return answer
  }

  /** Answers the requests that the first node of the organisation forwards. Only for the node of this package; it can change in any release. */
  async answerForwarded(forwarded: Forwarded): Promise<readonly string[] | undefined> {
    const { groupId, requests, client, mayUseDocuments } = forwarded
    const group = this.#groupOf(groupId)
    if (group === undefined || !isReadable(group)) return undefined
    const caller = { refusals: 'now', client, mayUseDocuments, isForwarded: true } as const
    const routes = this.#router.route(requests, caller)
    // Only methods of this group are forwarded, so none can manage this node.
    if (routes.some((one) => one.target === 'node' || (one.groupId ?? groupId) !== groupId))
      return undefined
    return this.#answerBatch(routes, this.#runFor(caller), caller)
  }

  #runFor(caller: RpcCaller): Run<Route> {
    const call = this.#callOf(caller)
    return (route) => {
      if (route.target === 'refused') throw route.refusal
      return this.#run(route, route.groupId, call)
    }
  }

  #measure(groupId: number | undefined, bytes: number, answer: string, startMs: number): void {
    const group = this.#groupOf(groupId)
    if (group === undefined) return
    this.#metrics.requestBytes(group.id, bytes)
    this.#metrics.answerBytes(group.id, answer.length)
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    this.#metrics.requestSeconds(group.id, (performance.now() - startMs) / 1000)
  }

  #backpressure(groupId: number | undefined): Promise<void> | undefined {
    const busy = this.#groupOf(groupId)
    const delayMs = busy && this.#services.signatures ? backpressureMs(busy) : 0
    return delayMs > 0 ? sleep(delayMs) : undefined
  }

  /** Answers a batch. Consecutive transactions are verified together, and every other request sees the transactions before it. */
  async #answerBatch(
    routes: readonly Route[],
    run: Run<Route>,
    caller: RpcCaller,
  ): Promise<readonly string[]> {
    const delay = this.#backpressure(routes.find(({ target }) => target === 'intake')?.groupId)
    if (delay !== undefined) await delay
    const answers: (string | Promise<string>)[] = []
    let answered = 0
    let isAfterSubmission = false
    while (answers.length < routes.length) {
      const start = answers.length
      const first = routes[start]!
      if (isImmediate(first)) {
        isAfterSubmission ||= first.target === 'intake'
        answers.push(this.#runner.answer(first, run))
        continue
      }
      if (isAfterSubmission) await this.#intake.passed
      isAfterSubmission = false
      let end = start + 1
      while (routes[end]?.target === first.target && routes[end]?.groupId === first.groupId) end++
      const together = routes.slice(start, end)
      for (const answer of await this.#answerTogether(together, run, caller, answered)) {
        answered += answer.length
        answers.push(answer)
      }
    }
    // oxlint-disable-next-line typescript/await-thenable -- most answers are no promises
    return Promise.all(answers)
  }

  /** Answers requests that have the same target. The thread that builds their answers checks the rate again before each. */
  async #answerTogether(
    routes: readonly Route[],
    run: Run<Route>,
    caller: RpcCaller,
    answered = 0,
  ): Promise<readonly string[]> {
    const { client, rate, chargeAnswer } = caller
    const answeredMax = chargeAnswer && RATED_ANSWERS_MAX
    const answers = await (routes[0]?.target === 'forwarded'
      ? this.#forward(routes, caller)
      : this.#ask(routes, run, { client, rate, answered, answeredMax }))
    if (chargeAnswer === undefined) return answers
    return answers.map((answer, i) => {
      const route = routes[i]!
      if (chargeAnswer(answer.length, isRepeatable(route.method))) return answer
      return this.#runner.fail(route, new RpcError('RPC_OVER_LIMIT', TOO_MANY_BYTES))
    })
  }

  /** Forwards requests to a node that runs their group. When no other node has the group, this node answers if it still runs it. */
  async #forward(routes: readonly Route[], caller: RpcCaller): Promise<readonly string[]> {
    const groupId = routes[0]?.groupId ?? 0
    const { client, mayUseDocuments } = caller
    const requests = routes.map(({ id, method, params }) => ({
      jsonrpc: '2.0',
      id,
      method,
      params,
    }))
    const forwarded = { groupId, client, mayUseDocuments, requests }
    try {
      const answers =
        (await this.#forwarder?.ask(forwarded)) ?? (await this.answerForwarded(forwarded))
      if (answers !== undefined) return answers
      throw new RpcError('RPC_NOT_FORWARDED', `${groupId} is not connected to this one`)
    } catch (error) {
      return routes.map((one) => this.#runner.fail(one, error))
    }
  }

  /** Has requests answered by the thread of their group, or else by this thread. If the group is missing, the method gives the error itself. */
  #ask(routes: readonly Route[], run: Run<Route>, terms: AnswerTerms): Promise<readonly string[]> {
    const [first] = routes
    const group = first?.target === 'group' ? this.#groupOf(first.groupId) : undefined
    // This thread knows the height too, and answers `getBlockNumber` while the group's thread waits for an HSM or a database server.
    const isHeight =
      group?.entrance !== undefined && routes.every(({ method }) => method === 'getBlockNumber')
    if (group === undefined || isHeight) return this.#runner.answerAll(routes, run, terms)
    return this.#entranceOf(group)
      .answer(routes, terms)
      .catch((error: unknown) => routes.map((one) => this.#runner.fail(one, error)))
  }

  #groupOf(groupId: number | undefined): GroupService | undefined {
    try {
      return groupId === undefined ? undefined : this.#services.node.group(groupId)
    } catch {
      // The failure is ignored here: the method meets it too, and answers with it.
      return undefined
    }
  }

  readonly #entranceOf = (group: GroupService): GroupEntrance => {
    const known = group.entrance ?? this.#entrances.get(group)
    if (known !== undefined) return known
    const entrance = localEntrance(group, (requests, terms = {}) => {
      const call = this.#callOf({ refusals: 'now', client: terms.client })
      const run: Run<ParsedRequest> = (request) => {
        this.#router.assertOfGroup(request, group.id)
        return this.#run(request, group.id, call)
      }
      return this.#runner.answerAll(requests, run, terms)
    })
    this.#entrances.set(group, entrance)
    return entrance
  }

  readonly #forwardedFor = (caller: RpcCaller) => this.#router.forwardedFor(caller)

  #run(request: ParsedRequest, groupId: number | undefined, call: Call) {
    return request.dialect === '2.x'
      ? this.#router.methodOf(request.method).run(call, request.params)
      : this.#ethereum.run(request, groupId!, call)
  }

  /** Builds the context of a caller's requests. It names each member, because a spread costs as much as the rest of a small request. */
  #callOf(caller: RpcCaller): Call & Record<keyof RpcServices, unknown> {
    const { node, suite, rules, signatures, management, peerLimits } = this.#services
    const { isManagementOff = false } = this.#services
    return {
      caller,
      turns: this.#turns,
      submit: this.#intake.submit,
      entranceOf: this.#entranceOf,
      forwardedFor: this.#forwardedFor,
      node,
      suite,
      rules,
      signatures,
      management,
      isManagementOff,
      peerLimits,
    }
  }
}

/** Whether a request runs without waiting for a turn. The intake takes its own turns, and a refusal needs none. */
function isImmediate({ target }: Route): boolean {
  return target === 'intake' || target === 'refused'
}
