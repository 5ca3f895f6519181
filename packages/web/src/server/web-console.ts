import type { AllianceControl } from '@bcos-ts/alliance'
import {
  type Clock,
  type RandomSource,
  systemClock,
  systemRandom,
  systemTimers,
} from '@bcos-ts/common'
import { type HttpHandler, serveHttp } from '@bcos-ts/secure-link/http'
import { forwardCall } from './alliance-calls.ts'
import { serveCompiler, ServerCompiler, serveSources } from './compilers.ts'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import { History } from './history.ts'
import { Login } from './login.ts'
import { NodeProxy } from './node-proxy.ts'
import { OriginCheck } from './origin-check.ts'
import { PasswordFile } from './password-file.ts'
import type { Problem } from './problem.ts'
import { checkRequests } from './requests.ts'
import { type Setup, startSetup } from './setup.ts'
import { SECURITY_HEADERS, StaticFiles } from './static-files.ts'
import { sendTransactionTimes } from './transaction-times.ts'

/** The node, address and users of a web console. */
export interface WebConsoleInit {
  /** JSON-RPC address of the node, such as `http://127.0.0.1:8545`. Not used with `setup`. */
  readonly nodeUrl: string
  /** JSON-RPC addresses of other nodes of the chain. The page of a transaction also shows its way through them. */
  readonly otherNodeUrls?: readonly string[]
  /**
   * Address to listen on.
   * @default '127.0.0.1'
   */
  readonly host?: string
  /**
   * 0 selects a free one.
   * @default 0
   */
  readonly port?: number
  /** Host names under which browsers may open the console, in addition to those of this machine. */
  readonly allowedHosts?: readonly string[]
  /** File with users: see `setWebPassword`. Without it, only the link logs in. */
  readonly passwordFile?: string | undefined
  /** Examines the node, such as `bcos-ts doctor`. */
  readonly examine?: (() => Promise<readonly Problem[]>) | undefined
  /**
   * Connects to the agent of the organisation to which the node belongs. Every logged-in user can then decide for this
   * organisation. Called for each request, because an agent has a new port and token after each start.
   */
  readonly alliance?: (() => AllianceControl) | undefined
  /** Creates the node, if there is none yet. */
  readonly setup?: Setup | undefined
  readonly clock?: Clock
  readonly random?: RandomSource
}

/** A running web console. */
export interface WebConsole {
  readonly port: number
  /** Address of the console. */
  readonly url: string
  /** The same with the token that logs in. Browsers do not send this part of an address. */
  readonly loginUrl: string
  stop(): Promise<void>
}

const HOST = '127.0.0.1'
const DEADLINE_MS = 30_000
/** Transactions have up to 8 MB, in hexadecimal digits. */
const BODY_BYTES_MAX = 16_777_216

/** Starts the server. Throws `HTTP_LISTEN_FAILED` when it cannot listen. */
export async function startWebConsole(init: WebConsoleInit): Promise<WebConsole> {
  const { clock = systemClock, random = systemRandom, host = HOST, passwordFile } = init
  const node = new NodeProxy(() => init.setup?.nodeUrl ?? init.nodeUrl)
  const history = new History(node, clock)
  const passwords = passwordFile === undefined ? undefined : new PasswordFile(passwordFile)
  const login = new Login({ clock, random, passwords })
  const origins = new OriginCheck(init.allowedHosts)
  const files = await StaticFiles.read()
  const compiler = new ServerCompiler()
  const others = (init.otherNodeUrls ?? []).map((url) => new NodeProxy(() => url))
  const routes = routesOf({ node, others, history, login, compiler, init })
  const answer = async (exchange: Exchange): Promise<void> => {
    for (const [name, value] of Object.entries(SECURITY_HEADERS))
      exchange.response.setHeader(name, value)
    const refusal = origins.refusalOf(exchange.request.headers)
    if (refusal !== undefined) return sendJson(exchange, 403, { reason: refusal })
    const { method } = exchange.request
    const route = routes.get(`${method} ${exchange.url.pathname}`)
    if (route !== undefined) return route(exchange)
    const isReading = method === 'GET' || method === 'HEAD'
    if (isReading && (await files.serve(exchange))) return undefined
    if (isReading && login.userOf(exchange) !== undefined && (await serveCompiler(exchange))) {
      return undefined
    }
    const reason = files.areBuilt ? 'there is nothing here' : 'the pages are not built: pnpm build'
    return sendJson(exchange, 404, { reason })
  }
  const server = await serveHttp({ host, port: init.port ?? 0, deadlineMs: DEADLINE_MS }, answer)
  history.start(systemTimers)
  const { port } = server
  const url = `http://${shownHost(host)}:${port}/`
  return {
    port,
    url,
    loginUrl: `${url}#login=${login.token}`,
    stop: async () => {
      history.stop()
      compiler.stop()
      await server.stop()
    },
  }
}

interface Parts {
  readonly node: NodeProxy
  readonly others: readonly NodeProxy[]
  readonly history: History
  readonly login: Login
  readonly compiler: ServerCompiler
  readonly init: Pick<WebConsoleInit, 'examine' | 'alliance' | 'setup'>
}

/** Everything but the files of the pages. */
function routesOf({
  node,
  others,
  history,
  login,
  compiler,
  init: { examine, alliance, setup },
}: Parts): ReadonlyMap<string, HttpHandler> {
  const forUsers =
    (handler: HttpHandler): HttpHandler =>
    (exchange) =>
      login.userOf(exchange) === undefined
        ? sendJson(exchange, 401, { reason: 'login' })
        : handler(exchange)
  const examineOnce = examine && singleFlight(examine)
  return new Map<string, HttpHandler>([
    ['POST /api/login', (exchange) => login.open(exchange)],
    ['POST /api/logout', (exchange) => login.close(exchange)],
    [
      'GET /api/session',
      async (exchange) =>
        sendJson(exchange, 200, {
          user: login.userOf(exchange) ?? null,
          hasPasswords: login.hasPasswords,
          canExamine: examine !== undefined,
          hasAlliance: alliance !== undefined,
          isNew: setup !== undefined && (await setup.state()).stage !== 'member',
        }),
    ],
    ['POST /api/rpc', forUsers((exchange) => forwardRequests(exchange, node))],
    ['GET /api/times', forUsers((exchange) => sendTransactionTimes(exchange, [node, ...others]))],
    ['GET /api/sources', forUsers(serveSources)],
    ['POST /api/compile', forUsers((exchange) => compiler.serve(exchange))],
    [
      'GET /api/history',
      forUsers((exchange) => {
        const groupId = Number(exchange.url.searchParams.get('group') ?? 1)
        sendJson(exchange, 200, history.columns(groupId))
      }),
    ],
    [
      'POST /api/examine',
      forUsers(async (exchange) => sendJson(exchange, 200, (await examineOnce?.()) ?? [])),
    ],
    ['GET /api/setup', forUsers(async (exchange) => sendJson(exchange, 200, await setup?.state()))],
    [
      'POST /api/setup',
      forUsers((exchange) =>
        setup === undefined ? sendJson(exchange, 404, {}) : startSetup(exchange, setup),
      ),
    ],
    [
      'POST /api/alliance',
      forUsers((exchange) =>
        alliance === undefined
          ? sendJson(exchange, 404, { reason: 'the console was started without an organisation' })
          : forwardCall(exchange, alliance),
      ),
    ],
  ])
}

async function forwardRequests(exchange: Exchange, node: NodeProxy): Promise<void> {
  const body = await readBody(exchange.request, BODY_BYTES_MAX)
  if (body === undefined) return sendJson(exchange, 413, { reason: 'the request is too long' })
  const checked = checkRequests(body)
  if ('refusal' in checked) return sendJson(exchange, 403, { reason: checked.refusal })
  return node.forward(exchange, checked.text)
}

/** Callers at the same time share one run. */
function singleFlight<T>(run: () => Promise<T>): () => Promise<T> {
  let running: Promise<T> | undefined
  return () => {
    running ??= run().finally(() => {
      running = undefined
    })
    return running
  }
}

/** The host for an address that a browser on this machine can open. */
function shownHost(host: string): string {
  if (host === '0.0.0.0' || host === '::') return HOST
  return host.includes(':') ? `[${host}]` : host
}
