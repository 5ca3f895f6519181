import { utf8 } from '@bcos-ts/common'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'

declare function btoa(bytes: string): string

/** The JSON-RPC port of a node, and what a client needs to use it. */
export interface NodeAddress {
  /** The URL of the port, such as `https://node.example:8545`. `name:password@` in it logs in to a proxy. */
  readonly url: string
  /** An access token, a JWT, or `management.token` of the node. */
  readonly token?: string | undefined
  /** Returns the current token, for each request over HTTP and each connection of a WebSocket. It is used only without `token`. */
  readonly getToken?: (() => string | undefined | Promise<string | undefined>) | undefined
  /** Certificates in PEM that are trusted instead of the public authorities. A browser uses only its own. */
  readonly ca?: string | undefined
}

const LOGIN = /^(\s*[a-z]+:\/\/)([^/?#]*)@/i

/** An address for messages, also an invalid one: without login, query, and parts of the path that look like keys. */
export function shownUrl(url: string): string {
  // An address with an @ in its query is not shown at all, because either side of the @ can be a secret.
  if (/\?.*@/s.test(url)) return 'the given address'
  return url
    .replace(/^([^:/]*:\/\/)?.*@/s, '$1')
    .replace(/[?#].*/s, '')
    .replaceAll(/(?<!\/)\/[\w-]{20,}/g, '/…')
}

/** A URL without its `name:password@`, because `fetch` refuses an address with a login. */
export function withoutLogin(url: string): string {
  return url.replace(LOGIN, '$1')
}

/** The current access token. Throws `PROTOCOL_INVALID_OPTION` for an invalid one, because the platform's own error would print it. */
export async function tokenOf({ token, getToken }: NodeAddress): Promise<string | undefined> {
  const text = (token ?? (await getToken?.()))?.trim()
  if (text === undefined || /^[ -~]*$/.test(text)) return text
  throw new InvalidOptionError('token', 'one line of ASCII characters', 'invalid')
}

/** The headers with the login and the token. The login for a proxy takes `Authorization`, and the token then has a header of its own. */
export function credentialHeaders(url: string, token: string | undefined): Record<string, string> {
  const [, , login] = LOGIN.exec(url) ?? []
  if (login === undefined) return token === undefined ? {} : { Authorization: `Bearer ${token}` }
  const bytes = String.fromCodePoint(...utf8(login.includes(':') ? login : `${login}:`)).replaceAll(
    /%([\da-f]{2})/gi,
    (_, digits: string) => String.fromCodePoint(Number.parseInt(digits, 16)),
  )
  return {
    Authorization: `Basic ${btoa(bytes)}`,
    ...(token !== undefined && { 'X-Access-Token': token }),
  }
}
