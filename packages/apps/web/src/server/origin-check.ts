import type { IncomingHttpHeaders } from 'node:http'

const OWN: readonly string[] = ['localhost', '127.0.0.1', '[::1]']

/** Whether a host name means this machine. */
export const isOwnHost = (name: string): boolean => OWN.includes(name)

/**
 * Refuses requests under foreign host names, which a page can let point to this machine, and requests of foreign pages.
 */
export class OriginCheck {
  readonly #names: ReadonlySet<string>

  /** Names of this server in addition to those of the loopback address. */
  constructor(names: readonly string[] = []) {
    this.#names = new Set([...OWN, ...names.map((name) => name.toLowerCase())])
  }

  /** Why a request is refused; `undefined` when it is not. */
  refusalOf({ host = '', origin }: IncomingHttpHeaders): string | undefined {
    const name = URL.parse(`http://${host}`)?.hostname
    if (name === undefined || !this.#names.has(name)) {
      return `the console is not opened under the name ${JSON.stringify(host)}; --allow-host adds a name`
    }
    if (origin === undefined || URL.parse(origin)?.host === URL.parse(`http://${host}`)?.host) {
      return undefined
    }
    const refusal = `pages of ${JSON.stringify(origin)} cannot use the console`
    if (URL.parse(origin)?.hostname !== name) return refusal
    return `${refusal}: the header Host has another port; in nginx, write "proxy_set_header Host $http_host"`
  }
}

/**
 * Whether the browser says that a page of another origin has caused the request. Its images and links have no header Origin,
 * and get the cookie if only the port or the subdomain differs.
 */
export function isOfForeignPage(headers: IncomingHttpHeaders): boolean {
  const site = headers['sec-fetch-site']
  return site === 'same-site' || site === 'cross-site'
}
