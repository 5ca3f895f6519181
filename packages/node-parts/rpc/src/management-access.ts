import { Buffer } from 'node:buffer'
import { timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { isLoopback } from '@bcos-ts/secure-link/internal'

/** The secret that clients without a certificate need to change groups and peers. */
export interface ManagementAccess {
  readonly token: string
  /** File of the secret, for clients on this machine. */
  readonly file: string
}

type Request = Pick<IncomingMessage, 'headers' | 'socket' | 'url'>

const OF_PROXIES = ['x-forwarded-for', 'x-real-ip', 'forwarded', 'via']

/** The path of a request. Its query can contain a token. */
export function pathOf({ url = '/' }: Request): string {
  return url.includes('?') ? url.slice(0, url.indexOf('?')) : url
}

export function queryOf(request: Request): URLSearchParams {
  return new URLSearchParams(request.url?.slice(pathOf(request).length))
}

/**
 * The token of a request, from `X-Access-Token`, `Authorization` or the URL. `Authorization` may be taken by the login of a proxy, and
 * wallets and WebSockets of browsers have only a URL.
 */
export function tokenOf(request: Request): string | undefined {
  const { authorization = '', 'x-access-token': own } = request.headers
  if (typeof own === 'string') return own
  const bearer = /^bearer +(\S+)$/i.exec(authorization)?.[1]
  if (bearer !== undefined || request.url?.includes('?') !== true) return bearer
  return queryOf(request).get('token') ?? undefined
}

/** Whether the sender is on this machine, and shows no sign of being a proxy. */
function isHere({ headers, socket }: Request): boolean {
  return isLoopback(socket.remoteAddress) && OF_PROXIES.every((name) => !(name in headers))
}

/** Why the sender of a request may not change groups and peers; `undefined` when it may. */
export function managementRefusal(
  request: Request,
  access: ManagementAccess | undefined,
): string | undefined {
  if (access === undefined || isSame(tokenOf(request), access.token)) return undefined
  // Only a client on this machine is told the path of the token file. Other users cannot read the file and do not need its path.
  return `: send what is in ${isHere(request) ? access.file : 'management.token, in its folder,'} as "Authorization: Bearer …"`
}

/**
 * Why the sender may not download the data of a group; `undefined` when it may. Without a token, only this machine may:
 * a node that lets every client change groups, or none, does not give its whole database to every client.
 */
export function downloadRefusal(
  request: Request,
  access: ManagementAccess | undefined,
): string | undefined {
  if (access !== undefined) return managementRefusal(request, access)
  return isHere(request) ? undefined : ': only clients on the machine of the node may'
}

export function isSame(given: string | undefined, expected: string | undefined): boolean {
  if (given === undefined || expected === undefined) return false
  const [a, b] = [Buffer.from(given), Buffer.from(expected)]
  return a.length === b.length && timingSafeEqual(a, b)
}
