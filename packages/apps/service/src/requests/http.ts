/**
 * Answers the HTTP requests of the API. The web server that calls this module authenticates the users.
 * @module
 */
import { Buffer } from 'node:buffer'
import { pipeline } from 'node:stream/promises'
import { type Clock, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import { readBodyBytes } from '@bcos-ts/secure-link/internal'
import { type Exchange, readBody, sendJson } from '@bcos-ts/secure-link/internal/http'
import { API_PATH, isRouteName, type Route, ROUTES } from '../api/routes.ts'
import { KEY_PATTERN } from '../api/schemas.ts'
import type { Right, RouteName } from '../api/types.ts'
import type { ServiceErrorCode } from '../error-guide.ts'
import { fail, operationOf, operationsOf, problemOf, refuse } from '../errors.ts'
import type { ServiceGateway } from '../gateway.ts'
import type { Actor } from '../host.ts'
import { checked } from './checked.ts'
import { assertExactNumbers } from './exact-numbers.ts'

const BODY_BYTES_MAX = 65_536
const REQUESTS_PER_SECOND = 10_000

const CONCERNS_PEOPLE: ReadonlySet<RouteName> = new Set(['setApprovalRule', 'approveOperation'])

export const STATUSES: Readonly<Record<ServiceErrorCode, number>> = {
  SERVICE_INVALID_REQUEST: 400,
  SERVICE_NO_LOGIN: 401,
  SERVICE_FORBIDDEN: 403,
  SERVICE_NOT_FOUND: 404,
  SERVICE_WRONG_METHOD: 405,
  SERVICE_KEY_REUSED: 409,
  SERVICE_TOO_LARGE: 413,
  SERVICE_REFUSED: 422,
  SERVICE_FAILED: 422,
  SERVICE_NOT_READY: 422,
  SERVICE_UNBALANCED: 422,
  SERVICE_BUSY: 429,
  SERVICE_UNAVAILABLE: 503,
  SERVICE_DAMAGED: 503,
}

/** A caller who has logged in. */
export interface ApiCaller {
  readonly actor: Actor
  readonly rights: readonly Right[]
  /** Writes one line to the audit log of user actions for each of the `details`. The request is refused if that fails. */
  note(action: string, ...details: readonly Readonly<Record<string, unknown>>[]): Promise<void>
  /** All present users and API tokens, with their rights. */
  knownActors(): Promise<readonly Actor[]>
}

const PATTERNS = Object.keys(ROUTES)
  .filter(isRouteName)
  .map((name) => ({
    name,
    pattern: new RegExp(
      `^${API_PATH}${ROUTES[name].path.replaceAll(/\{(\w+)\}/g, '(?<$1>[^/]+)')}$`,
    ),
  }))

/** Checks the caller's right, the rate limit and the schema of each request, and passes it to the service. */
export class HttpApi {
  readonly #findGateway: () => ServiceGateway | undefined
  readonly #clock: Clock
  #second = 0
  /** The number of requests that each caller has sent in the current second, for the rate limit. */
  #requests = new Map<string, number>()

  /** While `findGateway` returns `undefined`, every route answers that there is no service. */
  constructor(findGateway: () => ServiceGateway | undefined, clock: Clock) {
    this.#findGateway = findGateway
    this.#clock = clock
  }

  /** Answers a request whose path begins with {@link API_PATH}. Errors are sent as JSON too. */
  async serve(exchange: Exchange, findCaller: () => Promise<ApiCaller | undefined>): Promise<void> {
    try {
      const { name, inPath } = findRoute(exchange)
      const caller =
        (await findCaller()) ??
        fail('SERVICE_NO_LOGIN', 'the request has no valid token or session')
      await this.#permit(caller, name)
      await this.#answer(exchange, caller, name, await readInput(exchange, ROUTES[name], inPath))
    } catch (error) {
      if (exchange.response.headersSent) throw error
      const problem = problemOf(error)
      const status = STATUSES[problem.code]
      if (status === 429 || status === 503) exchange.response.setHeader('Retry-After', '1')
      if (status === 401) exchange.response.setHeader('WWW-Authenticate', 'Bearer')
      sendJson(exchange, status, {
        ...problem,
        operation: operationOf(error),
        operations: operationsOf(error),
      })
    }
  }

  #count({ actor }: ApiCaller, requests: number): void {
    const second = Math.floor(this.#clock.nowMs() / 1000)
    if (second !== this.#second) [this.#second, this.#requests] = [second, new Map()]
    const count = (this.#requests.get(actor.name) ?? 0) + requests
    this.#requests.set(actor.name, count)
    if (count > REQUESTS_PER_SECOND)
      fail('SERVICE_BUSY', `a caller can send ${REQUESTS_PER_SECOND} requests or payments a second`)
  }

  async #permit(caller: ApiCaller, name: RouteName): Promise<void> {
    this.#count(caller, 1)
    const { right } = ROUTES[name]
    if (caller.rights.includes(right)) return
    const reason = `this needs a role with the right "${right}"`
    await caller.note('refused', { operation: name, reason })
    fail('SERVICE_FORBIDDEN', reason)
  }

  async #answer(
    exchange: Exchange,
    caller: ApiCaller,
    name: RouteName,
    input: Record<string, unknown>,
  ): Promise<void> {
    const gateway =
      this.#findGateway() ??
      refuse('notFoundForOperator', {
        message:
          'only the web console of an organisation has a service: start it with the folder of one',
      })
    const { isWrite, isLogged, body, answer, reportsOutcome } = ROUTES[name]
    const key = isWrite && keyOf(exchange)
    if (isWrite ?? isLogged)
      await caller.note(name, { key, ...input, artifact: undefined, content: undefined })
    if (name === 'payMany') await this.#noteBatch(caller, input)
    const call = { name, input, key, actor: caller.actor }
    if (answer === 'content') return sendContent(exchange, await gateway.openContent(call))
    const isUpload = body === 'content' && input['content'] === undefined
    if (isUpload) exchange.allowSlowBody?.()
    const result = await gateway.send({
      ...call,
      ...(isUpload && {
        upload: await gateway.storeUpload(
          exchange.request.iterator({ destroyOnReturn: false }),
          Number(exchange.request.headers['content-length']),
        ),
      }),
      ...((CONCERNS_PEOPLE.has(name) || input['unfinished'] === true) && {
        knownActors: await caller.knownActors(),
      }),
    })
    return sendJson(exchange, reportsOutcome && hasUnknownOutcome(result) ? 202 : 200, result)
  }

  /** Counts and logs each payment of a `payMany` request as a request of its own. */
  #noteBatch(caller: ApiCaller, { payments, ...others }: Record<string, unknown>): Promise<void> {
    const all = Array.isArray(payments) ? payments : []
    this.#count(caller, all.length - 1)
    return caller.note('pay', ...all.map((one) => Object.assign({}, one, others)))
  }
}

function hasUnknownOutcome(answer: unknown): boolean {
  const { outcome, operations } = recordOf(answer)
  return Array.isArray(operations) ? operations.some(hasUnknownOutcome) : outcome === 'unknown'
}

function findRoute({ url, request, response }: Exchange): {
  name: RouteName
  inPath: Record<string, string>
} {
  const methods: string[] = []
  for (const { name, pattern } of PATTERNS) {
    const found = pattern.exec(url.pathname)
    if (found === null) continue
    if (ROUTES[name].method === request.method) return { name, inPath: { ...found.groups } }
    methods.push(ROUTES[name].method)
  }
  if (methods.length === 0)
    refuse('notFoundForOperator', {
      message: `there is no such route; ${API_PATH}/openapi.json lists all`,
    })
  response.setHeader('Allow', methods.join(', '))
  return fail('SERVICE_WRONG_METHOD', `this route takes ${methods.join(' or ')}`)
}

function keyOf({ request }: Exchange): string {
  const key = request.headers['idempotency-key']
  if (typeof key === 'string' && KEY_PATTERN.test(key)) return key
  return fail(
    'SERVICE_INVALID_REQUEST',
    'a write needs the header Idempotency-Key, with 1 to 255 visible ASCII characters',
  )
}

/** Reads and validates the parameters and the body of a request, and merges them into one object. */
async function readInput(
  exchange: Exchange,
  route: Route,
  inPath: Record<string, string>,
): Promise<Record<string, unknown>> {
  const input: Record<string, unknown> = {}
  for (const [name, form] of Object.entries(route.parameters)) {
    const [text, second] =
      name in inPath ? [decoded(inPath[name] ?? '')] : exchange.url.searchParams.getAll(name)
    if (second !== undefined) fail('SERVICE_INVALID_REQUEST', `${name}: the query has it twice`)
    const isText = text === undefined || form.safeParse(text).success
    const value = checked(
      form,
      !isText && /^(?:true|false|-?[1-9]\d{0,14}|0)$/.test(text) ? JSON.parse(text) : text,
      name,
    )
    if (value !== undefined) input[name] = value
  }
  if (route.body === undefined) return input
  if (route.body === 'content') return { ...input, ...(await contentOf(exchange, route)) }
  const { bodyBytesMax = BODY_BYTES_MAX } = route
  const body =
    (await readBody(exchange.request, bodyBytesMax)) ??
    refuse('bodyTooLarge', { bytes: bodyBytesMax })
  const json = parseJsonText(body)
  assertExactNumbers(body)
  return Object.assign({}, checked(route.body, json, 'body'), input)
}

/** Reads an uploaded file into Base64 if its route has a size limit. Other uploads are streamed later. */
async function contentOf(exchange: Exchange, { bodyBytesMax }: Route): Promise<object> {
  if (bodyBytesMax === undefined) return {}
  exchange.allowSlowBody?.()
  const bytes =
    (await readBodyBytes(exchange.request, bodyBytesMax)) ??
    refuse('fileTooLarge', { size: bodyBytesMax / 2 ** 20 })
  return { content: Buffer.from(bytes).toString('base64') }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return fail('SERVICE_INVALID_REQUEST', 'the path is not in UTF-8')
  }
}

/** Sends a file as a download. Its sender has chosen its name and content, so a browser must save it and never display it. */
async function sendContent(
  { response }: Exchange,
  document: Awaited<ReturnType<ServiceGateway['openContent']>>,
): Promise<void> {
  const name = encodeURIComponent(document.name).replaceAll(
    /['()*]/g,
    (one) => `%${one.charCodeAt(0).toString(16)}`,
  )
  response.writeHead(200, {
    'Content-Type': 'application/octet-stream',
    'Content-Length': document.size,
    'Content-Disposition': `attachment; filename*=UTF-8''${name}`,
    'Cache-Control': 'no-store',
  })
  await pipeline(document.pieces(), response)
}
