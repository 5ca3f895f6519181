import { parseCookie, stringifySetCookie } from 'cookie'
import type { Exchange } from './exchange.ts'

/** The cookie of a session, and that of a login in progress. */
type Kind = 'web' | 'oidc'

interface CookieOptions {
  readonly sameSite?: 'strict' | 'lax'
  /** The lifetime of the cookie. By default it ends with the browser. */
  readonly seconds?: number
  /** Whether the cookie is `Secure`. By default it is if the page that asks has HTTPS. */
  readonly isSecure?: boolean
}

/** The name of a cookie, which contains the console's port. Cookies do not belong to a port, so two consoles of a machine need two names. */
function nameOf({ request }: Exchange, kind: Kind): string {
  return `bcos-ts-${kind}-${request.socket.localPort ?? 0}`
}

export function setCookie(
  exchange: Exchange,
  kind: Kind,
  value: string,
  {
    sameSite = 'strict',
    seconds,
    isSecure = exchange.request.headers.origin?.startsWith('https:') === true,
  }: CookieOptions = {},
): void {
  const cookie = stringifySetCookie({
    name: nameOf(exchange, kind),
    value,
    path: '/',
    httpOnly: true,
    sameSite,
    secure: isSecure,
    ...(seconds !== undefined && { maxAge: seconds }),
  })
  exchange.response.appendHeader('Set-Cookie', cookie)
}

/** The value of a cookie of the request; empty if the request has none. */
export function readCookie(exchange: Exchange, kind: Kind): string {
  return parseCookie(exchange.request.headers.cookie ?? '')[nameOf(exchange, kind)] ?? ''
}
