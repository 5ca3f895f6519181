import {
  createThrottle,
  InvariantViolation,
  isBcosError,
  type Logger,
  messageOf,
  readyOf,
} from '@bcos-ts/common/internal'
import type { AnswerTerms, ParsedRequest } from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { isRepeatable } from '../access/rights.ts'
import { RpcError } from '../errors.ts'
import { SharedLimit } from '../shared-limit.ts'
import type { Turns } from '../turns.ts'
import type { AnswerBudget } from './answer-budget.ts'
import { DIALECTS } from './dialects.ts'

/** Maximum number of characters in all answers of a batch. Later requests of the batch are refused. */
const BATCH_ANSWER_MAX = 104_857_600
/** Matches the methods that search logs. Their number is limited: a search pauses while it collects its large answer, so many could run at once. */
const SEARCH = /^eth_get(?:Logs|FilterLogs|FilterChanges)$/
/** The shortest time between two refused deployments in the log. */
const REFUSAL_LOG_MS = 1000

/** Calls the method of a request. */
export type Run<TRequest> = (request: TRequest) => JsonValue | Promise<JsonValue>

/** Runs methods on this thread, and writes their results and errors in the dialect of each request. */
export class Runner {
  readonly #turns: Turns
  readonly #budget: AnswerBudget
  readonly #log: Logger
  readonly #mayLogRefusal = createThrottle(REFUSAL_LOG_MS)
  readonly #unfinished = new SharedLimit(BATCH_ANSWER_MAX)

  constructor(turns: Turns, budget: AnswerBudget, log: Logger) {
    this.#budget = budget
    this.#turns = turns
    this.#log = log
  }

  /** Answers requests one after the other, with pauses for other work. */
  answerAll<T extends ParsedRequest>(
    requests: readonly T[],
    run: Run<T>,
    { client = '', rate, answered = 0, answeredMax = BATCH_ANSWER_MAX }: AnswerTerms,
  ): Promise<readonly string[]> {
    const turns = this.#turns
    return this.#unfinished.run(async (collect) => {
      const answers: string[] = []
      let size = answered
      let hasRoom = collect(answered)
      const method: Run<T> = (request) => {
        if (size > answeredMax) throw tooLarge(`this batch exceed ${answeredMax / 2 ** 20} MiB`)
        if (!hasRoom) throw tooLarge('all batches in progress are too large; send this again')
        return run(request)
      }
      const answerOne =
        rate === undefined
          ? (one: T) => this.answer(one, method)
          : this.#withinRate(method, client, rate)
      for (const one of requests) {
        const answer = turns.isOver ? turns.run(() => answerOne(one)) : answerOne(one)
        const text = typeof answer === 'string' ? answer : await answer
        size += text.length
        hasRoom = collect(text.length)
        answers.push(text)
      }
      return answers
    })
  }

  /**
   * Wraps `run` so that it refuses a client whose rate is used up: before the method runs, and again before the asynchronous result of a
   * repeatable method is encoded.
   */
  #withinRate<T extends ParsedRequest>(run: Run<T>, client: string, rate: number) {
    const budget = this.#budget
    const checked: Run<T> = (request) => {
      budget.check(client, rate)
      const result = run(request)
      if (!(result instanceof Promise) || !isRepeatable(request.method)) return result
      return result.then((value) => {
        budget.check(client, rate)
        return value
      })
    }
    const charged = (text: string): string => {
      budget.charge(client, rate, text.length)
      return text
    }
    const answer = (request: T): string | Promise<string> => {
      const text = this.answer(request, checked)
      return typeof text === 'string' ? charged(text) : text.then(charged)
    }
    return (request: T): string | Promise<string> =>
      SEARCH.test(request.method) ? budget.inTurn(client, () => answer(request)) : answer(request)
  }

  /** Answers one request. Returns a promise only when necessary: most answers are synchronous, and a batch may contain a thousand. */
  answer<T extends ParsedRequest>(request: T, run: Run<T>): string | Promise<string> {
    try {
      const result = run(request)
      if (!(result instanceof Promise)) return this.#succeed(request, result)
      return result.then(
        (value) => this.#succeed(request, value),
        (error: unknown) => this.#retryOrFail(request, run, error),
      )
    } catch (error) {
      return this.#retryOrFail(request, run, error)
    }
  }

  /** Writes the error answer to a request. Only the error of a broken invariant is thrown again. */
  fail({ dialect, id, method }: Omit<ParsedRequest, 'params'>, error: unknown): string {
    if (error instanceof InvariantViolation) throw error
    const failure = error instanceof RpcError ? (error.cause ?? error) : error
    if (!(failure instanceof RpcError)) {
      const level = isBcosError(failure) ? 'debug' : 'error'
      this.#log.log(level, 'Method failed', { method, reason: messageOf(failure) })
    } else if (failure.code === 'RPC_TIME_UNIT' && this.#mayLogRefusal()) {
      // Not every official SDK shows the text of an error, which names the way on.
      this.#log.warn('Deployment refused', { code: failure.code, reason: failure.message })
    }
    return DIALECTS[dialect].failure(id, error)
  }

  #succeed(request: ParsedRequest, result: JsonValue): string {
    try {
      return DIALECTS[request.dialect].success(request.id, result)
    } catch (error) {
      return this.fail(request, error)
    }
  }

  /** Runs a failed method again when the old block that it needs has been loaded. Any other error becomes the answer. */
  #retryOrFail<T extends ParsedRequest>(request: T, run: Run<T>, error: unknown) {
    return readyOf(error)?.then(() => this.answer(request, run)) ?? this.fail(request, error)
  }
}

function tooLarge(what: string): RpcError {
  return new RpcError('RPC_ETH_LIMIT', `the answers of ${what}`)
}
