import { join } from 'node:path'
import type { AllianceControl } from '@bcos-ts/alliance'
import {
  type Clock,
  type RandomSource,
  systemClock,
  systemRandom,
  systemTimers,
} from '@bcos-ts/common'
import { FollowedNode } from '@bcos-ts/indexer/server'
import { Client, httpTransport } from '@bcos-ts/sdk'
import type { NodeAddress } from '@bcos-ts/sdk/internal'
import { serveHttp } from '@bcos-ts/secure-link/http'
import { TrustedProxies } from '@bcos-ts/secure-link/internal'
import type { ServiceInit } from '@bcos-ts/service'
import { ActionLog, LOG_NAME } from './action-log.ts'
import { administrationRoutes } from './administration.ts'
import { Alerts } from './alerts/alerts.ts'
import { alertRoutes } from './alerts/routes.ts'
import { forwardCall } from './alliance-calls.ts'
import { backupRoutes, type MemberBackups } from './backups.ts'
import { Caller, type DeclaredRoute, jsonRoute, type Route } from './caller.ts'
import { readSources, serveCompiler, ServerCompiler } from './compilers.ts'
import { evidenceRoute } from './evidence.ts'
import { type Examine, sharedExamination, unattended } from './examination.ts'
import { type Exchange, sendJson } from './exchange.ts'
import { History } from './history.ts'
import { Login, type SessionAnswer } from './login.ts'
import { nameRoutes } from './names.ts'
import { type KeyBackups, keyRoutes } from './new-keys.ts'
import { NodeProxy } from './node-proxy.ts'
import { CALLBACK_PATH, OidcLogin } from './oidc/oidc-login.ts'
import { OriginCheck } from './origin-check.ts'
import { PasswordFile } from './password-file.ts'
import { makePrivateFolder } from './private-files.ts'
import { forwardRequests } from './requests.ts'
import { rightsOf, type WebRole, type WebUser } from './roles.ts'
import { isApiPath, MemberService, refuseOrigin } from './service.ts'
import { isSetupShown, type Setup, SETUP_ROLE, setupRoute, setupStateFor } from './setup.ts'
import { SECURITY_HEADERS, StaticFiles } from './static-files.ts'
import { Tokens } from './tokens.ts'
import { sendTransactionTimes } from './transaction-times.ts'
import { SourceVerifier } from './verification.ts'

/** The node, address and users of a web console. */
export interface WebConsoleInit {
  /** JSON-RPC address of the node, such as `http://127.0.0.1:8545`. Not used with `setup`. */
  readonly nodeUrl: string
  /** JSON-RPC addresses of other nodes of the chain. The page of a transaction also shows its way through them. */
  readonly otherNodeUrls?: readonly string[]
  /** Token and certificate authority for `nodeUrl`. The other nodes get only the authority. */
  readonly nodeAccess?: Omit<NodeAddress, 'url'> | undefined
  /** Further nodes like `otherNodeUrls`, with their own tokens. */
  readonly otherNodes?: readonly NodeAddress[]
  /** Addresses or ranges of the web servers in front of the console, whose `X-Forwarded-For` or `Forwarded` is believed. */
  readonly trustedProxies?: readonly string[]
  /**
   * Address to listen on.
   * @default '127.0.0.1'
   */
  readonly host?: string
  /**
   * The port to listen on; 0 selects a free one.
   * @default 0
   */
  readonly port?: number
  /** Host names under which browsers may open the console, in addition to those of this machine. */
  readonly allowedHosts?: readonly string[]
  /** File with users: see `setWebPassword`. Without it, only the link logs in. */
  readonly passwordFile?: string | undefined
  /** JSON file that describes the company's OpenID Connect provider, through which staff then log in. It needs `dataFolder`. */
  readonly oidcFile?: string | undefined
  /** Folder for the log of actions, the alerts and the API tokens; it is created. Without it, log and alerts are lost when the console stops. */
  readonly dataFolder?: string | undefined
  /** Folder in which the console keeps an index itself, for a node without one. */
  readonly indexFolder?: string | undefined
  /** Lets the organisation back up the keys that browsers create. */
  readonly keyBackups?: KeyBackups | undefined
  /** Lets operators see the state of the backups, and make one. */
  readonly backups?: MemberBackups | undefined
  /** The member whose service the console runs. It is called again until it returns one. */
  readonly service?: (() => ServiceInit | undefined) | undefined
  /** Examines the node, such as `bcos-ts doctor`. */
  readonly examine?: Examine | undefined
  /**
   * Connects to the agent of the organisation to which the node belongs. Administrators can then decide for this
   * organisation. Called for each request, because an agent has a new port and token after each start.
   */
  readonly alliance?: (() => AllianceControl) | undefined
  /** Creates the node, if there is none yet. */
  readonly setup?: Setup | undefined
  /**
   * How often alerts look for changes, ms.
   * @default 10_000
   */
  readonly alertPeriodMs?: number
  readonly clock?: Clock
  readonly random?: RandomSource
}

/** A running web console. */
export interface WebConsole {
  readonly port: number
  /** Address of the console. */
  readonly url: string
  /** The address of the console with the token that logs in. The token is in the fragment, which browsers do not send. */
  readonly loginUrl: string
  /** A further link, which logs in with this role until the console stops. */
  linkFor?(role: WebRole): string
  stop(): Promise<void>
}

const HOST = '127.0.0.1'
const ALERT_PERIOD_MS = 10_000
const DEADLINE_MS = 30_000
/** The time that an upload may take, enough for a document of 1 GiB. */
const UPLOAD_MS = 3_600_000
/** The largest size of a request's headers. The query of a document names its recipients, and a character can take twelve bytes there. */
const HEADER_BYTES_MAX = 65_536

/** Starts the server. Throws `HTTP_LISTEN_FAILED` when it cannot listen, `CLI_FILE_UNWRITABLE` for `dataFolder`, and `CLI_FILE_UNREADABLE` for `oidcFile`. */
export async function startWebConsole(init: WebConsoleInit): Promise<WebConsole> {
  const { clock = systemClock, random = systemRandom, host = HOST, passwordFile: userFile } = init
  const followed = followedNode(init)
  const node = new NodeProxy(() => init.setup?.nodeUrl ?? init.nodeUrl, followed, init.nodeAccess)
  const proxies = new TrustedProxies(init.trustedProxies)
  const history = new History(node, clock)
  const passwords = userFile === undefined ? undefined : new PasswordFile(userFile, random)
  const log = await openLog(init.dataFolder, clock)
  const login = new Login({ clock, random, passwords })
  const { alliance, service: find, examine, dataFolder } = init
  const oidc = await openOidc(init, clock, random)
  const origins = new OriginCheck([init.allowedHosts ?? [], oidc?.publicUrl.hostname ?? []].flat())
  const files = await StaticFiles.read()
  const compiler = new ServerCompiler()
  const verifier = new SourceVerifier(clock)
  const others = otherNodesOf(init)
  const file = dataFolder === undefined ? undefined : join(dataFolder, 'alerts.json')
  const tokens = dataFolder === undefined ? undefined : new Tokens(dataFolder, random)
  const service = new MemberService({ find, login, userFile, dataFolder, tokens, clock })
  const sources = { node, alliance, examine: unattended(examine), service: () => service.client() }
  const alerts = await Alerts.open({ file, ...sources, clock, random })
  const callerOf: Dispatched['callerOf'] = (exchange, user) =>
    new Caller(exchange, user, log, proxies.addressOf(exchange.request))
  const parts = { node, others, history, login, oidc, compiler, verifier, service, init }
  const routes = [
    ...routesOf(parts),
    ...(oidc?.routes(login) ?? []),
    ...backupRoutes(init.backups, clock),
    ...keyRoutes(init.keyBackups),
    ...administrationRoutes(log, passwords, tokens),
    ...alertRoutes(alerts, oidc),
    ...(await nameRoutes(dataFolder, alliance)),
  ]
  const answer = dispatcher({ routes, service, login, origins, files, callerOf })
  const server = await serveHttp(
    {
      host,
      port: init.port ?? 0,
      deadlineMs: DEADLINE_MS,
      slowBodyMs: UPLOAD_MS,
      headerBytesMax: HEADER_BYTES_MAX,
    },
    answer,
  )
  history.start(systemTimers)
  service.gateway()
  alerts.start(systemTimers, init.alertPeriodMs ?? ALERT_PERIOD_MS)
  // A failure is ignored here: the first query starts the console's own index again, and reports why the node does not answer.
  followed?.start().catch(() => {})
  const { port } = server
  const url = `http://${shownHost(host)}:${port}/`
  return {
    port,
    url,
    loginUrl: `${url}#login=${login.token}`,
    linkFor: (role) => `${url}#login=${login.tokenFor(role)}`,
    stop: async () => {
      history.stop()
      compiler.stop()
      verifier.stop()
      await server.stop()
      await alerts.stop()
      await service.stop()
      await followed?.stop()
    },
  }
}

interface Dispatched extends Pick<Parts, 'service' | 'login'> {
  readonly routes: readonly DeclaredRoute[]
  readonly origins: OriginCheck
  readonly files: StaticFiles
  readonly callerOf: (exchange: Exchange, user: WebUser | undefined) => Caller
}

/** Checks origin and role of a request, and passes it to its route. */
function dispatcher({
  routes,
  service,
  login,
  origins,
  files,
  callerOf,
}: Dispatched): (exchange: Exchange) => Promise<void> {
  return async (exchange) => {
    for (const [name, value] of Object.entries(SECURITY_HEADERS))
      exchange.response.setHeader(name, value)
    const refusal = refusalOf(origins, exchange)
    const { pathname } = exchange.url
    if (isApiPath(pathname))
      return refusal === undefined
        ? service.serve(exchange, callerOf(exchange, undefined))
        : refuseOrigin(exchange, refusal)
    if (refusal !== undefined) return sendJson(exchange, 403, { reason: refusal })
    const { method } = exchange.request
    const isReading = method === 'GET' || method === 'HEAD'
    const isCompiler = isReading && pathname.startsWith('/solidity/')
    const name = isCompiler ? 'GET /solidity' : `${method} ${pathname}`
    const declared = routes.find(([one]) => one === name)
    if (declared !== undefined) {
      const user = name === 'POST /api/login' ? undefined : await login.userOf(exchange)
      return serveRoute(declared, exchange, callerOf(exchange, user), service)
    }
    if (isReading && (await files.serve(exchange))) return undefined
    const reason = files.areBuilt ? 'there is nothing here' : 'the pages are not built: pnpm build'
    return sendJson(exchange, 404, { reason })
  }
}

async function serveRoute(
  [name, role, route]: DeclaredRoute,
  exchange: Exchange,
  caller: Caller,
  service: MemberService,
): Promise<void> {
  if (role === 'public') return route(exchange, caller)
  const refusal = service.refusalOf(caller.user, name)
  if (refusal !== undefined) return caller.refuse(refusal, { operation: name })
  return (await caller.permit(name, role)) ? route(exchange, caller) : undefined
}

async function openOidc(
  { oidcFile: file, dataFolder }: WebConsoleInit,
  clock: Clock,
  random: RandomSource,
): Promise<OidcLogin | undefined> {
  return file === undefined ? undefined : OidcLogin.open({ file, dataFolder, clock, random })
}

/**
 * Why a request is refused for its host or origin. The login callback may have any origin: a browser comes there from a page of the
 * provider, and the `state` protects that request.
 */
function refusalOf(
  origins: OriginCheck,
  { url, request: { headers } }: Exchange,
): string | undefined {
  return origins.refusalOf(url.pathname === CALLBACK_PATH ? { host: headers.host } : headers)
}

function otherNodesOf({
  otherNodes = [],
  otherNodeUrls = [],
  nodeAccess,
}: WebConsoleInit): readonly NodeProxy[] {
  const further = [...new Set(otherNodeUrls)].filter((url) =>
    otherNodes.every((one) => one.url !== url),
  )
  return [...otherNodes, ...further.map((url) => ({ url, ca: nodeAccess?.ca }))].map(
    (one) => new NodeProxy(() => one.url, undefined, one),
  )
}

function followedNode({
  indexFolder: folder,
  nodeUrl: url,
  nodeAccess,
  setup,
}: WebConsoleInit): FollowedNode | undefined {
  return folder === undefined || setup !== undefined
    ? undefined
    : new FollowedNode({
        client: new Client({ transport: httpTransport({ ...nodeAccess, url }) }),
        folder,
      })
}

/** Opens the log of actions. A log that cannot be written stops the start, because nobody could log in. */
async function openLog(folder: string | undefined, clock: Clock): Promise<ActionLog> {
  if (folder === undefined) return new ActionLog(undefined, clock)
  await makePrivateFolder(folder)
  const log = new ActionLog(join(folder, LOG_NAME), clock)
  await log.add([{ user: null, role: null, address: '', action: 'start', details: {} }])
  return log
}

interface Parts {
  readonly node: NodeProxy
  readonly others: readonly NodeProxy[]
  readonly history: History
  readonly login: Login
  readonly oidc: OidcLogin | undefined
  readonly compiler: ServerCompiler
  readonly verifier: SourceVerifier
  readonly service: MemberService
  readonly init: Pick<WebConsoleInit, 'alliance' | 'examine' | 'setup'>
}

const notFound: Route = (exchange) => sendJson(exchange, 404, {})

function routesOf(parts: Parts): readonly DeclaredRoute[] {
  const { node, others, history, login, compiler, verifier } = parts
  const { alliance, examine, setup } = parts.init
  const examineOnce = examine && sharedExamination(examine)
  return [
    ['POST /api/login', 'public', (exchange, caller) => login.open(exchange, caller)],
    ['POST /api/logout', 'public', (exchange, caller) => login.close(exchange, caller)],
    ['POST /api/password', 'viewer', (exchange, caller) => login.changePassword(exchange, caller)],
    ['GET /api/session', 'public', sessionRoute(parts)],
    ['POST /api/rpc', 'viewer', (exchange, caller) => forwardRequests(exchange, caller, node)],
    ['GET /api/times', 'viewer', (exchange) => sendTransactionTimes(exchange, [node, ...others])],
    ['POST /api/evidence', 'viewer', evidenceRoute(node, alliance)],
    ['GET /api/sources', 'viewer', jsonRoute(readSources)],
    ['GET /solidity', 'viewer', serveCompiler],
    ['POST /api/compile', 'viewer', (exchange) => compiler.serve(exchange)],
    ['GET /api/verify', 'viewer', (exchange) => verifier.serve(exchange, node)],
    ['POST /api/verify', 'developer', (exchange) => verifier.serve(exchange, node)],
    [
      'GET /api/history',
      'viewer',
      jsonRoute((query) => history.columns(Number(query.get('group') ?? 1))),
    ],
    [
      'POST /api/examine',
      'viewer',
      jsonRoute((query) => examineOnce?.(query.has('unattended')) ?? []),
    ],
    ['GET /api/setup', 'viewer', jsonRoute((_, caller) => setup && setupStateFor(caller, setup))],
    ['POST /api/setup', SETUP_ROLE, setup === undefined ? notFound : setupRoute(setup)],
    [
      'POST /api/alliance',
      'viewer',
      (exchange, caller) =>
        alliance === undefined
          ? sendJson(exchange, 404, { reason: 'the console was started without an organisation' })
          : forwardCall(exchange, caller, () => parts.service.controlFor(caller, alliance())),
    ],
  ]
}

/** Tells the pages who has logged in, and what this console offers. */
function sessionRoute({ login, oidc, service, init: { alliance, examine, setup } }: Parts): Route {
  return jsonRoute(async (_, caller): Promise<SessionAnswer> => ({
    user: caller.user?.name ?? null,
    role: caller.user?.role ?? null,
    hasPasswords: login.hasPasswords,
    oidcUrl: oidc?.startUrl,
    canExamine: examine !== undefined,
    hasAlliance: alliance !== undefined,
    serviceRights: caller.user && service.isOffered ? rightsOf(caller.user.role) : [],
    isNew: setup !== undefined && (await isSetupShown(caller, setup)),
  }))
}

/** The host for an address that a browser on this machine can open. */
function shownHost(host: string): string {
  if (host === '0.0.0.0' || host === '::') return HOST
  return host.includes(':') ? `[${host}]` : host
}
