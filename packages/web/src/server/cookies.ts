import type { Exchange } from './exchange.ts'

/** The cookie of a session, and that of a login in progress. */
type Kind = 'web' | 'oidc'

interface CookieOptions {
  readonly sameSite?: 'Strict' | 'Lax'
  /** The lifetime of the cookie. By default it ends with the browser. */
  readonly seconds?: number
  /** By default, whether the page that asks has HTTPS. */
  readonly isSecure?: boolean
}

/** Cookies do not belong to a port, so two consoles of a machine need two names. */
function nameOf({ request }: Exchange, kind: Kind): string {
  return `bcos-ts-${kind}-${request.socket.localPort ?? 0}`
}

export function setCookie(
  exchange: Exchange,
  kind: Kind,
  value: string,
  {
    sameSite = 'Strict',
    seconds,
    isSecure = exchange.request.headers.origin?.startsWith('https:') === true,
  }: CookieOptions = {},
): void {
  const parts = [`${nameOf(exchange, kind)}=${value}; Path=/; HttpOnly; SameSite=${sameSite}`]
  if (isSecure) parts.push('Secure')
  if (seconds !== undefined) parts.push(`Max-Age=${seconds}`)
  exchange.response.appendHeader('Set-Cookie', parts.join('; '))
}

/** Empty without one. */
export function readCookie(exchange: Exchange, kind: Kind): string {
  const name = nameOf(exchange, kind)
  const pairs = (exchange.request.headers.cookie ?? '').split(';').map((one) => one.trim())
  return pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1) ?? ''
}
